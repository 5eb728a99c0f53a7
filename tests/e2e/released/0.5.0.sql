-- Written by the server of version 0.5.0 with make_dump.py. Later versions must open it, so it never changes.

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE FUNCTION public.sb_access_end(first_id uuid) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (SELECT a.ends_at FROM request_accesses a WHERE a.request_id = first_id);
    END $$;
CREATE FUNCTION public.sb_access_runs(first_id uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (SELECT NOT a.is_stopped AND a.ends_at > clock_timestamp() FROM request_accesses a WHERE a.request_id = first_id);
    END $$;
CREATE FUNCTION public.sb_agents_at(store uuid, provider text) RETURNS TABLE(id uuid, abilities jsonb, last_seen_at timestamp with time zone, trouble text)
    LANGUAGE sql STABLE ROWS 2
    AS $$
    SELECT a.id, a.abilities, a.last_seen_at, told.report ->> 'trouble'
    FROM store_agents l JOIN agents a ON a.id = l.agent_id
    -- The heartbeat has the health.
    CROSS JOIN LATERAL (SELECT sb_report_of(a.stores, provider, l.reported_name) OFFSET 0) AS told (report)
    WHERE l.store_id = store AND l.is_current AND a.status <> 'revoked' AND coalesce(told.report ->> 'paused', 'patches') = 'patches'
$$;
CREATE FUNCTION public.sb_agents_for(store uuid, provider text, wanted text, in_detail boolean) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    seen_since timestamptz := now() - interval '5 minutes';
    live jsonb;
BEGIN
    IF NOT in_detail THEN
        PERFORM FROM sb_agents_at(store, provider) WHERE last_seen_at > seen_since LIMIT 1;
        IF FOUND THEN
            RETURN '{"live": true}';
        END IF;
    END IF;
    SELECT jsonb_build_object('live', true, 'generate', bool_or(abilities ? 'generate'), 'remove', bool_or(abilities ? 'remove'),
                              'undo', bool_or(abilities ? 'undo'), 'any_names', bool_or(abilities ? 'any_names'),
                              'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
    INTO live FROM sb_agents_of(store, provider, wanted) WHERE last_seen_at > seen_since HAVING count(*) > 0;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM sb_agents_of(store, provider, wanted)));
END $$;
CREATE FUNCTION public.sb_agents_of(store uuid, provider text, wanted text) RETURNS TABLE(id uuid, abilities jsonb, last_seen_at timestamp with time zone, trouble text)
    LANGUAGE sql STABLE ROWS 2
    AS $$
    SELECT * FROM sb_agents_at(coalesce(store, sb_store_called(provider, wanted)), provider)
    UNION ALL
    SELECT a.id, a.abilities, a.last_seen_at, NULL FROM agents a
    WHERE store IS NULL AND a.linked_stores IS NULL AND sb_serves_unknown_store(a, provider, wanted)
$$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.access_requests (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    requester_id uuid NOT NULL,
    type text NOT NULL,
    justification text DEFAULT ''::text NOT NULL,
    status text DEFAULT 'pending'::text NOT NULL,
    target_provider_type text NOT NULL,
    target_provider_config jsonb DEFAULT '{}'::jsonb NOT NULL,
    target_secret_ref text NOT NULL,
    target_keys jsonb DEFAULT '[]'::jsonb NOT NULL,
    effective_ref text NOT NULL,
    kv_mount text,
    cluster_name text,
    project_id uuid,
    environment text,
    policy_id uuid,
    policy_name text,
    workflow_id uuid NOT NULL,
    workflow_name text NOT NULL,
    min_approvers integer NOT NULL,
    approver_role_id uuid,
    approver_role_name text,
    allow_self_approval boolean NOT NULL,
    require_justification boolean NOT NULL,
    wrap_ttl_created_seconds bigint NOT NULL,
    wrap_ttl_approved_seconds bigint NOT NULL,
    wrap_ttl_claimed_seconds bigint NOT NULL,
    request_ttl_seconds bigint NOT NULL,
    notification_channels jsonb DEFAULT '[]'::jsonb NOT NULL,
    job_id uuid,
    reject_reason text,
    failure_reason text,
    expires_at timestamp with time zone NOT NULL,
    decided_at timestamp with time zone,
    finished_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    generated_values jsonb DEFAULT '{}'::jsonb NOT NULL,
    outcome text,
    version_before text,
    version_after text,
    fresh_login_seconds bigint DEFAULT 0 NOT NULL,
    is_owned boolean DEFAULT false NOT NULL,
    reveal_ttl_seconds bigint,
    environment_type text,
    further_groups jsonb,
    not_before timestamp with time zone,
    corrects_id uuid,
    corrected_by_id uuid,
    comment_count integer DEFAULT 0 NOT NULL,
    remind_after_seconds bigint DEFAULT 0 NOT NULL,
    emergency_role_id uuid,
    emergency_role_name text DEFAULT ''::text NOT NULL,
    is_emergency boolean DEFAULT false NOT NULL,
    asked_values jsonb DEFAULT '[]'::jsonb NOT NULL,
    max_access_seconds bigint DEFAULT 0 NOT NULL,
    access_seconds bigint,
    access_request_id uuid,
    removed_keys jsonb DEFAULT '[]'::jsonb NOT NULL,
    undoes_id uuid,
    undone jsonb DEFAULT '{}'::jsonb NOT NULL,
    secret_id uuid NOT NULL,
    is_default_mount boolean DEFAULT false NOT NULL,
    undone_by_id uuid,
    due_at timestamp with time zone,
    key_results jsonb,
    ticket text DEFAULT ''::text NOT NULL,
    pipeline_run jsonb DEFAULT '{}'::jsonb NOT NULL,
    justification_pattern text DEFAULT ''::text NOT NULL,
    justification_hint text DEFAULT ''::text NOT NULL,
    order_text text DEFAULT ''::text NOT NULL,
    order_agent_id uuid,
    signatures jsonb DEFAULT '[]'::jsonb NOT NULL,
    receipt text DEFAULT ''::text NOT NULL,
    store_id uuid,
    version_read text,
    overwrite_newer boolean,
    replaced_dates jsonb,
    CONSTRAINT access_requests_generated_values_check CHECK ((jsonb_typeof(generated_values) = 'object'::text)),
    CONSTRAINT access_requests_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'approved'::text, 'rejected'::text, 'cancelled'::text, 'executed'::text, 'failed'::text, 'expired'::text]))),
    CONSTRAINT access_requests_target_keys_check CHECK ((jsonb_typeof(target_keys) = 'array'::text)),
    CONSTRAINT access_requests_type_check CHECK ((type = ANY (ARRAY['patch'::text, 'read'::text])))
);
ALTER TABLE ONLY public.access_requests ALTER COLUMN effective_ref SET (n_distinct=-0.1);
ALTER TABLE ONLY public.access_requests ALTER COLUMN secret_id SET (n_distinct=-0.1);
CREATE FUNCTION public.sb_all_voters(request public.access_requests) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN QUERY
        SELECT h.user_id
        FROM (SELECT DISTINCT each.user_id FROM sb_groups(request) g, sb_role_holders(request, g.role_id) AS each) AS h
        WHERE sb_may_vote(request, h.user_id);
    END $$;
CREATE FUNCTION public.sb_approvals(request public.access_requests) RETURNS integer[]
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN ARRAY(
            SELECT CASE WHEN request.status = 'pending' THEN sb_voter_groups(request, a.approver_id)
                        ELSE coalesce(a.counted_for, a.counted::integer) END
            FROM approvals a WHERE a.request_id = request.id AND a.decision = 'approve');
    END $$;
CREATE FUNCTION public.sb_changed_since(r public.access_requests, left_version text, left_at timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO '$user', 'public'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(r.secret_id);
BEGIN
    RETURN (
        WITH later AS (
            SELECT n.target_keys, n.target_provider_config, n.version_before, n.version_after FROM access_requests n
            WHERE n.secret_id = ANY (same) AND n.type = 'patch' AND n.finished_at > left_at
              AND (n.status = 'executed' OR n.outcome = 'unknown')),
        writes AS (SELECT * FROM later WHERE (version_before = version_after) IS NOT TRUE),
        seen (version) AS (
            SELECT version_before FROM later
            UNION
            SELECT s.version FROM secrets s WHERE s.id = ANY (same) AND s.known_since > left_at)
        SELECT EXISTS (SELECT FROM writes w
                       WHERE jsonb_exists_any(w.target_keys, ARRAY(SELECT jsonb_array_elements_text(r.target_keys)))
                          OR w.target_provider_config @> '{"wholeValue": true}'
                          OR r.target_provider_config @> '{"wholeValue": true}')
            OR EXISTS (SELECT FROM seen
                       WHERE seen.version NOT IN ('', left_version)
                         AND NOT EXISTS (SELECT FROM writes w WHERE w.version_after = seen.version))
            OR EXISTS (SELECT FROM access_requests n
                       WHERE n.secret_id = ANY (same) AND n.undoes_id IN (r.id, r.undoes_id)
                         AND n.undone ->> 'version_after' = left_version
                         AND starts_with(n.failure_reason, 'The undo would overwrite newer values')));
END $$;
CREATE FUNCTION public.sb_decided_at(request uuid) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT decided_at FROM access_requests WHERE id = request);
END $$;
CREATE TABLE public.secrets (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    cluster_name text NOT NULL,
    provider_type text NOT NULL,
    secret_ref text NOT NULL,
    provider_config jsonb DEFAULT '{}'::jsonb NOT NULL,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL,
    version text,
    checksum text,
    created_at_source timestamp with time zone,
    updated_at_source timestamp with time zone,
    status text DEFAULT 'present'::text NOT NULL,
    first_seen_at timestamp with time zone DEFAULT now() NOT NULL,
    last_seen_at timestamp with time zone DEFAULT now() NOT NULL,
    kv_mount text GENERATED ALWAYS AS (NULLIF((provider_config ->> 'kvMount'::text), ''::text)) STORED,
    excused_at timestamp with time zone,
    merged_into uuid,
    is_discovered boolean DEFAULT true NOT NULL,
    known_since timestamp with time zone DEFAULT now() NOT NULL,
    known_until timestamp with time zone DEFAULT now() NOT NULL,
    missing_at timestamp with time zone,
    changed_at timestamp with time zone,
    own_due_at timestamp with time zone,
    never_due boolean DEFAULT false NOT NULL,
    expires_at_source timestamp with time zone,
    outside_changes boolean DEFAULT true NOT NULL,
    changed_outside_at timestamp with time zone,
    form text,
    key_names text,
    key_count integer,
    keys_known_at timestamp with time zone,
    search_text text GENERATED ALWAYS AS (lower(((((((secret_ref || ' '::text) || cluster_name) || ' '::text) || COALESCE((provider_config ->> 'kvMount'::text), ''::text)) || ' '::text) || provider_type))) STORED,
    search_keys text GENERATED ALWAYS AS (COALESCE((' '::text || lower(key_names)), ''::text)) STORED,
    store_id uuid,
    version_created_at timestamp with time zone,
    has_older_value boolean DEFAULT false NOT NULL,
    is_age_exact boolean DEFAULT false NOT NULL,
    other_version_at timestamp with time zone,
    CONSTRAINT secrets_form_check CHECK ((form = ANY (ARRAY['keys'::text, 'text'::text, 'binary'::text]))),
    CONSTRAINT secrets_status_check CHECK ((status = ANY (ARRAY['present'::text, 'missing'::text, 'unknown'::text])))
);
CREATE FUNCTION public.sb_due_at(s public.secrets, max_age bigint) RETURNS timestamp with time zone
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT CASE WHEN s.status = 'present' AND NOT s.never_due THEN
        coalesce(s.own_due_at, CASE WHEN s.provider_type <> 'gcp-sm' THEN s.expires_at_source END,
                 least(s.expires_at_source, coalesce(s.changed_at, s.first_seen_at) + nullif(max_age, 0) * interval '1 second')) END
$$;
CREATE FUNCTION public.sb_emergency(request public.access_requests, most_named integer) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET "TimeZone" TO 'UTC'
    AS $$ BEGIN
        RETURN (
            SELECT jsonb_strip_nulls(to_jsonb(e) || jsonb_build_object(
                'user_name', coalesce(nullif(u.display_name, ''), u.email), 'user_email', u.email,
                'reviewer_name', coalesce(nullif(v.display_name, ''), v.email), 'reviewer_email', v.email,
                'reviewers', CASE WHEN e.reviewed_at IS NULL THEN ARRAY(
                    SELECT coalesce(nullif(p.display_name, ''), p.email) FROM users p
                    WHERE p.id IN (SELECT sb_some_approvers(request, most_named + 2)) AND sb_may_review(request, p.id)
                    ORDER BY 1 LIMIT most_named) END))
            FROM emergencies e JOIN users u ON u.id = e.user_id LEFT JOIN users v ON v.id = e.reviewer_id
            WHERE e.request_id = request.id);
    END $$;
