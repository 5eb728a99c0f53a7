// Waits for requests and sets to change. The server holds each call until there is something new.
#pragma once

#include "cli/core/session.h"
#include "shared/client/request_wait_api.h"

#include <QDeadlineTimer>

namespace sb::cli {

/// Returns whether a command that is waiting should keep trying after this error.
[[nodiscard]] bool isOutage(const client::ApiError &error);

class RequestWaiter
{
public:
    /// For each target that has changed, the request itself or the set's current members.
    using Changes = std::map<contract::WaitTarget, std::vector<api::AccessRequest>>;

    explicit RequestWaiter(const Session &session) : m_session(session), m_api(session.api()) {}

    /// Waits until a target changes. The first call returns all targets, as does the one after an
    /// error, which pauses first. Returns no changes if `end` passes or an Interruption comes.
    [[nodiscard]] client::ApiResult<Changes>
    next(const std::vector<contract::WaitTarget> &targets,
         const QDeadlineTimer &end = QDeadlineTimer(QDeadlineTimer::Forever));

private:
    [[nodiscard]] bool mustStop() const;
    void forgetTags();
    /// Like Session::tryCall, but is cancelled once mustStop() is true. Updates `tag`, and returns
    /// no value if nothing has changed.
    template <typename T, typename Target>
    [[nodiscard]] client::ApiResult<std::optional<T>>
    call(const client::Method<client::Awaited<T>, Target, client::EntityTag> &method,
         const Target &target, client::EntityTag &tag);
    [[nodiscard]] client::ApiResult<Changes> awaitOne(const contract::WaitTarget &target,
                                                      client::EntityTag &tag);
    [[nodiscard]] client::ApiResult<Changes> awaitAny(std::vector<contract::WaitTarget> targets);

    const Session &m_session;
    client::RequestWaitApi m_api;
    QDeadlineTimer m_end;
    /// The earliest time for the next wait.
    QDeadlineTimer m_pause;
    QDeadlineTimer m_tagLifetime;
    /// The ETag from the last wait.
    client::EntityTag m_tag;
    client::StateTags m_states;
};

} // namespace sb::cli
