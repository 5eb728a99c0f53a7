#include "server/platform/channels/gone_channel_repository.h"

#include "server/platform/database/json_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

QStringList goneChannels::resume(Transaction &tx, const QStringList &channels)
{
    static const QString forget =
        u"DELETE FROM gone_channels WHERE jsonb_exists(?::jsonb, channel) RETURNING channel"_s;

    QStringList taken;
    for (const auto rows = tx.query(forget, {jsonText(channels)}); const Row &row : rows)
        taken.append(row.text("channel"_L1));
    return taken;
}

} // namespace sb::storage
