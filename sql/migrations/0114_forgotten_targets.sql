-- A request for a forgotten store has no store, so rules see the name that was typed. A target that names an alias of such a store must
-- keep that name, as policies and grants do.
CREATE OR REPLACE VIEW store_targets AS
SELECT t.id, t.environment_id, t.provider_type, coalesce(s.name, t.cluster_name) AS cluster_name, t.kv_mount, t.secret_ref_prefix
FROM environment_targets t
LEFT JOIN (store_aliases a JOIN stores s ON s.id = a.store_id AND NOT s.is_forgotten) ON a.provider_type = t.provider_type AND a.name = t.cluster_name;
