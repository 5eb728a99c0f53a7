-- PostgreSQL sets up every subquery of a statement at each run, also one that a CASE skips. So what few requests need is a function.
-- But a function sets up its own statements at each call. So what each row of a list needs is a view, or gets rows that the list has read.

-- The rows that may be the same secret as `secret_id`, with that row itself.
CREATE VIEW same_secrets AS
SELECT s.id AS secret_id, o.id AS same_id
FROM secrets s JOIN secrets o ON o.provider_type = s.provider_type AND o.secret_ref = s.secret_ref
WHERE (o.kv_mount = s.kv_mount) IS NOT FALSE AND o.store_id IS NOT DISTINCT FROM s.store_id AND o.cluster_name = s.cluster_name;

CREATE OR REPLACE FUNCTION sb_same_secrets(wanted uuid) RETURNS uuid[] LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$ BEGIN
    RETURN ARRAY(SELECT same_id FROM same_secrets WHERE secret_id = wanted);
END $$;

-- What agents have told of a secret that was not merged. `same` is sb_same_secrets(s.id), or NULL if the caller has not read that.
CREATE FUNCTION sb_known_facts(s secrets, same uuid[], keys jsonb) RETURNS jsonb
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    facts jsonb := '{}';
BEGIN
    IF s.status <> 'present' AND (s.missing_at IS NOT NULL OR sb_is_in_discovered_place(s.store_id, s.kv_mount, s.secret_ref)) THEN
        same := coalesce(same, sb_same_secrets(s.id));
        facts := jsonb_build_object('is_unseen', NOT EXISTS (SELECT FROM secrets o WHERE o.id = ANY (same) AND o.status = 'present'));
    END IF;
    IF num_nonnulls(s.key_names, s.missing_at, s.changed_outside_at) = 0 THEN
        RETURN facts;
    END IF;
    same := coalesce(same, sb_same_secrets(s.id));
    IF s.changed_outside_at IS NOT NULL THEN
        facts := facts || jsonb_build_object('is_changed_outside', NOT EXISTS (SELECT FROM unnest(same) AS one (id) WHERE EXISTS (
            SELECT FROM access_requests n WHERE n.secret_id = one.id AND n.created_at > s.changed_outside_at AND n.status = 'executed' OFFSET 0)));
    END IF;
    -- A write whose result no agent has told makes the knowledge worthless.
    IF EXISTS (SELECT FROM unnest(same) AS one (id) WHERE EXISTS (
                   SELECT FROM access_requests n WHERE n.secret_id = one.id AND n.type = 'patch' AND n.finished_at > s.known_since
                                                   AND (n.status = 'executed' OR n.outcome = 'unknown') OFFSET 0)) THEN
        RETURN facts;
    ELSIF s.missing_at IS NOT NULL THEN
        RETURN facts || jsonb_build_object('is_absent', true, 'known_at', sb_us(s.known_until),
                                           'gone_at', CASE WHEN s.status = 'missing' THEN sb_us(s.missing_at) END);
    ELSIF s.key_names IS NULL THEN
        RETURN facts;
    END IF;
    RETURN facts || jsonb_build_object('form', s.form, 'key_names', s.key_names, 'key_count', s.key_count,
                                       'known_at', sb_us(s.keys_known_at), 'set_at', sb_key_times(same, keys));
END $$;

CREATE OR REPLACE FUNCTION sb_secret_facts(wanted uuid, keys jsonb) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN (
        SELECT CASE WHEN s.merged_into IS NOT NULL THEN sb_secret_facts(s.merged_into, keys)
                    ELSE sb_known_facts(s, NULL, keys) || jsonb_build_object('is_refreshing', EXISTS (
                        SELECT FROM sync_jobs j WHERE j.discover_target = 'secret:' || s.id AND j.status IN ('queued', 'claimed')
                                                  AND j.created_at > now() - interval '1 minute')) END
        FROM secrets s WHERE s.id = wanted);
END $$;

