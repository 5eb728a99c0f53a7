-- `kept_since` maps each key whose value a correction kept to the time that value was first submitted, in microseconds.
-- `newer_values_shown_until` is the time of the last newer value that the deciding approver was shown.
-- `overtaken_by` is the user that `failure_reason` names, so that their name can be erased.
ALTER TABLE access_requests
    ADD COLUMN kept_since jsonb, ADD COLUMN newer_values_shown_until timestamptz, ADD COLUMN overtaken_by uuid;

-- When the last version that no request created was written.
ALTER TABLE secrets ADD COLUMN changed_in_store_at timestamptz;

-- The versions that were written directly in the store while their secret had an open change. The `previous_` columns describe the secret
-- as an agent last saw it before that, and are NULL if none had.
CREATE TABLE outside_versions (
    secret_id uuid NOT NULL REFERENCES secrets ON DELETE CASCADE,
    written_at timestamptz NOT NULL,
    seen_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    previous_exists boolean,
    previous_version text,
    previous_version_created_at timestamptz,
    previous_seen_at timestamptz
);
CREATE INDEX outside_versions_by_secret ON outside_versions (secret_id, written_at);

INSERT INTO outside_versions (secret_id, written_at, seen_at)
SELECT s.id, least(s.other_version_at, coalesce(s.version_created_at, s.updated_at_source)), s.other_version_at
FROM secrets s
-- The first sighting of a secret also set other_version_at, and without a time from the store, it says nothing about a write.
WHERE s.other_version_at IS NOT NULL
  AND (coalesce(s.version_created_at, s.updated_at_source) IS NOT NULL OR s.other_version_at > s.first_seen_at + interval '1 second')
  AND s.id IN (SELECT sb_secret_id(r.secret_id) FROM access_requests r WHERE r.type = 'patch' AND r.status IN ('pending', 'approved'));

CREATE FUNCTION sb_first_submitted(kept_since jsonb, created_at timestamptz, key text) RETURNS timestamptz
    LANGUAGE sql STABLE
    RETURN coalesce(sb_ts((kept_since ->> key)::bigint), created_at);
COMMENT ON FUNCTION sb_first_submitted IS
'When the value that a request has for the key was first submitted. That is before the request itself if a correction kept the value.';

CREATE FUNCTION sb_writes_whole_secret(provider_type text, config jsonb, keys jsonb, types_with_value_key jsonb) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN config @> '{"wholeValue": true}' OR jsonb_exists(keys, 'value') AND jsonb_exists(types_with_value_key, provider_type);
COMMENT ON FUNCTION sb_writes_whole_secret IS 'Whether a change replaces every key of its secret.';

