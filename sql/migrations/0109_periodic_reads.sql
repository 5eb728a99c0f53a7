-- The metrics ask every few seconds whether a store has any secret.
CREATE INDEX secrets_present_by_store ON secrets (store_id) WHERE status = 'present';

-- The sweeper of stores looks for secrets that lack their mount. This index now has all columns that it reads. Without them, PostgreSQL
-- preferred secrets_place, and read the entries of all secrets of each store there.
DROP INDEX secrets_without_mount;
CREATE INDEX secrets_without_mount ON secrets (provider_type, cluster_name, store_id) INCLUDE (secret_ref)
    WHERE kv_mount IS NULL AND merged_into IS NULL;