-- The groups of each vote, oldest first.
CREATE FUNCTION sb_vote_groups(r access_requests) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT (CASE WHEN a.decision <> 'approve' THEN 0 WHEN r.status = 'pending' THEN sb_voter_groups(r, a.approver_id)
                     ELSE coalesce(a.counted_for, 0) END)::text
        FROM approvals a WHERE a.request_id = r.id ORDER BY a.created_at, a.id));
END $$;

-- The note of a request's job, and its place among the changes of its secret. A patch counts as held up only behind one that should have
-- been done by now.
CREATE FUNCTION sb_job_facts(job uuid, same uuid[]) RETURNS jsonb
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan AS $$ BEGIN
    RETURN (
        SELECT jsonb_build_object(
            'note', CASE WHEN c.status IN ('queued', 'succeeded') THEN c.note END, 'passed_change', c.has_passed_change,
            'held_up', CASE WHEN c.status <> 'queued' THEN false
                            WHEN c.job_type = 'read' THEN sb_waits_for_change(c.secret_id, c.created_at)
                            ELSE EXISTS (SELECT FROM sync_jobs other
                                         WHERE other.secret_id = ANY (same) AND other.finished_at IS NULL AND other.job_type = 'patch'
                                           AND other.created_at < least(c.created_at, now() - interval '1 minute')) END)
        FROM sync_jobs c WHERE c.id = job);
END $$;

CREATE OR REPLACE FUNCTION sb_is_being_written(wanted uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan AS $$ BEGIN
    RETURN EXISTS (SELECT FROM unnest(sb_same_secrets(wanted)) AS one (id) WHERE EXISTS (
        SELECT FROM sync_jobs j WHERE j.secret_id = one.id AND j.finished_at IS NULL AND j.job_type = 'patch'
                                  AND (j.status = 'claimed' OR j.handed_out) OFFSET 0));
END $$;

-- PostgreSQL inlines it into the plans of its callers.
CREATE OR REPLACE FUNCTION sb_agents_of(store uuid, provider text, wanted text)
RETURNS TABLE (id uuid, abilities jsonb, last_seen_at timestamptz, trouble text) LANGUAGE sql STABLE ROWS 2 AS $$
    SELECT a.id, a.abilities, a.last_seen_at, told.report ->> 'trouble'
    FROM served_stores l JOIN agents a ON a.id = l.agent_id
    -- The heartbeat has the health. With `l.report`, each use would search two lists.
    CROSS JOIN LATERAL (SELECT sb_report_of(a.stores, l.provider_type, l.reported_name) OFFSET 0) AS told (report)
    WHERE l.store_id = coalesce(store, sb_store_called(provider, wanted)) AND coalesce(told.report ->> 'paused', 'patches') = 'patches'
    UNION ALL
    SELECT a.id, a.abilities, a.last_seen_at, NULL FROM agents a
    WHERE store IS NULL AND a.linked_stores IS NULL AND sb_serves_unknown_store(a, provider, wanted)
$$;
ALTER FUNCTION sb_agents_for SET plan_cache_mode = force_generic_plan;

-- Reads the names of the store only for a scope that has one.
CREATE OR REPLACE FUNCTION sb_scope_covers(scope jsonb, request access_requests) RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT scope = '{}'::jsonb OR (
        (request.kv_mount IS NULL OR request.is_default_mount OR jsonb_exists(scope, 'kv_mount')
         OR (request.is_owned AND jsonb_exists_any(scope, '{project_id,environment,environment_type}')))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', request.project_id::text,
            'environment', nullif(request.environment, ''),
            'environment_type', request.environment_type,
            'provider_type', nullif(request.target_provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(request.effective_ref, sb_folded_name(
                                               request.target_provider_type, nullif(scope ->> 'secret_ref_prefix', '')))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', CASE WHEN request.store_id IS NULL THEN nullif(request.cluster_name, '')
                                 WHEN coalesce(scope ->> 'cluster_name', '') = '' THEN NULL
                                 WHEN jsonb_exists(sb_store_names(request.store_id), scope ->> 'cluster_name') THEN scope ->> 'cluster_name' END,
            'kv_mount', nullif(request.kv_mount, '')])))
$$;
