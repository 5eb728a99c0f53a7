#include "server/gitops/gitops_app_mapping_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString mappingColumns = columnsOf<api::GitopsAppMapping>(u"m"_s);

} // namespace

bool app_mappings::insert(Transaction &tx, const api::GitopsAppMapping &mapping)
{
    static const QString insertMapping =
        insertInto<api::GitopsAppMapping>(u"gitops_app_mappings"_s) + u" ON CONFLICT DO NOTHING"_s;

    return tx.execute(insertMapping, newRowOf(mapping)) == 1;
}

domain::Page<api::GitopsAppMapping> app_mappings::list(Transaction &tx,
                                                       const domain::PageRequest &page)
{
    static const QString listMappings = u"SELECT "_s + mappingColumns + uR"(
        FROM gitops_app_mappings m
        WHERE m.deleted_at IS NULL
          AND (:after::uuid IS NULL
               OR (m.application_name, m.id) > (SELECT l.application_name, l.id FROM gitops_app_mappings l WHERE l.id = :after))
        ORDER BY m.application_name, m.id
        LIMIT ?)"_s;

    const auto after = page.after ? std::optional(page.after->id) : std::nullopt;
    return pageOf<api::GitopsAppMapping>(tx.query(listMappings, {{"after", after}, page.limit + 1}),
                                         page.limit, &api::GitopsAppMapping::createdAt);
}

std::vector<api::GitopsAppMapping> app_mappings::listCandidates(Transaction &tx,
                                                                const QString &providerType,
                                                                const QString &effectiveRef)
{
    static const QString listMappingCandidates = u"SELECT "_s + mappingColumns + uR"(
        FROM gitops_app_mappings m JOIN argocd_endpoints e ON e.id = m.argocd_endpoint_id
        WHERE m.deleted_at IS NULL AND m.enabled AND e.deleted_at IS NULL
          AND (m.provider_type IS NULL OR m.provider_type = :provider)
          AND (m.secret_ref_prefix IS NULL OR starts_with(?, sb_folded_name(:provider, m.secret_ref_prefix)))
        ORDER BY m.application_name, m.id)"_s;

    return objectsFrom<api::GitopsAppMapping>(
        tx.query(listMappingCandidates, {{"provider", providerType}, effectiveRef}));
}

std::optional<api::GitopsAppMapping> app_mappings::remove(Transaction &tx, const QUuid &id)
{
    static const QString removeMapping = uR"(
        UPDATE gitops_app_mappings m SET deleted_at = now()
        WHERE m.id = ? AND m.deleted_at IS NULL
        RETURNING )"_s + mappingColumns;

    return objectFrom<api::GitopsAppMapping>(tx.queryRow(removeMapping, {id}));
}

std::vector<api::GitopsAppMapping> app_mappings::removeByEndpoint(Transaction &tx,
                                                                  const QUuid &endpointId)
{
    static const QString removeMappings = uR"(
        UPDATE gitops_app_mappings m SET deleted_at = now()
        WHERE m.argocd_endpoint_id = ? AND m.deleted_at IS NULL
        RETURNING )"_s + mappingColumns;

    return objectsFrom<api::GitopsAppMapping>(tx.query(removeMappings, {endpointId}));
}

} // namespace sb::storage
