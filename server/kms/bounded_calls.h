// Puts a deadline on calls into a library that may hang, such as an HSM's PKCS#11 module. Each call
// runs in a separate thread, and the caller waits only until the deadline.
#pragma once

#include "server/kms/kms_channel.h"

#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

namespace sb::kms {

/// Options for a single call.
struct CallTerms
{
    /// Replaces the default deadline.
    std::optional<std::chrono::milliseconds> deadline = {};
    /// Runs in the caller's thread after a timeout.
    std::function<void()> whenGivenUp = {};
};

/// Returns the result of `call`, or Unavailable if it throws. That can happen if a library reports
/// impossible sizes.
template <typename Call>
[[nodiscard]] auto resultOrUnavailable(Call &&call) -> std::invoke_result_t<Call>
{
    try {
        return std::forward<Call>(call)();
    } catch (const std::exception &fault) {
        return core::failure(core::ErrorCode::Unavailable, QString::fromUtf8(fault.what()));
    }
}

class BoundedCalls
{
public:
    /// Only the `deadline` and `rest` fields of `times` are used.
    explicit BoundedCalls(CallTimes times);
    BoundedCalls(const BoundedCalls &) = delete;
    BoundedCalls &operator=(const BoundedCalls &) = delete;
    /// Hanging calls keep their threads. The program exits without waiting for them.
    ~BoundedCalls();

    /// Returns the result of `call`, or Unavailable after a timeout. The call then continues in its
    /// thread, so it must own all data that it uses.
    /// While the library is hanging, one call at a time is let through to probe it, and all others
    /// fail immediately. Thread-safe.
    template <typename Call>
    [[nodiscard]] auto run(Call call, const CallTerms &terms = {}) -> std::invoke_result_t<Call>
    {
        struct Work
        {
            Call call;
            std::optional<std::invoke_result_t<Call>> result = {};
        };

        const auto work = std::make_shared<Work>(Work{std::move(call)});
        const auto back =
            perform([work] { work->result.emplace(resultOrUnavailable(work->call)); }, terms);
        if (!back)
            return core::failure(back);
        return std::move(*work->result);
    }

private:
    struct State;

    [[nodiscard]] core::Result<void> mayBegin();
    [[nodiscard]] core::Result<void> perform(std::function<void()> work, const CallTerms &terms);
    /// Exit handler. Ends the process before the library's own cleanup, which could wait for
    /// hanging calls.
    static void exitIfCallsHang(int exitCode, void *state);

    CallTimes m_times;
    /// Shared with the threads, which may outlive this object.
    std::shared_ptr<State> m_state;
};

} // namespace sb::kms
