#include "server/projects/secret_name_repository.h"

#include "server/platform/database/object_rows.h"

#include <QJsonArray>
#include <QJsonObject>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

std::vector<QUuid> secretIdsIn(const std::vector<Row> &rows)
{
    std::vector<QUuid> ids;
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

} // namespace

QString secret_names::column(const QString &storeId)
{
    return u" CASE WHEN row_number() OVER () = 1 THEN sb_naming_stores(array_agg(%1) OVER ()) END AS named_stores "_s
        .arg(storeId);
}

QString secret_names::columnOfOneRow(const QString &storeId)
{
    return u" sb_naming_stores(ARRAY[%1]) AS named_stores "_s.arg(storeId);
}

std::vector<api::NamedStore> secret_names::storesFrom(std::span<const Row> rows)
{
    std::vector<api::NamedStore> stores;
    for (const Row &row : rows)
        readColumn(row, "named_stores"_L1, stores);
    return stores;
}

api::SecretNames secret_names::from(std::span<const Row> rows)
{
    return api::SecretNames(storesFrom(rows));
}

api::SecretNames secret_names::load(Transaction &tx, const std::optional<QUuid> &storeId)
{
    static const QString listStores = u"SELECT"_s + columnOfOneRow(u"?::uuid"_s);

    return from(tx.query(listStores, {storeId}));
}

api::SecretNames secret_names::loadCalled(Transaction &tx, const QString &store)
{
    static const QString listStores = uR"(
        SELECT sb_naming_stores(ARRAY(SELECT store_id FROM store_names WHERE :store IN (name, provider_type))) AS named_stores)"_s;

    return from(tx.query(listStores, {{"store", store}}));
}

QString secret_names::ofRequest(const api::SecretNames &names, const Row &row)
{
    return names.nameOf({.providerType = row.text("provider_type"_L1),
                         .clusterName = row.optionalText("cluster_name"_L1),
                         .kvMount = row.optionalText("kv_mount"_L1),
                         .effectiveRef = row.text("effective_ref"_L1)},
                        row.optionalUuid("store_id"_L1));
}

std::vector<QUuid> secret_names::findPresent(Transaction &tx,
                                             const std::vector<api::NameParts> &readings)
{
    static const QString listSecrets = uR"(
        SELECT s.id FROM jsonb_to_recordset(?::jsonb) AS reading (mount text, path text) CROSS JOIN LATERAL (
            SELECT * FROM secrets s WHERE s.secret_ref IN (reading.path, lower(reading.path)) OFFSET 0) AS s
        WHERE s.secret_ref = sb_folded_name(s.provider_type, reading.path) AND (reading.mount IS NULL OR s.kv_mount = reading.mount)
          AND s.status = 'present' AND s.merged_into IS NULL
        ORDER BY s.cluster_name, s.secret_ref, s.id)"_s;

    QJsonArray wanted;
    for (const api::NameParts &reading : readings)
        wanted.append(
            QJsonObject{{u"mount"_s, reading.mount ? QJsonValue(*reading.mount) : QJsonValue()},
                        {u"path"_s, reading.path}});
    if (wanted.isEmpty())
        return {};
    return secretIdsIn(tx.query(listSecrets, {jsonText(wanted)}));
}

std::vector<QUuid> secret_names::findByIds(Transaction &tx, const core::UuidRange &ids)
{
    static const QString listSecrets = uR"(
        SELECT DISTINCT coalesce(merged_into, id) AS id FROM secrets WHERE id BETWEEN ?::uuid AND ?::uuid ORDER BY 1 LIMIT 20)"_s;

    return secretIdsIn(tx.query(listSecrets, {ids.first, ids.last}));
}

} // namespace sb::storage
