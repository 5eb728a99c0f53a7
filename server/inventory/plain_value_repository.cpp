#include "server/inventory/plain_value_repository.h"

#include "server/inventory/discovery_job_repository.h"
#include "server/inventory/secret_page_repository.h"
#include "server/platform/database/id_array.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

QHash<QUuid, StoredValues> plain_values::find(Transaction &tx, const QSet<QUuid> &ids)
{
    static const QString listValues = u"SELECT wanted.id AS wanted_id,"_s + secretPlaceColumns() +
                                      uR"(,
               s.version, s.form, s.json_error, s.key_names, s.keys_read_at, s.plain_values,
               s.missing_at IS NOT NULL AS is_absent, sb_is_unreadable(s) AS is_unreadable,
               (s.keys_read_at > now() - interval '1 minute') IS TRUE AS is_recent,
               EXISTS (SELECT FROM sync_jobs j
                       WHERE %1 AND j.finished_at IS NULL AND j.created_at > now() - interval '10 minutes') AS is_refreshing
        FROM unnest((SELECT ?::uuid[])) AS wanted (id) JOIN secrets s ON s.id = (SELECT sb_secret_id(wanted.id)))"_s
                                          .arg(discovery_jobs::inspectsSecret);

    QHash<QUuid, StoredValues> found;
    for (const auto rows = tx.query(listValues, {arrayOf(ids)}); const Row &row : rows) {
        const QString form = row.text("form"_L1);
        StoredValues stored{.current = {.secretId = row.uuid("id"_L1),
                                        .place = secretPlaceFrom(row),
                                        .version = row.text("version"_L1),
                                        .isAbsent = row.flag("is_absent"_L1),
                                        .isOneValue = form == "text"_L1 || form == "binary"_L1,
                                        .readAt = row.optionalTime("keys_read_at"_L1),
                                        .isRecent = row.flag("is_recent"_L1),
                                        .isRefreshing = row.flag("is_refreshing"_L1)},
                            .sealed = row.bytes("plain_values"_L1),
                            .mayShowValues = (form == "keys"_L1 || form == "text"_L1) &&
                                             row.isNull("json_error"_L1)};
        if (const auto names = row.optionalText("key_names"_L1);
            names && !stored.current.isAbsent && !row.flag("is_unreadable"_L1))
            stored.current.keys = names->split(u'\n', Qt::SkipEmptyParts);
        found.insert(row.uuid("wanted_id"_L1), stored);
    }
    return found;
}

void plain_values::replace(Transaction &tx, const QUuid &id, const QByteArray &expected,
                           const QByteArray &sealed)
{
    static const QString replaceValues = uR"(
        UPDATE secrets SET plain_values = nullif(?::bytea, '')
        WHERE id = ? AND coalesce(plain_values, '') = coalesce(?::bytea, ''))"_s;

    tx.send(replaceValues, {sealed, id, expected});
}

QList<QUuid> plain_values::listIds(Transaction &tx, const QUuid &after, int limit)
{
    static const QString listSecrets =
        u"SELECT id FROM secrets WHERE plain_values IS NOT NULL AND id > ?::uuid ORDER BY id LIMIT ?"_s;

    QList<QUuid> ids;
    for (const auto rows = tx.query(listSecrets, {after.toString(QUuid::WithoutBraces), limit});
         const Row &row : rows)
        ids.append(row.uuid("id"_L1));
    return ids;
}

} // namespace sb::storage
