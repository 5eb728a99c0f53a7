#include "cli/requests/read/repeat_reveal.h"

#include "cli/core/value_text.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/set_scope.h"
#include "shared/core/uuid_text.h"

#include <QElapsedTimer>

namespace sb::cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

QString requestRepeatReveal(Session &session, const QString &requestId, const QString &key)
{
    const auto fetch = [&](const QUuid &id) {
        return session.orStop(session.tryCall(session.requests().get, id));
    };
    // There is no need to check permissions here. If the caller has lost them, the server's error
    // explains that.
    const api::AccessRequest named = fetch(QUuid(requestId));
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
    QElapsedTimer waited;
    waited.start();
    for (bool hasWarned = false;; (void)client::pauseFor(hasWarned ? 700ms : 100ms, {})) {
        const api::AccessRequest now = fetch(repeatReveal.id);
        if (now.status == api::RequestStatus::Executed)
            return id;
        if (now.status != api::RequestStatus::Approved)
            stop(stateText(now), exit_codes::refused);
        if (waited.hasExpired(60'000))
            stop(u"No agent has read the values yet. To try again later, run: sbctl reveal "_s +
                     shortenedId(id),
                 exit_codes::conflict);
        if (waited.hasExpired(2'000) && !std::exchange(hasWarned, true))
            printError(stateText(now) + u" Waiting for up to a minute."_s);
    }
}

} // namespace sb::cli
