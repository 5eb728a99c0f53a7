#include "server/requests/submit/delete_repository.h"

#include "shared/api/literal_names.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

domain::DeleteFacts findDeleteFacts(Transaction &tx, const std::optional<QUuid> &secretId,
                                    const domain::ScopeTarget &place)
{
    // `has_able_agent` is false for a secret without a store, so the server refuses the delete. The
    // store of a delete request is therefore always known before anyone votes.
    static const QString findSecret = uR"(
        SELECT s.status, s.version, s.version_created_at, EXISTS (
                   SELECT FROM store_agents l JOIN agents a ON a.id = l.agent_id
                   WHERE l.store_id = :store::uuid AND l.is_current AND a.status <> 'revoked'
                     AND jsonb_exists_all(a.abilities, string_to_array(?::text, ' '))) AS has_able_agent,
               EXISTS (SELECT FROM served_stores WHERE store_id = :store::uuid) AS has_agent
        FROM secrets s WHERE s.id = ?::uuid)"_s;

    const domain::Location &where = place.location;
    const QString abilities = api::withAbilityForName(api::deleteAbility.toString(),
                                                      where.providerType, where.effectiveRef);
    const auto row = tx.queryRow(findSecret, {{"store", place.storeId}, abilities, secretId});
    if (!row)
        return {.providerType = where.providerType};
    return {.providerType = where.providerType,
            .status = api::fromName<api::SecretState>(row->text("status"_L1)).value(),
            .version = {.name = row->text("version"_L1),
                        .createdAt = row->optionalTime("version_created_at"_L1)},
            .hasAgent = row->flag("has_agent"_L1),
            .hasAbleAgent = row->flag("has_able_agent"_L1)};
}

} // namespace sb::storage
