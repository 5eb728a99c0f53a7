#include "server/agents/store_upgrade_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

bool store_upgrade::isDone(Transaction &tx)
{
    static const QString findTable = u"SELECT WHERE to_regclass('store_aliases') IS NOT NULL"_s;

    return tx.queryRow(findTable).has_value();
}

std::vector<NameAfterUpgrade> store_upgrade::listNames(Transaction &tx)
{
    // Before the upgrade, a request that named a store could go to an unnamed store, or to the
    // store of an agent with that name in its scope. An unnamed store that no agent serves anymore
    // may be identical to any store whose agent already existed when the unnamed store's row was
    // created.
    static const QString listAll = uR"(
        WITH used AS (
            SELECT provider_type, name FROM store_rules
            UNION SELECT provider_type, name FROM stores WHERE NOT is_forgotten
            UNION SELECT target_provider_type, cluster_name FROM access_requests WHERE store_id IS NULL AND cluster_name IS NOT NULL)
        SELECT a.provider_type, a.name, s.name AS store, true AS is_alias FROM store_aliases a JOIN stores s ON s.id = a.store_id
        UNION
        SELECT s.provider_type, used.name, s.name, false
        FROM used JOIN served_stores s ON (s.provider_type = used.provider_type) IS NOT FALSE JOIN agents a ON a.id = s.agent_id
        WHERE CASE WHEN used.name = '' THEN a.created_at <= (SELECT created_at FROM stores WHERE provider_type = s.provider_type AND name = '')
                   ELSE s.takes_scope AND coalesce(used.name = ANY (a.scope_clusters), s.reported_name = '')
                        AND NOT EXISTS (SELECT FROM served_stores o WHERE o.name = used.name AND used.provider_type IS NULL) END
          AND NOT EXISTS (SELECT FROM served_stores o WHERE o.store_id = sb_store_called(s.provider_type, used.name))
        ORDER BY 4 DESC, 1, 2, 3)"_s;

    std::vector<NameAfterUpgrade> names;
    for (const Row &row : tx.query(listAll))
        names.push_back({.providerType = row.text("provider_type"_L1),
                         .name = row.text("name"_L1),
                         .store = row.text("store"_L1),
                         .isAlias = row.flag("is_alias"_L1)});
    return names;
}

qint64 store_upgrade::countWithoutStore(Transaction &tx)
{
    static const QString countRequests = uR"(
        SELECT count(*) AS how_many FROM access_requests WHERE status = 'executed' AND store_id IS NULL AND cluster_name IS NULL)"_s;

    return tx.queryRow(countRequests).value().integer("how_many"_L1);
}

QStringList store_upgrade::listEndedTies(Transaction &tx)
{
    static const QString listNotes = uR"(
        SELECT to_jsonb(ARRAY(SELECT format('Agent “%s”: %s', name, store_note) FROM agents
                              WHERE starts_with(store_note, 'Since the upgrade,') AND status <> 'revoked' ORDER BY name)) AS notes)"_s;

    return tx.queryRow(listNotes).value().textList("notes"_L1);
}

} // namespace sb::storage