CREATE FUNCTION sb_newer_values(r access_requests, same uuid[], types_with_value_key jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET search_path FROM CURRENT SET plan_cache_mode TO force_generic_plan
    AS $$ DECLARE
    oldest timestamptz := r.created_at;
    shown timestamptz := coalesce(r.newer_values_shown_until, '-infinity');
    is_whole boolean := sb_writes_whole_secret(r.target_provider_type, r.target_provider_config, r.target_keys, types_with_value_key);
BEGIN
    IF r.kept_since IS NOT NULL THEN
        oldest := (SELECT sb_ts(min(value::bigint)) FROM jsonb_each_text(r.kept_since));
    END IF;
    IF NOT EXISTS (
        SELECT FROM unnest(same) AS one (id)
        WHERE EXISTS (SELECT FROM access_requests n
                      WHERE n.secret_id = one.id AND (n.status = 'executed' OR n.outcome = 'unknown') AND n.finished_at > oldest
                        AND n.type = 'patch' OFFSET 0)
           OR EXISTS (SELECT FROM outside_versions o WHERE o.secret_id = one.id AND o.written_at > oldest OFFSET 0)) THEN
        RETURN NULL;
    END IF;
    RETURN (
        WITH writes AS MATERIALIZED (
            SELECT n.* FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
                SELECT id, requester_id, created_at, kept_since, finished_at, target_keys, status = 'executed' AS is_certain,
                       restores_secret
                       OR sb_writes_whole_secret(target_provider_type, target_provider_config, target_keys, types_with_value_key) AS has_all_keys
                FROM access_requests
                WHERE secret_id = one.id AND (status = 'executed' OR outcome = 'unknown') AND finished_at > oldest AND type = 'patch'
                OFFSET 0) AS n
            WHERE n.id <> r.id),
        outside AS MATERIALIZED (
            SELECT o.* FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
                SELECT * FROM outside_versions WHERE secret_id = one.id AND written_at > oldest AND seen_at > shown OFFSET 0) AS o)
        SELECT jsonb_agg(jsonb_build_object(
                   'key', own.key,
                   'write', CASE WHEN latest.is_later AND latest.finished_at > shown THEN jsonb_build_object(
                       'id', latest.id, 'requester_id', latest.requester_id, 'at', sb_us(latest.finished_at), 'is_certain', latest.is_certain) END,
                   'outside', change.facts) ORDER BY own.place)
        FROM jsonb_array_elements_text(r.target_keys) WITH ORDINALITY AS own (key, place)
        CROSS JOIN LATERAL sb_first_submitted(r.kept_since, r.created_at, own.key) AS submitted (at)
        -- The last write that replaced the key's value, or that came from a later request and may have changed part of it.
        LEFT JOIN LATERAL (
            SELECT * FROM (
                SELECT w.*, sb_first_submitted(w.kept_since, w.created_at, own.key) > submitted.at AS is_later,
                       w.is_certain AND (w.has_all_keys OR NOT is_whole) AS replaces
                FROM writes w WHERE is_whole OR w.has_all_keys OR jsonb_exists(w.target_keys, own.key)) AS w
            WHERE w.is_later OR w.replaces ORDER BY w.finished_at DESC LIMIT 1) AS latest ON true
        -- The first outside version whose value for the key may still be in the store.
        LEFT JOIN LATERAL (
            SELECT jsonb_build_object(
                       'at', sb_us(max(o.written_at) OVER ()), 'seen_at', sb_us(max(o.seen_at) OVER ()),
                       'previous', jsonb_build_object('exists', o.previous_exists, 'version', o.previous_version,
                                                      'version_created_at', sb_us(o.previous_version_created_at),
                                                      'seen_at', sb_us(o.previous_seen_at))) AS facts
            FROM outside o
            WHERE o.written_at > submitted.at AND (latest.replaces IS NOT TRUE OR coalesce(o.previous_seen_at, o.written_at) >= latest.finished_at)
            ORDER BY o.seen_at LIMIT 1) AS change ON true
        WHERE latest.is_later AND latest.finished_at > shown OR change.facts IS NOT NULL);
END $$;
COMMENT ON FUNCTION sb_newer_values IS
'Lists the keys of the change `r` that may have a newer value which its deciding approver was not shown, or returns NULL if there are none.
`same` is sb_same_secrets for its secret. Each key has one or both of these:
- `write`: the later request that wrote the value.
- `outside`: the secret was changed in the store after the submission. Only an agent can tell whether that changed this key.';

CREATE OR REPLACE FUNCTION sb_agents_for(store uuid, provider text, wanted text, in_detail boolean) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    live jsonb;
BEGIN
    -- A request that is older than the only store will be assigned to it.
    IF store IS NULL AND wanted IS NULL THEN
        SELECT (array_agg(s.id))[1] INTO store FROM stores s WHERE s.provider_type = provider AND NOT s.is_forgotten HAVING count(*) = 1;
    END IF;
    IF NOT in_detail THEN
        PERFORM FROM sb_agents_at(store, provider) WHERE is_online LIMIT 1;
        IF FOUND THEN
            RETURN '{"live": true}';
        END IF;
    END IF;
    SELECT jsonb_build_object('live', true, 'generate', bool_or(abilities ? 'generate'), 'remove', bool_or(abilities ? 'remove'),
                              'undo', bool_or(abilities ? 'undo'), 'any_names', bool_or(abilities ? 'any_names'),
                              'delete', bool_or(abilities ? 'delete'), 'delete any_names', bool_or(abilities ?& '{delete,any_names}'),
                              'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
    INTO live FROM sb_agents_of(store, provider, wanted) WHERE is_online HAVING count(*) > 0;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM sb_agents_of(store, provider, wanted)));
END $$;
