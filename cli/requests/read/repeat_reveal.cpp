#include "cli/requests/read/repeat_reveal.h"

#include "cli/core/value_text.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/set_scope.h"
#include "cli/requests/watch/request_waiter.h"
#include "shared/core/uuid_text.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

QString requestRepeatReveal(Session &session, const QString &requestId, const QString &key)
{
    // There is no need to check permissions here. If the caller has lost them, the server's error
    // explains that.
    const api::AccessRequest named =
        session.orStop(session.tryCall(session.requests().get, QUuid(requestId)));
    // Timed access to all keys doesn't list them, so there is nothing to check `key` against.
    if (!named.targetKeys.isEmpty())
        refuseValuesInKeys({key}, named.targetKeys);
    if (!named.accessIsRunning.value_or(false) || named.status == api::RequestStatus::Approved)
        return {};
    // Pass the original request, because the repeat reveal itself isn't in the set.
    noteSingleMember(named);
    const auto repeatReveal = session.orStop(session.tryCall(
        session.requests().revealAgain, named.id, key.isEmpty() ? QStringList() : QStringList{key},
        client::makeIdempotencyKey()));
    QString id = core::toText(repeatReveal.id);
    const contract::WaitTarget target{.id = repeatReveal.id};
    const QDeadlineTimer end(1min);
    RequestWaiter waiter(session);
    api::AccessRequest now = repeatReveal;
    const auto waitUntil = [&](const QDeadlineTimer &until) {
        while (now.status == api::RequestStatus::Approved) {
            const auto changes = session.orStop(waiter.next({target}, until));
            if (changes.empty())
                return false;
            now = changes.at(target).front();
        }
        return true;
    };
    if (!waitUntil(QDeadlineTimer(2s))) {
        printError(stateText(now) + u" Waiting for up to a minute."_s);
        if (!waitUntil(end))
            stop(u"No agent has read the values yet. To try again later, run: sbctl reveal "_s +
                     shortenedId(id),
                 exit_codes::conflict);
    }
    if (now.status != api::RequestStatus::Executed)
        stop(stateText(now), exit_codes::refused);
    return id;
}

} // namespace sb::cli
