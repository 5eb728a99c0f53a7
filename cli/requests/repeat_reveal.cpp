#include "cli/requests/repeat_reveal.h"

#include "cli/core/value_text.h"
#include "cli/requests/request_view.h"
#include "shared/client/request_api.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"

#include <QElapsedTimer>

namespace sb::cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

QString lookAgain(Session &session, const QString &requestId, const QString &key)
{
    const auto fetch = [&](const QString &id) {
        return session.get(contract::pathOf(contract::routes::request, {id})).value;
    };
    // The server says why if the caller has lost the permission.
    const QJsonValue named = fetch(requestId);
    if (!named[u"access_is_running"].toBool() || named[u"status"] == "approved"_L1)
        return {};
    const QString once = client::makeIdempotencyKey();
    const auto look = session.orStop(
        session.waitWithRetry<api::AccessRequest>([&](QObject *context, auto callback) {
            client::RequestApi(session.api())
                .revealAgain(QUuid(requestId), key.isEmpty() ? QStringList() : QStringList{key},
                             once, context, callback);
        }));
    QString id = core::toText(look.id);
    QElapsedTimer waited;
    waited.start();
    for (bool isTold = false;; (void)client::pauseFor(isTold ? 700ms : 100ms, {})) {
        const QJsonValue now = fetch(id);
        if (now[u"status"] == "executed"_L1)
            return id;
        if (now[u"status"] != "approved"_L1)
            stop(stateText(now), exit_codes::refused);
        if (waited.hasExpired(60'000))
            stop(u"No agent has read the values yet. Try later: sbctl reveal "_s + shortenedId(id),
                 exit_codes::conflict);
        if (waited.hasExpired(2'000) && !std::exchange(isTold, true))
            printError(stateText(now) + u" sbctl waits for a minute."_s);
    }
}

} // namespace sb::cli
