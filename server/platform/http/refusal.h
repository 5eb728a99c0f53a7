// Lets a handler end a call early. The pipeline turns the exception into a response, exactly as it
// does with the error in a Result.
#pragma once

#include "shared/core/result.h"

#include <exception>
#include <utility>

namespace sb::http {

class Refusal : public std::exception
{
public:
    explicit Refusal(core::Error error) : m_error(std::move(error)) {}

    [[nodiscard]] const char *what() const noexcept override { return "refusal"; }

    [[nodiscard]] const core::Error &error() const { return m_error; }

private:
    core::Error m_error;
};

/// Returns the value of `result`, or ends the call with its error.
template <typename T> T orRefuse(core::Result<T> result)
{
    if (!result)
        throw Refusal(std::move(result.error()));
    if constexpr (!std::is_void_v<T>)
        return std::move(*result);
}

/// Ends the call with an error about one input. `pointer` is a JSON pointer for a body member, or
/// the bare name of a query parameter.
[[noreturn]] inline void refuse(core::ErrorCode code, const QString &message,
                                const QString &pointer)
{
    throw Refusal({.code = code, .message = message, .details = {{pointer, message}}});
}

} // namespace sb::http
