#include "server/requests/outbox.h"

#include "server/platform/database/json_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

void outbox::add(Transaction &tx, const QUuid &requestId, domain::NotificationEvent event,
                 const QStringList &channels, const std::optional<QUuid> &actorId)
{
    static const QString addMessages = uR"(
        INSERT INTO notification_outbox (request_id, event, actor_id, channel)
        SELECT ?::uuid, ?::text, ?::uuid, jsonb_array_elements_text(?::jsonb))"_s;

    if (!channels.isEmpty())
        tx.execute(addMessages, {requestId, domain::toName(event), actorId, jsonText(channels)});
}

} // namespace sb::storage
