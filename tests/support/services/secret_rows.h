// SQL for tests that write requests and secrets past the server.
#pragma once

#include <QByteArray>

namespace sb::test {

/// Gives each request, and its job, the secret that its columns name. Run it after a change of
/// these columns, or after an INSERT with any `secret_id`.
inline const QByteArray linkSecrets = R"(;
    INSERT INTO secrets (store_id, cluster_name, provider_type, secret_ref, provider_config, status, is_discovered, known_since, known_until)
    SELECT DISTINCT (SELECT id FROM stores WHERE provider_type = target_provider_type AND name = coalesce(cluster_name, '')),
           coalesce(cluster_name, ''), target_provider_type, effective_ref, jsonb_strip_nulls(jsonb_build_object('kvMount', kv_mount)),
           'unknown', false, '-infinity'::timestamptz, '-infinity'::timestamptz
    FROM access_requests ON CONFLICT DO NOTHING;
    UPDATE access_requests r SET secret_id = s.id, store_id = s.store_id FROM secrets s
    WHERE (s.cluster_name, s.provider_type, s.secret_ref, coalesce(s.kv_mount, '')) =
          (coalesce(r.cluster_name, ''), r.target_provider_type, r.effective_ref, coalesce(r.kv_mount, ''))
      AND s.store_id IS NOT DISTINCT FROM (SELECT id FROM stores WHERE provider_type = s.provider_type AND name = s.cluster_name)
      AND s.merged_into IS NULL AND r.secret_id <> s.id;
    UPDATE sync_jobs j SET secret_id = r.secret_id, store_id = r.store_id FROM access_requests r
    WHERE r.id = j.request_id AND j.secret_id <> r.secret_id;)";

/// Gives each secret the store that its columns name, and adds that store if there is none.
inline const QByteArray linkStores = R"(;
    INSERT INTO stores (provider_type, name, auto_discover) SELECT DISTINCT provider_type, cluster_name, false FROM secrets WHERE store_id IS NULL
    ON CONFLICT (provider_type, name) DO UPDATE SET awaits_agent = false;
    UPDATE secrets s SET store_id = st.id FROM stores st WHERE s.store_id IS NULL AND (s.provider_type, s.cluster_name) = (st.provider_type, st.name);)";

/// Adds a store as if a request had named it before its first agent ran. Requests can then name it,
/// but it isn't listed or chosen for requests that name no store.
inline QByteArray awaitingStore(const QByteArray &store, const QByteArray &provider)
{
    return "INSERT INTO stores (name, provider_type, auto_discover, awaits_agent) VALUES ('" +
           store + "', '" + provider + "', false, true) ON CONFLICT DO NOTHING;";
}

/// Gives each store `default` the empty alias, as the server does.
inline const QByteArray aliasDefaultStores = R"(
    INSERT INTO store_aliases (provider_type, name, store_id) SELECT provider_type, '', id FROM stores WHERE name = 'default' ON CONFLICT DO NOTHING;)";

/// Adds a secret that a discovery has listed, with its store, or adopts the row that a request has
/// made.
inline QByteArray listedSecret(const QByteArray &store, const QByteArray &provider,
                               const QByteArray &ref, const QByteArray &mount = {})
{
    return "WITH store AS (INSERT INTO stores (name, provider_type, auto_discover) VALUES ('" +
           store + "', '" + provider + R"(', false)
                       ON CONFLICT (provider_type, name) DO UPDATE SET is_forgotten = false, awaits_agent = false RETURNING *)
        INSERT INTO secrets (store_id, cluster_name, provider_type, secret_ref, provider_config)
        SELECT id, name, provider_type, ')" +
           ref + "', jsonb_strip_nulls(jsonb_build_object('kvMount', nullif('" + mount +
           R"(', ''))) FROM store
        ON CONFLICT (cluster_name, provider_type, secret_ref, kv_mount, store_id) WHERE merged_into IS NULL
        DO UPDATE SET status = 'present', is_discovered = true, known_since = now(), known_until = now();)" +
           aliasDefaultStores;
}

/// Says that a discovery has listed all secrets of a store's mount. Only then are others unseen.
inline QByteArray finishedDiscovery(const QByteArray &store, const QByteArray &provider,
                                    const QByteArray &mount = {})
{
    return "WITH store AS (INSERT INTO stores (name, provider_type, auto_discover) VALUES ('" +
           store + "', '" + provider + R"(', false)
                       ON CONFLICT (provider_type, name) DO UPDATE SET last_discovery_at = now(), awaits_agent = false RETURNING id)
        INSERT INTO discoveries (store_id, kv_mount, prefix, labels, not_listed, started_at)
        SELECT id, nullif(')" +
           mount + "', ''), '', '{}', '[]', now() FROM store ON CONFLICT DO NOTHING;" +
           aliasDefaultStores;
}

} // namespace sb::test