CREATE FUNCTION public.sb_folded_name(provider_type text, name text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT CASE WHEN provider_type = 'azure-kv' THEN lower(name COLLATE "C") ELSE name END $$;
CREATE FUNCTION public.sb_foreign_values(request public.access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN jsonb_build_object(
        'requester_has_access', sb_requester_has_access(request, ARRAY(
            SELECT asked ->> 'key_name' FROM jsonb_array_elements(request.asked_values) AS asked
            UNION ALL SELECT jsonb_object_keys(request.generated_values))),
        'colleague_disabled', EXISTS (SELECT FROM open_asks a JOIN users u ON u.id = a.user_id
                                      WHERE a.request_id = request.id AND NOT u.enabled));
END $$;
CREATE FUNCTION public.sb_group_roles(first_role uuid, further_groups jsonb) RETURNS text[]
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT ARRAY[coalesce(first_role::text, ''), further_groups -> 0 ->> 'role_id', further_groups -> 1 ->> 'role_id']
$$;
CREATE FUNCTION public.sb_groups(request public.access_requests) RETURNS TABLE(flag integer, role_id uuid, role_name text, needed integer)
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT 1, request.approver_role_id, request.approver_role_name, request.min_approvers
    UNION ALL
    SELECT 1 << further.place::integer, (further.one ->> 'role_id')::uuid, further.one ->> 'role_name',
           (further.one ->> 'min_approvers')::integer
    FROM jsonb_array_elements(request.further_groups) WITH ORDINALITY AS further (one, place)
    $$;
CREATE FUNCTION public.sb_groups_by_grants(request public.access_requests, voter uuid) RETURNS integer
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    AS $$ DECLARE
    role_ids uuid[];
    approves boolean;
BEGIN
    SELECT array_agg(g.role_id), bool_or((SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = g.role_id))
    INTO role_ids, approves
    FROM held_roles g
    WHERE g.user_id = voter AND (request.allow_self_approval OR voter <> request.requester_id) AND sb_scope_covers(g.scope, request)
      AND EXISTS (SELECT FROM users u WHERE u.id = voter AND u.enabled AND u.kind = 'person');
    IF approves IS NOT TRUE THEN
        RETURN 0;
    ELSIF request.approver_role_id IS NULL AND coalesce(request.further_groups, '[]') = '[]' THEN
        RETURN 1;
    END IF;
    RETURN (SELECT coalesce(sum(g.flag), 0) FROM sb_groups(request) g WHERE g.role_id IS NULL OR g.role_id = ANY (role_ids));
END $$;
CREATE FUNCTION public.sb_guard_further_look() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
    ending timestamptz;
BEGIN
    SELECT a.ends_at INTO ending
    FROM request_accesses a JOIN access_requests f ON f.id = a.request_id
    WHERE a.request_id = NEW.access_request_id AND NOT a.is_stopped AND a.ends_at > clock_timestamp()
      AND NEW.type = 'read' AND NEW.access_seconds IS NULL AND sb_secret_id(f.secret_id) = sb_secret_id(NEW.secret_id)
      AND (f.requester_id, f.project_id, f.environment, f.environment_type, f.is_owned) IS NOT DISTINCT FROM
          (NEW.requester_id, NEW.project_id, NEW.environment, NEW.environment_type, NEW.is_owned)
      AND (f.target_keys = '[]' OR (NEW.target_keys <> '[]' AND f.target_keys @> NEW.target_keys))
    FOR SHARE OF a;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    NEW.expires_at := least(NEW.expires_at, ending);
    RETURN NEW;
END $$;
CREATE FUNCTION public.sb_has_binary_value(request uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT bool_or(w.is_binary) FROM secret_wraps w WHERE w.request_id = request AND w.superseded_at IS NULL);
END $$;
CREATE FUNCTION public.sb_is_being_written(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN EXISTS (SELECT FROM unnest(sb_same_secrets(wanted)) AS one (id) WHERE EXISTS (
        SELECT FROM sync_jobs j WHERE j.secret_id = one.id AND j.finished_at IS NULL AND j.job_type = 'patch'
                                  AND (j.status = 'claimed' OR j.handed_out) OFFSET 0));
END $$;
CREATE FUNCTION public.sb_is_complete(request public.access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        IF sb_lacks_values(request) THEN
            RETURN false;
        ELSIF request.is_emergency THEN
            RETURN true;
        ELSIF request.further_groups <> '[]' THEN
            RETURN (sb_shortfall(request, sb_approvals(request))).missing = 0;
        END IF;
        RETURN cardinality(array_remove(sb_approvals(request), 0)) >= request.min_approvers;
    END $$;
CREATE FUNCTION public.sb_is_emergency_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM workflow_definitions w WHERE w.emergency_role_id = wanted)
            OR EXISTS (SELECT FROM access_requests r WHERE r.status = 'pending' AND r.emergency_role_id = wanted);
    END $$;
CREATE FUNCTION public.sb_is_in_discovered_place(store uuid, mount text, ref text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN EXISTS (
        SELECT FROM discoveries d
        WHERE d.store_id = store AND d.kv_mount IS NOT DISTINCT FROM mount AND d.labels = '{}' AND starts_with(ref, d.prefix)
          AND NOT EXISTS (SELECT FROM jsonb_array_elements_text(d.not_listed) AS closed (place)
                          WHERE closed.place = ref OR right(closed.place, 1) = '/' AND starts_with(ref, closed.place)));
END $$;
CREATE FUNCTION public.sb_is_reviewer_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM emergencies e JOIN access_requests r ON r.id = e.request_id
                       WHERE e.reviewed_at IS NULL
                         AND (r.approver_role_id = wanted OR r.further_groups @> jsonb_build_array(jsonb_build_object('role_id', wanted))));
    END $$;
CREATE FUNCTION public.sb_is_signed_with(signatures jsonb, keys jsonb) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE
    AS $_$ BEGIN
    RETURN EXISTS (
        SELECT FROM jsonb_array_elements_text(signatures) AS signature, jsonb_path_query(keys, 'lax $[*]') AS line
        WHERE position(decode(substring(line #>> '{}' FROM 'AAAA[A-Za-z0-9+/=]+'), 'base64')
                       IN decode(regexp_replace(signature, '-----[A-Z ]+-----', '', 'g'), 'base64')) > 0);
END $_$;
CREATE FUNCTION public.sb_job_facts(job uuid, same uuid[]) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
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
CREATE FUNCTION public.sb_job_lane(store uuid, provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean, write_version text, required_ability text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$ BEGIN
    RETURN encode(sha256(convert_to(
        ROW(store, provider, payload ->> 'target_provider_type', cluster, payload ->> 'cluster_name', agent, job_type, generates,
            write_version IS NULL, required_ability)::text, 'UTF8')), 'hex');
END $$;
CREATE FUNCTION public.sb_keep_value_within_access() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        first_id uuid;
        seconds bigint;
        is_reveal boolean := TG_OP = 'UPDATE' AND NEW.consumed_by_user IS NOT NULL AND OLD.consumed_by_user IS NULL;
    BEGIN
        SELECT coalesce(r.access_request_id, r.id), r.access_seconds INTO first_id, seconds
        FROM access_requests r WHERE r.id = NEW.request_id AND (r.access_seconds IS NOT NULL OR r.access_request_id IS NOT NULL);
        IF NOT FOUND THEN
            RETURN NEW;
        END IF;
        IF is_reveal AND seconds IS NOT NULL AND sb_access_end(first_id) IS NULL THEN
            INSERT INTO request_accesses (request_id, started_at, ends_at)
            VALUES (first_id, NEW.consumed_at, NEW.consumed_at + seconds * interval '1 second') ON CONFLICT DO NOTHING;
            -- A locked value is being revealed or deleted. To wait for it could be a deadlock.
            UPDATE secret_wraps SET expires_at = least(expires_at, sb_access_end(first_id))
            WHERE id IN (SELECT w.id FROM secret_wraps w WHERE w.request_id = first_id AND w.id <> NEW.id AND w.shredded_at IS NULL
                         FOR UPDATE SKIP LOCKED);
        END IF;
        IF is_reveal AND sb_access_runs(first_id) IS NOT TRUE THEN
            RETURN NULL;
        END IF;
        NEW.expires_at := least(NEW.expires_at, sb_access_end(first_id));
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_keep_which_votes_counted() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE approvals a SET counted = false
    WHERE a.request_id = NEW.id
      AND NOT CASE WHEN a.decision = 'approve' THEN sb_may_vote(OLD, a.approver_id) ELSE sb_may_reject(OLD, a.approver_id) END;
    IF NEW.further_groups <> '[]' THEN
        UPDATE approvals a SET counted_for = sb_voter_groups(OLD, a.approver_id) WHERE a.request_id = NEW.id;
    END IF;
    RETURN NULL;
END $$;
CREATE FUNCTION public.sb_key_times(same uuid[], keys jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    IF keys = '[]' THEN
        RETURN NULL;
    END IF;
    RETURN (
        SELECT jsonb_object_agg(name, sb_us(set_at))
        FROM (SELECT named.name, max(n.finished_at) AS set_at
              FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
                  SELECT r.target_keys, r.removed_keys, r.finished_at FROM access_requests r
                  WHERE r.secret_id = one.id AND r.status = 'executed' AND r.type = 'patch' ORDER BY r.finished_at DESC LIMIT 200) AS n
              CROSS JOIN LATERAL jsonb_array_elements_text(n.target_keys) AS named (name)
              WHERE (keys IS NULL OR jsonb_exists(keys, named.name)) AND NOT jsonb_exists(n.removed_keys, named.name)
              GROUP BY named.name) AS times);
END $$;
CREATE FUNCTION public.sb_known_facts(s public.secrets, same uuid[], keys jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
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
CREATE FUNCTION public.sb_lacks_values(request public.access_requests) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $_$ SELECT request.asked_values <> '[]' AND request.asked_values @? '$[*] ? (!exists(@.entered_at))' $_$;
CREATE FUNCTION public.sb_leave_out_gone_channel() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM gone_channels g WHERE g.channel = NEW.channel) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;
CREATE TABLE public.idempotency_keys (
    identity text NOT NULL,
    method text NOT NULL,
    path text NOT NULL,
    key text NOT NULL,
    fingerprint bytea NOT NULL,
    status integer NOT NULL,
    answer text,
    resource_id text DEFAULT ''::text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    entity_tag text DEFAULT ''::text NOT NULL
);
CREATE FUNCTION public.sb_lock_idempotency_key(caller text, call_method text, call_path text, call_key text, wait_ms bigint) RETURNS SETOF public.idempotency_keys
    LANGUAGE plpgsql
    AS $$
DECLARE
    lock_id bigint := hashtextextended(jsonb_build_array(caller, call_method, call_path, call_key)::text, 1);
BEGIN
    IF NOT pg_try_advisory_xact_lock(lock_id) THEN
        PERFORM set_config('lock_timeout', wait_ms::text, true);
        PERFORM pg_advisory_xact_lock(lock_id);
        SET LOCAL lock_timeout TO DEFAULT;
    END IF;
    RETURN QUERY SELECT * FROM idempotency_keys k
                 WHERE k.identity = caller AND k.method = call_method AND k.path = call_path AND k.key = call_key AND k.expires_at > now();
END $$;
CREATE FUNCTION public.sb_looks(first_id uuid) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN NEXT first_id;
        RETURN QUERY
        SELECT look.id FROM access_requests f JOIN access_requests look ON look.requester_id = f.requester_id AND look.created_at >= f.created_at
        WHERE f.id = first_id AND look.access_request_id = first_id;
    END $$;
CREATE FUNCTION public.sb_lookup_key(scope jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT left(coalesce('p' || (scope ->> 'project_id'), 'f' || lower(scope ->> 'secret_ref_prefix' COLLATE "C"),
                         's' || (scope ->> 'cluster_name'), ''), 100)
$$;
CREATE FUNCTION public.sb_lookup_keys(project uuid, ref text, store_names jsonb) RETURNS text[]
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$ DECLARE
    folder text := left('f' || lower(ref COLLATE "C"), 100);
    keys text[] := ARRAY['', 'p' || project];
BEGIN
    FOR size IN 2 .. length(folder) LOOP
        keys := array_append(keys, left(folder, size));
    END LOOP;
    FOR place IN 0 .. jsonb_array_length(store_names) - 1 LOOP
        keys := array_append(keys, left('s' || (store_names ->> place), 100));
    END LOOP;
    RETURN keys;
END $$;
CREATE FUNCTION public.sb_may_reject(request public.access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    SELECT CASE WHEN request.order_agent_id IS NULL THEN sb_may_vote(request, voter) ELSE sb_groups_by_grants(request, voter) <> 0 END
$$;
CREATE FUNCTION public.sb_may_review(request public.access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
        RETURN person <> request.requester_id
           AND EXISTS (SELECT FROM emergencies e WHERE e.request_id = request.id AND e.reviewed_at IS NULL AND e.user_id <> person)
           AND sb_may_vote(request, person);
    END $$;
CREATE FUNCTION public.sb_may_use_emergency(request public.access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN EXISTS (SELECT FROM held_roles g JOIN users u ON u.id = g.user_id
                   WHERE g.user_id = person AND g.role_id = request.emergency_role_id AND sb_scope_covers(g.scope, request)
                     AND u.enabled AND u.kind = 'person')
       AND (request.order_agent_id IS NULL OR request.status <> 'pending' OR person = ANY (sb_signers(request, 'emergency')));
END $$;
CREATE FUNCTION public.sb_may_vote(request public.access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$ SELECT sb_voter_groups(request, voter) <> 0 $$;
CREATE FUNCTION public.sb_name_key(name text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
    SELECT btrim(normalize(regexp_replace(regexp_replace(name,
        '[\u00AD\u034F\u061C\u115F\u1160\u17B4\u17B5\u180B-\u180F\u200B-\u200F\u202A-\u202E\u2060-\u206F\u3164\uFE00-\uFE0F\uFEFF\uFFA0\uFFF0-\uFFF8\U0001BCA0-\U0001BCA3\U0001D173-\U0001D17A\U000E0000-\U000E0FFF]',
        '', 'g'),
        '[\u00A0\u1680\u2000-\u200A\u202F\u205F\u2800\u3000]', ' ', 'g'), NFC))
    $$;
CREATE FUNCTION public.sb_naming_stores(wanted uuid[]) RETURNS json
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    AS $$ DECLARE
    found_stores json;
BEGIN
    -- A few stores cost less than the choice among them.
    SELECT json_agg(named) INTO found_stores FROM named_stores named
    WHERE array_position(wanted, NULL) IS NOT NULL OR NOT EXISTS (SELECT FROM stores OFFSET 5);
    IF found_stores IS NOT NULL THEN
        RETURN found_stores;
    END IF;
    RETURN (SELECT json_agg(named) FROM named_stores named WHERE named.id = ANY (ARRAY(
                SELECT n.store_id FROM store_names n
                WHERE n.name = ANY (ARRAY(SELECT unnest(ARRAY['', s.name, s.provider_type]) FROM stores s WHERE s.id = ANY (wanted)))
                UNION ALL (SELECT id FROM stores WHERE NOT is_forgotten LIMIT 2))));
END $$;
CREATE FUNCTION public.sb_notify_of_request() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        happened text := CASE WHEN TG_OP = 'INSERT' THEN 'submitted' ELSE NEW.status END;
    BEGIN
        -- Approvers are asked only if they can vote. The server asks them when it takes the last missing value.
        IF happened = 'submitted' AND (NEW.min_approvers = 0 OR sb_lacks_values(NEW)) THEN
            RETURN NULL;
        END IF;
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT NEW.id, happened, told.channel
        FROM jsonb_array_elements_text(NEW.notification_channels) AS told (channel)
        WHERE told.channel NOT IN ('email:requester', 'email:approvers')
        ON CONFLICT DO NOTHING;
        -- Requesters know that they have submitted. Service accounts have no mailbox.
        IF happened <> 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:requester') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id = NEW.requester_id AND u.enabled AND u.kind = 'person'
            ON CONFLICT DO NOTHING;
        END IF;
        IF happened = 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:approvers') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id IN (SELECT sb_some_approvers(NEW, 50))
            ON CONFLICT DO NOTHING;
        END IF;
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_notify_of_withdrawal() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        -- Whoever was asked for a decision learns that none is needed. Webhooks are for programs, which know a closed list of events.
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT NEW.id, 'cancelled', o.channel
        FROM notification_outbox o
        WHERE o.request_id = NEW.id AND o.event = 'submitted' AND NOT starts_with(o.channel, 'webhook:')
        ON CONFLICT DO NOTHING;
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_order_signers(request public.access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN jsonb_build_object(
        'approve', ARRAY(SELECT signer FROM unnest(sb_signers(request, 'approve')) AS signer WHERE sb_groups_by_grants(request, signer) <> 0),
        'emergency', sb_signers(request, 'emergency'));
END $$;
CREATE FUNCTION public.sb_pass_on_look() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$ BEGIN
        EXECUTE format('
            UPDATE %1$I SET looks_like_older = false
            WHERE id = (SELECT t.id FROM %1$I t
                        WHERE t.looks_like_older AND sb_name_key(t.name) = sb_name_key($1.name) %2$s
                        ORDER BY t.created_at, t.id LIMIT 1)', TG_TABLE_NAME, TG_ARGV[0]) USING OLD;
        RETURN NULL;
    END $_$;
CREATE TABLE public.environment_targets (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    environment_id uuid NOT NULL,
    provider_type text NOT NULL,
    cluster_name text,
    kv_mount text,
    secret_ref_prefix text NOT NULL
);
CREATE TABLE public.environment_watches (
    environment_id uuid NOT NULL,
    max_age_seconds bigint DEFAULT 0 NOT NULL,
    outside_changes boolean DEFAULT false NOT NULL,
    notification_channels jsonb DEFAULT '[]'::jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    told jsonb DEFAULT '{}'::jsonb NOT NULL,
    told_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    CONSTRAINT environment_watches_max_age_seconds_check CHECK ((max_age_seconds >= 0))
);
CREATE TABLE public.store_aliases (
    provider_type text NOT NULL,
    name text NOT NULL,
    store_id uuid NOT NULL
);
CREATE TABLE public.stores (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    provider_type text NOT NULL,
    name text NOT NULL,
    default_mount text,
    default_mount_since timestamp with time zone,
    auto_discover boolean DEFAULT true NOT NULL,
    last_discovery_at timestamp with time zone,
    discovery_note text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    discover_interval_seconds integer,
    is_forgotten boolean DEFAULT false NOT NULL
);
CREATE VIEW public.store_targets AS
 SELECT t.id,
    t.environment_id,
    t.provider_type,
    COALESCE(s.name, t.cluster_name) AS cluster_name,
    t.kv_mount,
    t.secret_ref_prefix
   FROM (public.environment_targets t
     LEFT JOIN (public.store_aliases a
     JOIN public.stores s ON (((s.id = a.store_id) AND (NOT s.is_forgotten)))) ON (((a.provider_type = t.provider_type) AND (a.name = t.cluster_name))));
CREATE VIEW public.secret_claims AS
 SELECT s.id AS secret_id,
    t.environment_id,
    t.secret_ref_prefix,
    (((length(t.secret_ref_prefix) * 4) + (((t.cluster_name IS NOT NULL))::integer * 2)) + ((t.kv_mount IS NOT NULL))::integer) AS claim_rank
   FROM (public.store_targets t
     JOIN public.secrets s ON (((s.secret_ref ~>=~ t.secret_ref_prefix) AND (s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))))))
  WHERE ((s.provider_type = t.provider_type) AND ((t.cluster_name IS NULL) OR (t.cluster_name = s.cluster_name)) AND ((t.kv_mount IS NULL) OR (t.kv_mount = s.kv_mount)) AND (s.status <> 'unknown'::text));
CREATE VIEW public.secret_environments AS
 SELECT DISTINCT ON (secret_claims.secret_id) secret_claims.secret_id,
    secret_claims.environment_id
   FROM public.secret_claims
  ORDER BY secret_claims.secret_id, secret_claims.claim_rank DESC;
CREATE VIEW public.placed_secrets AS
 SELECT s.id AS secret_id,
    e.environment_id,
    public.sb_due_at(s.*, w.max_age_seconds) AS due_at
   FROM ((public.secrets s
     LEFT JOIN public.secret_environments e ON ((e.secret_id = s.id)))
     LEFT JOIN public.environment_watches w USING (environment_id));
CREATE FUNCTION public.sb_placed_secrets(ids uuid[]) RETURNS SETOF public.placed_secrets
    LANGUAGE plpgsql STABLE ROWS 20
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    sizes integer[];
BEGIN
    IF cardinality(ids) > 1000 AND cardinality(ids) > (SELECT reltuples / 10 FROM pg_class WHERE oid = 'secrets'::regclass) THEN
        RETURN QUERY SELECT * FROM placed_secrets;
    ELSIF cardinality(ids) > 0 THEN
        sizes := sb_prefix_lengths();
        RETURN QUERY
        SELECT s.id, winner.environment_id, sb_due_at(s, winner.max_age_seconds)
        FROM secrets s LEFT JOIN LATERAL (
            SELECT c.environment_id, (SELECT w.max_age_seconds FROM environment_watches w WHERE w.environment_id = c.environment_id)
            FROM secret_claims c
            WHERE c.secret_id = s.id AND c.secret_ref_prefix = ANY (ARRAY(SELECT left(s.secret_ref, size) FROM unnest(sizes) AS size))
            ORDER BY c.claim_rank DESC LIMIT 1) AS winner ON true
        WHERE s.id = ANY (ids);
    END IF;
END $$;
CREATE FUNCTION public.sb_places_at(places jsonb, mount text, ref text) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $$ BEGIN
    RETURN CASE WHEN places IS NOT NULL THEN to_jsonb(ARRAY(
        SELECT place FROM jsonb_array_elements(places) AS place
        WHERE (place ->> 'kv_mount' = mount) IS NOT FALSE
          AND starts_with(ref, sb_folded_name(place ->> 'provider_type', coalesce(place ->> 'secret_ref_prefix', ''))))) END;
END $$;
CREATE FUNCTION public.sb_plan_reminder() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        INSERT INTO request_reminders VALUES (NEW.id, now() + NEW.remind_after_seconds * interval '1 second');
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_position(transaction_id xid8) RETURNS xid8
    LANGUAGE sql STABLE
    RETURN transaction_id;
CREATE FUNCTION public.sb_prefix_lengths() RETURNS integer[]
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN ARRAY(
        WITH RECURSIVE used (size) AS (
            SELECT min(length(secret_ref_prefix)) FROM environment_targets
            UNION ALL
            SELECT (SELECT min(length(t.secret_ref_prefix)) FROM environment_targets t WHERE length(t.secret_ref_prefix) > used.size)
            FROM used WHERE used.size IS NOT NULL)
        SELECT size FROM used WHERE size IS NOT NULL);
END $$;
CREATE FUNCTION public.sb_quorum(request public.access_requests, most_named integer) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
    given integer[] := sb_approvals(request);
    lacking record := sb_shortfall(request, given);
    one record;
    person record;
    flags integer;
    people jsonb;
    listed jsonb := '[]';
    seen uuid[] := '{}';
    possible integer[] := given;
BEGIN
    FOR one IN SELECT g.*, (SELECT count(*) FROM unnest(given) AS voter WHERE voter & g.flag <> 0) AS approvals FROM sb_groups(request) g LOOP
        people := '[]';
        IF request.status = 'pending' AND one.flag & lacking.flags <> 0 THEN
            FOR person IN
                SELECT h.user_id AS id, (SELECT coalesce(nullif(u.display_name, ''), u.email) FROM users u WHERE u.id = h.user_id) AS name
                FROM sb_role_holders(request, one.role_id) h
                WHERE h.user_id <> ALL (ARRAY(SELECT a.approver_id FROM approvals a WHERE a.request_id = request.id))
                ORDER BY 2, 1
            LOOP
                flags := sb_voter_groups(request, person.id);
                CONTINUE WHEN flags = 0;
                people := people || to_jsonb(person.name);
                IF person.id <> ALL (seen) THEN
                    seen := seen || person.id;
                    possible := possible || flags;
                END IF;
                EXIT WHEN jsonb_array_length(people) >= greatest(most_named, lacking.missing);
            END LOOP;
        END IF;
        listed := listed || jsonb_build_object('role_id', one.role_id, 'role_name', one.role_name, 'needed', one.needed, 'people', people,
                                               'approvals', one.approvals);
    END LOOP;
    RETURN jsonb_build_object(
        'groups', listed, 'missing', lacking.missing, 'open', lacking.flags,
        'unreachable', CASE WHEN request.status = 'pending' THEN (sb_shortfall(request, possible)).flags ELSE 0 END);
END $$;
CREATE FUNCTION public.sb_refuse_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF TG_OP = 'DELETE' THEN
            IF OLD.occurred_at < nullif(pg_catalog.current_setting('sb.archive_before', true), '')::timestamptz
               AND pg_catalog.pg_has_role((SELECT relowner FROM pg_catalog.pg_class WHERE oid = TG_RELID), 'USAGE') THEN
                RETURN OLD;
            END IF;
        END IF;
        RAISE EXCEPTION '% on % is refused: audit rows are append-only', TG_OP, TG_TABLE_NAME USING ERRCODE = 'insufficient_privilege';
    END $$;
CREATE FUNCTION public.sb_report_of(stores jsonb, provider text, name text) RETURNS jsonb
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $_$
    SELECT jsonb_path_query_first(stores, '$[*] ? (@.provider_type == $type && (@.cluster_name == $name || $name == "" && !exists(@.cluster_name)))',
                                  jsonb_build_object('type', provider, 'name', name))
$_$;
CREATE FUNCTION public.sb_requester_has_access(r public.access_requests, keys text[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO '$user', 'public'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(r.secret_id);
BEGIN
    RETURN EXISTS (
        SELECT FROM access_requests f
        WHERE f.access_seconds IS NOT NULL AND f.requester_id = r.requester_id AND f.secret_id = ANY (same)
          AND (f.target_keys = '[]' OR jsonb_exists_any(f.target_keys, keys)
               OR r.target_provider_config @> '{"wholeValue": true}' OR f.target_provider_config @> '{"wholeValue": true}')
          AND coalesce(sb_access_runs(f.id), f.status = 'approved' OR f.status = 'executed' AND EXISTS (
              SELECT FROM secret_wraps w WHERE w.request_id = f.id AND w.shredded_at IS NULL AND w.expires_at > now())));
END $$;
CREATE FUNCTION public.sb_rights_of_login(session_id uuid, token_id uuid) RETURNS TABLE(token_permissions jsonb, grant_id uuid, role_id uuid, role_name text, permissions jsonb, scope jsonb, ends_at timestamp with time zone)
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF token_id IS NOT NULL THEN
        RETURN QUERY SELECT t.permissions, g.id, r.id, r.name, r.permissions, g.scope, g.ends_at
                     FROM api_tokens t JOIN users u ON u.id = t.user_id
                     LEFT JOIN held_roles g ON g.user_id = u.id LEFT JOIN roles r ON r.id = g.role_id
                     WHERE t.id = token_id AND t.revoked_at IS NULL AND t.expires_at > now() AND u.enabled;
    ELSE
        RETURN QUERY SELECT NULL::jsonb, g.id, r.id, r.name, r.permissions, g.scope, g.ends_at
                     FROM sessions s JOIN users u ON u.id = s.user_id
                     LEFT JOIN held_roles g ON g.user_id = u.id LEFT JOIN roles r ON r.id = g.role_id
                     WHERE s.id = session_id AND s.revoked_at IS NULL AND s.expires_at > now() AND u.enabled AND u.kind = 'person';
    END IF;
END $$;
CREATE FUNCTION public.sb_role_holders(request public.access_requests, wanted uuid) RETURNS TABLE(user_id uuid)
    LANGUAGE plpgsql STABLE ROWS 20
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    AS $$ DECLARE
    signers uuid[];
    keys text[];
BEGIN
    IF request.order_agent_id IS NOT NULL AND request.status = 'pending' THEN
        signers := sb_signers(request, 'approve');
        IF wanted = request.emergency_role_id THEN
            signers := signers || sb_signers(request, 'emergency');
        END IF;
        RETURN QUERY
        SELECT DISTINCT g.user_id
        FROM unnest(signers) AS one (id) CROSS JOIN LATERAL (SELECT * FROM held_roles h WHERE h.user_id = one.id OFFSET 0) AS g
        WHERE coalesce(g.role_id = wanted, (SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = g.role_id))
          AND sb_scope_covers(g.scope, request);
        RETURN;
    END IF;
    keys := sb_lookup_keys(request.project_id, request.effective_ref,
                           coalesce(sb_store_names(request.store_id), jsonb_build_array(request.cluster_name)));
    IF wanted IS NOT NULL THEN
        -- For a list of keys, PostgreSQL would read all grants of the role if most roles have few.
        RETURN QUERY
        SELECT DISTINCT g.user_id
        FROM unnest(keys) AS one (key) CROSS JOIN LATERAL (
            SELECT * FROM held_roles h WHERE sb_lookup_key(h.scope) COLLATE "C" = one.key AND h.role_id = wanted OFFSET 0) AS g
        WHERE sb_scope_covers(g.scope, request);
        RETURN;
    END IF;
    -- Steps through the index from one role to the next. So neither thousands of developers nor hundreds of roles are read.
    RETURN QUERY
    WITH RECURSIVE granted (key, role_id) AS (
        SELECT unnest(keys) COLLATE "C", '00000000-0000-0000-0000-000000000000'::uuid
        UNION ALL
        SELECT granted.key, further.role_id FROM granted CROSS JOIN LATERAL (
            SELECT u.role_id FROM user_roles u WHERE sb_lookup_key(u.scope) COLLATE "C" = granted.key AND u.role_id > granted.role_id
            ORDER BY u.role_id LIMIT 1) AS further)
    SELECT DISTINCT g.user_id
    FROM granted CROSS JOIN LATERAL (
        SELECT * FROM held_roles h WHERE sb_lookup_key(h.scope) COLLATE "C" = granted.key AND h.role_id = granted.role_id OFFSET 0) AS g
    WHERE granted.role_id <> '00000000-0000-0000-0000-000000000000'
      AND (SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = granted.role_id)
      AND sb_scope_covers(g.scope, request);
END $$;
CREATE FUNCTION public.sb_same_secrets(wanted uuid) RETURNS uuid[]
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$ BEGIN
    RETURN ARRAY(SELECT same_id FROM same_secrets WHERE secret_id = wanted);
END $$;
CREATE FUNCTION public.sb_scope_covers(scope jsonb, request public.access_requests) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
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
CREATE FUNCTION public.sb_scope_key(scope jsonb) RETURNS bytea
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT sha256(convert_to(scope::text, 'UTF8')) $$;
CREATE FUNCTION public.sb_secret_facts(wanted uuid, keys jsonb, same uuid[] DEFAULT NULL::uuid[]) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (
        SELECT CASE WHEN s.merged_into IS NOT NULL THEN sb_secret_facts(s.merged_into, keys)
                    ELSE sb_known_facts(s, same, keys) || jsonb_build_object('is_refreshing', EXISTS (
                        SELECT FROM sync_jobs j WHERE j.discover_target = 'secret:' || s.id AND j.status IN ('queued', 'claimed')
                                                  AND j.created_at > now() - interval '1 minute')) END
        FROM secrets s WHERE s.id = wanted);
END $$;
CREATE FUNCTION public.sb_secret_id(wanted uuid) RETURNS uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT coalesce(s.merged_into, s.id) FROM secrets s WHERE s.id = wanted);
END $$;
CREATE TABLE public.agents (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    name text NOT NULL,
    scope jsonb DEFAULT '{}'::jsonb NOT NULL,
    scope_providers text[],
    scope_clusters text[],
    status text DEFAULT 'active'::text NOT NULL,
    secret_hash bytea NOT NULL,
    public_key bytea,
    public_key_algorithm text,
    agent_version text DEFAULT ''::text NOT NULL,
    last_seen_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    replaced_hash bytea,
    previous_secret_until timestamp with time zone,
    looks_like_older boolean DEFAULT false NOT NULL,
    stores jsonb,
    abilities jsonb DEFAULT '[]'::jsonb NOT NULL,
    enrollment_hash bytea,
    enrollment_until timestamp with time zone,
    enrolled_at timestamp with time zone,
    public_key_set_with bytea,
    linked_stores jsonb,
    linked_at timestamp with time zone,
    store_note text DEFAULT ''::text NOT NULL,
    CONSTRAINT agents_abilities_check CHECK ((jsonb_typeof(abilities) = 'array'::text)),
    CONSTRAINT agents_check CHECK (((replaced_hash IS NULL) = (previous_secret_until IS NULL))),
    CONSTRAINT agents_check1 CHECK (((enrollment_hash IS NULL) = (enrollment_until IS NULL))),
    CONSTRAINT agents_enrollment_hash_check CHECK ((length(enrollment_hash) = 32)),
    CONSTRAINT agents_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT agents_previous_secret_hash_check CHECK ((length(replaced_hash) = 32)),
    CONSTRAINT agents_public_key_algorithm_check CHECK ((public_key_algorithm = 'x25519'::text)),
    CONSTRAINT agents_public_key_check CHECK ((length(public_key) = 32)),
    CONSTRAINT agents_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text)),
    CONSTRAINT agents_secret_hash_check CHECK ((length(secret_hash) = 32)),
    CONSTRAINT agents_status_check CHECK ((status = ANY (ARRAY['active'::text, 'stale'::text, 'revoked'::text]))),
    CONSTRAINT agents_stores_check CHECK ((jsonb_typeof(stores) = 'array'::text))
);
CREATE FUNCTION public.sb_serves_unknown_store(agent public.agents, provider text, wanted text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    IF agent.linked_stores IS NOT NULL OR agent.status = 'revoked' OR provider <> ALL (agent.scope_providers)
       OR wanted <> ALL (agent.scope_clusters) THEN
        RETURN false;
    END IF;
    RETURN wanted IS NULL
        OR NOT EXISTS (SELECT FROM store_names n WHERE n.provider_type = provider AND n.name = wanted)
           AND (agent.scope_clusters IS NOT NULL OR NOT EXISTS (
               SELECT FROM agents o WHERE wanted = ANY (o.scope_clusters) AND (provider = ANY (o.scope_providers)) IS NOT FALSE));
END $$;
CREATE FUNCTION public.sb_shortfall(request public.access_requests, voters integer[], OUT missing integer, OUT flags integer) RETURNS record
    LANGUAGE plpgsql IMMUTABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
        SELECT (SELECT coalesce(sum(g.needed), 0) FROM sb_groups(request) g WHERE g.flag & combination <> 0)
               - (SELECT count(*) FROM unnest(voters) AS voter WHERE voter & combination <> 0), combination
        INTO missing, flags
        FROM generate_series(0, 7) AS combination
        ORDER BY 1 DESC, 2
        LIMIT 1;
    END $$;
CREATE FUNCTION public.sb_signers(request public.access_requests, list text) RETURNS uuid[]
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    names jsonb;
BEGIN
    SELECT lower((sb_places_at(l.places, coalesce(request.kv_mount, l.default_mount), request.effective_ref) -> 0 -> list)::text)::jsonb
    INTO names FROM sb_store_locks(request.store_id, request.target_provider_type, request.cluster_name, ARRAY[request.order_agent_id]) l;
    RETURN ARRAY(
        SELECT u.id FROM agent_locks l CROSS JOIN LATERAL jsonb_each(nullif(l.content -> 'people', 'null')) AS person
        CROSS JOIN LATERAL (SELECT id FROM users WHERE email = lower(person.key) OFFSET 0) AS u
        WHERE l.agent_id = request.order_agent_id AND jsonb_exists(names, lower(person.key)) AND person.value NOT IN ('[]', 'null')
          AND CASE WHEN list = 'emergency' THEN true
                   WHEN (SELECT decision FROM approvals WHERE request_id = request.id AND approver_id = u.id) = 'approve'
                   THEN sb_is_signed_with(request.signatures, person.value)
                   ELSE u.id <> request.requester_id END);
END $$;
CREATE FUNCTION public.sb_some_approvers(request public.access_requests, most integer) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE ROWS 10
    AS $$ DECLARE
        one record;
        chosen uuid[] := '{}';
    BEGIN
        FOR one IN SELECT * FROM sb_groups(request) LOOP
            chosen := chosen || ARRAY(
                SELECT candidate.user_id
                FROM (SELECT h.user_id FROM sb_role_holders(request, one.role_id) h
                      ORDER BY md5(request.id::text || h.user_id::text)
                      -- Without OFFSET, PostgreSQL could call sb_may_vote for all of them before it sorts.
                      OFFSET 0) AS candidate
                WHERE sb_may_vote(request, candidate.user_id)
                LIMIT most);
        END LOOP;
        RETURN QUERY SELECT DISTINCT unnest(chosen);
    END $$;
CREATE FUNCTION public.sb_store_called(provider text, wanted text) RETURNS uuid
    LANGUAGE plpgsql STABLE STRICT
    AS $$ DECLARE
    store uuid;
BEGIN
    SELECT CASE WHEN NOT s.is_forgotten THEN s.id END INTO store
    FROM store_names n JOIN stores s ON s.id = n.store_id WHERE n.provider_type = provider AND n.name = wanted;
    IF FOUND OR EXISTS (SELECT FROM store_rules r WHERE r.name = wanted AND (r.provider_type = provider) IS NOT FALSE) THEN
        RETURN store;
    END IF;
    -- A further name in the scope of agents means their store, unless any other agent for this type was created for it.
    SELECT CASE WHEN count(DISTINCT own.id) = 1 AND count(own.id) = count(*) AND bool_or(a.status <> 'revoked') THEN min(own.id)::uuid END INTO store
    FROM agents a CROSS JOIN LATERAL (
        SELECT count(*) AS stores,
               CASE WHEN count(*) FILTER (WHERE l.takes_scope) = 1 THEN min(s.id::text) FILTER (WHERE l.takes_scope AND NOT s.is_forgotten) END AS id
        FROM store_agents l JOIN stores s ON s.id = l.store_id WHERE l.agent_id = a.id AND s.provider_type = provider) AS own
    WHERE wanted = ANY (a.scope_clusters) AND (provider = ANY (a.scope_providers)) IS NOT FALSE AND (own.stores > 0 OR a.linked_stores IS NULL)
    HAVING count(*) > 0;
    IF FOUND THEN
        RETURN store;
    END IF;
    -- Whoever has one store without a name, and no rule for any, may call it anything.
    RETURN (SELECT min(s.id::text)::uuid FROM stores s WHERE s.provider_type = provider AND NOT s.is_forgotten
            HAVING CASE WHEN count(*) = 1 AND min(s.name) = ''
                        THEN NOT EXISTS (SELECT FROM store_rules r WHERE (r.provider_type = provider) IS NOT FALSE) END);
END $$;
CREATE FUNCTION public.sb_store_locks(store uuid, provider text, wanted text, among uuid[] DEFAULT NULL::uuid[]) RETURNS TABLE(agent_id uuid, agent_name text, has_lock boolean, default_mount text, places jsonb)
    LANGUAGE plpgsql STABLE ROWS 2
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN QUERY
    SELECT a.id, a.name, jsonb_exists(a.abilities, 'orders'), own.report ->> 'default_mount',
           (SELECT to_jsonb(ARRAY(
                SELECT place FROM jsonb_array_elements(l.content -> 'places') AS place
                WHERE place ->> 'provider_type' = provider AND coalesce(place ->> 'cluster_name', '') = own.name))
            FROM current_locks l WHERE l.agent_id = a.id)
    FROM (SELECT s.agent_id, s.reported_name AS name, s.report FROM served_stores s WHERE s.store_id = store
          UNION ALL
          SELECT s.agent_id, s.reported_name, s.report FROM served_stores s
          WHERE store IS NULL AND s.provider_type = provider AND s.reported_name = coalesce(wanted, '')) AS own
    JOIN agents a ON a.id = own.agent_id
    WHERE a.linked_stores IS NOT NULL AND (a.id = ANY (among)) IS NOT FALSE
    UNION ALL
    -- An agent that names no stores would do any job of its scope.
    SELECT a.id, a.name, jsonb_exists(a.abilities, 'orders'), NULL,
           (SELECT to_jsonb(ARRAY(
                SELECT place FROM jsonb_array_elements(l.content -> 'places') AS place
                WHERE place ->> 'provider_type' = provider AND place ->> 'cluster_name' IS NOT DISTINCT FROM wanted))
            FROM current_locks l WHERE l.agent_id = a.id)
    FROM agents a
    WHERE a.linked_stores IS NULL AND a.status <> 'revoked' AND (jsonb_exists(a.abilities, 'orders') OR a.last_seen_at > now() - interval '1 day')
      AND (provider = ANY (a.scope_providers)) IS NOT FALSE AND (wanted = ANY (a.scope_clusters)) IS NOT FALSE
      AND (a.id = ANY (among)) IS NOT FALSE;
END $$;
CREATE FUNCTION public.sb_store_names(store uuid) RETURNS jsonb
    LANGUAGE plpgsql STABLE STRICT
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(SELECT name FROM store_names WHERE store_id = store ORDER BY name));
END $$;
CREATE FUNCTION public.sb_take_turn() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$ BEGIN
        SELECT requester_id INTO NEW.requester_id FROM access_requests WHERE id = NEW.request_id;
        SELECT greatest(now(), max(o.turn_at) + interval '10 seconds') INTO NEW.turn_at
        FROM notification_outbox o
        WHERE o.requester_id = NEW.requester_id AND o.channel = NEW.channel AND o.finished_at IS NULL;
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_tell_asked_of_end() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        -- A colleague who was asked for a value by mail learns that it is no longer needed, unless a correction asks them again. Runs at
        -- the commit, when that correction is stored.
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT DISTINCT r.id, 'value_unneeded', 'email:' || u.email
        FROM access_requests r JOIN open_asks a ON a.request_id = r.id JOIN users u ON u.id = a.user_id
        WHERE r.id = NEW.id AND u.enabled
          AND EXISTS (SELECT FROM notification_outbox o WHERE o.request_id = r.id AND o.event = 'value_asked')
          AND NOT EXISTS (SELECT FROM open_asks again WHERE again.request_id = r.corrected_by_id AND again.user_id = u.id);
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_tell_correction_once() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        -- Whoever is asked about the correction needs no message that the first request was withdrawn. Triggers run in the order of
        -- their names, so this one follows access_requests_notify_submit.
        DELETE FROM notification_outbox o
        WHERE o.request_id = NEW.corrects_id AND o.event = 'cancelled'
          AND o.channel IN (SELECT asked.channel FROM notification_outbox asked WHERE asked.request_id = NEW.id);
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_touch_updated_at() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN NEW.updated_at := now(); RETURN NEW; END $$;
CREATE FUNCTION public.sb_ts(us bigint) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT ('epoch'::timestamp + us * interval '1 microsecond') AT TIME ZONE interval '0' $$;
CREATE FUNCTION public.sb_undo(undo_id uuid) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET "TimeZone" TO 'UTC'
    AS $$ BEGIN
    RETURN (SELECT jsonb_build_object('request_id', r.id, 'at', r.finished_at, 'requester_id', u.id,
                                      'requester_name', coalesce(nullif(u.display_name, ''), u.email))
            FROM access_requests r JOIN users u ON u.id = r.requester_id WHERE r.id = undo_id);
END $$;
CREATE FUNCTION public.sb_unknown_names(provider text) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT DISTINCT r.name FROM store_rules r
        WHERE r.kind <> 'grant' AND (r.provider_type = provider) IS NOT FALSE
          AND NOT EXISTS (SELECT FROM store_names n WHERE n.name = r.name AND (n.provider_type = r.provider_type) IS NOT FALSE) ORDER BY 1));
END $$;
CREATE FUNCTION public.sb_us(t timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$ SELECT (extract(epoch FROM t) * 1000000)::bigint $$;
CREATE FUNCTION public.sb_value_traces(request uuid) RETURNS jsonb
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN (SELECT jsonb_build_object(
                'used', coalesce(bool_or(w.used), false)
                        OR EXISTS (SELECT FROM sync_jobs j WHERE j.request_id = request AND j.write_version IS NOT NULL),
                'kept', coalesce(bool_or(w.kept), false),
                'expire_at', sb_us(min(w.expires_at) FILTER (WHERE w.kept AND NOT w.used)))
            FROM (SELECT consumed_at IS NOT NULL AS used, shredded_at IS NULL AND expires_at > now() AS kept, expires_at
                  FROM secret_wraps WHERE request_id = request) w);
END $$;
CREATE FUNCTION public.sb_vote_groups(r public.access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT (CASE WHEN a.decision <> 'approve' THEN 0 WHEN r.status = 'pending' THEN sb_voter_groups(r, a.approver_id)
                     ELSE coalesce(a.counted_for, 0) END)::text
        FROM approvals a WHERE a.request_id = r.id ORDER BY a.created_at, a.id));
END $$;
CREATE FUNCTION public.sb_voter_groups(request public.access_requests, voter uuid) RETURNS integer
    LANGUAGE sql STABLE
    AS $$
    SELECT CASE WHEN request.asked_values <> '[]' AND request.asked_values @> jsonb_build_array(jsonb_build_object('user_id', voter)) THEN 0
                WHEN request.order_agent_id IS NULL OR request.status <> 'pending' THEN sb_groups_by_grants(request, voter)
                -- The grants cost less, and leave few people.
                WHEN sb_groups_by_grants(request, voter) = 0 OR voter <> ALL (sb_signers(request, 'approve')) THEN 0
                ELSE sb_groups_by_grants(request, voter) END
$$;
CREATE FUNCTION public.sb_waits_for(request public.access_requests, voter uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
        flags integer;
    BEGIN
        IF request.status <> 'pending' OR request.expires_at <= now()
           OR EXISTS (SELECT FROM approvals a WHERE a.request_id = request.id AND a.approver_id = voter) THEN
            RETURN false;
        END IF;
        flags := sb_voter_groups(request, voter);
        RETURN flags <> 0 AND (coalesce(request.further_groups, '[]') = '[]'
                               OR flags & (sb_shortfall(request, sb_approvals(request))).flags <> 0);
    END $$;
CREATE FUNCTION public.sb_waits_for_change(secret uuid, due timestamp with time zone, claimer uuid DEFAULT NULL::uuid, offered jsonb DEFAULT NULL::jsonb) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(secret);
    change record;
BEGIN
    -- The subquery spares a secret with many changes from sorting them all.
    SELECT j.status, j.request_id, j.store_id, j.scope_provider, j.scope_cluster, j.scope_agent,
           concat_ws(' ', j.required_ability, CASE WHEN j.generates THEN 'generate' END,
                     CASE WHEN j.write_version IS NOT NULL THEN 'versions' END) AS needed
    INTO change
    FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
        SELECT * FROM sync_jobs j
        WHERE j.secret_id = one.id AND j.finished_at IS NULL AND j.job_type = 'patch' AND j.created_at <= due
          AND j.status NOT IN ('succeeded', 'failed', 'expired')
        ORDER BY j.created_at FETCH FIRST ROW WITH TIES) AS j
    ORDER BY j.created_at, (SELECT r.decided_at FROM access_requests r WHERE r.id = j.request_id), j.id LIMIT 1;
    IF NOT FOUND THEN
        RETURN NULL;
    ELSIF change.status = 'claimed' THEN
        RETURN true;
    END IF;
    RETURN (SELECT u.enabled FROM access_requests r JOIN users u ON u.id = r.requester_id WHERE r.id = change.request_id) AND EXISTS (
        SELECT FROM (SELECT claimer, offered WHERE offered IS NOT NULL
                     UNION ALL
                     SELECT a.id, coalesce(a.abilities, '[]') FROM sb_agents_of(change.store_id, change.scope_provider, change.scope_cluster) a
                     WHERE a.id IS DISTINCT FROM claimer AND a.trouble IS NULL AND a.last_seen_at > now() - interval '5 minutes') AS able (id, abilities)
        WHERE (change.scope_agent = able.id) IS NOT FALSE AND jsonb_exists_all(able.abilities, string_to_array(change.needed, ' ')));
END $$;
CREATE FUNCTION public.sb_watch_message(wanted uuid, listed jsonb[]) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET "TimeZone" TO 'UTC'
    AS $$ BEGIN
    RETURN (
        SELECT jsonb_strip_nulls(jsonb_build_object(
            'environment_id', e.id, 'project_name', p.name, 'environment', e.name, 'environment_type', e.type,
            'secrets', (SELECT jsonb_agg(jsonb_build_object('secret_id', s.id, 'provider_type', s.provider_type, 'cluster_name', s.cluster_name,
                                                            'kv_mount', s.kv_mount, 'secret_ref', s.secret_ref, 'state', one.state, 'at', one.at,
                                                            'least_age_since',
                                                            CASE WHEN NOT s.is_age_exact AND s.own_due_at IS NULL AND one.at IS DISTINCT FROM s.expires_at_source
                                                                 THEN coalesce(s.changed_at, s.first_seen_at) END)
                                         ORDER BY one.at, s.secret_ref, s.id)
                        FROM jsonb_to_recordset(to_jsonb(listed)) AS one (secret_id uuid, state text, at timestamptz)
                        JOIN secrets s ON s.id = one.secret_id)))
        FROM environments e JOIN projects p ON p.id = e.project_id WHERE e.id = wanted);
END $$;
CREATE TABLE public.agent_locks (
    agent_id uuid NOT NULL,
    content jsonb NOT NULL
);
CREATE TABLE public.api_tokens (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    user_id uuid NOT NULL,
    name text NOT NULL,
    token_hash bytea NOT NULL,
    permissions jsonb,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone,
    revoked_at timestamp with time zone,
    trust_id uuid,
    pipeline_run jsonb,
    CONSTRAINT api_tokens_permissions_check CHECK (((permissions IS NULL) OR (jsonb_typeof(permissions) = 'array'::text)))
);
CREATE TABLE public.approvals (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid NOT NULL,
    approver_id uuid NOT NULL,
    decision text NOT NULL,
    comment text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    counted boolean DEFAULT true NOT NULL,
    counted_for integer,
    CONSTRAINT approvals_decision_check CHECK ((decision = ANY (ARRAY['approve'::text, 'reject'::text])))
);
CREATE TABLE public.argocd_endpoints (
    id uuid NOT NULL,
    name text NOT NULL,
    environment_id uuid,
    base_url text NOT NULL,
    tls_ca_pem text DEFAULT ''::text NOT NULL,
    tls_server_name text DEFAULT ''::text NOT NULL,
    token_ciphertext bytea,
    token_nonce bytea,
    token_data_key_ciphertext bytea,
    token_kms_key_id text NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    last_health_at timestamp with time zone,
    last_health_error text DEFAULT ''::text NOT NULL,
    revision bigint DEFAULT 1 NOT NULL,
    deleted_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    CONSTRAINT argocd_endpoints_check CHECK (((token_ciphertext IS NULL) = (deleted_at IS NOT NULL))),
    CONSTRAINT argocd_endpoints_name_check CHECK ((btrim(name) <> ''::text))
);
CREATE TABLE public.audit_events (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    seq bigint NOT NULL,
    xid xid8 DEFAULT public.sb_position(pg_current_xact_id()) NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    resource text NOT NULL,
    status text NOT NULL,
    correlation_id uuid NOT NULL,
    metadata jsonb DEFAULT '{}'::jsonb NOT NULL,
    http_request_id text DEFAULT ''::text NOT NULL,
    occurred_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT audit_events_status_check CHECK ((status = ANY (ARRAY['success'::text, 'failure'::text, 'denied'::text])))
);
ALTER TABLE public.audit_events ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.audit_events_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE UNLOGGED TABLE public.call_rates (
    subject text NOT NULL,
    refill_at timestamp with time zone NOT NULL
);
CREATE VIEW public.current_locks AS
 SELECT l.agent_id,
    l.content,
    (a.status = 'active'::text) AS is_online,
    a.created_at
   FROM (public.agent_locks l
     JOIN public.agents a ON ((a.id = l.agent_id)))
  WHERE ((a.status <> 'revoked'::text) AND jsonb_exists(a.abilities, 'orders'::text));
CREATE TABLE public.discoveries (
    store_id uuid NOT NULL,
    kv_mount text,
    prefix text NOT NULL,
    labels jsonb NOT NULL,
    not_listed jsonb NOT NULL,
    started_at timestamp with time zone NOT NULL,
    finished_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE VIEW public.due_secrets AS
 SELECT placed_secrets.secret_id,
    placed_secrets.environment_id,
    placed_secrets.due_at
   FROM public.placed_secrets
  WHERE (placed_secrets.due_at IS NOT NULL);
CREATE TABLE public.emergencies (
    request_id uuid NOT NULL,
    user_id uuid NOT NULL,
    reason text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    reviewer_id uuid,
    review_comment text,
    reviewed_at timestamp with time zone,
    CONSTRAINT emergencies_check CHECK ((reviewer_id <> user_id)),
    CONSTRAINT emergencies_check1 CHECK ((num_nulls(reviewer_id, review_comment, reviewed_at) = ANY (ARRAY[0, 3])))
);
CREATE TABLE public.environments (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    project_id uuid NOT NULL,
    name text NOT NULL,
    type text DEFAULT 'other'::text NOT NULL,
    revision bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    CONSTRAINT environments_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT environments_type_check CHECK ((type = ANY (ARRAY['dev'::text, 'staging'::text, 'uat'::text, 'prod'::text, 'other'::text])))
);
CREATE UNLOGGED TABLE public.failed_attempts (
    subject bytea NOT NULL,
    address text NOT NULL,
    minute timestamp with time zone NOT NULL,
    attempts integer DEFAULT 1 NOT NULL,
    action text DEFAULT 'auth.login'::text NOT NULL,
    resource text DEFAULT 'auth:login'::text NOT NULL
);
CREATE TABLE public.fingerprint_key_proofs (
    id integer NOT NULL,
    proof bytea NOT NULL,
    CONSTRAINT fingerprint_key_proofs_id_check CHECK ((id = 1)),
    CONSTRAINT fingerprint_key_proofs_proof_check CHECK ((length(proof) = 32))
);
CREATE TABLE public.fingerprint_keys (
    id integer NOT NULL,
    wrapped_key bytea NOT NULL,
    kms_key_id text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    sealed_key bytea,
    nonce bytea,
    CONSTRAINT fingerprint_keys_id_check CHECK ((id = 1)),
    CONSTRAINT fingerprint_keys_nonce_check CHECK ((length(nonce) = 12)),
    CONSTRAINT fingerprint_keys_sealed_with_nonce CHECK (((sealed_key IS NULL) = (nonce IS NULL)))
);
CREATE TABLE public.gitops_app_mappings (
    id uuid NOT NULL,
    argocd_endpoint_id uuid NOT NULL,
    application_name text NOT NULL,
    application_namespace text DEFAULT ''::text NOT NULL,
    project_name text DEFAULT ''::text NOT NULL,
    provider_type text,
    secret_ref_prefix text,
    cluster_name text,
    project_id uuid,
    environment text,
    secret_mapping_id uuid,
    provider_connection_id uuid,
    enabled boolean DEFAULT true NOT NULL,
    deleted_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT gitops_app_mappings_check CHECK ((num_nonnulls(provider_type, secret_ref_prefix, cluster_name, project_id, environment) > 0))
);
CREATE TABLE public.gitops_observations (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid NOT NULL,
    argocd_endpoint_id uuid NOT NULL,
    application_name text NOT NULL,
    application_namespace text DEFAULT ''::text NOT NULL,
    project_name text DEFAULT ''::text NOT NULL,
    polling_state text DEFAULT 'queued'::text NOT NULL,
    observed_state jsonb DEFAULT '{}'::jsonb NOT NULL,
    executed_at timestamp with time zone DEFAULT now() NOT NULL,
    baseline_revision text DEFAULT ''::text NOT NULL,
    moved_on boolean DEFAULT false NOT NULL,
    stable_polls integer DEFAULT 0 NOT NULL,
    evidence text DEFAULT ''::text NOT NULL,
    claim_id uuid,
    lease_until timestamp with time zone,
    last_polled_at timestamp with time zone,
    polls_count integer DEFAULT 0 NOT NULL,
    last_error text DEFAULT ''::text NOT NULL,
    timeout_at timestamp with time zone NOT NULL,
    terminal_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT gitops_observations_check CHECK (((terminal_at IS NULL) = (polling_state = ANY (ARRAY['queued'::text, 'active'::text])))),
    CONSTRAINT gitops_observations_polling_state_check CHECK ((polling_state = ANY (ARRAY['queued'::text, 'active'::text, 'applied'::text, 'failed'::text, 'applied_unverified'::text])))
);
CREATE TABLE public.gone_channels (
    channel text NOT NULL,
    gone_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.group_roles (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    group_name text NOT NULL,
    role_id uuid NOT NULL,
    scope jsonb DEFAULT '{}'::jsonb NOT NULL,
    created_by text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    scim_group_id uuid,
    CONSTRAINT group_roles_group_name_check CHECK ((btrim(group_name) <> ''::text)),
    CONSTRAINT group_roles_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text))
);
CREATE TABLE public.user_roles (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    user_id uuid NOT NULL,
    role_id uuid NOT NULL,
    scope jsonb DEFAULT '{}'::jsonb NOT NULL,
    granted_by text DEFAULT ''::text NOT NULL,
    granted_at timestamp with time zone DEFAULT now() NOT NULL,
    from_group boolean DEFAULT false NOT NULL,
    ends_at timestamp with time zone,
    CONSTRAINT user_roles_of_groups_last CHECK (((ends_at IS NULL) OR (NOT from_group))),
    CONSTRAINT user_roles_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text))
);
CREATE VIEW public.held_roles AS
 SELECT user_roles.id,
    user_roles.user_id,
    user_roles.role_id,
    user_roles.scope,
    user_roles.granted_by,
    user_roles.granted_at,
    user_roles.from_group,
    user_roles.ends_at
   FROM public.user_roles
  WHERE ((user_roles.ends_at IS NULL) OR (user_roles.ends_at > statement_timestamp()));
CREATE TABLE public.invitations (
    id uuid NOT NULL,
    email text NOT NULL,
    user_id uuid,
    inviter_id uuid NOT NULL,
    link_hash bytea,
    sealed_link bytea,
    mail_id uuid,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    accepted_at timestamp with time zone,
    CONSTRAINT invitations_link_has_account CHECK (((link_hash IS NULL) OR ((user_id IS NOT NULL) AND (expires_at IS NOT NULL))))
);
CREATE TABLE public.issued_deks (
    fingerprint bytea NOT NULL,
    agent_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    spent_at timestamp with time zone,
    kms_key_id text,
    kms_mark bytea
);
CREATE UNLOGGED TABLE public.login_codes (
    code_hash bytea NOT NULL,
    challenge text NOT NULL,
    user_id uuid NOT NULL,
    issuer text,
    subject text,
    expires_at timestamp with time zone NOT NULL,
    groups jsonb,
    proven_at timestamp with time zone,
    provider_session text,
    external_id text,
    refresh_token bytea
);
CREATE TABLE public.login_counters (
    subject bytea NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    locked_until timestamp with time zone,
    last_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    place text NOT NULL,
    counted_since timestamp with time zone DEFAULT now() NOT NULL,
    signed_in_at timestamp with time zone
);
CREATE VIEW public.named_stores AS
 SELECT s.id,
    s.provider_type,
    s.name,
    COALESCE(s.default_mount, ''::text) AS default_mount,
    s.is_forgotten,
    ARRAY( SELECT former.name
           FROM public.store_aliases former
          WHERE (former.store_id = s.id)) AS aliases
   FROM public.stores s;
CREATE TABLE public.notification_outbox (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid,
    event text NOT NULL,
    channel text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    delivery_id uuid,
    finished_at timestamp with time zone,
    fault text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    receiver text GENERATED ALWAYS AS (
CASE
    WHEN starts_with(channel, 'email:'::text) THEN 'email'::text
    ELSE lower(split_part(channel, '/'::text, 3))
END) STORED NOT NULL,
    requester_id uuid,
    turn_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    actor_id uuid,
    report jsonb,
    burst uuid[] DEFAULT '{}'::uuid[] NOT NULL
);
CREATE TABLE public.open_asks (
    request_id uuid NOT NULL,
    key_name text NOT NULL,
    user_id uuid,
    link_hash bytea,
    link_until timestamp with time zone,
    CONSTRAINT open_asks_check CHECK (((user_id IS NULL) OR (link_hash IS NULL)))
);
CREATE TABLE public.outside_changes (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    secret_id uuid NOT NULL,
    environment_id uuid,
    kind text NOT NULL,
    job_id uuid NOT NULL,
    noticed_at timestamp with time zone DEFAULT now() NOT NULL,
    is_told boolean DEFAULT false NOT NULL,
    acknowledged_by uuid,
    acknowledged_at timestamp with time zone,
    CONSTRAINT outside_changes_kind_check CHECK ((kind = ANY (ARRAY['changed'::text, 'appeared'::text, 'gone'::text])))
);
CREATE TABLE public.policy_rules (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    name text NOT NULL,
    selector jsonb DEFAULT '{}'::jsonb NOT NULL,
    workflow_id uuid NOT NULL,
    priority integer DEFAULT 100 NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    is_system boolean DEFAULT false NOT NULL,
    revision bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    CONSTRAINT policy_rules_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT policy_rules_selector_check CHECK ((jsonb_typeof(selector) = 'object'::text))
);
CREATE TABLE public.projects (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    name text NOT NULL,
    owner_team_id text DEFAULT ''::text NOT NULL,
    status text DEFAULT 'active'::text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    CONSTRAINT projects_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT projects_status_check CHECK ((status = ANY (ARRAY['active'::text, 'archived'::text])))
);
CREATE TABLE public.protections (
    policy_id uuid NOT NULL,
    policy_revision bigint NOT NULL,
    workflow_id uuid NOT NULL,
    workflow_revision bigint NOT NULL,
    role_id uuid NOT NULL,
    role_revision bigint NOT NULL,
    environment_id uuid,
    grant_ids jsonb NOT NULL
);
CREATE UNLOGGED TABLE public.provider_logins (
    login_hash bytea NOT NULL,
    challenge text NOT NULL,
    port integer,
    client_state text NOT NULL,
    program text NOT NULL,
    host text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    browser_hash bytea,
    max_age integer,
    return_to text DEFAULT ''::text NOT NULL
);
CREATE TABLE public.recovery_codes (
    user_id uuid NOT NULL,
    code_hash bytea NOT NULL,
    expires_at timestamp with time zone
);
CREATE TABLE public.refresh_tokens (
    session_id uuid NOT NULL,
    sealed bytea NOT NULL,
    renewal_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.request_accesses (
    request_id uuid NOT NULL,
    started_at timestamp with time zone NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    is_stopped boolean DEFAULT false NOT NULL
);
CREATE TABLE public.request_comments (
    id uuid NOT NULL,
    request_id uuid NOT NULL,
    author_id uuid NOT NULL,
    text text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.request_reminders (
    request_id uuid NOT NULL,
    due_at timestamp with time zone NOT NULL,
    reminded_users uuid[] DEFAULT '{}'::uuid[] NOT NULL
);
CREATE TABLE public.roles (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    name text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    permissions jsonb DEFAULT '[]'::jsonb NOT NULL,
    is_system boolean DEFAULT false NOT NULL,
    revision bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    CONSTRAINT roles_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT roles_permissions_check CHECK ((jsonb_typeof(permissions) = 'array'::text))
);
CREATE VIEW public.running_accesses AS
 SELECT request_accesses.request_id,
    request_accesses.started_at,
    request_accesses.ends_at,
    request_accesses.is_stopped
   FROM public.request_accesses
  WHERE ((NOT request_accesses.is_stopped) AND (request_accesses.ends_at > now()) AND (request_accesses.ends_at > clock_timestamp()));
CREATE VIEW public.same_secrets AS
 SELECT s.id AS secret_id,
    o.id AS same_id
   FROM (public.secrets s
     JOIN public.secrets o ON (((o.provider_type = s.provider_type) AND (o.secret_ref = s.secret_ref))))
  WHERE (((o.kv_mount = s.kv_mount) IS NOT FALSE) AND (NOT (o.store_id IS DISTINCT FROM s.store_id)) AND (o.cluster_name = s.cluster_name));
CREATE TABLE public.schema_additions (
    number integer NOT NULL,
    name text NOT NULL,
    sha256 text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.schema_migrations (
    number integer NOT NULL,
    name text NOT NULL,
    sha256 text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.scim_groups (
    id uuid NOT NULL,
    display_name text NOT NULL,
    external_id text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT scim_groups_display_name_check CHECK ((display_name <> ''::text)),
    CONSTRAINT scim_groups_external_id_check CHECK ((external_id <> ''::text))
);
CREATE TABLE public.scim_members (
    group_id uuid NOT NULL,
    scim_user_id uuid NOT NULL
);
CREATE TABLE public.scim_tokens (
    id uuid NOT NULL,
    name text NOT NULL,
    credential_hash bytea NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    last_used_at timestamp with time zone,
    revoked_at timestamp with time zone
);
CREATE TABLE public.scim_users (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    external_id text,
    user_name text NOT NULL,
    display_name text DEFAULT ''::text NOT NULL,
    given_name text DEFAULT ''::text NOT NULL,
    family_name text DEFAULT ''::text NOT NULL,
    formatted_name text DEFAULT ''::text NOT NULL,
    email text DEFAULT ''::text NOT NULL,
    active boolean NOT NULL,
    has_disabled boolean DEFAULT false NOT NULL,
    is_deleted boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT scim_users_external_id_check CHECK ((external_id <> ''::text)),
    CONSTRAINT scim_users_user_name_check CHECK ((user_name <> ''::text))
);
CREATE TABLE public.secret_wraps (
    id uuid NOT NULL,
    request_id uuid NOT NULL,
    key_name text NOT NULL,
    encrypted_value bytea,
    nonce bytea,
    data_key_ciphertext bytea,
    kms_key_id text NOT NULL,
    algorithm text DEFAULT 'AES-256-GCM'::text NOT NULL,
    byte_length integer NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    consumed_at timestamp with time zone,
    consumed_by_agent uuid,
    consumed_by_claim uuid,
    consumed_by_user uuid,
    shredded_at timestamp with time zone,
    superseded_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    reveal_mark bytea,
    reminder_at timestamp with time zone,
    is_binary boolean DEFAULT false NOT NULL,
    CONSTRAINT secret_wraps_algorithm_check CHECK ((algorithm = 'AES-256-GCM'::text)),
    CONSTRAINT secret_wraps_byte_length_check CHECK ((byte_length >= 0)),
    CONSTRAINT secret_wraps_check CHECK (((encrypted_value IS NULL) = (shredded_at IS NOT NULL))),
    CONSTRAINT secret_wraps_check1 CHECK (((consumed_at IS NOT NULL) OR ((consumed_by_agent IS NULL) AND (consumed_by_user IS NULL))))
);
CREATE TABLE public.security_keys (
    id bytea NOT NULL,
    totp_secret_id uuid NOT NULL,
    public_key bytea NOT NULL,
    first_challenge bytea NOT NULL,
    used_challenges bytea[] DEFAULT '{}'::bytea[] NOT NULL,
    signature_count bigint DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.store_agents (
    agent_id uuid NOT NULL,
    store_id uuid NOT NULL,
    reported_name text NOT NULL,
    meant_name text NOT NULL,
    takes_scope boolean NOT NULL,
    is_current boolean DEFAULT true NOT NULL
);
CREATE VIEW public.served_stores AS
 SELECT l.store_id,
    l.agent_id,
    s.provider_type,
    s.name,
    l.reported_name,
    l.takes_scope,
    (COALESCE(public.sb_report_of(a.stores, s.provider_type, l.reported_name), '{}'::jsonb) || COALESCE(public.sb_report_of(a.linked_stores, s.provider_type, l.reported_name), '{}'::jsonb)) AS report
   FROM ((public.store_agents l
     JOIN public.stores s ON ((s.id = l.store_id)))
     JOIN public.agents a ON ((a.id = l.agent_id)))
  WHERE (l.is_current AND (a.status <> 'revoked'::text));
CREATE TABLE public.sessions (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    revoked_at timestamp with time zone,
    method text,
    address text DEFAULT ''::text NOT NULL,
    program text DEFAULT ''::text NOT NULL,
    host text DEFAULT ''::text NOT NULL,
    last_used_at timestamp with time zone,
    proven_at timestamp with time zone,
    provider_session text,
    CONSTRAINT sessions_method_check CHECK ((method = ANY (ARRAY['password'::text, 'identity_provider'::text])))
);
CREATE UNLOGGED TABLE public.signing_secrets (
    fingerprint bytea NOT NULL,
    first_used_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL
);
CREATE VIEW public.store_names AS
 SELECT stores.id AS store_id,
    stores.provider_type,
    stores.name
   FROM public.stores
UNION ALL
 SELECT store_aliases.store_id,
    store_aliases.provider_type,
    store_aliases.name
   FROM public.store_aliases;
CREATE VIEW public.store_rules AS
 SELECT 'policy'::text AS kind,
    (policy_rules.selector ->> 'provider_type'::text) AS provider_type,
    (policy_rules.selector ->> 'cluster_name'::text) AS name
   FROM public.policy_rules
  WHERE ((policy_rules.selector ->> 'cluster_name'::text) IS NOT NULL)
UNION ALL
 SELECT 'target'::text AS kind,
    environment_targets.provider_type,
    environment_targets.cluster_name AS name
   FROM public.environment_targets
  WHERE (environment_targets.cluster_name IS NOT NULL)
UNION ALL
 SELECT 'grant'::text AS kind,
    (user_roles.scope ->> 'provider_type'::text) AS provider_type,
    (user_roles.scope ->> 'cluster_name'::text) AS name
   FROM public.user_roles
  WHERE ((user_roles.scope ->> 'cluster_name'::text) IS NOT NULL)
UNION ALL
 SELECT 'grant'::text AS kind,
    (group_roles.scope ->> 'provider_type'::text) AS provider_type,
    (group_roles.scope ->> 'cluster_name'::text) AS name
   FROM public.group_roles
  WHERE ((group_roles.scope ->> 'cluster_name'::text) IS NOT NULL);
CREATE TABLE public.sync_jobs (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    job_type text NOT NULL,
    status text DEFAULT 'queued'::text NOT NULL,
    agent_scope jsonb DEFAULT '{}'::jsonb NOT NULL,
    scope_provider text,
    scope_cluster text,
    scope_agent uuid,
    payload jsonb DEFAULT '{}'::jsonb NOT NULL,
    request_id uuid,
    correlation_id uuid NOT NULL,
    claimed_by uuid,
    claim_id uuid,
    claimed_at timestamp with time zone,
    claim_expires_at timestamp with time zone,
    claim_used boolean DEFAULT false NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    idle_claims integer DEFAULT 0 NOT NULL,
    error text,
    finished_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    discover_target text,
    store_troubles integer DEFAULT 0 NOT NULL,
    not_before timestamp with time zone,
    note text,
    write_version text,
    write_mark text,
    handed_out boolean DEFAULT false NOT NULL,
    unrecorded boolean DEFAULT false NOT NULL,
    generates boolean DEFAULT false NOT NULL,
    claim_records boolean DEFAULT false NOT NULL,
    found_secret boolean DEFAULT false NOT NULL,
    required_ability text,
    is_automatic boolean DEFAULT false NOT NULL,
    listing jsonb,
    result jsonb,
    secret_id uuid,
    store_id uuid,
    has_passed_change boolean DEFAULT false NOT NULL,
    CONSTRAINT sync_jobs_agent_scope_check CHECK ((jsonb_typeof(agent_scope) = 'object'::text)),
    CONSTRAINT sync_jobs_job_type_check CHECK ((job_type = ANY (ARRAY['patch'::text, 'read'::text, 'discover'::text]))),
    CONSTRAINT sync_jobs_status_check CHECK ((status = ANY (ARRAY['queued'::text, 'claimed'::text, 'succeeded'::text, 'failed'::text, 'expired'::text])))
);
CREATE TABLE public.totp_secrets (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    ciphertext bytea NOT NULL,
    nonce bytea NOT NULL,
    data_key_ciphertext bytea NOT NULL,
    kms_key_id text NOT NULL,
    confirmed_at timestamp with time zone,
    used_steps bigint[] DEFAULT '{}'::bigint[] NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.unchanged_keys (
    request_id uuid NOT NULL,
    key_names jsonb NOT NULL,
    CONSTRAINT unchanged_keys_key_names_check CHECK ((jsonb_typeof(key_names) = 'array'::text))
);
CREATE TABLE public.user_identities (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    user_id uuid NOT NULL,
    issuer text NOT NULL,
    subject text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    groups jsonb,
    external_id text,
    CONSTRAINT user_identities_external_id_check CHECK ((external_id <> ''::text)),
    CONSTRAINT user_identities_groups_check CHECK (((groups IS NULL) OR (jsonb_typeof(groups) = 'array'::text))),
    CONSTRAINT user_identities_issuer_check CHECK ((issuer <> ''::text)),
    CONSTRAINT user_identities_subject_check CHECK ((subject <> ''::text))
);
CREATE VIEW public.user_groups AS
 SELECT i.user_id,
    named.group_name
   FROM (public.user_identities i
     CROSS JOIN LATERAL jsonb_array_elements_text(i.groups) named(group_name))
UNION
 SELECT u.user_id,
    COALESCE(g.external_id, g.display_name) AS group_name
   FROM ((public.scim_members m
     JOIN public.scim_users u ON ((u.id = m.scim_user_id)))
     JOIN public.scim_groups g ON ((g.id = m.group_id)));
CREATE TABLE public.user_trusts (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    name text NOT NULL,
    issuer text NOT NULL,
    claims jsonb NOT NULL,
    keys jsonb NOT NULL,
    permissions jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    last_used_at timestamp with time zone,
    refuses_outsiders boolean DEFAULT false NOT NULL,
    CONSTRAINT user_trusts_claims_check CHECK ((jsonb_typeof(claims) = 'object'::text)),
    CONSTRAINT user_trusts_keys_check CHECK ((jsonb_typeof(keys) = 'object'::text)),
    CONSTRAINT user_trusts_permissions_check CHECK ((jsonb_typeof(permissions) = 'array'::text))
);
CREATE TABLE public.users (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    email text NOT NULL,
    display_name text DEFAULT ''::text NOT NULL,
    kind text DEFAULT 'person'::text NOT NULL,
    password_hash text,
    has_temporary_password boolean DEFAULT false NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    last_login_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    second_factor boolean DEFAULT false NOT NULL,
    CONSTRAINT users_email_check CHECK (((email = lower(email)) AND (btrim(email) <> ''::text))),
    CONSTRAINT users_kind_check CHECK ((kind = ANY (ARRAY['person'::text, 'service'::text])))
);
CREATE VIEW public.watch_gaps AS
 WITH watched AS (
         SELECT w.environment_id
           FROM ((public.environment_watches w
             JOIN public.environments e ON ((e.id = w.environment_id)))
             JOIN public.projects p ON ((p.id = e.project_id)))
          WHERE (p.status = 'active'::text)
        ), looks AS (
         SELECT t.id AS target_id,
            t.environment_id,
            t.provider_type,
            COALESCE(st.name, t.cluster_name, ''::text) AS cluster_name,
            COALESCE(t.kv_mount, d.kv_mount, st.default_mount) AS kv_mount,
            t.secret_ref_prefix AS claimed,
            d.prefix AS listed,
            d.not_listed,
            d.finished_at
           FROM (((watched
             JOIN public.store_targets t USING (environment_id))
             LEFT JOIN public.stores st ON (((st.provider_type = t.provider_type) AND (st.name = COALESCE(t.cluster_name, st.name)) AND (NOT st.is_forgotten))))
             LEFT JOIN public.discoveries d ON (((d.store_id = st.id) AND ((t.kv_mount IS NULL) OR (t.kv_mount = COALESCE(d.kv_mount, st.default_mount))) AND (starts_with(t.secret_ref_prefix, d.prefix) OR starts_with(d.prefix, t.secret_ref_prefix)))))
        ), mounts AS MATERIALIZED (
         SELECT DISTINCT t.id AS target_id,
            t.environment_id,
            t.provider_type,
            s.store_id,
            s.cluster_name,
            s.kv_mount,
            t.secret_ref_prefix AS claimed
           FROM ((watched
             JOIN public.store_targets t USING (environment_id))
             JOIN public.secrets s ON (((s.secret_ref ~>=~ t.secret_ref_prefix) AND (s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))))))
          WHERE ((t.kv_mount IS NULL) AND (s.provider_type = t.provider_type) AND (s.cluster_name = COALESCE(t.cluster_name, s.cluster_name)) AND (s.status = 'present'::text) AND (s.kv_mount IS NOT NULL))
        ), gaps AS (
         SELECT looks.target_id,
            looks.environment_id,
            'not_discovered'::text AS kind,
            looks.provider_type,
            looks.cluster_name,
            looks.kv_mount,
            looks.claimed AS place
           FROM looks
          GROUP BY looks.target_id, looks.environment_id, looks.provider_type, looks.cluster_name, looks.kv_mount, looks.claimed
         HAVING ((max(looks.finished_at) > (now() - '2 days'::interval)) IS NOT TRUE)
        UNION ALL
         SELECT m.target_id,
            m.environment_id,
            'not_discovered'::text,
            m.provider_type,
            m.cluster_name,
            m.kv_mount,
            m.claimed
           FROM mounts m
          WHERE
                CASE
                    WHEN (NOT (EXISTS ( SELECT
                       FROM looks l
                      WHERE ((l.target_id = m.target_id) AND (l.cluster_name = m.cluster_name) AND (l.kv_mount = m.kv_mount))))) THEN (EXISTS ( SELECT
                       FROM public.secrets s
                      WHERE ((s.secret_ref ~>=~ m.claimed) AND (s.secret_ref ~<~ (m.claimed || repeat(chr(1114111), 2))) AND (s.store_id = m.store_id) AND (s.kv_mount = m.kv_mount) AND (s.status = 'present'::text) AND (NOT (EXISTS ( SELECT
                               FROM public.store_targets t
                              WHERE ((t.provider_type = m.provider_type) AND (length(t.secret_ref_prefix) > length(m.claimed)) AND starts_with(s.secret_ref, t.secret_ref_prefix) AND ((t.cluster_name IS NULL) OR (t.cluster_name = m.cluster_name)) AND ((t.kv_mount IS NULL) OR (t.kv_mount = m.kv_mount)))))))))
                    ELSE NULL::boolean
                END
        UNION ALL
         SELECT l.target_id,
            l.environment_id,
            'not_listed'::text,
            l.provider_type,
            l.cluster_name,
            l.kv_mount,
                CASE
                    WHEN starts_with(closed.place, l.claimed) THEN closed.place
                    ELSE l.claimed
                END AS claimed
           FROM (looks l
             CROSS JOIN LATERAL jsonb_array_elements_text(l.not_listed) closed(place))
          WHERE ((starts_with(closed.place, l.claimed) OR (("right"(closed.place, 1) = '/'::text) AND starts_with(l.claimed, closed.place))) AND (NOT (EXISTS ( SELECT
                   FROM looks newer
                  WHERE ((newer.target_id = l.target_id) AND (newer.cluster_name = l.cluster_name) AND (NOT (newer.kv_mount IS DISTINCT FROM l.kv_mount)) AND (newer.finished_at > l.finished_at) AND (starts_with(closed.place, newer.listed) OR starts_with(l.claimed, newer.listed)))))))
        )
 SELECT g.environment_id,
    g.kind,
    g.provider_type,
    g.cluster_name,
    g.kv_mount,
    g.place
   FROM gaps g
  WHERE (g.target_id = ( SELECT t.id
           FROM public.store_targets t
          WHERE ((t.provider_type = g.provider_type) AND starts_with(g.place, t.secret_ref_prefix) AND ((t.cluster_name IS NULL) OR (t.cluster_name = g.cluster_name)) AND ((t.kv_mount IS NULL) OR (t.kv_mount = g.kv_mount)))
          ORDER BY (length(t.secret_ref_prefix)) DESC, (num_nonnulls(t.cluster_name, t.kv_mount)) DESC, (t.cluster_name IS NULL)
         LIMIT 1))
UNION
 SELECT w.environment_id,
    'no_targets'::text AS kind,
    ''::text AS provider_type,
    ''::text AS cluster_name,
    NULL::text AS kv_mount,
    ''::text AS place
   FROM watched w
  WHERE (NOT (EXISTS ( SELECT
           FROM public.store_targets t
          WHERE (t.environment_id = w.environment_id))));
CREATE TABLE public.workflow_definitions (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    name text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    min_approvers integer DEFAULT 1 NOT NULL,
    approver_role_id uuid,
    wrap_ttl_created_seconds bigint DEFAULT 604800 NOT NULL,
    wrap_ttl_approved_seconds bigint DEFAULT 3600 NOT NULL,
    wrap_ttl_claimed_seconds bigint DEFAULT 300 NOT NULL,
    request_ttl_seconds bigint DEFAULT 1209600 NOT NULL,
    require_justification boolean DEFAULT true NOT NULL,
    allow_self_approval boolean DEFAULT false NOT NULL,
    notification_channels jsonb DEFAULT '[]'::jsonb NOT NULL,
    is_default boolean DEFAULT false NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    is_system boolean DEFAULT false NOT NULL,
    revision bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    fresh_login_seconds bigint DEFAULT 0 NOT NULL,
    reveal_ttl_seconds bigint,
    further_groups jsonb DEFAULT '[]'::jsonb NOT NULL,
    remind_after_seconds bigint DEFAULT 0 NOT NULL,
    emergency_role_id uuid,
    max_access_seconds bigint DEFAULT 0 NOT NULL,
    justification_pattern text DEFAULT ''::text NOT NULL,
    justification_hint text DEFAULT ''::text NOT NULL,
    awaits_mail_server boolean DEFAULT false NOT NULL,
    CONSTRAINT workflow_definitions_check CHECK (((jsonb_array_length(further_groups) <= 2) AND ((min_approvers > 0) OR (further_groups = '[]'::jsonb)))),
    CONSTRAINT workflow_definitions_fresh_login_seconds_check CHECK ((fresh_login_seconds >= 0)),
    CONSTRAINT workflow_definitions_max_access_seconds_check CHECK ((max_access_seconds >= 0)),
    CONSTRAINT workflow_definitions_min_approvers_check CHECK ((min_approvers >= 0)),
    CONSTRAINT workflow_definitions_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT workflow_definitions_notification_channels_check CHECK ((jsonb_typeof(notification_channels) = 'array'::text)),
    CONSTRAINT workflow_definitions_request_ttl_seconds_check CHECK ((request_ttl_seconds > 0)),
    CONSTRAINT workflow_definitions_reveal_ttl_seconds_check CHECK ((reveal_ttl_seconds > 0)),
    CONSTRAINT workflow_definitions_wrap_ttl_approved_seconds_check CHECK ((wrap_ttl_approved_seconds > 0)),
    CONSTRAINT workflow_definitions_wrap_ttl_claimed_seconds_check CHECK ((wrap_ttl_claimed_seconds > 0)),
    CONSTRAINT workflow_definitions_wrap_ttl_created_seconds_check CHECK ((wrap_ttl_created_seconds > 0))
);
COPY public.access_requests (id, requester_id, type, justification, status, target_provider_type, target_provider_config, target_secret_ref, target_keys, effective_ref, kv_mount, cluster_name, project_id, environment, policy_id, policy_name, workflow_id, workflow_name, min_approvers, approver_role_id, approver_role_name, allow_self_approval, require_justification, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, notification_channels, job_id, reject_reason, failure_reason, expires_at, decided_at, finished_at, created_at, updated_at, generated_values, outcome, version_before, version_after, fresh_login_seconds, is_owned, reveal_ttl_seconds, environment_type, further_groups, not_before, corrects_id, corrected_by_id, comment_count, remind_after_seconds, emergency_role_id, emergency_role_name, is_emergency, asked_values, max_access_seconds, access_seconds, access_request_id, removed_keys, undoes_id, undone, secret_id, is_default_mount, undone_by_id, due_at, key_results, ticket, pipeline_run, justification_pattern, justification_hint, order_text, order_agent_id, signatures, receipt, store_id, version_read, overwrite_newer, replaced_dates) FROM stdin;
16d08c49-d97d-4262-9023-6dc75abbe32a	a41f81cd-5d62-4e11-88c3-981e736ed3a7	patch	test	executed	vault	{}	undone	["K"]	undone	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	ec3fbd06-79c3-42e3-ba6b-9ce780310215	\N	\N	2026-12-30 22:57:54.321604+00	2026-12-30 21:57:54.321604+00	2026-12-30 21:57:54.878667+00	2026-12-30 21:57:54.177626+00	2026-12-30 21:57:54.878667+00	{"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N	1	2	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	90860d7d-0880-4a99-9306-7dcbdea583c7	f	\N	\N	\N		{}				\N	[]		1c629834-e5a6-42ca-8ad6-1a21aeea7196	\N	\N	{"after": {"never_due": false, "changed_at": 1798667874878667, "is_age_exact": true}, "before": {"never_due": false, "is_age_exact": false}}
8df88232-4a1f-43a4-af06-ec16244fe2f6	a41f81cd-5d62-4e11-88c3-981e736ed3a7	patch	back	approved	vault	{}	undone	["K"]	undone	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	2c8847b8-976c-46d0-84f6-e3006a01fa0d	\N	\N	2026-12-30 22:57:55.149625+00	2026-12-30 21:57:55.149625+00	\N	2026-12-30 21:57:54.971106+00	2026-12-30 21:57:55.149625+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	16d08c49-d97d-4262-9023-6dc75abbe32a	{"executed_at": "2026-12-30T21:57:54.878667Z", "requested_at": "2026-12-30T21:57:54.177626Z", "version_after": "2", "version_before": "1"}	90860d7d-0880-4a99-9306-7dcbdea583c7	f	\N	\N	\N		{}				\N	[]		1c629834-e5a6-42ca-8ad6-1a21aeea7196	\N	f	\N
205404f5-a55e-425e-b04a-32edb8480301	a41f81cd-5d62-4e11-88c3-981e736ed3a7	patch	test	approved	file	{}	removal	["OLD"]	removal	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	02d43a0c-883f-444c-bd4c-2ef864aedbf7	\N	\N	2026-12-30 22:57:53.762003+00	2026-12-30 21:57:53.762003+00	\N	2026-12-30 21:57:53.573615+00	2026-12-30 21:58:03.704891+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	["OLD"]	\N	{}	7ea04ee2-c658-4ba6-9f22-57f7966eb97f	f	\N	\N	\N		{}				\N	[]		6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	\N	\N	\N
ac58e21f-8883-4c2f-a40e-c3b6633dade2	a41f81cd-5d62-4e11-88c3-981e736ed3a7	patch	test	cancelled	file	{}	withdrawn	["K"]	withdrawn	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-06 21:57:55.437779+00	\N	2026-12-30 21:57:55.577618+00	2026-12-30 21:57:55.437779+00	2026-12-30 21:57:55.577618+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	d7a427b8-64eb-4841-85d7-62d051a7b9f8	f	\N	\N	\N		{}				\N	[]		\N	\N	\N	\N
12a9b8b3-7794-45f6-864b-be6f0ea4fed4	a41f81cd-5d62-4e11-88c3-981e736ed3a7	patch	Änderung	pending	aws-sm	{}	shop/db	["K"]	shop/db	\N	europe	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-06 21:57:56.945615+00	\N	\N	2026-12-30 21:57:56.945615+00	2026-12-30 21:57:59.475572+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	56f3034b-c425-4d3b-86d3-4a64782efb33	f	\N	\N	\N		{}				\N	[]		0a894ab0-723c-40d3-8475-b7f295d183d9	\N	\N	\N
9dde16c2-adcb-48b1-b221-1a62d709e6de	a41f81cd-5d62-4e11-88c3-981e736ed3a7	patch	test	pending	aws-sm	{}	shop/prod/db	["K"]	shop/prod/db	\N	europe	ee82c219-a412-40bc-b49f-74d8ca94f90e	prod	bae6152a-2b04-4eda-ba22-7f47471fa565	eu:shop/prod	65079967-1a70-495a-8f09-dbde64178157	eu:shop/prod	1	3569e104-6019-48da-ab0b-46d08820a840	eu:shop/prod approvers	f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-06 21:57:58.754738+00	\N	\N	2026-12-30 21:57:58.754738+00	2026-12-30 21:57:59.475572+00	{}	\N	\N	\N	0	t	86400	other	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	e90d98be-77a7-43a0-8088-dd2a17a26dcf	f	\N	\N	\N		{}				\N	[]		0a894ab0-723c-40d3-8475-b7f295d183d9	\N	\N	\N
d3861ce8-b4af-4bfb-bf92-5c706e651cb7	a41f81cd-5d62-4e11-88c3-981e736ed3a7	patch	test	pending	file	{}	pending	["K"]	pending	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-06 21:57:52.906251+00	\N	\N	2026-12-30 21:57:52.906251+00	2026-12-30 21:58:03.506972+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	1	0	\N		f	[]	0	\N	\N	[]	\N	{}	33b544c0-c7dc-42bf-bc0f-adb97807cbf0	f	\N	\N	\N		{}				\N	[]		6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	\N	\N	\N
640ddc4a-9a48-4817-a10a-2d4cfbc611a4	a41f81cd-5d62-4e11-88c3-981e736ed3a7	patch	test	approved	file	{}	approved	["K", "RANDOM"]	approved	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	c3b142c8-5789-4ece-b3d1-eafcd35a380f	\N	\N	2026-12-30 22:57:53.373617+00	2026-12-30 21:57:53.373617+00	\N	2026-12-30 21:57:53.118153+00	2026-12-30 21:58:03.626181+00	{"RANDOM": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	db1af7fe-a453-4a2a-93d3-a8034d22b688	f	\N	\N	\N		{}				\N	[]		6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	\N	\N	\N
c777632c-0233-46bc-b168-f936d0fd9dc4	a41f81cd-5d62-4e11-88c3-981e736ed3a7	patch	test	approved	file	{}	scheduled	["K"]	scheduled	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	a5fe4621-2753-4d30-9710-48bfe5f56e1c	\N	\N	2026-12-31 00:27:53+00	2026-12-30 21:57:54.005986+00	\N	2026-12-30 21:57:53.877623+00	2026-12-30 21:58:03.782838+00	{}	\N	\N	\N	0	f	86400	\N	[]	2026-12-30 23:27:53+00	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	776d0337-2893-42d7-87c3-01ad78d26dd0	f	\N	\N	\N		{}				\N	[]		6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	\N	\N	\N
\.
COPY public.agent_locks (agent_id, content) FROM stdin;
\.
COPY public.agents (id, name, scope, scope_providers, scope_clusters, status, secret_hash, public_key, public_key_algorithm, agent_version, last_seen_at, created_at, updated_at, replaced_hash, previous_secret_until, looks_like_older, stores, abilities, enrollment_hash, enrollment_until, enrolled_at, public_key_set_with, linked_stores, linked_at, store_note) FROM stdin;
acf25368-bdbe-4df0-80b9-c8ffb3b812b6	vault	{"provider_type": "vault"}	{vault}	\N	active	\\x87699ec87b4579674c2e725656943eb306ec995c2878145bd11ca7d97029ca40	\N	\N		\N	2026-12-30 21:57:54.142848+00	2026-12-30 21:57:54.481612+00	\N	\N	f	\N	[]	\N	\N	\N	\N	\N	2026-12-30 21:57:54.570155+00	
89f5c03b-84f0-4ae9-be72-fe3346ef29a6	aws-sm	{"provider_type": "aws-sm"}	{aws-sm}	\N	active	\\x6c1d6ed7e9b6acddfd20f28821d6df5f9bdeffce9606195b559bc2a5642020cd	\N	\N		2026-12-30 21:57:56.723477+00	2026-12-30 21:57:56.646118+00	2026-12-30 21:57:56.723477+00	\N	\N	f	[{"cluster_name": "eu", "provider_type": "aws-sm"}]	[]	\N	\N	\N	\N	[{"cluster_name": "eu", "provider_type": "aws-sm"}]	2026-12-30 21:57:56.834309+00	
55c74582-b66e-49a7-92d0-8a28416dc810	file	{"provider_type": "file"}	{file}	\N	active	\\xb56d30502796da3c55daf29b0eccb207901c6a81b6828d04612ed0942d9b0fbf	\N	\N		2026-12-30 21:57:59.963703+00	2026-12-30 21:57:52.873613+00	2026-12-30 21:57:59.963703+00	\N	\N	f	[{"provider_type": "file"}]	[]	\N	\N	\N	\N	[{"provider_type": "file"}]	2026-12-30 21:58:00.064585+00	
\.
COPY public.api_tokens (id, user_id, name, token_hash, permissions, created_at, expires_at, last_used_at, revoked_at, trust_id, pipeline_run) FROM stdin;
\.
COPY public.approvals (id, request_id, approver_id, decision, comment, created_at, counted, counted_for) FROM stdin;
849c60a4-596a-40fd-88cb-fc0d793b08ab	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	f9804402-604b-4ccd-81dc-0bcb1c570c63	approve		2026-12-30 21:57:53.373617+00	t	\N
37c41952-63a2-477c-b8d6-c43735d0036d	205404f5-a55e-425e-b04a-32edb8480301	f9804402-604b-4ccd-81dc-0bcb1c570c63	approve		2026-12-30 21:57:53.762003+00	t	\N
1e8aa2bb-d4f2-4e28-9dc2-30d2e889de6d	c777632c-0233-46bc-b168-f936d0fd9dc4	f9804402-604b-4ccd-81dc-0bcb1c570c63	approve		2026-12-30 21:57:54.005986+00	t	\N
40d8b55e-2a8f-42c0-8282-dcd545fbffa1	16d08c49-d97d-4262-9023-6dc75abbe32a	f9804402-604b-4ccd-81dc-0bcb1c570c63	approve		2026-12-30 21:57:54.321604+00	t	\N
0465cf3f-20ac-4669-9153-ee0be1fdc0c5	8df88232-4a1f-43a4-af06-ec16244fe2f6	f9804402-604b-4ccd-81dc-0bcb1c570c63	approve		2026-12-30 21:57:55.149625+00	t	\N
\.
COPY public.argocd_endpoints (id, name, environment_id, base_url, tls_ca_pem, tls_server_name, token_ciphertext, token_nonce, token_data_key_ciphertext, token_kms_key_id, enabled, last_health_at, last_health_error, revision, deleted_at, created_at, updated_at, looks_like_older) FROM stdin;
\.
COPY public.audit_events (id, seq, xid, actor, action, resource, status, correlation_id, metadata, http_request_id, occurred_at) FROM stdin;
9eae68a8-d39a-45a7-b1b4-0d5ca598cf26	1	844	system	user.create	user:f116268c-d7e2-4451-85eb-a930c7b70007	success	00ab243e-d01f-4565-ad07-d3fd346f222e	{"kind": "person", "email": "admin@example.org"}		2026-12-30 21:57:46.838828+00
5deeaf52-584e-4e99-a163-74efb2f108c6	2	844	system	user_role.grant	user_role:8f4815aa-7a8e-4bcb-8fd1-8c9629e575e4	success	00ab243e-d01f-4565-ad07-d3fd346f222e	{"role": "admin", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000001", "user_id": "f116268c-d7e2-4451-85eb-a930c7b70007"}		2026-12-30 21:57:46.839636+00
25b782f2-fa5a-4e8f-8dc7-ff76c5f89144	3	845	system	user.create	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	success	e3b242de-2008-40f9-81bb-254ee7b787ff	{"kind": "person", "email": "approver@example.org"}		2026-12-30 21:57:48.0062+00
5c557778-cf69-43f2-a0c9-2e1313edb3ad	4	845	system	user_role.grant	user_role:ce31c07a-217c-4836-b768-8193118ca6a4	success	e3b242de-2008-40f9-81bb-254ee7b787ff	{"role": "approver", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000002", "user_id": "f9804402-604b-4ccd-81dc-0bcb1c570c63"}		2026-12-30 21:57:48.006888+00
1b8267b2-2ddd-430a-9de1-8f5c3450fc83	5	846	system	user.create	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	success	a0ef52f8-21c4-4fc9-a9f0-67981d08bd06	{"kind": "person", "email": "developer@example.org"}		2026-12-30 21:57:48.789848+00
f53a6b98-4cf5-44f2-a026-9c0f758ddfe5	6	846	system	user_role.grant	user_role:9c95b204-b13a-434c-a76d-db2cedbd7447	success	a0ef52f8-21c4-4fc9-a9f0-67981d08bd06	{"role": "developer", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000003", "user_id": "a41f81cd-5d62-4e11-88c3-981e736ed3a7"}		2026-12-30 21:57:48.790395+00
b68fd0f7-caa4-4e41-8eef-a0e24e167968	7	847	system	fingerprint_key.make	fingerprint_key:1	success	4912a3e2-e346-4215-b4c1-f007ffea6473	{"kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0"}		2026-12-30 21:57:48.982518+00
e3e16dca-d2c3-4207-87cf-c3a9e3ce6d28	9	852	user:f116268c-d7e2-4451-85eb-a930c7b70007	auth.login	user:f116268c-d7e2-4451-85eb-a930c7b70007	success	6c6991f1-18fe-4f08-94ec-091dc16c3384	{"email": "admin@example.org"}	6c6991f118fe4f0894ec091dc16c3384	2026-12-30 21:57:50.266293+00
24af5c07-0e51-495b-a4eb-7647a7b4ca73	10	856	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	auth.login	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	success	9e389da4-c4de-4719-af7b-f6b4fad99f1d	{"email": "approver@example.org"}	9e389da4c4de4719af7bf6b4fad99f1d	2026-12-30 21:57:51.21022+00
24a72ea2-f0e8-4a39-a7e7-65abb01fb790	11	861	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	auth.login	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	success	25b3a7ec-69af-46df-9501-13a82dff5e7f	{"email": "developer@example.org"}	25b3a7ec69af46df950113a82dff5e7f	2026-12-30 21:57:52.254002+00
51721b47-f639-40ab-b4b6-3034c0088039	12	864	user:f116268c-d7e2-4451-85eb-a930c7b70007	workflow.update	workflow:5b000000-0000-4000-8000-000000000011	success	3c902374-8e85-4a47-9736-f99600c66f4a	{"name": "standard", "after": {"notification_channels": ["email:approvers", "email:requester"]}, "before": {"notification_channels": []}, "notification_channels_changed": true}	3c9023748e854a479736f99600c66f4a	2026-12-30 21:57:52.832726+00
3b794b52-89e5-49fc-a242-777a81b5e132	13	866	user:f116268c-d7e2-4451-85eb-a930c7b70007	agent.mint	agent:55c74582-b66e-49a7-92d0-8a28416dc810	success	03b33aba-6831-4342-bdc1-dddc7f9fbe0e	{"name": "file", "scope": {"provider_type": "file"}}	03b33aba68314342bdc1dddc7f9fbe0e	2026-12-30 21:57:52.877736+00
9bf82109-c46e-42d6-89de-fa6c1fb32586	14	869	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	request.submit	request:d3861ce8-b4af-4bfb-bf92-5c706e651cb7	success	d3861ce8-b4af-4bfb-bf92-5c706e651cb7	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "pending", "target_provider_type": "file"}	5a8497656ce04aa7bb9a82fe4c9941a6	2026-12-30 21:57:53.094634+00
d02441e7-9755-495d-8949-09da6732d8d9	15	869	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	wrap.create	wrap:6feed942-3978-4ed7-8ada-1af6a73c2caf	success	d3861ce8-b4af-4bfb-bf92-5c706e651cb7	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	5a8497656ce04aa7bb9a82fe4c9941a6	2026-12-30 21:57:53.094745+00
775e3102-742d-451b-8160-f62a4630b598	16	871	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	request.submit	request:640ddc4a-9a48-4817-a10a-2d4cfbc611a4	success	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	{"key_count": 2, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "approved", "target_provider_type": "file"}	2296d506aa5e46d8959800f28bec4289	2026-12-30 21:57:53.204708+00
812e2160-01c0-4556-a610-fde84d2de09e	17	871	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	wrap.create	wrap:05bc2a24-53a2-4c63-b67c-796dc840ddc5	success	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	2296d506aa5e46d8959800f28bec4289	2026-12-30 21:57:53.204805+00
f8c518be-0f9c-4f4a-808d-26c32835b481	18	875	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	request.approve	request:640ddc4a-9a48-4817-a10a-2d4cfbc611a4	success	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "a41f81cd-5d62-4e11-88c3-981e736ed3a7", "became_approved": true, "target_secret_ref": "approved", "target_provider_type": "file"}	ae29af45f5ff4f89a327e6625b0e56d5	2026-12-30 21:57:53.522996+00
f505b7e3-8fe4-423d-9219-4602a750850d	19	875	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	job.enqueue	job:c3b142c8-5789-4ece-b3d1-eafcd35a380f	success	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	{"job_type": "patch"}	ae29af45f5ff4f89a327e6625b0e56d5	2026-12-30 21:57:53.523149+00
f3bcb746-65e9-4c74-92f5-45e86fc0f93c	20	877	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	request.submit	request:205404f5-a55e-425e-b04a-32edb8480301	success	205404f5-a55e-425e-b04a-32edb8480301	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "removed_keys": ["OLD"], "request_type": "patch", "min_approvers": 1, "target_secret_ref": "removal", "target_provider_type": "file"}	44db921ef9b54b2491701a5640852195	2026-12-30 21:57:53.714986+00
c70e22fd-e13a-4586-b7af-d085c78fc74f	21	878	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	request.approve	request:205404f5-a55e-425e-b04a-32edb8480301	success	205404f5-a55e-425e-b04a-32edb8480301	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "a41f81cd-5d62-4e11-88c3-981e736ed3a7", "became_approved": true, "target_secret_ref": "removal", "target_provider_type": "file"}	2936aca0dfab4fabb46e5ba33a81e6a1	2026-12-30 21:57:53.826231+00
3d914aae-e70b-46e8-9748-6a5bf261d858	22	878	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	job.enqueue	job:02d43a0c-883f-444c-bd4c-2ef864aedbf7	success	205404f5-a55e-425e-b04a-32edb8480301	{"job_type": "patch"}	2936aca0dfab4fabb46e5ba33a81e6a1	2026-12-30 21:57:53.826355+00
03f26fb3-674b-414a-a8e1-18c9aa2fcb89	23	881	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	request.submit	request:c777632c-0233-46bc-b168-f936d0fd9dc4	success	c777632c-0233-46bc-b168-f936d0fd9dc4	{"key_count": 1, "not_before": "2026-12-30T23:27:53Z", "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "scheduled", "target_provider_type": "file"}	a5e89cac3f35484da36d50527c66ea2c	2026-12-30 21:57:53.962127+00
583467a7-8725-422b-b847-5aeed82afd5d	24	881	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	wrap.create	wrap:5d05aba9-614d-414e-a6b7-3bac64f6455b	success	c777632c-0233-46bc-b168-f936d0fd9dc4	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	a5e89cac3f35484da36d50527c66ea2c	2026-12-30 21:57:53.962239+00
29d1490f-8c4d-4d0c-ae2b-40bf68e48ee6	48	917	user:f116268c-d7e2-4451-85eb-a930c7b70007	user.create	user:e931ae16-98d3-4041-a9d2-45eefd7ce0ff	success	b15b96e0-c5ca-4c7c-878d-edeaa237d49e	{"kind": "service", "email": "ci@example.org"}	b15b96e0c5ca4c7c878dedeaa237d49e	2026-12-30 21:57:57.184577+00
76a0411c-301e-444e-95aa-6778e2b0d45e	25	883	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	request.approve	request:c777632c-0233-46bc-b168-f936d0fd9dc4	success	c777632c-0233-46bc-b168-f936d0fd9dc4	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "a41f81cd-5d62-4e11-88c3-981e736ed3a7", "became_approved": true, "target_secret_ref": "scheduled", "target_provider_type": "file"}	f554cf85055d4230b09d48836e44184c	2026-12-30 21:57:54.126469+00
387772f2-c908-4d2a-9de2-1199172f27e8	26	883	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	job.enqueue	job:a5fe4621-2753-4d30-9710-48bfe5f56e1c	success	c777632c-0233-46bc-b168-f936d0fd9dc4	{"job_type": "patch"}	f554cf85055d4230b09d48836e44184c	2026-12-30 21:57:54.126827+00
28a9f4b2-8434-4485-af09-154e48720de5	27	885	user:f116268c-d7e2-4451-85eb-a930c7b70007	agent.mint	agent:acf25368-bdbe-4df0-80b9-c8ffb3b812b6	success	753aeb4d-61f1-4f66-9002-4a96f6e35493	{"name": "vault", "scope": {"provider_type": "vault"}}	753aeb4d61f14f6690024a96f6e35493	2026-12-30 21:57:54.144848+00
10772159-aa61-4ad5-b986-836c88f3fb2f	28	887	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	request.submit	request:16d08c49-d97d-4262-9023-6dc75abbe32a	success	16d08c49-d97d-4262-9023-6dc75abbe32a	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "undone", "target_provider_type": "vault"}	dd3d76620a6d48edb91bbe16bc0efaad	2026-12-30 21:57:54.286181+00
b23c37c3-0849-4eaa-b335-4798cebc2e17	29	889	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	request.approve	request:16d08c49-d97d-4262-9023-6dc75abbe32a	success	16d08c49-d97d-4262-9023-6dc75abbe32a	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "a41f81cd-5d62-4e11-88c3-981e736ed3a7", "became_approved": true, "target_secret_ref": "undone", "target_provider_type": "vault"}	c7d061c1a5814708ab2a61006e48437c	2026-12-30 21:57:54.422089+00
f456d2ac-11b1-4cc5-963b-bf8862fc3b52	30	889	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	job.enqueue	job:ec3fbd06-79c3-42e3-ba6b-9ce780310215	success	16d08c49-d97d-4262-9023-6dc75abbe32a	{"job_type": "patch"}	c7d061c1a5814708ab2a61006e48437c	2026-12-30 21:57:54.422238+00
a8b6e8a9-bdef-458c-ab59-a2050cf300c7	31	891	agent:acf25368-bdbe-4df0-80b9-c8ffb3b812b6	store.create	store:1c629834-e5a6-42ca-8ad6-1a21aeea7196	success	38eef0e2-4c19-4013-ad66-398619344d22	{"name": "", "provider_type": "vault"}	38eef0e24c194013ad66398619344d22	2026-12-30 21:57:54.629906+00
86eb50d0-6ec4-4e20-bc4d-4a7e89a0c226	32	892	system	request.place	request:16d08c49-d97d-4262-9023-6dc75abbe32a	success	16d08c49-d97d-4262-9023-6dc75abbe32a	{"store_id": "1c629834-e5a6-42ca-8ad6-1a21aeea7196"}	38eef0e24c194013ad66398619344d22	2026-12-30 21:57:54.763896+00
61f0b0b2-891a-493f-9bee-b614131d419d	33	895	agent:acf25368-bdbe-4df0-80b9-c8ffb3b812b6	job.claim	job:ec3fbd06-79c3-42e3-ba6b-9ce780310215	success	16d08c49-d97d-4262-9023-6dc75abbe32a	{}	38eef0e24c194013ad66398619344d22	2026-12-30 21:57:54.868025+00
36e3185e-38f4-4e0d-8f21-1b81b17674cf	34	897	agent:acf25368-bdbe-4df0-80b9-c8ffb3b812b6	job.complete	job:ec3fbd06-79c3-42e3-ba6b-9ce780310215	success	16d08c49-d97d-4262-9023-6dc75abbe32a	{"job_status": "succeeded", "version_after": "2", "version_before": "1"}	0e689a80e86449f5829b89b5889dd2f3	2026-12-30 21:57:54.923368+00
8ee37dc6-9df8-4218-8868-78d3b395ca2a	35	897	system	request.transition	request:16d08c49-d97d-4262-9023-6dc75abbe32a	success	16d08c49-d97d-4262-9023-6dc75abbe32a	{"job_id": "ec3fbd06-79c3-42e3-ba6b-9ce780310215", "target": "executed"}	0e689a80e86449f5829b89b5889dd2f3	2026-12-30 21:57:54.92351+00
5ba48851-bac3-4d91-abfc-7a19ad71d9ad	36	899	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	request.submit	request:8df88232-4a1f-43a4-af06-ec16244fe2f6	success	8df88232-4a1f-43a4-af06-ec16244fe2f6	{"key_count": 1, "undoes_id": "16d08c49-d97d-4262-9023-6dc75abbe32a", "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "undone", "target_provider_type": "vault"}	0c0522bede6e43149c52831d5f48d2b8	2026-12-30 21:57:55.108506+00
b977f3d8-f547-4ae3-a173-769fbeed793b	37	901	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	request.approve	request:8df88232-4a1f-43a4-af06-ec16244fe2f6	success	8df88232-4a1f-43a4-af06-ec16244fe2f6	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "a41f81cd-5d62-4e11-88c3-981e736ed3a7", "became_approved": true, "target_secret_ref": "undone", "target_provider_type": "vault"}	fe2efea3984344108935b425a56b4282	2026-12-30 21:57:55.254229+00
c92d86bb-f00d-474b-bdbf-d9a5a5cd83bf	38	901	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	job.enqueue	job:2c8847b8-976c-46d0-84f6-e3006a01fa0d	success	8df88232-4a1f-43a4-af06-ec16244fe2f6	{"job_type": "patch"}	fe2efea3984344108935b425a56b4282	2026-12-30 21:57:55.254365+00
72b2c527-bd84-4759-94c1-fcaa02f05ec0	39	903	user:f9804402-604b-4ccd-81dc-0bcb1c570c63	request.comment	request:d3861ce8-b4af-4bfb-bf92-5c706e651cb7	success	d3861ce8-b4af-4bfb-bf92-5c706e651cb7	{"comment_id": "52efd215-9f9e-4901-b7af-4b2ffd55f362"}	2587768563a84992b50749ab90b47dca	2026-12-30 21:57:55.418073+00
557cca22-f966-4427-8463-33de80bc7c5c	40	905	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	request.submit	request:ac58e21f-8883-4c2f-a40e-c3b6633dade2	success	ac58e21f-8883-4c2f-a40e-c3b6633dade2	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "withdrawn", "target_provider_type": "file"}	d33e6927bc7f444c80ae0de3b0c9aea5	2026-12-30 21:57:55.518124+00
86d00f7c-cbd8-4369-af63-e5dbaf1b79d4	41	905	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	wrap.create	wrap:35784a11-7499-48a9-9717-d376f0a4ece0	success	ac58e21f-8883-4c2f-a40e-c3b6633dade2	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	d33e6927bc7f444c80ae0de3b0c9aea5	2026-12-30 21:57:55.518271+00
d4b622fa-b01d-4080-b73d-0eeb38118675	42	907	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	request.cancel	request:ac58e21f-8883-4c2f-a40e-c3b6633dade2	success	ac58e21f-8883-4c2f-a40e-c3b6633dade2	{"request_type": "patch", "requester_id": "a41f81cd-5d62-4e11-88c3-981e736ed3a7", "shredded_wraps": 1, "target_secret_ref": "withdrawn", "target_provider_type": "file"}	4739abc6a5f0494e89cd2d49d51caba4	2026-12-30 21:57:55.75009+00
3e43a033-84fb-4531-92ab-c8e230fe56c0	43	909	user:f116268c-d7e2-4451-85eb-a930c7b70007	user_role.grant	user_role:315116b3-446c-4da0-a6eb-4be90a963c26	success	87e60d92-cb02-497e-b9a4-ce2b3f6fd4cc	{"role": "auditor", "scope": {}, "ends_at": "2026-12-30T23:27:55Z", "role_id": "5b000000-0000-4000-8000-000000000004", "user_id": "a41f81cd-5d62-4e11-88c3-981e736ed3a7"}	87e60d92cb02497eb9a4ce2b3f6fd4cc	2026-12-30 21:57:56.585972+00
d1456725-5cfb-4663-ad0e-8a81c1a0e58d	44	911	user:f116268c-d7e2-4451-85eb-a930c7b70007	agent.mint	agent:89f5c03b-84f0-4ae9-be72-fe3346ef29a6	success	deb4188d-2960-4656-af24-624d72ae29f6	{"name": "aws-sm", "scope": {"provider_type": "aws-sm"}}	deb4188d29604656af24624d72ae29f6	2026-12-30 21:57:56.648284+00
6964e9d3-61e0-4953-bc79-ccd1e3824d26	45	913	agent:89f5c03b-84f0-4ae9-be72-fe3346ef29a6	store.create	store:0a894ab0-723c-40d3-8475-b7f295d183d9	success	e306ca7e-6a91-4721-9fa8-5beb28e146a8	{"name": "eu", "provider_type": "aws-sm"}	e306ca7e6a9147219fa85beb28e146a8	2026-12-30 21:57:56.889955+00
f87cefc0-059e-463c-9488-f7e034fe5e91	46	915	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	request.submit	request:12a9b8b3-7794-45f6-864b-be6f0ea4fed4	success	12a9b8b3-7794-45f6-864b-be6f0ea4fed4	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "shop/db", "target_provider_type": "aws-sm"}	9c073550d8ea42a38d499106ec8d26dc	2026-12-30 21:57:57.090146+00
40bdc29a-76b3-40dc-8579-39b6dc34ed11	47	915	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	wrap.create	wrap:e69286de-7d1e-4632-a2c3-e22a90ad2fa6	success	12a9b8b3-7794-45f6-864b-be6f0ea4fed4	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	9c073550d8ea42a38d499106ec8d26dc	2026-12-30 21:57:57.090278+00
1000ae23-55c7-4440-abd8-3bdef34be1a0	49	919	user:f116268c-d7e2-4451-85eb-a930c7b70007	user_role.grant	user_role:23eb51b2-9bf2-4fa6-bb28-7549a816aa8d	success	58133eec-a7b5-4555-bcd5-9f5c7e960884	{"role": "developer", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000003", "user_id": "e931ae16-98d3-4041-a9d2-45eefd7ce0ff"}	58133eeca7b54555bcd59f5c7e960884	2026-12-30 21:57:57.935855+00
48a0f127-63b5-47c0-a896-c632cc89e1d0	50	921	user:f116268c-d7e2-4451-85eb-a930c7b70007	trust.create	trust:11cc3676-557c-4823-83c2-11814b6e830a	success	fddfc859-591c-45df-a099-d8537e2d9a7e	{"name": "deploy", "claims": {"ref": ["refs/heads/main"], "repository_id": ["456789"]}, "issuer": "https://token.actions.githubusercontent.com", "user_id": "e931ae16-98d3-4041-a9d2-45eefd7ce0ff", "permissions": ["agent.list", "secret.list", "secret.request"], "has_own_keys": false}	fddfc859591c45dfa099d8537e2d9a7e	2026-12-30 21:57:58.055576+00
f3fa6282-e857-409c-8aaa-c8c3cab36c00	51	923	system	job.enqueue	job:399b969e-ec72-4a91-b3e8-4ea33045cf94	success	399b969e-ec72-4a91-b3e8-4ea33045cf94	{"job_type": "discover", "discover_target": "store:0a894ab0-723c-40d3-8475-b7f295d183d9"}		2026-12-30 21:57:58.113891+00
d0537947-7440-46b2-82ed-3086bb46e2e1	52	924	user:f116268c-d7e2-4451-85eb-a930c7b70007	user.create	user:0f1b04b4-a5f3-49ac-b319-951d37b66ef0	success	ef13c192-75f5-453f-bcba-3096f23e76c6	{"kind": "person", "cause": "invitation", "email": "new@example.org"}	ef13c19275f5453fbcba3096f23e76c6	2026-12-30 21:57:58.170017+00
51c2a93d-f9ea-49e4-a268-9eaf74dcf761	53	924	user:f116268c-d7e2-4451-85eb-a930c7b70007	user.invite	user:0f1b04b4-a5f3-49ac-b319-951d37b66ef0	success	ef13c192-75f5-453f-bcba-3096f23e76c6	{"email": "new@example.org", "by_mail": false, "renewed": false}	ef13c19275f5453fbcba3096f23e76c6	2026-12-30 21:57:58.170159+00
e32e063f-d610-4e53-b14f-3a33a43b1aff	54	927	user:f116268c-d7e2-4451-85eb-a930c7b70007	project.create	project:ee82c219-a412-40bc-b49f-74d8ca94f90e	success	62357e3c-ad42-45c3-98dd-11e6db907796	{"name": "shop", "after": {"name": "shop", "status": "active", "owner_team_id": ""}, "before": {}}	62357e3cad4245c398dd11e6db907796	2026-12-30 21:57:58.289076+00
a16b3def-e2a4-44ff-b312-fb80dc4fdf3a	55	927	user:f116268c-d7e2-4451-85eb-a930c7b70007	environment.create	environment:2bf7fcd4-93e1-4831-b8f2-3c9cde686551	success	62357e3c-ad42-45c3-98dd-11e6db907796	{"name": "prod", "after": {"name": "prod", "type": "other", "targets": [], "project_id": "ee82c219-a412-40bc-b49f-74d8ca94f90e"}, "before": {}}	62357e3cad4245c398dd11e6db907796	2026-12-30 21:57:58.314009+00
bf1887f8-e2c0-4497-b258-754b1874a21e	56	927	user:f116268c-d7e2-4451-85eb-a930c7b70007	environment.update	environment:2bf7fcd4-93e1-4831-b8f2-3c9cde686551	success	62357e3c-ad42-45c3-98dd-11e6db907796	{"name": "prod", "after": {"targets": [{"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}]}, "before": {"targets": []}}	62357e3cad4245c398dd11e6db907796	2026-12-30 21:57:58.346057+00
19dc5fb1-f35a-4cc0-9694-3893c09ef0c7	57	927	user:f116268c-d7e2-4451-85eb-a930c7b70007	role.create	role:3569e104-6019-48da-ab0b-46d08820a840	success	62357e3c-ad42-45c3-98dd-11e6db907796	{"name": "eu:shop/prod approvers", "permissions": ["secret.approve", "secret.list"]}	62357e3cad4245c398dd11e6db907796	2026-12-30 21:57:58.386412+00
8a2009c3-c2fd-4677-965a-8712df348cc0	58	927	user:f116268c-d7e2-4451-85eb-a930c7b70007	workflow.create	workflow:65079967-1a70-495a-8f09-dbde64178157	success	62357e3c-ad42-45c3-98dd-11e6db907796	{"name": "eu:shop/prod", "after": {"name": "eu:shop/prod", "enabled": true, "is_default": false, "description": "Protects the folder eu:shop/prod/", "min_approvers": 1, "approver_role_id": "3569e104-6019-48da-ab0b-46d08820a840", "max_access_seconds": 0, "allow_self_approval": false, "fresh_login_seconds": 0, "request_ttl_seconds": 1209600, "remind_after_seconds": 0, "notification_channels": ["email:approvers", "email:requester"], "require_justification": true, "wrap_ttl_claimed_seconds": 300, "wrap_ttl_created_seconds": 604800, "wrap_ttl_approved_seconds": 3600}, "before": {}}	62357e3cad4245c398dd11e6db907796	2026-12-30 21:57:58.418642+00
7fdb5c29-75f5-49aa-8774-8f76b76a56a9	59	927	user:f116268c-d7e2-4451-85eb-a930c7b70007	policy.create	policy:bae6152a-2b04-4eda-ba22-7f47471fa565	success	62357e3c-ad42-45c3-98dd-11e6db907796	{"name": "eu:shop/prod", "after": {"name": "eu:shop/prod", "enabled": true, "priority": 1010, "selector": {"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}, "workflow_id": "65079967-1a70-495a-8f09-dbde64178157"}, "before": {}}	62357e3cad4245c398dd11e6db907796	2026-12-30 21:57:58.48209+00
28d43202-7550-45a5-8df0-4fa32e22fe93	60	927	user:f116268c-d7e2-4451-85eb-a930c7b70007	user_role.grant	user_role:697af8e3-119a-4d8b-ad17-68f9d118280d	success	62357e3c-ad42-45c3-98dd-11e6db907796	{"role": "eu:shop/prod approvers", "scope": {"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}, "role_id": "3569e104-6019-48da-ab0b-46d08820a840", "user_id": "f9804402-604b-4ccd-81dc-0bcb1c570c63"}	62357e3cad4245c398dd11e6db907796	2026-12-30 21:57:58.589861+00
6f407776-1326-4c9d-b5e2-f8d0dddb94ee	61	927	user:f116268c-d7e2-4451-85eb-a930c7b70007	protection.set	policy:bae6152a-2b04-4eda-ba22-7f47471fa565	success	62357e3c-ad42-45c3-98dd-11e6db907796	{"anyway": true, "folder": "eu:shop/prod/", "weaken": false}	62357e3cad4245c398dd11e6db907796	2026-12-30 21:57:58.721867+00
19429b77-c3b2-4fe7-aaed-1a597b47c5ca	62	929	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	request.submit	request:9dde16c2-adcb-48b1-b221-1a62d709e6de	success	9dde16c2-adcb-48b1-b221-1a62d709e6de	{"key_count": 1, "workflow_id": "65079967-1a70-495a-8f09-dbde64178157", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "shop/prod/db", "target_provider_type": "aws-sm"}	26eb460e51ab4398becddadf9439b6ee	2026-12-30 21:57:58.859265+00
64f46678-61e6-4011-98f5-a50730d86a45	63	929	user:a41f81cd-5d62-4e11-88c3-981e736ed3a7	wrap.create	wrap:a6c6a16a-e5d8-4234-b651-4a9f3a47a8b4	success	9dde16c2-adcb-48b1-b221-1a62d709e6de	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	26eb460e51ab4398becddadf9439b6ee	2026-12-30 21:57:58.859431+00
bb0f51a2-b7e2-41cd-8388-a9c9b6dc9f60	64	931	user:f116268c-d7e2-4451-85eb-a930c7b70007	store.rename	store:0a894ab0-723c-40d3-8475-b7f295d183d9	success	0be699a9-e10d-4358-8683-c1279c2b224d	{"name": "europe", "previous_name": "eu", "provider_type": "aws-sm"}	0be699a9e10d43588683c1279c2b224d	2026-12-30 21:57:59.947196+00
fbe8f086-7a4c-47cd-af92-7a7ea3213fee	65	933	agent:55c74582-b66e-49a7-92d0-8a28416dc810	store.create	store:6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	success	b90ca171-7de6-449e-81d0-d96db216a745	{"name": "", "provider_type": "file"}	b90ca1717de6449e81d0d96db216a745	2026-12-30 21:58:00.093878+00
13e0e1f2-6ec6-4ded-9d29-65527d40d5bc	66	935	system	request.place	request:d3861ce8-b4af-4bfb-bf92-5c706e651cb7	success	d3861ce8-b4af-4bfb-bf92-5c706e651cb7	{"store_id": "6a776dd1-a35d-4dc7-9f88-6fc9285acaf6"}		2026-12-30 21:58:03.613922+00
cee7f6a6-165e-482d-9f15-2f03e8c33618	67	936	system	request.place	request:640ddc4a-9a48-4817-a10a-2d4cfbc611a4	success	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	{"store_id": "6a776dd1-a35d-4dc7-9f88-6fc9285acaf6"}		2026-12-30 21:58:03.704284+00
58ccd223-2275-49d5-b407-febaf698bca6	68	938	system	request.place	request:205404f5-a55e-425e-b04a-32edb8480301	success	205404f5-a55e-425e-b04a-32edb8480301	{"store_id": "6a776dd1-a35d-4dc7-9f88-6fc9285acaf6"}		2026-12-30 21:58:03.782131+00
ef129148-0152-420d-be66-d9471f100414	69	940	system	request.place	request:c777632c-0233-46bc-b168-f936d0fd9dc4	success	c777632c-0233-46bc-b168-f936d0fd9dc4	{"store_id": "6a776dd1-a35d-4dc7-9f88-6fc9285acaf6"}		2026-12-30 21:58:03.837933+00
\.
COPY public.call_rates (subject, refill_at) FROM stdin;
\.
COPY public.discoveries (store_id, kv_mount, prefix, labels, not_listed, started_at, finished_at) FROM stdin;
\.
COPY public.emergencies (request_id, user_id, reason, created_at, reviewer_id, review_comment, reviewed_at) FROM stdin;
\.
COPY public.environment_targets (id, environment_id, provider_type, cluster_name, kv_mount, secret_ref_prefix) FROM stdin;
8b378268-5dc7-4652-912c-6ef35862cc1e	2bf7fcd4-93e1-4831-b8f2-3c9cde686551	aws-sm	eu	\N	shop/prod/
\.
COPY public.environment_watches (environment_id, max_age_seconds, outside_changes, notification_channels, created_at, told, told_at) FROM stdin;
\.
COPY public.environments (id, project_id, name, type, revision, created_at, updated_at, looks_like_older) FROM stdin;
2bf7fcd4-93e1-4831-b8f2-3c9cde686551	ee82c219-a412-40bc-b49f-74d8ca94f90e	prod	other	2	2026-12-30 21:57:58.242208+00	2026-12-30 21:57:58.242208+00	f
\.
COPY public.failed_attempts (subject, address, minute, attempts, action, resource) FROM stdin;
\.
COPY public.fingerprint_key_proofs (id, proof) FROM stdin;
1	\\x4d751922a2c92bfd2d1150d86178befb1ef0146658cb315d36d329c0d6dba689
\.
COPY public.fingerprint_keys (id, wrapped_key, kms_key_id, created_at, sealed_key, nonce) FROM stdin;
1	\\x2acfbc97f0ecae0b40af4d96548d70a269cf1e729a86cb07875be7c198a19f45e9340dfdbcfd05185feb7f40a41db20dfc07172b56f02ea104833e0b	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	2026-12-30 21:57:48.97132+00	\N	\N
\.
COPY public.gitops_app_mappings (id, argocd_endpoint_id, application_name, application_namespace, project_name, provider_type, secret_ref_prefix, cluster_name, project_id, environment, secret_mapping_id, provider_connection_id, enabled, deleted_at, created_at, updated_at) FROM stdin;
\.
COPY public.gitops_observations (id, request_id, argocd_endpoint_id, application_name, application_namespace, project_name, polling_state, observed_state, executed_at, baseline_revision, moved_on, stable_polls, evidence, claim_id, lease_until, last_polled_at, polls_count, last_error, timeout_at, terminal_at, created_at, updated_at) FROM stdin;
\.
COPY public.gone_channels (channel, gone_at) FROM stdin;
\.
COPY public.group_roles (id, group_name, role_id, scope, created_by, created_at, scim_group_id) FROM stdin;
\.
COPY public.idempotency_keys (identity, method, path, key, fingerprint, status, answer, resource_id, expires_at, entity_tag) FROM stdin;
\.
COPY public.invitations (id, email, user_id, inviter_id, link_hash, sealed_link, mail_id, created_at, expires_at, accepted_at) FROM stdin;
04848466-65cd-4695-92ad-69947e794a36	new@example.org	0f1b04b4-a5f3-49ac-b319-951d37b66ef0	f116268c-d7e2-4451-85eb-a930c7b70007	\\x266ab6da49de3155d2f78255861fcdd00eee4b505c72cdb9238d50f6502e2732	\N	\N	2026-12-30 21:57:58.095666+00	2027-01-02 21:57:58.095666+00	\N
\.
COPY public.issued_deks (fingerprint, agent_id, expires_at, spent_at, kms_key_id, kms_mark) FROM stdin;
\.
COPY public.login_codes (code_hash, challenge, user_id, issuer, subject, expires_at, groups, proven_at, provider_session, external_id, refresh_token) FROM stdin;
\.
COPY public.login_counters (subject, failures, locked_until, last_attempt_at, place, counted_since, signed_in_at) FROM stdin;
\\x95b72dc9bc4e49504511bf2d91a0ee86e7204fa2ba1c92e2076a8681dd82d351	0	\N	2026-12-30 21:57:50.168436+00	127.0.0.1	2026-12-30 21:57:50.168436+00	2026-12-30 21:57:50.168436+00
\\x793ceec1f08f7b16cb6b464cd62617a9f8cdc2a7d73695186de60ec26adddf8e	0	\N	2026-12-30 21:57:51.145656+00	127.0.0.1	2026-12-30 21:57:51.145656+00	2026-12-30 21:57:51.145656+00
\\x8ec58f9b705ee2a5ad34b0d755dd08a8b9c87f52d0dac190010c9aef24033cc2	0	\N	2026-12-30 21:57:52.17673+00	127.0.0.1	2026-12-30 21:57:52.17673+00	2026-12-30 21:57:52.17673+00
\.
COPY public.notification_outbox (id, request_id, event, channel, attempts, due_at, delivery_id, finished_at, fault, created_at, requester_id, turn_at, actor_id, report, burst) FROM stdin;
4020b117-e761-4ac6-aa74-591c993bfba8	d3861ce8-b4af-4bfb-bf92-5c706e651cb7	submitted	email:admin@example.org	0	2026-12-30 21:57:52.906251+00	\N	\N	\N	2026-12-30 21:57:52.906251+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:57:52.906251+00	\N	\N	{}
5171ec08-54b1-4cab-8a54-20e199fba2d4	d3861ce8-b4af-4bfb-bf92-5c706e651cb7	submitted	email:approver@example.org	0	2026-12-30 21:57:52.906251+00	\N	\N	\N	2026-12-30 21:57:52.906251+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:57:52.906251+00	\N	\N	{}
28e248c0-9230-4215-b43c-22e8b944d071	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	submitted	email:admin@example.org	0	2026-12-30 21:57:53.118153+00	\N	\N	\N	2026-12-30 21:57:53.118153+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:02.906251+00	\N	\N	{}
4f1c02d9-f5bb-4a83-8288-492e741e343e	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	submitted	email:approver@example.org	0	2026-12-30 21:57:53.118153+00	\N	\N	\N	2026-12-30 21:57:53.118153+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:02.906251+00	\N	\N	{}
86aff5cf-2ee3-4f9c-b9e2-e98ef20b057d	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	approved	email:developer@example.org	0	2026-12-30 21:57:53.373617+00	\N	\N	\N	2026-12-30 21:57:53.373617+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:57:53.373617+00	\N	\N	{}
c443f578-2318-430b-a8ea-fc985cfcc4c5	205404f5-a55e-425e-b04a-32edb8480301	submitted	email:admin@example.org	0	2026-12-30 21:57:53.573615+00	\N	\N	\N	2026-12-30 21:57:53.573615+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:12.906251+00	\N	\N	{}
20f36079-02be-404c-b09f-9a577877833d	205404f5-a55e-425e-b04a-32edb8480301	submitted	email:approver@example.org	0	2026-12-30 21:57:53.573615+00	\N	\N	\N	2026-12-30 21:57:53.573615+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:12.906251+00	\N	\N	{}
91e27004-f7c7-48ed-952b-6bb7e6af47c5	205404f5-a55e-425e-b04a-32edb8480301	approved	email:developer@example.org	0	2026-12-30 21:57:53.762003+00	\N	\N	\N	2026-12-30 21:57:53.762003+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:03.373617+00	\N	\N	{}
9eac695d-e1d2-485a-9e93-93261251486b	c777632c-0233-46bc-b168-f936d0fd9dc4	submitted	email:admin@example.org	0	2026-12-30 21:57:53.877623+00	\N	\N	\N	2026-12-30 21:57:53.877623+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:22.906251+00	\N	\N	{}
bdd5b826-89c5-4768-83c1-30665c78c94f	c777632c-0233-46bc-b168-f936d0fd9dc4	submitted	email:approver@example.org	0	2026-12-30 21:57:53.877623+00	\N	\N	\N	2026-12-30 21:57:53.877623+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:22.906251+00	\N	\N	{}
a0b9ef54-e07a-467b-b207-38f9036da076	c777632c-0233-46bc-b168-f936d0fd9dc4	approved	email:developer@example.org	0	2026-12-30 21:57:54.005986+00	\N	\N	\N	2026-12-30 21:57:54.005986+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:13.373617+00	\N	\N	{}
528f400d-8e50-4323-b10c-ee3bd968eb40	16d08c49-d97d-4262-9023-6dc75abbe32a	submitted	email:admin@example.org	0	2026-12-30 21:57:54.177626+00	\N	\N	\N	2026-12-30 21:57:54.177626+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:32.906251+00	\N	\N	{}
bc04f9d6-799b-41ba-a187-7448ff37aabc	16d08c49-d97d-4262-9023-6dc75abbe32a	submitted	email:approver@example.org	0	2026-12-30 21:57:54.177626+00	\N	\N	\N	2026-12-30 21:57:54.177626+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:32.906251+00	\N	\N	{}
bb840e48-0a65-4eca-b006-6a32313ed7b4	16d08c49-d97d-4262-9023-6dc75abbe32a	approved	email:developer@example.org	0	2026-12-30 21:57:54.321604+00	\N	\N	\N	2026-12-30 21:57:54.321604+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:23.373617+00	\N	\N	{}
a02f9e6a-a0be-4991-af36-05b38a7abf8e	16d08c49-d97d-4262-9023-6dc75abbe32a	executed	email:developer@example.org	0	2026-12-30 21:57:54.878667+00	\N	\N	\N	2026-12-30 21:57:54.878667+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:33.373617+00	\N	\N	{}
5fa13cf4-34eb-449a-9fb3-fab2ff4a5369	8df88232-4a1f-43a4-af06-ec16244fe2f6	submitted	email:admin@example.org	0	2026-12-30 21:57:54.971106+00	\N	\N	\N	2026-12-30 21:57:54.971106+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:42.906251+00	\N	\N	{}
f8dec2a6-c349-4e5a-ab72-39d0de4093d6	8df88232-4a1f-43a4-af06-ec16244fe2f6	submitted	email:approver@example.org	0	2026-12-30 21:57:54.971106+00	\N	\N	\N	2026-12-30 21:57:54.971106+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:42.906251+00	\N	\N	{}
435bcf98-d61c-4a9d-a49b-aa19c5984e4f	8df88232-4a1f-43a4-af06-ec16244fe2f6	approved	email:developer@example.org	0	2026-12-30 21:57:55.149625+00	\N	\N	\N	2026-12-30 21:57:55.149625+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:43.373617+00	\N	\N	{}
00162a00-2b03-4a95-92a6-f93dc7b7c93f	d3861ce8-b4af-4bfb-bf92-5c706e651cb7	commented	email:developer@example.org	0	2026-12-30 21:57:55.297649+00	\N	\N	\N	2026-12-30 21:57:55.297649+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:53.373617+00	f9804402-604b-4ccd-81dc-0bcb1c570c63	\N	{}
5c76fb0e-5957-4787-8120-05109dc071dd	ac58e21f-8883-4c2f-a40e-c3b6633dade2	submitted	email:admin@example.org	0	2026-12-30 21:57:55.437779+00	\N	\N	\N	2026-12-30 21:57:55.437779+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:52.906251+00	\N	\N	{}
b78ff744-6f32-4996-86ee-636427243329	ac58e21f-8883-4c2f-a40e-c3b6633dade2	submitted	email:approver@example.org	0	2026-12-30 21:57:55.437779+00	\N	\N	\N	2026-12-30 21:57:55.437779+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:58:52.906251+00	\N	\N	{}
4266db94-ee97-4d68-ade4-1f1ad44c4607	ac58e21f-8883-4c2f-a40e-c3b6633dade2	cancelled	email:admin@example.org	0	2026-12-30 21:57:55.577618+00	\N	\N	\N	2026-12-30 21:57:55.577618+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:59:02.906251+00	\N	\N	{}
7d7c8d61-04ef-48ec-8602-6440aa6d6fbc	ac58e21f-8883-4c2f-a40e-c3b6633dade2	cancelled	email:approver@example.org	0	2026-12-30 21:57:55.577618+00	\N	\N	\N	2026-12-30 21:57:55.577618+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:59:02.906251+00	\N	\N	{}
2e4405a5-b97f-4d6d-96cf-a924a80dc01b	12a9b8b3-7794-45f6-864b-be6f0ea4fed4	submitted	email:admin@example.org	0	2026-12-30 21:57:56.945615+00	\N	\N	\N	2026-12-30 21:57:56.945615+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:59:12.906251+00	\N	\N	{}
3ccd868d-b8a5-4a83-83f2-1ef9bbb2cc1d	12a9b8b3-7794-45f6-864b-be6f0ea4fed4	submitted	email:approver@example.org	0	2026-12-30 21:57:56.945615+00	\N	\N	\N	2026-12-30 21:57:56.945615+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:59:12.906251+00	\N	\N	{}
93b63df1-4055-44a6-804f-8e8471a07dc5	9dde16c2-adcb-48b1-b221-1a62d709e6de	submitted	email:approver@example.org	0	2026-12-30 21:57:58.754738+00	\N	\N	\N	2026-12-30 21:57:58.754738+00	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:59:22.906251+00	\N	\N	{}
\.
COPY public.open_asks (request_id, key_name, user_id, link_hash, link_until) FROM stdin;
\.
COPY public.outside_changes (id, secret_id, environment_id, kind, job_id, noticed_at, is_told, acknowledged_by, acknowledged_at) FROM stdin;
\.
COPY public.policy_rules (id, name, selector, workflow_id, priority, enabled, is_system, revision, created_at, updated_at, looks_like_older) FROM stdin;
5b000000-0000-4000-8000-000000000021	match-all (system default)	{}	5b000000-0000-4000-8000-000000000011	0	t	t	1	2026-12-30 21:57:35.777626+00	2026-12-30 21:57:35.777626+00	f
bae6152a-2b04-4eda-ba22-7f47471fa565	eu:shop/prod	{"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}	65079967-1a70-495a-8f09-dbde64178157	1010	t	f	1	2026-12-30 21:57:58.242208+00	2026-12-30 21:57:58.242208+00	f
\.
COPY public.projects (id, name, owner_team_id, status, created_at, updated_at, looks_like_older) FROM stdin;
ee82c219-a412-40bc-b49f-74d8ca94f90e	shop		active	2026-12-30 21:57:58.242208+00	2026-12-30 21:57:58.242208+00	f
\.
COPY public.protections (policy_id, policy_revision, workflow_id, workflow_revision, role_id, role_revision, environment_id, grant_ids) FROM stdin;
bae6152a-2b04-4eda-ba22-7f47471fa565	1	65079967-1a70-495a-8f09-dbde64178157	1	3569e104-6019-48da-ab0b-46d08820a840	1	2bf7fcd4-93e1-4831-b8f2-3c9cde686551	["697af8e3-119a-4d8b-ad17-68f9d118280d"]
\.
COPY public.provider_logins (login_hash, challenge, port, client_state, program, host, expires_at, browser_hash, max_age, return_to) FROM stdin;
\.
COPY public.recovery_codes (user_id, code_hash, expires_at) FROM stdin;
\.
COPY public.refresh_tokens (session_id, sealed, renewal_at) FROM stdin;
\.
COPY public.request_accesses (request_id, started_at, ends_at, is_stopped) FROM stdin;
\.
COPY public.request_comments (id, request_id, author_id, text, created_at) FROM stdin;
52efd215-9f9e-4901-b7af-4b2ffd55f362	d3861ce8-b4af-4bfb-bf92-5c706e651cb7	f9804402-604b-4ccd-81dc-0bcb1c570c63	Why?	2026-12-30 21:57:55.358766+00
\.
COPY public.request_reminders (request_id, due_at, reminded_users) FROM stdin;
\.
COPY public.roles (id, name, description, permissions, is_system, revision, created_at, updated_at, looks_like_older) FROM stdin;
5b000000-0000-4000-8000-000000000001	admin	Everything.	["role.edit", "user_role.edit", "workflow.edit", "policy.edit", "agent.mint", "agent.revoke", "agent.list", "secret.request", "secret.approve", "secret.list", "audit.read", "integration.edit", "project.edit", "job.create", "user.edit", "request.read_all"]	t	1	2026-12-30 21:57:35.560832+00	2026-12-30 21:57:35.560832+00	f
5b000000-0000-4000-8000-000000000002	approver	Decides requests.	["secret.approve", "secret.list", "agent.list"]	t	1	2026-12-30 21:57:35.560832+00	2026-12-30 21:57:35.560832+00	f
5b000000-0000-4000-8000-000000000003	developer	Asks for changes and for values.	["secret.request", "secret.list", "agent.list"]	t	1	2026-12-30 21:57:35.560832+00	2026-12-30 21:57:35.560832+00	f
5b000000-0000-4000-8000-000000000004	auditor	Reads requests and the audit trail; changes nothing.	["audit.read", "request.read_all", "secret.list", "agent.list"]	t	1	2026-12-30 21:57:35.560832+00	2026-12-30 21:57:35.560832+00	f
3569e104-6019-48da-ab0b-46d08820a840	eu:shop/prod approvers	Approves requests in the folder eu:shop/prod/	["secret.approve", "secret.list"]	f	1	2026-12-30 21:57:58.242208+00	2026-12-30 21:57:58.242208+00	f
\.
COPY public.schema_additions (number, name, sha256, applied_at) FROM stdin;
102	0102_stores_as_rows.sql	f0fe05d281bed2cddfee872a060dd0c9521dfe286c417a2db6b57453e162a5e1	2026-12-30 21:57:43.193823+00
103	0103_reads_and_undos.sql	72ae0f1a78f842aa059aa69b4a17eae0fca9096575a904e8514422a1b77c248c	2026-12-30 21:57:43.706151+00
104	0104_ages_of_values.sql	e6ffe88c987fae068c163805b94de3420e7b7a58d6c57a3486a45b2038ad4e57	2026-12-30 21:57:43.761617+00
105	0105_invitations.sql	58d2b8cebedb6bb7f9a6290b35230be7c51d6fcfe1c9918e97fac43d74b3e377	2026-12-30 21:57:43.905617+00
106	0106_unchanged_keys.sql	94a37203788ed7d0cf153931d1d24d3a089e65b105cccc1b595a7064d299e7ac	2026-12-30 21:57:44.037616+00
107	0107_protections.sql	53943bdafbb969e32847f09ab38f4581377868cdf68253f452abb4d5abeb8ae5	2026-12-30 21:57:44.125579+00
108	0108_acknowledged_changes.sql	17fc8d2389f556bed98ae5f804d52ac4026caca3523e8568e4b096544230935d	2026-12-30 21:57:44.17761+00
109	0109_periodic_reads.sql	c1286a6a67e645d800aa19ac97ddc93798bb01631e03ef4a153107966700a5de	2026-12-30 21:57:44.285132+00
110	0110_lookup_keys.sql	e637919554e4fb5383e18fff51bf15c2a0b57177a81afd603f633c75dbf8ac4c	2026-12-30 21:57:44.337613+00
111	0111_naming_stores.sql	05448af53671e6b2cb10edc31145e9f7bc13e2877665328abdd33e2cb87fbe35	2026-12-30 21:57:44.477625+00
112	0112_pending_requests.sql	826d041e827c235271f5401616a20f8b8e6ecefae522a515e8a2fa436158b5bd	2026-12-30 21:57:44.602718+00
113	0113_placed_secrets.sql	aa53688038fc5738e3a7d077f7c6bab4688e323aaf5327cbaf334b02191b1247	2026-12-30 21:57:44.68561+00
114	0114_forgotten_targets.sql	95f7f2e642d69d33091e7445d6b0b8e98d8f2fb434e5c0b7f305685a7a1b0577	2026-12-30 21:57:44.873624+00
115	0115_smaller_statements.sql	26283a7ce9b053b44ea9c87053d36d3f615795e818688a82d5578db9a48d4c00	2026-12-30 21:57:44.977719+00
116	0116_fewer_scans.sql	44fbb0c9ffd4901568885adcf5a05ae7b9f28e9eeecfbbd3821f8900335f5f17	2026-12-30 21:57:45.12969+00
\.
COPY public.schema_migrations (number, name, sha256, applied_at) FROM stdin;
1	0001_foundation.sql	6c0f75b629abba196c8e61ca5cc29938944cd8acb0a41ddede37d2a251a0b93b	2026-12-30 21:57:35.358199+00
2	0002_users_and_sessions.sql	61358368128c7d0a1e13e1cf5f3fc724304d92c7e8d3ee9b7f70d1c2890de810	2026-12-30 21:57:35.438865+00
3	0003_roles_and_grants.sql	de39ecf5cf38d2d3d31e6c409e4a98a567d9b4ce1578f01ec133b81e9e919b39	2026-12-30 21:57:35.560832+00
4	0004_projects_and_environments.sql	9175a2d1ccbd5ca8cee84812219ac8dd8910f4cc72f9a76ea447fae5d26f6044	2026-12-30 21:57:35.681617+00
5	0005_workflows_and_policies.sql	bd8d28484f072a964a66f2cfa5c26c937a0f8132c729b525ad84e76ea1971566	2026-12-30 21:57:35.777626+00
6	0006_agents.sql	600ca6f0034156d057f1ba9402c3f7e4ecf5dba81bca4ea70bca26acb0e4205b	2026-12-30 21:57:35.881628+00
7	0007_requests.sql	d52399208fed6584bb1bd5bc77c27422ed13fc5372c26bf50691e539d760e3ba	2026-12-30 21:57:35.936004+00
8	0008_audit.sql	7ad025d1d6c7ac1b1338542460ae1804ae98a75afeaa05cbf707114d122c93a0	2026-12-30 21:57:36.113622+00
9	0009_idempotency.sql	9c81d950c4f7353f8682399966ce39cdb9027caf29983df92eed768b57806ec1	2026-12-30 21:57:36.24161+00
10	0010_discovered_secrets.sql	a567c47c30a2e99ec79214f50b7c63a130f534a15f112b072ec5e6d40768655c	2026-12-30 21:57:36.29139+00
11	0011_gitops.sql	8db6df38b4f34d5baad20dac3a5743d6679b06d4b051bc39c6ba5834d0286185	2026-12-30 21:57:36.413623+00
12	0012_identity_lists.sql	135b97b7adfc884fd675901507e4fc30c4064081ba097ad21babcd340e720d23	2026-12-30 21:57:36.553636+00
13	0013_policy_names.sql	cb1661960df3d0cce5d839c96a54e28cd5c0427d911aa44e7dbbe4274663900e	2026-12-30 21:57:36.592805+00
14	0014_agent_secret_rotation.sql	41e7e7ae58c5bce3f8bfa1380caa623f015af3d32b4f66399fe062b607940bf6	2026-12-30 21:57:36.649769+00
15	0015_notifications.sql	88500e28d84bfea27d841b570ffa8623091555589bbca77d0420ec429124a697	2026-12-30 21:57:36.713785+00
16	0016_secrets_inventory.sql	8d24eafbe23d9339716d9cfe85759af643fa84311f71ccc0087ee028cc17b1cc	2026-12-30 21:57:36.79361+00
17	0017_list_indexes.sql	4f13e14a8a63ded0e975e721004b37c94023e61673a9093eac197f42dfdd9422	2026-12-30 21:57:36.957625+00
18	0018_list_reach.sql	dd7cf97c7c1ee6f1a1eef15781178e364693e65c130b7af8ac412cbc9a0ebb0f	2026-12-30 21:57:37.017611+00
19	0019_notification_receivers.sql	102c371225b70967040594c58ee08ab8f415df37542b8a5957908bad18e7c1f7	2026-12-30 21:57:37.105619+00
20	0020_notified_people.sql	3d14dc245e49b704294c9f16763dd79e5c9f5475d61619c338adc4496c7fbf5e	2026-12-30 21:57:37.197658+00
21	0021_attempt_rates.sql	ec413aeb4bab5aefba26c6be900a1f0a34210ebe47b9a8d428c8b87fb13452b2	2026-12-30 21:57:37.303896+00
22	0022_retiring_keys.sql	749a2e0c98f044f068289f32ec88f81846531b2756f9796b162649a2c05f8a88	2026-12-30 21:57:37.373647+00
23	0023_replayed_entity_tags.sql	6ab0194edd7e1c73014ec295fbd11c68f2205514c39f74f6832a4ede2ca56daf	2026-12-30 21:57:37.453616+00
24	0024_faster_lists.sql	d5434ec31b0a72bdcc78a8793c65e994c18010c4e8affb758698b3ed4e297923	2026-12-30 21:57:37.501297+00
25	0025_decided_at_once.sql	129bddd542898652dc65d8540a4c4777e2b8dec421bff8551d4c58da9deb1985	2026-12-30 21:57:37.617641+00
26	0026_one_grant.sql	182ffaaa2befd0ce79b251ad33e3239086f172cf52f361b93b598dcef1e61ffc	2026-12-30 21:57:37.63966+00
27	0027_signing_secrets.sql	8a0c8a93341c6e01d5af5d2332dce8be1ea0c6b20b3f36355f9f5a1ab2ef2c8b	2026-12-30 21:57:37.713827+00
28	0028_gone_channels.sql	390624299c7bdbd15df54a5ce3a01c9c2a5fac7d00c4fcd46ff395199c35c98f	2026-12-30 21:57:37.733754+00
29	0029_login_places.sql	94d6e15fbdce7ae6aa90bd36262867d8f6117a3107b9c9bc366d18c66a3df498	2026-12-30 21:57:37.781888+00
30	0030_names_that_look_alike.sql	4d939f5285bd1e3d989c4d71564e90c98c30c963dc61822f3372a3a750bc4698	2026-12-30 21:57:37.827287+00
31	0031_votes_that_count.sql	59dee1a5e6d82277da0503aaaacb15bb1fe3288d578c8666f7f6dcb5ebece224	2026-12-30 21:57:37.969614+00
32	0032_excused_secrets.sql	9d09b616764cac5606ae3ca4c277e7a7ba39138045aaf72604cb19fecf9ae455	2026-12-30 21:57:38.001818+00
33	0033_store_troubles.sql	55fe899cecdb1729b44fa5ba7388228637a5cb39154f47e05625376ea21a55ec	2026-12-30 21:57:38.070179+00
34	0034_changes_in_order.sql	e37c4e2628f75f55fd5da8f25d49a0e5b90e9243d9b7345780155e8d934636c8	2026-12-30 21:57:38.11475+00
35	0035_looks_passed_on.sql	019141073b8111c4dd874260e0aef5d5c8562864094b6667644e1a6d30fd7b75	2026-12-30 21:57:38.13918+00
36	0036_provider_logins.sql	e1a9036e16d9263e50855685a7f7901b53a3fb91efdee2cc025693df0c2c95b4	2026-12-30 21:57:38.173614+00
37	0037_group_roles.sql	efa06983b43fa8a0f0d5249d9743fae2556008bbe2e65ceea220b8e828229abc	2026-12-30 21:57:38.253611+00
38	0038_recorded_writes.sql	e9dc9d68341b5e76b10e4be40a82c0d1a1089c40b0b72f05569e5f184144fb7c	2026-12-30 21:57:38.369614+00
39	0039_sessions_for_people.sql	53d1b62e41b1d08a5e3aba8228c865e1a606e180133f995938483ea070587435	2026-12-30 21:57:38.418402+00
40	0040_kept_plans.sql	762cfc55d7a513c74cfb2b5e559acb741e2e04435f8d08502e7729a27a69f6e7	2026-12-30 21:57:38.517622+00
41	0041_second_factors.sql	5c2eec41fc61e903c8cd1d78a8d737f46b16aea67f3dd17de03fce8eaaac7731	2026-12-30 21:57:38.561574+00
42	0042_fresh_logins.sql	c4e9b6f00afbb8273c099dc59ba2f8939db117db787150ee2da2907055533927	2026-12-30 21:57:38.609609+00
43	0043_scim.sql	621a0f51c8442e46d57625ca91fdaa23f98ed1e3c087f879bf9d065267fa504f	2026-12-30 21:57:38.651899+00
44	0044_job_lanes.sql	9314a8c69ae1507b3858302ca3ff229fca33618cac89c10bddf8b55f12efe389	2026-12-30 21:57:38.872723+00
45	0045_agent_enrollment.sql	bf229dbad6c1cd6e4e2ebbbb39812cad9928dea367bd7b8e586d226e7b5af463	2026-12-30 21:57:38.893602+00
46	0046_fair_lanes.sql	af3afa23fd617575765bc2f8b077f903a88d8b4912a95d055c49005c2bcb51c5	2026-12-30 21:57:38.945607+00
47	0047_scim_group_ids.sql	5a70720cfb46ceaeff8445d2b70430179ddcc87b6fbe99a8a8b566173a30c48f	2026-12-30 21:57:38.997634+00
48	0048_security_keys.sql	2509ef23443b9c0889a3b0a955ad1cd46d1fa82475dea9ad2e3556d42c2ec47e	2026-12-30 21:57:39.058207+00
49	0049_caller_changes.sql	f222d22a015b4174664158b9574cf9ec6a9ea8592d19c21973b1d82c8dd5c4c6	2026-12-30 21:57:39.12951+00
50	0050_additions.sql	989945f13721a98c8d50b603fa59ceeaa91926f02d49e365d834a6ad50e53bab	2026-12-30 21:57:39.199061+00
51	0051_owned_places.sql	5d64a2ed1c92a0e34d307b827c4473e3fba5accc2ba7b7e7990e1a154bc54abf	2026-12-30 21:57:39.31764+00
52	0052_roles_of_renamed_groups.sql	7aa778deaf25d7abb23ae2d1829d2fb30b7396327a8deafac0d99e08b8b02f3e	2026-12-30 21:57:39.412594+00
53	0053_refresh_tokens.sql	24262500bba356d06c27143bb8a5048457b878bd20f7a046daec9ce7028774b5	2026-12-30 21:57:39.467039+00
54	0054_login_ages.sql	8979351ab42299c6489cb7491a917a59dd55a411c30f2b036a9a559bd5f36057	2026-12-30 21:57:39.553652+00
55	0055_repeated_reveals.sql	38a04ade43168dd90e45b942200fe46979b84788ee37508bddf52a0910f167f3	2026-12-30 21:57:39.619748+00
56	0056_reveal_times.sql	94c65b0642be1f0e41f525f595d5288cc86907ad1a24160c7988f83e01e1189a	2026-12-30 21:57:39.629052+00
57	0057_withdrawals.sql	1bf3a9f12be0d2d2e4c5b656604a756189e793d839a3511fd46c8dad4f99b5df	2026-12-30 21:57:39.65865+00
58	0058_fair_turns.sql	1dbf51b9e15602aaff136cedd63e75939869052022954ce5a2e9ccbe9c0f3d6e	2026-12-30 21:57:39.694983+00
59	0059_agent_keys.sql	1458b3b53d5a2e9632477a91d2b9830fae0d9d6a5f44e6dce1740714fd219baa	2026-12-30 21:57:39.755208+00
60	0060_found_secrets.sql	a7b2d7a2e5bdcc440210734d2de8ce61ac58506167934cb8f4c5516130d5b445	2026-12-30 21:57:39.824129+00
61	0061_environment_types.sql	8ffac0d05b3f5379114dc8ab7271acf807e226e28a2efa9ff1418297e385b329	2026-12-30 21:57:39.835056+00
62	0062_login_return.sql	f7fc03fd4371ec02f50ebc8509cadc6695cc07e90c009377a1eac97cad26e858	2026-12-30 21:57:39.905728+00
63	0063_archives.sql	fc716a25beb91f1b8afd48e433b0629fdc9208c51e971da329e6a181ae77f32c	2026-12-30 21:57:40.005909+00
64	0064_rules_by_environment_type.sql	beb6f8ddb95842b14ca1561a2ee200912101ec780b539ccbf70f390d3724ef94	2026-12-30 21:57:40.017298+00
65	0065_approver_groups.sql	8725871f9ddbeb8a0b269186939cfa998fbfa0a9366af35f73711413cb178fa5	2026-12-30 21:57:40.040819+00
66	0066_ask_correct_later.sql	f57088ea4b7bfd7f423a927ad17b45526b02ccf05488bfad2d1068ee9074d344	2026-12-30 21:57:40.129616+00
67	0067_absence_and_emergencies.sql	ccb4e999a4d44ee4e288314294c819013c7442e5b72835baebfe65eb8a6f6bfa	2026-12-30 21:57:40.215574+00
68	0068_asked_values.sql	f6db16150113b83658339a56ef44d6ef5a843b45fc65769732e03541f574d822	2026-12-30 21:57:40.389618+00
69	0069_access_for_hours.sql	8c1cebdb369e36d3d509c405097ee4ad929c5de7a43ade06405d5587389459d5	2026-12-30 21:57:40.47772+00
70	0070_remove_and_undo.sql	ccb0464dfff3b01a38b2bfbb673bd1d0330a4a79d80e999e03287e7dc7461637	2026-12-30 21:57:40.581624+00
71	0071_kept_voter_plans.sql	17305751d43487b258b1024f586d81ff80591d121c80d27a5982eb2caa79b2ac	2026-12-30 21:57:40.645615+00
72	0072_stores_and_order.sql	69c99592c4a77f9c4a309f0006674c38b11e15d2dbb572a235024a78a067a9e2	2026-12-30 21:57:40.709657+00
73	0073_late_messages.sql	8d76680a73344b75eb2e62054a420ccadde91390abbc6aea36ff68bb686af2f0	2026-12-30 21:57:40.74572+00
74	0074_declines_and_warnings.sql	f0d15f06530f6bd1dc228eebfa728612bac91be6ed40bd61e58c61dccb3d4bd5	2026-12-30 21:57:40.801456+00
75	0075_audit_positions.sql	1b93d0cdfc0a0e17d65982e7ef64e4154e0c2fb021e48be35d9d5c95a928c388	2026-12-30 21:57:40.850073+00
76	0076_newer_values.sql	c74ced445b7f869f134b28c7be77320246b0f31944cc16ebc222e2ebcec07eb5	2026-12-30 21:57:40.933617+00
77	0077_agents_without_stores.sql	38a608bcc4689bc33bae570004ce66b38ff619219242b36be6d6fb1841a48b52	2026-12-30 21:57:40.965467+00
78	0078_approved_accesses.sql	4a1dae523500a40f8c048a7c5868255287cb106785a3e67480b18dc6ceb85979	2026-12-30 21:57:41.045655+00
79	0079_unfinished_changes.sql	52fb136ec0a83cc16776ce1e9fb98c3c71ef0ef85220d6710ace4887bea72e4e	2026-12-30 21:57:41.097623+00
80	0080_shut_out_older_servers.sql	eb883031c6a92d4ebec5bf87a22bb443852f8348a9f32a38c8b9b731853dab4b	2026-12-30 21:57:41.145605+00
81	0081_one_table_for_grants.sql	0ac88422b232f9d1c944b6e2e5284ad99de4bec9f3fed661b3aa62cb4a8729bd	2026-12-30 21:57:41.28161+00
82	0082_whole_jobs.sql	d8eee2bff7b89e5aead09ff5e50ced98bca2c80b1d7e5ef40349d39bca4290fe	2026-12-30 21:57:41.343433+00
83	0083_fewer_statements.sql	81cfc1f5d0801fed9a85900d980cc69168ddb6c3ff166109b2d37b458582dbb8	2026-12-30 21:57:41.385608+00
84	0084_stores.sql	62f34a6732106bac69fd2f675cca03919ee6fd73b8779a7269ba09c4feba634e	2026-12-30 21:57:41.481609+00
85	0085_one_identity.sql	f03a20ce2e5924e1d3b48ac16dc433ae3b24d67ca234467bbb5e9df098c95d40	2026-12-30 21:57:41.567471+00
86	0086_watched_secrets.sql	6f4b75473da5ad88b029a7eac466f47054a163edf2258d31fb853dfb044764a8	2026-12-30 21:57:41.802553+00
87	0087_known_keys.sql	1af74d521e40546c06617664d3bf400df7b8eccd2bd6ef5f18c0bee072b4e46f	2026-12-30 21:57:41.909612+00
88	0088_watch_messages.sql	c7e075b896d3af1eedd72d9bf3b744f8a30e8ab406e916334a460901084954c9	2026-12-30 21:57:41.997632+00
89	0089_tickets_and_pipeline_runs.sql	f87c790f8180b03c19561c40b370fc85f016dcf25ec5e5c50c9b5dbfe2006707	2026-12-30 21:57:42.157605+00
90	0090_names_without_case.sql	8f7beb6241c5130ebe3a96fb266b11036ecc83b525f1319341282990c06d97f5	2026-12-30 21:57:42.237613+00
91	0091_trusts.sql	495d2e771a4d1d4a2968c17b1ef7556ba224399b0abf0230a5c7a76d8844ab41	2026-12-30 21:57:42.297624+00
92	0092_inbox_and_bursts.sql	897faef4de4b37e840d7980371dbacfa1c30669aa1124d014b28d53e6c510351	2026-12-30 21:57:42.417612+00
93	0093_ticket_rules_and_last_votes.sql	ba3cbe353fdc0a50575b65c399a71fb0134a61ecc11c56d42e5fe7d871f16bf3	2026-12-30 21:57:42.505618+00
94	0094_locked_secrets.sql	fdeae37b78215e6bf5e2ccd83a6675c2a68453aec70d9e0f4f6060d027ccb5b7	2026-12-30 21:57:42.5897+00
95	0095_inlined_times.sql	2c553037e3226fbc6e01210e072c3192473c3d72cd45542871b0f33a6d84ccf5	2026-12-30 21:57:42.657609+00
96	0096_trusts_refuse_outsiders.sql	3945e6a5e558c783d549a44f738378b10f379d095957ae3579eb2b92e229d7c6	2026-12-30 21:57:42.705627+00
97	0097_agents_for_any_names.sql	b08f53983b523c292476203da77e27aeada9c3130ae4969f01f9236ad6d9f0ce	2026-12-30 21:57:42.849617+00
98	0098_holders_by_role.sql	d5fe47096544e4a154dd3e414a41be0dc49ae9b68ea254b40fbb96bf68ace773	2026-12-30 21:57:42.913703+00
99	0099_locks_by_store.sql	2126116af73b0ab3c720cedc5dedcd41b9b208d6d1f4c08607c8155d6706a3c8	2026-12-30 21:57:43.005618+00
100	0100_discovery_interval.sql	a1fef4c94dcc16659842826f678cd9ff86fc019fe4c364c289c1be3785838c82	2026-12-30 21:57:43.07762+00
101	0101_shut_out_older_servers.sql	83015fe99b70a8bb15513b0ffc4a7b2ea729831276432833dc941865b1196cd6	2026-12-30 21:57:43.107987+00
\.
COPY public.scim_groups (id, display_name, external_id, created_at, updated_at) FROM stdin;
\.
COPY public.scim_members (group_id, scim_user_id) FROM stdin;
\.
COPY public.scim_tokens (id, name, credential_hash, created_by, created_at, last_used_at, revoked_at) FROM stdin;
\.
COPY public.scim_users (id, user_id, external_id, user_name, display_name, given_name, family_name, formatted_name, email, active, has_disabled, is_deleted, created_at, updated_at) FROM stdin;
\.
COPY public.secret_wraps (id, request_id, key_name, encrypted_value, nonce, data_key_ciphertext, kms_key_id, algorithm, byte_length, expires_at, consumed_at, consumed_by_agent, consumed_by_claim, consumed_by_user, shredded_at, superseded_at, created_at, reveal_mark, reminder_at, is_binary) FROM stdin;
6feed942-3978-4ed7-8ada-1af6a73c2caf	d3861ce8-b4af-4bfb-bf92-5c706e651cb7	K	\\x65895c4302a9a086095e17e08f6fa8aae8ff50c660	\\x262fdc1f61e3f18520b2459a	\\x891c3bdc50f1a37b1d7143a0e38cef8fe2eac2fcc01ce602a6efc895744caf89351a7539cc26030dc3bddb2043f09b57ac21039281980887f8b595b0	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2027-01-06 21:57:52.906251+00	\N	\N	\N	\N	\N	\N	2026-12-30 21:57:52.906251+00	\N	\N	f
05bc2a24-53a2-4c63-b67c-796dc840ddc5	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	K	\\xe23375c46c0ef94a03679f21ffcf7b00ae23ec7190	\\x0812ef65b073af99760e654e	\\x3fe95093454081fcde7c8f81a3bce02ec1f022729fef4bf6d18c2a89fe84e734f5100663892a25555facd322782cefa79c5b087af4dacc0df137293f	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2026-12-30 22:57:53.373617+00	\N	\N	\N	\N	\N	\N	2026-12-30 21:57:53.118153+00	\N	\N	f
5d05aba9-614d-414e-a6b7-3bac64f6455b	c777632c-0233-46bc-b168-f936d0fd9dc4	K	\\xb3eee76bfdb0a6587152a28685fc5eed4e1266fd81	\\x2807fa31f8675b419b21cb0d	\\xe772b74078cf498fce8f6cb6fb672d85a1ddf0f30f01ddff52f51b741592d2b940452e6eba2164120b2726ab0930cf3ebe7d32e9fddd960bc148f70d	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2026-12-31 00:27:53+00	\N	\N	\N	\N	\N	\N	2026-12-30 21:57:53.877623+00	\N	\N	f
35784a11-7499-48a9-9717-d376f0a4ece0	ac58e21f-8883-4c2f-a40e-c3b6633dade2	K	\N	\N	\N	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-06 21:57:55.437779+00	\N	\N	\N	\N	2026-12-30 21:57:55.577618+00	\N	2026-12-30 21:57:55.437779+00	\N	\N	f
e69286de-7d1e-4632-a2c3-e22a90ad2fa6	12a9b8b3-7794-45f6-864b-be6f0ea4fed4	K	\\x2f3ae4585290ae66e8c34e19b7164e6842	\\xf2ee6e82728904654d033627	\\x59e4bcbfdaa36377754056e3ec186ddeebfaffa010ac8b48a7bae358e6732cffaa3154fff5c860558dd28807e3e99be8f0602e8ad51cf7e5c9ecf9ac	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-06 21:57:56.945615+00	\N	\N	\N	\N	\N	\N	2026-12-30 21:57:56.945615+00	\N	\N	f
a6c6a16a-e5d8-4234-b651-4a9f3a47a8b4	9dde16c2-adcb-48b1-b221-1a62d709e6de	K	\\x251d1e5eb6a61d6b02cdc8502943bbb858	\\x3ad2380fb79a9ddf0f060d81	\\x2289cf6552ca31213e1df8371aa7c6d4909a071bb5121ed0409f1bcbbb8f61a57cda2bafb3f33dca75da42c35b566b3f3ae500d2a1ef7c34890470d2	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-06 21:57:58.754738+00	\N	\N	\N	\N	\N	\N	2026-12-30 21:57:58.754738+00	\N	\N	f
\.
COPY public.secrets (id, cluster_name, provider_type, secret_ref, provider_config, labels, version, checksum, created_at_source, updated_at_source, status, first_seen_at, last_seen_at, excused_at, merged_into, is_discovered, known_since, known_until, missing_at, changed_at, own_due_at, never_due, expires_at_source, outside_changes, changed_outside_at, form, key_names, key_count, keys_known_at, store_id, version_created_at, has_older_value, is_age_exact, other_version_at) FROM stdin;
614826ad-dc99-480a-acca-d016e93c4a6c		file	pending	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:57:52.906251+00	2026-12-30 21:57:52.906251+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N
3d81acb0-cf7b-4c5c-8138-d788dd98ff96		file	approved	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:57:53.118153+00	2026-12-30 21:57:53.118153+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N
753bfbdc-695b-456c-9886-fb2017d75b03		file	removal	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:57:53.573615+00	2026-12-30 21:57:53.573615+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N
7afac8d5-a015-4d21-9a8d-49263488b956		file	scheduled	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:57:53.877623+00	2026-12-30 21:57:53.877623+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N
39027bd0-07fd-4084-ba43-c59428ed2066		vault	undone	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:57:54.177626+00	2026-12-30 21:57:54.177626+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N
90860d7d-0880-4a99-9306-7dcbdea583c7		vault	undone	{}	{}	2	\N	\N	\N	present	2026-12-30 21:57:54.878667+00	2026-12-30 21:57:54.878667+00	\N	\N	f	2026-12-30 21:57:54.878667+00	2026-12-30 21:57:54.910947+00	\N	2026-12-30 21:57:54.878667+00	\N	f	\N	t	\N	\N	\N	\N	2026-12-30 21:57:54.878667+00	1c629834-e5a6-42ca-8ad6-1a21aeea7196	\N	f	t	\N
d7a427b8-64eb-4841-85d7-62d051a7b9f8		file	withdrawn	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:57:55.437779+00	2026-12-30 21:57:55.437779+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N
56f3034b-c425-4d3b-86d3-4a64782efb33	europe	aws-sm	shop/db	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:57:56.945615+00	2026-12-30 21:57:56.945615+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	0a894ab0-723c-40d3-8475-b7f295d183d9	\N	f	f	\N
e90d98be-77a7-43a0-8088-dd2a17a26dcf	europe	aws-sm	shop/prod/db	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:57:58.754738+00	2026-12-30 21:57:58.754738+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	0a894ab0-723c-40d3-8475-b7f295d183d9	\N	f	f	\N
33b544c0-c7dc-42bf-bc0f-adb97807cbf0		file	pending	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:58:03.506972+00	2026-12-30 21:58:03.506972+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	\N	f	f	\N
db1af7fe-a453-4a2a-93d3-a8034d22b688		file	approved	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:58:03.626181+00	2026-12-30 21:58:03.626181+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	\N	f	f	\N
7ea04ee2-c658-4ba6-9f22-57f7966eb97f		file	removal	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:58:03.704891+00	2026-12-30 21:58:03.704891+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	\N	f	f	\N
776d0337-2893-42d7-87c3-01ad78d26dd0		file	scheduled	{}	{}	\N	\N	\N	\N	unknown	2026-12-30 21:58:03.782838+00	2026-12-30 21:58:03.782838+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	\N	f	f	\N
\.
COPY public.security_keys (id, totp_secret_id, public_key, first_challenge, used_challenges, signature_count, created_at) FROM stdin;
\.
COPY public.sessions (id, user_id, created_at, expires_at, revoked_at, method, address, program, host, last_used_at, proven_at, provider_session) FROM stdin;
974d2067-5c93-4832-870d-ca430b9b0c7d	f116268c-d7e2-4451-85eb-a930c7b70007	2026-12-30 21:57:50.168436+00	2026-12-31 05:57:50+00	\N	password	127.0.0.1			2026-12-30 21:57:52.413625+00	2026-12-30 21:57:50.168436+00	\N
02a6b464-396f-491c-b06d-b003e33d8e4c	a41f81cd-5d62-4e11-88c3-981e736ed3a7	2026-12-30 21:57:52.17673+00	2026-12-31 05:57:52+00	\N	password	127.0.0.1			2026-12-30 21:57:52.897424+00	2026-12-30 21:57:52.17673+00	\N
c588bd1d-e4c1-4612-9635-a65c1eb9131b	f9804402-604b-4ccd-81dc-0bcb1c570c63	2026-12-30 21:57:51.145656+00	2026-12-31 05:57:51+00	\N	password	127.0.0.1			2026-12-30 21:57:53.301614+00	2026-12-30 21:57:51.145656+00	\N
\.
COPY public.signing_secrets (fingerprint, first_used_at, used_at) FROM stdin;
\\x3a83d68adfd970b0765ce0382389019192d66e30eb7470939d5a4de5bd4627aa	2026-12-30 21:57:52.097655+00	2026-12-30 21:57:52.097655+00
\.
COPY public.store_agents (agent_id, store_id, reported_name, meant_name, takes_scope, is_current) FROM stdin;
acf25368-bdbe-4df0-80b9-c8ffb3b812b6	1c629834-e5a6-42ca-8ad6-1a21aeea7196			f	t
89f5c03b-84f0-4ae9-be72-fe3346ef29a6	0a894ab0-723c-40d3-8475-b7f295d183d9	eu	eu	f	t
55c74582-b66e-49a7-92d0-8a28416dc810	6a776dd1-a35d-4dc7-9f88-6fc9285acaf6			t	t
\.
COPY public.store_aliases (provider_type, name, store_id) FROM stdin;
aws-sm	eu	0a894ab0-723c-40d3-8475-b7f295d183d9
\.
COPY public.stores (id, provider_type, name, default_mount, default_mount_since, auto_discover, last_discovery_at, discovery_note, created_at, discover_interval_seconds, is_forgotten) FROM stdin;
1c629834-e5a6-42ca-8ad6-1a21aeea7196	vault		\N	\N	f	\N		2026-12-30 21:57:54.567927+00	\N	f
0a894ab0-723c-40d3-8475-b7f295d183d9	aws-sm	europe	\N	\N	t	\N		2026-12-30 21:57:56.809713+00	\N	f
6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	file		\N	\N	t	\N		2026-12-30 21:58:00.063514+00	\N	f
\.
COPY public.sync_jobs (id, job_type, status, agent_scope, scope_provider, scope_cluster, scope_agent, payload, request_id, correlation_id, claimed_by, claim_id, claimed_at, claim_expires_at, claim_used, attempts, idle_claims, error, finished_at, created_at, updated_at, discover_target, store_troubles, not_before, note, write_version, write_mark, handed_out, unrecorded, generates, claim_records, found_secret, required_ability, is_automatic, listing, result, secret_id, store_id, has_passed_change) FROM stdin;
ec3fbd06-79c3-42e3-ba6b-9ce780310215	patch	succeeded	{"provider": "vault"}	vault	\N	\N	{"wraps": [], "generate": {"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "16d08c49-d97d-4262-9023-6dc75abbe32a", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "undone", "target_provider_type": "vault", "target_provider_config": {}}	16d08c49-d97d-4262-9023-6dc75abbe32a	16d08c49-d97d-4262-9023-6dc75abbe32a	acf25368-bdbe-4df0-80b9-c8ffb3b812b6	95d4744f-0f07-4b16-993e-5dd6f4355931	2026-12-30 21:57:54.777617+00	\N	f	0	0	\N	2026-12-30 21:57:54.878667+00	2026-12-30 21:57:54.321604+00	2026-12-30 21:57:54.878667+00	\N	0	\N	\N	\N	\N	f	f	t	t	f	\N	f	\N	\N	90860d7d-0880-4a99-9306-7dcbdea583c7	1c629834-e5a6-42ca-8ad6-1a21aeea7196	f
2c8847b8-976c-46d0-84f6-e3006a01fa0d	patch	queued	{"provider": "vault"}	vault	\N	\N	{"undo": {"executed_at": "2026-12-30T21:57:54.878667Z", "requested_at": "2026-12-30T21:57:54.177626Z", "version_after": "2", "version_before": "1"}, "wraps": [], "keep_newer": true, "request_id": "8df88232-4a1f-43a4-af06-ec16244fe2f6", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "undone", "target_provider_type": "vault", "target_provider_config": {}}	8df88232-4a1f-43a4-af06-ec16244fe2f6	8df88232-4a1f-43a4-af06-ec16244fe2f6	\N	\N	\N	\N	f	0	0	\N	\N	2026-12-30 21:57:55.149625+00	2026-12-30 21:57:55.149625+00	\N	0	\N	\N	\N	\N	f	f	f	f	t	undo	f	\N	\N	90860d7d-0880-4a99-9306-7dcbdea583c7	1c629834-e5a6-42ca-8ad6-1a21aeea7196	f
399b969e-ec72-4a91-b3e8-4ea33045cf94	discover	queued	{"provider": "aws-sm", "cluster_name": "eu"}	aws-sm	eu	\N	{"cluster_name": "eu", "target_provider_type": "aws-sm", "target_provider_config": {}}	\N	399b969e-ec72-4a91-b3e8-4ea33045cf94	\N	\N	\N	\N	f	0	0	\N	\N	2026-12-30 21:57:58.038249+00	2026-12-30 21:57:58.038249+00	store:0a894ab0-723c-40d3-8475-b7f295d183d9	0	\N	\N	\N	\N	f	f	f	f	f	\N	t	\N	\N	\N	0a894ab0-723c-40d3-8475-b7f295d183d9	f
c3b142c8-5789-4ece-b3d1-eafcd35a380f	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [{"wrap_id": "05bc2a24-53a2-4c63-b67c-796dc840ddc5", "key_name": "K"}], "generate": {"RANDOM": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "640ddc4a-9a48-4817-a10a-2d4cfbc611a4", "target_keys": ["K", "RANDOM"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "approved", "target_provider_type": "file", "target_provider_config": {}}	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	640ddc4a-9a48-4817-a10a-2d4cfbc611a4	\N	\N	\N	\N	f	0	0	\N	\N	2026-12-30 21:57:53.373617+00	2026-12-30 21:58:03.626181+00	\N	0	\N	\N	\N	\N	f	f	t	f	f	\N	f	\N	\N	db1af7fe-a453-4a2a-93d3-a8034d22b688	6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	f
02d43a0c-883f-444c-bd4c-2ef864aedbf7	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [], "remove": ["OLD"], "request_id": "205404f5-a55e-425e-b04a-32edb8480301", "target_keys": ["OLD"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "removal", "target_provider_type": "file", "target_provider_config": {}}	205404f5-a55e-425e-b04a-32edb8480301	205404f5-a55e-425e-b04a-32edb8480301	\N	\N	\N	\N	f	0	0	\N	\N	2026-12-30 21:57:53.762003+00	2026-12-30 21:58:03.704891+00	\N	0	\N	\N	\N	\N	f	f	f	f	f	remove	f	\N	\N	7ea04ee2-c658-4ba6-9f22-57f7966eb97f	6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	f
a5fe4621-2753-4d30-9710-48bfe5f56e1c	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [{"wrap_id": "5d05aba9-614d-414e-a6b7-3bac64f6455b", "key_name": "K"}], "request_id": "c777632c-0233-46bc-b168-f936d0fd9dc4", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "scheduled", "target_provider_type": "file", "target_provider_config": {}}	c777632c-0233-46bc-b168-f936d0fd9dc4	c777632c-0233-46bc-b168-f936d0fd9dc4	\N	\N	\N	\N	f	0	0	\N	\N	2026-12-30 23:27:53+00	2026-12-30 21:58:03.782838+00	\N	0	2026-12-30 23:27:53+00	\N	\N	\N	f	f	f	f	f	\N	f	\N	\N	776d0337-2893-42d7-87c3-01ad78d26dd0	6a776dd1-a35d-4dc7-9f88-6fc9285acaf6	f
\.
COPY public.totp_secrets (id, user_id, ciphertext, nonce, data_key_ciphertext, kms_key_id, confirmed_at, used_steps, created_at) FROM stdin;
\.
COPY public.unchanged_keys (request_id, key_names) FROM stdin;
\.
COPY public.user_identities (id, user_id, issuer, subject, created_at, groups, external_id) FROM stdin;
\.
COPY public.user_roles (id, user_id, role_id, scope, granted_by, granted_at, from_group, ends_at) FROM stdin;
8f4815aa-7a8e-4bcb-8fd1-8c9629e575e4	f116268c-d7e2-4451-85eb-a930c7b70007	5b000000-0000-4000-8000-000000000001	{}	system	2026-12-30 21:57:46.813112+00	f	\N
ce31c07a-217c-4836-b768-8193118ca6a4	f9804402-604b-4ccd-81dc-0bcb1c570c63	5b000000-0000-4000-8000-000000000002	{}	system	2026-12-30 21:57:47.957623+00	f	\N
9c95b204-b13a-434c-a76d-db2cedbd7447	a41f81cd-5d62-4e11-88c3-981e736ed3a7	5b000000-0000-4000-8000-000000000003	{}	system	2026-12-30 21:57:48.770223+00	f	\N
315116b3-446c-4da0-a6eb-4be90a963c26	a41f81cd-5d62-4e11-88c3-981e736ed3a7	5b000000-0000-4000-8000-000000000004	{}	user:f116268c-d7e2-4451-85eb-a930c7b70007	2026-12-30 21:57:56.312908+00	f	2026-12-30 23:27:55+00
23eb51b2-9bf2-4fa6-bb28-7549a816aa8d	e931ae16-98d3-4041-a9d2-45eefd7ce0ff	5b000000-0000-4000-8000-000000000003	{}	user:f116268c-d7e2-4451-85eb-a930c7b70007	2026-12-30 21:57:57.861604+00	f	\N
697af8e3-119a-4d8b-ad17-68f9d118280d	f9804402-604b-4ccd-81dc-0bcb1c570c63	3569e104-6019-48da-ab0b-46d08820a840	{"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}	user:f116268c-d7e2-4451-85eb-a930c7b70007	2026-12-30 21:57:58.242208+00	f	\N
\.
COPY public.user_trusts (id, user_id, name, issuer, claims, keys, permissions, created_at, last_used_at, refuses_outsiders) FROM stdin;
11cc3676-557c-4823-83c2-11814b6e830a	e931ae16-98d3-4041-a9d2-45eefd7ce0ff	deploy	https://token.actions.githubusercontent.com	{"ref": ["refs/heads/main"], "repository_id": ["456789"]}	{}	["agent.list", "secret.list", "secret.request"]	2026-12-30 21:57:57.985625+00	\N	t
\.
COPY public.users (id, email, display_name, kind, password_hash, has_temporary_password, enabled, last_login_at, created_at, updated_at, second_factor) FROM stdin;
f116268c-d7e2-4451-85eb-a930c7b70007	admin@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$u1qABYhxvsNgHHDbG69uLg$qNBrAzUsMNkEcbtRbwGu481g9/dtz2WklB/NDiQ+mBA	f	t	2026-12-30 21:57:50.168436+00	2026-12-30 21:57:46.813112+00	2026-12-30 21:57:50.168436+00	f
f9804402-604b-4ccd-81dc-0bcb1c570c63	approver@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$oPiCEjQ/eWBNsd5VKB8sOQ$HNa7ognbV7261T+GY7dwrtBon7a7RRwLm5vWu/VAXEc	f	t	2026-12-30 21:57:51.145656+00	2026-12-30 21:57:47.957623+00	2026-12-30 21:57:51.145656+00	f
a41f81cd-5d62-4e11-88c3-981e736ed3a7	developer@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$oVnH2t72XPKMhGQdF1z4dQ$DrTXqMTbLTSR72U6BMLmHE3LLa7NLUWZmiuMZeQ53vA	f	t	2026-12-30 21:57:52.17673+00	2026-12-30 21:57:48.770223+00	2026-12-30 21:57:52.17673+00	f
e931ae16-98d3-4041-a9d2-45eefd7ce0ff	ci@example.org		service	\N	f	t	\N	2026-12-30 21:57:57.14163+00	2026-12-30 21:57:57.14163+00	f
0f1b04b4-a5f3-49ac-b319-951d37b66ef0	new@example.org		person	\N	f	t	\N	2026-12-30 21:57:58.095666+00	2026-12-30 21:57:58.095666+00	f
\.
COPY public.workflow_definitions (id, name, description, min_approvers, approver_role_id, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, require_justification, allow_self_approval, notification_channels, is_default, enabled, is_system, revision, created_at, updated_at, looks_like_older, fresh_login_seconds, reveal_ttl_seconds, further_groups, remind_after_seconds, emergency_role_id, max_access_seconds, justification_pattern, justification_hint, awaits_mail_server) FROM stdin;
5b000000-0000-4000-8000-000000000011	standard	One approval by anybody who may approve.	1	\N	604800	3600	300	1209600	t	f	["email:approvers", "email:requester"]	t	t	t	2	2026-12-30 21:57:35.777626+00	2026-12-30 21:57:52.509648+00	f	0	\N	[]	0	\N	0			t
65079967-1a70-495a-8f09-dbde64178157	eu:shop/prod	Protects the folder eu:shop/prod/	1	3569e104-6019-48da-ab0b-46d08820a840	604800	3600	300	1209600	t	f	["email:approvers", "email:requester"]	f	t	f	1	2026-12-30 21:57:58.242208+00	2026-12-30 21:57:58.242208+00	f	0	\N	[]	0	\N	0			f
\.
SELECT pg_catalog.setval('public.audit_events_seq_seq', 69, true);
ALTER TABLE ONLY public.access_requests
    ADD CONSTRAINT access_requests_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.agent_locks
    ADD CONSTRAINT agent_locks_pkey PRIMARY KEY (agent_id);
ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_enrollment_hash_key UNIQUE (enrollment_hash);
ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_name_key UNIQUE (name);
ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_token_hash_key UNIQUE (token_hash);
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_request_id_approver_id_key UNIQUE (request_id, approver_id);
ALTER TABLE ONLY public.argocd_endpoints
    ADD CONSTRAINT argocd_endpoints_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.audit_events
    ADD CONSTRAINT audit_events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.call_rates
    ADD CONSTRAINT call_rates_pkey PRIMARY KEY (subject);
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_pkey PRIMARY KEY (request_id);
ALTER TABLE ONLY public.environment_targets
    ADD CONSTRAINT environment_targets_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.environment_watches
    ADD CONSTRAINT environment_watches_pkey PRIMARY KEY (environment_id);
ALTER TABLE ONLY public.environments
    ADD CONSTRAINT environments_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.environments
    ADD CONSTRAINT environments_project_id_name_key UNIQUE (project_id, name);
ALTER TABLE ONLY public.failed_attempts
    ADD CONSTRAINT failed_attempts_pkey PRIMARY KEY (subject, address, minute);
ALTER TABLE ONLY public.fingerprint_key_proofs
    ADD CONSTRAINT fingerprint_key_proofs_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.fingerprint_keys
    ADD CONSTRAINT fingerprint_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gitops_app_mappings
    ADD CONSTRAINT gitops_app_mappings_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gitops_observations
    ADD CONSTRAINT gitops_observations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gitops_observations
    ADD CONSTRAINT gitops_observations_request_id_argocd_endpoint_id_applicati_key UNIQUE (request_id, argocd_endpoint_id, application_name, application_namespace);
ALTER TABLE ONLY public.gone_channels
    ADD CONSTRAINT gone_channels_pkey PRIMARY KEY (channel);
ALTER TABLE ONLY public.group_roles
    ADD CONSTRAINT group_roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.idempotency_keys
    ADD CONSTRAINT idempotency_keys_pkey PRIMARY KEY (identity, method, path, key);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_link_hash_key UNIQUE (link_hash);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_mail_id_key UNIQUE (mail_id);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY public.issued_deks
    ADD CONSTRAINT issued_deks_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY public.login_codes
    ADD CONSTRAINT login_codes_pkey PRIMARY KEY (code_hash);
ALTER TABLE ONLY public.login_counters
    ADD CONSTRAINT login_counters_pkey PRIMARY KEY (subject, place);
ALTER TABLE ONLY public.notification_outbox
    ADD CONSTRAINT notification_outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_link_hash_key UNIQUE (link_hash);
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_pkey PRIMARY KEY (request_id, key_name);
ALTER TABLE ONLY public.outside_changes
    ADD CONSTRAINT outside_changes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.policy_rules
    ADD CONSTRAINT policy_rules_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_name_key UNIQUE (name);
ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.protections
    ADD CONSTRAINT protections_pkey PRIMARY KEY (policy_id);
ALTER TABLE ONLY public.provider_logins
    ADD CONSTRAINT provider_logins_pkey PRIMARY KEY (login_hash);
ALTER TABLE ONLY public.recovery_codes
    ADD CONSTRAINT recovery_codes_pkey PRIMARY KEY (user_id, code_hash);
ALTER TABLE ONLY public.refresh_tokens
    ADD CONSTRAINT refresh_tokens_pkey PRIMARY KEY (session_id);
ALTER TABLE ONLY public.request_accesses
    ADD CONSTRAINT request_accesses_pkey PRIMARY KEY (request_id);
ALTER TABLE ONLY public.request_comments
    ADD CONSTRAINT request_comments_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.request_reminders
    ADD CONSTRAINT request_reminders_pkey PRIMARY KEY (request_id);
ALTER TABLE ONLY public.roles
    ADD CONSTRAINT roles_name_key UNIQUE (name);
ALTER TABLE ONLY public.roles
    ADD CONSTRAINT roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.schema_additions
    ADD CONSTRAINT schema_additions_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.scim_groups
    ADD CONSTRAINT scim_groups_external_id_key UNIQUE (external_id);
ALTER TABLE ONLY public.scim_groups
    ADD CONSTRAINT scim_groups_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.scim_members
    ADD CONSTRAINT scim_members_pkey PRIMARY KEY (group_id, scim_user_id);
ALTER TABLE ONLY public.scim_tokens
    ADD CONSTRAINT scim_tokens_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.scim_tokens
    ADD CONSTRAINT scim_tokens_token_hash_key UNIQUE (credential_hash);
ALTER TABLE ONLY public.scim_users
    ADD CONSTRAINT scim_users_external_id_key UNIQUE (external_id);
ALTER TABLE ONLY public.scim_users
    ADD CONSTRAINT scim_users_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.scim_users
    ADD CONSTRAINT scim_users_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY public.secret_wraps
    ADD CONSTRAINT secret_wraps_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.secrets
    ADD CONSTRAINT secrets_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_first_challenge_key UNIQUE (first_challenge);
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.signing_secrets
    ADD CONSTRAINT signing_secrets_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY public.store_agents
    ADD CONSTRAINT store_agents_pkey PRIMARY KEY (agent_id, store_id);
ALTER TABLE ONLY public.store_aliases
    ADD CONSTRAINT store_aliases_pkey PRIMARY KEY (name, provider_type);
ALTER TABLE ONLY public.stores
    ADD CONSTRAINT stores_id_name_key UNIQUE (id, name);
ALTER TABLE ONLY public.stores
    ADD CONSTRAINT stores_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.stores
    ADD CONSTRAINT stores_provider_type_name_key UNIQUE (provider_type, name);
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY public.unchanged_keys
    ADD CONSTRAINT unchanged_keys_pkey PRIMARY KEY (request_id);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_issuer_subject_key UNIQUE (issuer, subject);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_user_id_issuer_key UNIQUE (user_id, issuer);
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.user_trusts
    ADD CONSTRAINT user_trusts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_email_key UNIQUE (email);
ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_name_key UNIQUE (name);
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_pkey PRIMARY KEY (id);
CREATE INDEX access_requests_by_environment ON public.access_requests USING btree (environment, created_at DESC, id DESC) WHERE (environment IS NOT NULL);
CREATE INDEX access_requests_by_project ON public.access_requests USING btree (project_id, created_at DESC, id DESC) WHERE (project_id IS NOT NULL);
CREATE INDEX access_requests_by_project_and_environment ON public.access_requests USING btree (project_id, environment, created_at DESC, id DESC) WHERE ((project_id IS NOT NULL) AND (environment IS NOT NULL));
CREATE INDEX access_requests_by_ref ON public.access_requests USING btree (effective_ref text_pattern_ops);
CREATE INDEX access_requests_by_requester ON public.access_requests USING btree (requester_id, created_at DESC, id DESC);
CREATE INDEX access_requests_by_requester_and_status ON public.access_requests USING btree (requester_id, status, created_at DESC, id DESC);
CREATE INDEX access_requests_by_secret ON public.access_requests USING btree (secret_id, created_at);
CREATE INDEX access_requests_by_status ON public.access_requests USING btree (status, created_at DESC, id DESC);
CREATE INDEX access_requests_by_type ON public.access_requests USING btree (type, created_at DESC, id DESC);
CREATE INDEX access_requests_done ON public.access_requests USING btree (secret_id, finished_at) WHERE ((status = 'executed'::text) OR (outcome = 'unknown'::text));
CREATE INDEX access_requests_newest ON public.access_requests USING btree (created_at DESC, id DESC);
CREATE INDEX access_requests_open ON public.access_requests USING btree (secret_id) WHERE ((type = 'patch'::text) AND (status = ANY (ARRAY['pending'::text, 'approved'::text])));
CREATE INDEX access_requests_pending_by_emergency_role ON public.access_requests USING btree (emergency_role_id) WHERE ((status = 'pending'::text) AND (emergency_role_id IS NOT NULL));
CREATE INDEX access_requests_pending_by_project ON public.access_requests USING btree (project_id) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_pending_by_ref ON public.access_requests USING btree (effective_ref text_pattern_ops) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_pending_by_role ON public.access_requests USING gin (public.sb_group_roles(approver_role_id, further_groups)) WITH (fastupdate=off) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_pending_by_store ON public.access_requests USING btree (store_id) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_to_expire ON public.access_requests USING btree (expires_at) WHERE (status = ANY (ARRAY['pending'::text, 'approved'::text]));
CREATE INDEX access_requests_with_access ON public.access_requests USING btree (requester_id, secret_id) WHERE (access_seconds IS NOT NULL);
CREATE INDEX access_requests_with_asks ON public.access_requests USING btree (secret_id) WHERE (asked_values <> '[]'::jsonb);
CREATE INDEX access_requests_without_store ON public.access_requests USING btree (status, created_at) WHERE ((store_id IS NULL) AND (status = ANY (ARRAY['pending'::text, 'approved'::text])));
CREATE INDEX agents_by_creation ON public.agents USING btree (created_at, id);
CREATE UNIQUE INDEX agents_by_look ON public.agents USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX api_tokens_by_trust ON public.api_tokens USING btree (trust_id, expires_at) WHERE (trust_id IS NOT NULL);
CREATE INDEX api_tokens_by_user ON public.api_tokens USING btree (user_id, created_at);
CREATE INDEX approvals_by_approver ON public.approvals USING btree (approver_id, created_at);
CREATE UNIQUE INDEX argocd_endpoints_by_look ON public.argocd_endpoints USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND (deleted_at IS NULL));
CREATE UNIQUE INDEX argocd_endpoints_live_name ON public.argocd_endpoints USING btree (name) WHERE (deleted_at IS NULL);
CREATE INDEX audit_events_by_action ON public.audit_events USING btree (action, occurred_at DESC, id DESC);
CREATE INDEX audit_events_by_actor ON public.audit_events USING btree (actor, occurred_at DESC, id DESC) INCLUDE (action);
CREATE INDEX audit_events_by_correlation ON public.audit_events USING btree (correlation_id, occurred_at DESC, id DESC);
CREATE INDEX audit_events_by_resource ON public.audit_events USING btree (resource, occurred_at DESC, id DESC);
CREATE INDEX audit_events_in_order ON public.audit_events USING btree (xid, seq);
CREATE INDEX audit_events_newest ON public.audit_events USING btree (occurred_at DESC, id DESC);
CREATE INDEX call_rates_by_end ON public.call_rates USING btree (refill_at);
CREATE UNIQUE INDEX discoveries_once ON public.discoveries USING btree (store_id, md5(((((COALESCE(kv_mount, ''::text) || '
'::text) || prefix) || '
'::text) || (labels)::text)));
CREATE INDEX emergencies_open ON public.emergencies USING btree (request_id) WHERE (reviewed_at IS NULL);
CREATE INDEX environment_targets_by_environment ON public.environment_targets USING btree (environment_id);
CREATE INDEX environment_targets_by_length ON public.environment_targets USING btree (length(secret_ref_prefix));
CREATE INDEX environment_targets_by_prefix ON public.environment_targets USING btree (secret_ref_prefix text_pattern_ops);
CREATE UNIQUE INDEX environment_targets_claim_once ON public.environment_targets USING btree (provider_type, COALESCE(cluster_name, ''::text), COALESCE(kv_mount, ''::text), secret_ref_prefix);
CREATE INDEX environment_watches_by_age ON public.environment_watches USING btree (max_age_seconds);
CREATE UNIQUE INDEX environments_by_look ON public.environments USING btree (project_id, public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX environments_by_project_text ON public.environments USING btree (((project_id)::text));
CREATE INDEX failed_attempts_by_minute ON public.failed_attempts USING btree (minute);
CREATE INDEX gitops_app_mappings_by_name ON public.gitops_app_mappings USING btree (application_name, id) WHERE (deleted_at IS NULL);
CREATE UNIQUE INDEX gitops_app_mappings_once ON public.gitops_app_mappings USING btree (argocd_endpoint_id, application_name, application_namespace, provider_type, secret_ref_prefix, cluster_name, project_id, environment) NULLS NOT DISTINCT WHERE (deleted_at IS NULL);
CREATE INDEX gitops_observations_to_end ON public.gitops_observations USING btree (timeout_at) WHERE (polling_state = ANY (ARRAY['queued'::text, 'active'::text]));
CREATE INDEX gitops_observations_to_poll ON public.gitops_observations USING btree (last_polled_at NULLS FIRST, created_at, id) WHERE (polling_state = ANY (ARRAY['queued'::text, 'active'::text]));
CREATE INDEX group_roles_by_role ON public.group_roles USING btree (role_id);
CREATE UNIQUE INDEX group_roles_once ON public.group_roles USING btree (group_name, role_id, public.sb_scope_key(scope));
CREATE INDEX idempotency_keys_by_expiry ON public.idempotency_keys USING btree (expires_at);
CREATE INDEX invitations_oldest ON public.invitations USING btree (created_at, id);
CREATE INDEX invitations_open ON public.invitations USING btree (inviter_id) WHERE (link_hash IS NOT NULL);
CREATE UNIQUE INDEX invitations_without_account ON public.invitations USING btree (email) WHERE (user_id IS NULL);
CREATE INDEX issued_deks_by_expiry ON public.issued_deks USING btree (expires_at);
CREATE INDEX login_codes_by_end ON public.login_codes USING btree (expires_at);
CREATE INDEX login_counters_by_age ON public.login_counters USING btree (last_attempt_at);
CREATE INDEX notification_outbox_by_request ON public.notification_outbox USING btree (request_id);
CREATE INDEX notification_outbox_by_requester ON public.notification_outbox USING btree (requester_id, channel, turn_at) WHERE (finished_at IS NULL);
CREATE INDEX notification_outbox_by_turn ON public.notification_outbox USING btree (receiver, attempts, turn_at) WHERE (finished_at IS NULL);
CREATE INDEX notification_outbox_done ON public.notification_outbox USING btree (finished_at) WHERE (finished_at IS NOT NULL);
CREATE INDEX notification_outbox_due ON public.notification_outbox USING btree (due_at) WHERE (finished_at IS NULL);
CREATE UNIQUE INDEX notification_outbox_once ON public.notification_outbox USING btree (request_id, event, channel) WHERE (event = ANY (ARRAY['submitted'::text, 'approved'::text, 'rejected'::text, 'executed'::text, 'failed'::text, 'expired'::text, 'cancelled'::text, 'expiring'::text]));
CREATE INDEX notification_outbox_reminders ON public.notification_outbox USING btree (actor_id) WHERE ((event = 'waiting'::text) AND (finished_at IS NULL));
CREATE INDEX open_asks_by_user ON public.open_asks USING btree (user_id) WHERE (user_id IS NOT NULL);
CREATE INDEX outside_changes_by_secret ON public.outside_changes USING btree (secret_id, noticed_at);
CREATE INDEX outside_changes_to_tell ON public.outside_changes USING btree (job_id) WHERE (NOT is_told);
CREATE UNIQUE INDEX policy_rules_by_look ON public.policy_rules USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX policy_rules_by_lookup_key ON public.policy_rules USING btree (public.sb_lookup_key(selector) COLLATE "C");
CREATE INDEX policy_rules_by_workflow ON public.policy_rules USING btree (workflow_id);
CREATE INDEX policy_rules_in_order ON public.policy_rules USING btree (priority DESC, created_at, id);
CREATE UNIQUE INDEX policy_rules_name ON public.policy_rules USING btree (name);
CREATE UNIQUE INDEX projects_by_look ON public.projects USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX projects_oldest ON public.projects USING btree (created_at, id);
CREATE INDEX provider_logins_by_end ON public.provider_logins USING btree (expires_at);
CREATE INDEX refresh_tokens_by_time ON public.refresh_tokens USING btree (renewal_at);
CREATE INDEX request_accesses_by_end ON public.request_accesses USING btree (ends_at) WHERE (NOT is_stopped);
CREATE INDEX request_comments_by_request ON public.request_comments USING btree (request_id, created_at);
CREATE INDEX request_reminders_due ON public.request_reminders USING btree (due_at);
CREATE UNIQUE INDEX roles_by_look ON public.roles USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX scim_groups_by_age ON public.scim_groups USING btree (created_at, id);
CREATE UNIQUE INDEX scim_groups_by_name ON public.scim_groups USING btree (lower(display_name));
CREATE INDEX scim_members_by_user ON public.scim_members USING btree (scim_user_id);
CREATE INDEX scim_users_by_age ON public.scim_users USING btree (created_at, id);
CREATE INDEX scim_users_by_any_name ON public.scim_users USING btree (lower(user_name));
CREATE UNIQUE INDEX scim_users_by_name ON public.scim_users USING btree (lower(user_name)) WHERE active;
CREATE INDEX secret_wraps_by_request ON public.secret_wraps USING btree (request_id, created_at, id);
CREATE UNIQUE INDEX secret_wraps_one_per_key ON public.secret_wraps USING btree (request_id, key_name) WHERE (superseded_at IS NULL);
CREATE INDEX secret_wraps_to_shred ON public.secret_wraps USING btree (expires_at) WHERE (shredded_at IS NULL);
CREATE INDEX secrets_by_age ON public.secrets USING btree (GREATEST(last_seen_at, excused_at)) WHERE (status = 'present'::text);
CREATE INDEX secrets_by_labels ON public.secrets USING gin (labels);
CREATE INDEX secrets_by_place ON public.secrets USING btree (provider_type, secret_ref);
CREATE INDEX secrets_by_ref ON public.secrets USING btree (secret_ref text_pattern_ops);
CREATE INDEX secrets_changed_outside ON public.secrets USING btree (changed_outside_at) WHERE (changed_outside_at IS NOT NULL);
CREATE INDEX secrets_in_order ON public.secrets USING btree (cluster_name, secret_ref, id) INCLUDE (kv_mount, provider_type) WHERE (status <> 'unknown'::text);
CREATE UNIQUE INDEX secrets_place ON public.secrets USING btree (cluster_name, provider_type, secret_ref, kv_mount, store_id) NULLS NOT DISTINCT WHERE (merged_into IS NULL);
CREATE INDEX secrets_present_by_store ON public.secrets USING btree (store_id) WHERE (status = 'present'::text);
CREATE INDEX secrets_without_mount ON public.secrets USING btree (provider_type, cluster_name, store_id) INCLUDE (secret_ref) WHERE ((kv_mount IS NULL) AND (merged_into IS NULL));
CREATE INDEX security_keys_of_secret ON public.security_keys USING btree (totp_secret_id);
CREATE INDEX sessions_by_expiry ON public.sessions USING btree (expires_at);
CREATE INDEX sessions_live_by_provider ON public.sessions USING btree (provider_session) WHERE ((revoked_at IS NULL) AND (provider_session IS NOT NULL));
CREATE INDEX sessions_live_by_user ON public.sessions USING btree (user_id) WHERE (revoked_at IS NULL);
CREATE INDEX store_agents_by_store ON public.store_agents USING btree (store_id);
CREATE INDEX store_aliases_by_store ON public.store_aliases USING btree (store_id);
CREATE INDEX stores_by_name ON public.stores USING btree (name);
CREATE INDEX sync_jobs_by_agent ON public.sync_jobs USING btree (claimed_by) WHERE (status = 'claimed'::text);
CREATE INDEX sync_jobs_by_claimer ON public.sync_jobs USING btree (claimed_by, created_at DESC, id DESC) WHERE (claimed_by IS NOT NULL);
CREATE INDEX sync_jobs_by_discover_target ON public.sync_jobs USING btree (discover_target, created_at DESC) WHERE (discover_target IS NOT NULL);
CREATE INDEX sync_jobs_by_request ON public.sync_jobs USING btree (request_id) WHERE (request_id IS NOT NULL);
CREATE INDEX sync_jobs_by_secret ON public.sync_jobs USING btree (secret_id, created_at) WHERE ((finished_at IS NULL) AND (job_type = 'patch'::text));
CREATE INDEX sync_jobs_by_status ON public.sync_jobs USING btree (status, created_at DESC, id DESC);
CREATE INDEX sync_jobs_by_type ON public.sync_jobs USING btree (job_type, created_at DESC, id DESC);
CREATE INDEX sync_jobs_by_type_and_status ON public.sync_jobs USING btree (job_type, status);
CREATE INDEX sync_jobs_lanes ON public.sync_jobs USING btree (public.sb_job_lane(store_id, scope_provider, scope_cluster, scope_agent, payload, job_type, generates, write_version, required_ability) COLLATE "C", created_at, id) WHERE (status = 'queued'::text);
CREATE INDEX sync_jobs_leases ON public.sync_jobs USING btree (claim_expires_at) WHERE (status = 'claimed'::text);
CREATE INDEX sync_jobs_newest ON public.sync_jobs USING btree (created_at DESC, id DESC);
CREATE UNIQUE INDEX sync_jobs_one_claim_per_secret ON public.sync_jobs USING btree (secret_id) WHERE ((status = 'claimed'::text) AND (job_type = 'patch'::text));
CREATE UNIQUE INDEX sync_jobs_one_live_per_discover_target ON public.sync_jobs USING btree (discover_target) WHERE (status = ANY (ARRAY['queued'::text, 'claimed'::text]));
CREATE UNIQUE INDEX sync_jobs_one_live_per_request ON public.sync_jobs USING btree (request_id) WHERE (status = ANY (ARRAY['queued'::text, 'claimed'::text]));
CREATE INDEX user_identities_by_external_id ON public.user_identities USING btree (issuer, external_id);
CREATE INDEX user_roles_by_end ON public.user_roles USING btree (ends_at) WHERE (ends_at IS NOT NULL);
CREATE INDEX user_roles_by_lookup_key ON public.user_roles USING btree (public.sb_lookup_key(scope) COLLATE "C", role_id);
CREATE INDEX user_roles_by_role ON public.user_roles USING btree (role_id);
CREATE INDEX user_roles_by_store ON public.user_roles USING btree (((scope ->> 'cluster_name'::text))) WHERE ((scope ->> 'cluster_name'::text) IS NOT NULL);
CREATE INDEX user_roles_by_user ON public.user_roles USING btree (user_id, granted_at);
CREATE INDEX user_roles_oldest ON public.user_roles USING btree (granted_at, id);
CREATE UNIQUE INDEX user_roles_once ON public.user_roles USING btree (user_id, role_id, public.sb_scope_key(scope), ((ends_at IS NULL)));
CREATE UNIQUE INDEX user_trusts_by_name ON public.user_trusts USING btree (user_id, public.sb_name_key(name));
CREATE INDEX users_oldest ON public.users USING btree (created_at, id);
CREATE UNIQUE INDEX workflow_definitions_by_look ON public.workflow_definitions USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX workflow_definitions_by_role ON public.workflow_definitions USING btree (approver_role_id);
CREATE UNIQUE INDEX workflow_definitions_one_default ON public.workflow_definitions USING btree (is_default) WHERE is_default;
CREATE TRIGGER access_requests_further_look BEFORE UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.access_request_id IS NOT NULL) AND (old.status = 'pending'::text) AND (new.status = 'approved'::text))) EXECUTE FUNCTION public.sb_guard_further_look();
CREATE TRIGGER access_requests_notify_change AFTER UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.notification_channels <> '[]'::jsonb) AND (old.status <> new.status) AND (new.status = ANY (ARRAY['approved'::text, 'rejected'::text, 'executed'::text, 'failed'::text, 'expired'::text])))) EXECUTE FUNCTION public.sb_notify_of_request();
CREATE TRIGGER access_requests_notify_submit AFTER INSERT ON public.access_requests FOR EACH ROW WHEN ((new.notification_channels <> '[]'::jsonb)) EXECUTE FUNCTION public.sb_notify_of_request();
CREATE TRIGGER access_requests_notify_withdrawal AFTER UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.notification_channels <> '[]'::jsonb) AND (old.status <> new.status) AND (new.status = 'cancelled'::text))) EXECUTE FUNCTION public.sb_notify_of_withdrawal();
CREATE TRIGGER access_requests_remind AFTER INSERT ON public.access_requests FOR EACH ROW WHEN (((new.remind_after_seconds > 0) AND (new.min_approvers > 0))) EXECUTE FUNCTION public.sb_plan_reminder();
CREATE CONSTRAINT TRIGGER access_requests_tell_asked AFTER UPDATE OF status ON public.access_requests DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (((old.status = 'pending'::text) AND (new.status <> 'pending'::text) AND (new.asked_values <> '[]'::jsonb))) EXECUTE FUNCTION public.sb_tell_asked_of_end();
CREATE TRIGGER access_requests_tell_correction AFTER INSERT ON public.access_requests FOR EACH ROW WHEN ((new.corrects_id IS NOT NULL)) EXECUTE FUNCTION public.sb_tell_correction_once();
CREATE TRIGGER access_requests_touch BEFORE UPDATE ON public.access_requests FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER access_requests_which_votes_counted AFTER UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((old.status = 'pending'::text) AND (new.status <> 'pending'::text))) EXECUTE FUNCTION public.sb_keep_which_votes_counted();
CREATE TRIGGER agents_touch BEFORE UPDATE ON public.agents FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER argocd_endpoints_pass_on_look AFTER UPDATE OF deleted_at ON public.argocd_endpoints FOR EACH ROW WHEN (((old.deleted_at IS NULL) AND (new.deleted_at IS NOT NULL) AND (NOT old.looks_like_older))) EXECUTE FUNCTION public.sb_pass_on_look('AND t.deleted_at IS NULL');
CREATE TRIGGER argocd_endpoints_touch BEFORE UPDATE ON public.argocd_endpoints FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER audit_events_no_change BEFORE DELETE OR UPDATE ON public.audit_events FOR EACH ROW EXECUTE FUNCTION public.sb_refuse_change();
CREATE TRIGGER audit_events_no_truncate BEFORE TRUNCATE ON public.audit_events FOR EACH STATEMENT EXECUTE FUNCTION public.sb_refuse_change();
CREATE TRIGGER environments_pass_on_look AFTER DELETE ON public.environments FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('AND t.project_id = $1.project_id');
CREATE TRIGGER environments_touch BEFORE UPDATE ON public.environments FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER gitops_app_mappings_touch BEFORE UPDATE ON public.gitops_app_mappings FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER gitops_observations_touch BEFORE UPDATE ON public.gitops_observations FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER notification_outbox_gone BEFORE INSERT ON public.notification_outbox FOR EACH ROW EXECUTE FUNCTION public.sb_leave_out_gone_channel();
CREATE TRIGGER notification_outbox_turn BEFORE INSERT ON public.notification_outbox FOR EACH ROW EXECUTE FUNCTION public.sb_take_turn();
CREATE TRIGGER policy_rules_touch BEFORE UPDATE ON public.policy_rules FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER projects_touch BEFORE UPDATE ON public.projects FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER roles_pass_on_look AFTER DELETE ON public.roles FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('');
CREATE TRIGGER roles_touch BEFORE UPDATE ON public.roles FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER scim_groups_touch BEFORE UPDATE ON public.scim_groups FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER scim_users_touch BEFORE UPDATE ON public.scim_users FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER secret_wraps_within_access BEFORE INSERT OR UPDATE OF expires_at, consumed_by_user ON public.secret_wraps FOR EACH ROW EXECUTE FUNCTION public.sb_keep_value_within_access();
CREATE TRIGGER sync_jobs_touch BEFORE UPDATE ON public.sync_jobs FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER users_touch BEFORE UPDATE ON public.users FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER workflow_definitions_pass_on_look AFTER DELETE ON public.workflow_definitions FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('');
CREATE TRIGGER workflow_definitions_touch BEFORE UPDATE ON public.workflow_definitions FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
ALTER TABLE ONLY public.access_requests
    ADD CONSTRAINT access_requests_requester_id_fkey FOREIGN KEY (requester_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.access_requests
    ADD CONSTRAINT access_requests_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id);
ALTER TABLE ONLY public.agent_locks
    ADD CONSTRAINT agent_locks_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_trust_id_fkey FOREIGN KEY (trust_id) REFERENCES public.user_trusts(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_approver_id_fkey FOREIGN KEY (approver_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.argocd_endpoints
    ADD CONSTRAINT argocd_endpoints_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.discoveries
    ADD CONSTRAINT discoveries_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_reviewer_id_fkey FOREIGN KEY (reviewer_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.environment_targets
    ADD CONSTRAINT environment_targets_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.environment_watches
    ADD CONSTRAINT environment_watches_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.environments
    ADD CONSTRAINT environments_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.gitops_app_mappings
    ADD CONSTRAINT gitops_app_mappings_argocd_endpoint_id_fkey FOREIGN KEY (argocd_endpoint_id) REFERENCES public.argocd_endpoints(id) ON DELETE RESTRICT;
ALTER TABLE ONLY public.gitops_app_mappings
    ADD CONSTRAINT gitops_app_mappings_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id);
ALTER TABLE ONLY public.gitops_observations
    ADD CONSTRAINT gitops_observations_argocd_endpoint_id_fkey FOREIGN KEY (argocd_endpoint_id) REFERENCES public.argocd_endpoints(id) ON DELETE RESTRICT;
ALTER TABLE ONLY public.gitops_observations
    ADD CONSTRAINT gitops_observations_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.group_roles
    ADD CONSTRAINT group_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES public.roles(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.group_roles
    ADD CONSTRAINT group_roles_scim_group_id_fkey FOREIGN KEY (scim_group_id) REFERENCES public.scim_groups(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_inviter_id_fkey FOREIGN KEY (inviter_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.issued_deks
    ADD CONSTRAINT issued_deks_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.login_codes
    ADD CONSTRAINT login_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.notification_outbox
    ADD CONSTRAINT notification_outbox_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.outside_changes
    ADD CONSTRAINT outside_changes_acknowledged_by_fkey FOREIGN KEY (acknowledged_by) REFERENCES public.users(id);
ALTER TABLE ONLY public.outside_changes
    ADD CONSTRAINT outside_changes_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.outside_changes
    ADD CONSTRAINT outside_changes_secret_id_fkey FOREIGN KEY (secret_id) REFERENCES public.secrets(id);
ALTER TABLE ONLY public.policy_rules
    ADD CONSTRAINT policy_rules_workflow_id_fkey FOREIGN KEY (workflow_id) REFERENCES public.workflow_definitions(id) ON DELETE RESTRICT;
ALTER TABLE ONLY public.protections
    ADD CONSTRAINT protections_policy_id_fkey FOREIGN KEY (policy_id) REFERENCES public.policy_rules(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.recovery_codes
    ADD CONSTRAINT recovery_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.refresh_tokens
    ADD CONSTRAINT refresh_tokens_session_id_fkey FOREIGN KEY (session_id) REFERENCES public.sessions(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.request_accesses
    ADD CONSTRAINT request_accesses_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.request_comments
    ADD CONSTRAINT request_comments_author_id_fkey FOREIGN KEY (author_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.request_comments
    ADD CONSTRAINT request_comments_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.request_reminders
    ADD CONSTRAINT request_reminders_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.scim_members
    ADD CONSTRAINT scim_members_group_id_fkey FOREIGN KEY (group_id) REFERENCES public.scim_groups(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.scim_members
    ADD CONSTRAINT scim_members_scim_user_id_fkey FOREIGN KEY (scim_user_id) REFERENCES public.scim_users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.scim_users
    ADD CONSTRAINT scim_users_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.secret_wraps
    ADD CONSTRAINT secret_wraps_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.secrets
    ADD CONSTRAINT secrets_store_id_cluster_name_fkey FOREIGN KEY (store_id, cluster_name) REFERENCES public.stores(id, name) ON UPDATE CASCADE;
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_totp_secret_id_fkey FOREIGN KEY (totp_secret_id) REFERENCES public.totp_secrets(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.store_agents
    ADD CONSTRAINT store_agents_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.store_agents
    ADD CONSTRAINT store_agents_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.store_aliases
    ADD CONSTRAINT store_aliases_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_claimed_by_fkey FOREIGN KEY (claimed_by) REFERENCES public.agents(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id);
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.unchanged_keys
    ADD CONSTRAINT unchanged_keys_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES public.roles(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_trusts
    ADD CONSTRAINT user_trusts_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_approver_role_id_fkey FOREIGN KEY (approver_role_id) REFERENCES public.roles(id) ON DELETE RESTRICT;
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_emergency_role_id_fkey FOREIGN KEY (emergency_role_id) REFERENCES public.roles(id);
