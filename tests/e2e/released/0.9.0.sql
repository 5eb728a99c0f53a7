-- Written by the server of version 0.9.0 with make_dump.py. Later versions must open it, so it never changes.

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
COMMENT ON FUNCTION public.sb_access_end(first_id uuid) IS 'When a timed access ends or has ended. `first_id` is the request that has asked for the access. NULL until the first reveal starts
the access.';
CREATE FUNCTION public.sb_access_runs(first_id uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (SELECT NOT a.is_stopped AND a.ends_at > clock_timestamp() FROM request_accesses a WHERE a.request_id = first_id);
    END $$;
COMMENT ON FUNCTION public.sb_access_runs(first_id uuid) IS 'Whether a timed access runs at this moment. `first_id` is the request that has asked for the access. NULL until the first reveal
starts the access. False once the access has expired or was stopped.';
CREATE FUNCTION public.sb_agents_at(store uuid, provider text) RETURNS TABLE(id uuid, abilities jsonb, is_online boolean, last_seen_at timestamp with time zone, trouble text)
    LANGUAGE sql STABLE ROWS 2
    AS $$
    SELECT a.id, a.abilities, sb_is_online(a), a.last_seen_at, told.report ->> 'trouble'
    FROM store_agents l JOIN agents a ON a.id = l.agent_id
    -- The heartbeat has the health.
    CROSS JOIN LATERAL (SELECT sb_report_of(a.stores, provider, l.reported_name) OFFSET 0) AS told (report)
    WHERE l.store_id = store AND l.is_current AND a.status <> 'revoked' AND coalesce(told.report ->> 'paused', 'patches') = 'patches'
$$;
COMMENT ON FUNCTION public.sb_agents_at(store uuid, provider text) IS 'The agents that serve a store, online or not, with the trouble that each agent reports for the store. `provider` is the store''s type.
Leaves out revoked agents, and agents whose last heartbeat has paused all jobs of the store.';
CREATE FUNCTION public.sb_agents_for(store uuid, provider text, wanted text, in_detail boolean) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    live jsonb;
BEGIN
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
COMMENT ON FUNCTION public.sb_agents_for(store uuid, provider text, wanted text, in_detail boolean) IS 'Sums up sb_agents_of as a JSON object, for the warnings of a request.
If an agent is online, `live` is true. With `in_detail`, further members say which abilities at least one online agent has. `trouble`
is then set if every online agent reports trouble with the store.
If no agent is online, `unserved` says whether agents exist, but none for this request.';
CREATE FUNCTION public.sb_agents_of(store uuid, provider text, wanted text) RETURNS TABLE(id uuid, abilities jsonb, is_online boolean, last_seen_at timestamp with time zone, trouble text)
    LANGUAGE sql STABLE ROWS 2
    AS $$
    SELECT * FROM sb_agents_at(coalesce(store, sb_store_called(provider, wanted)), provider)
    UNION ALL
    SELECT a.id, a.abilities, sb_is_online(a), a.last_seen_at, NULL FROM agents a
    WHERE store IS NULL AND a.linked_stores IS NULL AND sb_serves_unknown_store(a, provider, wanted)
$$;
COMMENT ON FUNCTION public.sb_agents_of(store uuid, provider text, wanted text) IS 'The agents that could carry out a request, online or not: the sb_agents_at of the request''s store. While the request has no `store`,
the function takes the store that the name `wanted` means, and adds the agents that sb_serves_unknown_store allows.';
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
    deletes_secret boolean DEFAULT false NOT NULL,
    restores_secret boolean DEFAULT false NOT NULL,
    target_version text,
    target_version_created_at timestamp with time zone,
    has_weaker_rule boolean DEFAULT false NOT NULL,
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
COMMENT ON FUNCTION public.sb_all_voters(request public.access_requests) IS 'All users who may vote on the request (sb_may_vote), including those who have voted.';
CREATE FUNCTION public.sb_approvals(request public.access_requests) RETURNS integer[]
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN ARRAY(
            SELECT CASE WHEN request.status = 'pending' THEN sb_voter_groups(request, a.approver_id)
                        ELSE coalesce(a.counted_for, a.counted::integer) END
            FROM approvals a WHERE a.request_id = request.id AND a.decision = 'approve');
    END $$;
COMMENT ON FUNCTION public.sb_approvals(request public.access_requests) IS 'One number for each approval of the request: the groups for which the approval counts, as a sum of the flags of sb_groups.
0 is an approval that does not count. For a pending request, the voters'' rights of now decide. Afterwards, the result is what
sb_keep_which_votes_counted has recorded.';
CREATE FUNCTION public.sb_changed_since(r public.access_requests, left_version text, left_at timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO '$user', 'public'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(r.secret_id);
BEGIN
    RETURN (
        WITH later AS (
            SELECT n.target_keys, n.target_provider_config, n.version_before, n.version_after, n.deletes_secret FROM access_requests n
            WHERE n.secret_id = ANY (same) AND n.type = 'patch' AND NOT n.restores_secret AND n.finished_at > left_at
              AND (n.status = 'executed' OR n.outcome = 'unknown')),
        writes AS (SELECT * FROM later WHERE (version_before = version_after) IS NOT TRUE AND NOT deletes_secret),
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
COMMENT ON FUNCTION public.sb_changed_since(r public.access_requests, left_version text, left_at timestamp with time zone) IS 'Whether the keys of the request `r` may have changed since a change has left the secret with `left_version` at `left_at`. An undo
would then overwrite newer values. True in each of these cases:
1. A later change has or may have written one of the keys. A change of the whole value has every key.
2. An agent has since seen another version, which no later change has written. Deletes and restores write no version.
3. An undo of the same change has failed because the agent has found newer values.';
CREATE TABLE public.database_users (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid NOT NULL,
    access_id uuid NOT NULL,
    claim_id uuid NOT NULL,
    store_id uuid NOT NULL,
    username text NOT NULL,
    lease_id text NOT NULL,
    issuer text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    removal_started_at timestamp with time zone,
    failed_removals integer DEFAULT 0 NOT NULL,
    removal_error text,
    retry_at timestamp with time zone,
    found_by_claim uuid,
    is_lease_lost boolean DEFAULT false NOT NULL,
    removed_at timestamp with time zone
);
CREATE FUNCTION public.sb_database_user_has_ended(u public.database_users) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN u.removal_started_at IS NOT NULL OR u.ends_at <= now() OR sb_access_runs(u.access_id) IS FALSE
        OR NOT EXISTS (SELECT FROM access_requests r JOIN sync_jobs j ON j.id = r.job_id
                       WHERE r.id = u.request_id AND j.claim_id = u.claim_id
                         AND CASE r.status
                             WHEN 'approved' THEN j.status = 'claimed'
                             WHEN 'executed' THEN EXISTS (
                                 SELECT FROM secret_wraps w
                                 WHERE w.request_id = r.id AND w.key_name = 'password'
                                   AND (w.consumed_by_user IS NOT NULL OR w.encrypted_value IS NOT NULL AND w.expires_at > now())) END);
END $$;
COMMENT ON FUNCTION public.sb_database_user_has_ended(u public.database_users) IS 'Whether a temporary database user must be removed: its time is up, its access or request has ended, the claim that created it ended
without success, or its password was deleted before anybody revealed it.';
CREATE FUNCTION public.sb_decided_at(request uuid) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT decided_at FROM access_requests WHERE id = request);
END $$;
COMMENT ON FUNCTION public.sb_decided_at(request uuid) IS 'When the request was decided, or NULL. Of two changes of a secret that become due at the same time, the one approved first runs first.';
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
    json_error text,
    CONSTRAINT secrets_form_check CHECK ((form = ANY (ARRAY['keys'::text, 'text'::text, 'binary'::text]))),
    CONSTRAINT secrets_status_check CHECK ((status = ANY (ARRAY['present'::text, 'missing'::text, 'unknown'::text])))
);
CREATE FUNCTION public.sb_due_at(s public.secrets, max_age bigint) RETURNS timestamp with time zone
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT CASE WHEN s.status = 'present' AND NOT s.never_due THEN
        coalesce(s.own_due_at, CASE WHEN s.provider_type <> 'gcp-sm' THEN s.expires_at_source END,
                 least(s.expires_at_source, CASE WHEN s.provider_type <> 'vault-db' THEN
                     coalesce(s.changed_at, s.first_seen_at) + nullif(max_age, 0) * interval '1 second' END)) END
$$;
COMMENT ON FUNCTION public.sb_due_at(s public.secrets, max_age bigint) IS 'When the secret should get a new value. NULL if the secret is not present, is marked as never due, or has none of these dates:
1. The date that was set for this secret.
2. The expiry in the store. Google deletes a secret at its expiry, so there an earlier date by age comes first.
3. The date by age: `max_age` seconds after the last change, or else after the secret was first seen. 0 and NULL mean no limit.
   A database role has no value that could age.
The first of these dates counts. `max_age` comes from the watch of the secret''s environment. The same rule as domain::dueOf.';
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
COMMENT ON FUNCTION public.sb_emergency(request public.access_requests, most_named integer) IS 'The emergency of a request as JSON for the API, or NULL without an emergency. While the review is open, `reviewers` names up to
`most_named` people who may close the review.';
CREATE FUNCTION public.sb_ends_with_delete(same uuid[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (SELECT last.deletes_secret FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
                SELECT n.deletes_secret, n.finished_at FROM access_requests n
                WHERE n.secret_id = one.id AND n.type = 'patch' AND (n.status = 'executed' OR n.outcome = 'unknown' AND n.deletes_secret)
                ORDER BY n.finished_at DESC LIMIT 1) AS last
            ORDER BY last.finished_at DESC LIMIT 1);
END $$;
COMMENT ON FUNCTION public.sb_ends_with_delete(same uuid[]) IS 'Whether a request has or may have deleted the secret, and no request has changed or restored the secret since. `same` is the secret''s
sb_same_secrets. NULL if no request has changed or deleted the secret.';
CREATE FUNCTION public.sb_folded_name(provider_type text, name text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT CASE WHEN provider_type = 'azure-kv' THEN lower(name COLLATE "C") ELSE name END $$;
COMMENT ON FUNCTION public.sb_folded_name(provider_type text, name text) IS 'A secret''s path, or a prefix of paths, in the form in which the server stores and compares paths. Azure ignores case, so its paths
become lower case. Other paths stay as they are. The same rule as api::foldedName.';
CREATE FUNCTION public.sb_foreign_values(request public.access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN jsonb_build_object(
        'requester_has_access', sb_requester_has_access(request, ARRAY(
            SELECT asked ->> 'key_name' FROM jsonb_array_elements(request.asked_values) AS asked
            UNION ALL SELECT jsonb_object_keys(request.generated_values))),
        'colleague_disabled', EXISTS (SELECT FROM users u WHERE NOT u.enabled AND u.id = ANY (ARRAY(
            SELECT (asked ->> 'user_id')::uuid FROM jsonb_array_elements(request.asked_values) AS asked))));
END $$;
COMMENT ON FUNCTION public.sb_foreign_values(request public.access_requests) IS 'Facts for warnings about values that the requester does not supply, because a colleague enters them or an agent generates them.
Returns a JSON object:
- requester_has_access: the requester could see such a value through a timed access.
- colleague_disabled: a colleague who was asked for a value is disabled, whether or not the value has been entered.';
CREATE FUNCTION public.sb_group_roles(first_role uuid, further_groups jsonb) RETURNS text[]
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT ARRAY[coalesce(first_role::text, ''), further_groups -> 0 ->> 'role_id', further_groups -> 1 ->> 'role_id']
$$;
COMMENT ON FUNCTION public.sb_group_roles(first_role uuid, further_groups jsonb) IS 'The role IDs of a request''s groups of approvers, for the index that finds an approver''s inbox. An empty text stands for a first
group without a role. NULL stands for a group that the request does not have.';
CREATE FUNCTION public.sb_groups(request public.access_requests) RETURNS TABLE(flag integer, role_id uuid, role_name text, needed integer)
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT 1, request.approver_role_id, request.approver_role_name, request.min_approvers
    UNION ALL
    SELECT 1 << further.place::integer, (further.one ->> 'role_id')::uuid, further.one ->> 'role_name',
           (further.one ->> 'min_approvers')::integer
    FROM jsonb_array_elements(request.further_groups) WITH ORDINALITY AS further (one, place)
    $$;
COMMENT ON FUNCTION public.sb_groups(request public.access_requests) IS 'The groups of approvers of a request, at most three, with the number of approvals that each group needs. A group without a role is
everybody who may approve. The flags of the groups are 1, 2 and 4. Other functions give a set of groups as the sum of these flags.';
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
COMMENT ON FUNCTION public.sb_groups_by_grants(request public.access_requests, voter uuid) IS 'The groups for which the voter''s grants allow a vote on the request, as a sum of the flags of sb_groups. 0 means none.
The voter must be an enabled person, and may be the requester only if the request allows self-approval. Only grants that cover the
request count. One of these grants must give the permission secret.approve. A group with a role also needs a grant of that role.
sb_voter_groups adds the remaining conditions for a vote.';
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
COMMENT ON FUNCTION public.sb_guard_further_look() IS 'Trigger that guards the approval of a repeated read within a timed access, which needs no votes. The access must still run, and the
read must have the same requester, secret, project and environment as the approved request. The read may ask only for approved keys,
and an empty list means all keys. Otherwise the update changes no row. An approved read expires with the access at the latest.
Locks the access, so that this approval and a stop of the access wait for each other.';
CREATE FUNCTION public.sb_has_binary_value(request uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT bool_or(w.is_binary) FROM secret_wraps w WHERE w.request_id = request AND w.superseded_at IS NULL);
END $$;
COMMENT ON FUNCTION public.sb_has_binary_value(request uuid) IS 'Whether a value of the request is not UTF-8 text. Values that were replaced do not count. NULL if the request has no values.';
CREATE FUNCTION public.sb_is_being_written(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN EXISTS (SELECT FROM unnest(sb_same_secrets(wanted)) AS one (id) WHERE EXISTS (
        SELECT FROM sync_jobs j WHERE j.secret_id = one.id AND j.finished_at IS NULL AND j.job_type = 'patch'
                                  AND (j.status = 'claimed' OR j.handed_out) OFFSET 0));
END $$;
COMMENT ON FUNCTION public.sb_is_being_written(wanted uuid) IS 'Whether an agent may be writing the secret: an unfinished change is claimed, or an earlier claim of that change may have written.
What another job sees in the store meanwhile can be the state before or after that change.';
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
COMMENT ON FUNCTION public.sb_is_complete(request public.access_requests) IS 'Decides whether a pending request has all that its approval needs. Every value that the request has asked for must be entered.
And the request must be an emergency, or have enough approvals that count now. With one group, the function simply counts these
approvals, which gives the same result as sb_shortfall.';
CREATE FUNCTION public.sb_is_emergency_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM workflow_definitions w WHERE w.emergency_role_id = wanted)
            OR EXISTS (SELECT FROM access_requests r WHERE r.status = 'pending' AND r.emergency_role_id = wanted);
    END $$;
COMMENT ON FUNCTION public.sb_is_emergency_role(wanted uuid) IS 'Whether the role is the emergency role of a workflow or of a pending request.';
CREATE FUNCTION public.sb_is_in_discovered_place(store uuid, mount text, ref text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN EXISTS (
        SELECT FROM discoveries d
        WHERE d.store_id = store AND d.kv_mount IS NOT DISTINCT FROM mount AND d.labels = '{}' AND starts_with(ref, d.prefix)
          AND NOT EXISTS (SELECT FROM jsonb_array_elements_text(d.not_listed) AS closed (place)
                          WHERE closed.place = ref OR right(closed.place, 1) = '/' AND starts_with(ref, closed.place)));
END $$;
COMMENT ON FUNCTION public.sb_is_in_discovered_place(store uuid, mount text, ref text) IS 'Whether a finished discovery would have found a secret with this mount and path. That discovery must have had no filter on labels, and
must have been able to list the secret''s folder.';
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
    former_secret_hash bytea,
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
    types_needing_name text[] DEFAULT '{}'::text[] NOT NULL,
    CONSTRAINT agents_abilities_check CHECK ((jsonb_typeof(abilities) = 'array'::text)),
    CONSTRAINT agents_check CHECK (((former_secret_hash IS NULL) = (previous_secret_until IS NULL))),
    CONSTRAINT agents_check1 CHECK (((enrollment_hash IS NULL) = (enrollment_until IS NULL))),
    CONSTRAINT agents_enrollment_hash_check CHECK ((length(enrollment_hash) = 32)),
    CONSTRAINT agents_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT agents_previous_secret_hash_check CHECK ((length(former_secret_hash) = 32)),
    CONSTRAINT agents_public_key_algorithm_check CHECK ((public_key_algorithm = 'x25519'::text)),
    CONSTRAINT agents_public_key_check CHECK ((length(public_key) = 32)),
    CONSTRAINT agents_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text)),
    CONSTRAINT agents_secret_hash_check CHECK ((length(secret_hash) = 32)),
    CONSTRAINT agents_status_check CHECK ((status = ANY (ARRAY['active'::text, 'stale'::text, 'revoked'::text]))),
    CONSTRAINT agents_stores_check CHECK ((jsonb_typeof(stores) = 'array'::text))
);
CREATE FUNCTION public.sb_is_online(agent public.agents) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT agent.status = 'active' AND agent.last_seen_at IS NOT NULL
$$;
COMMENT ON FUNCTION public.sb_is_online(agent public.agents) IS 'The one definition of "online". A heartbeat makes an agent active, and a sweeper makes the agent stale after
SB_WORKER_AGENTS_STALE_AFTER. A new agent is active too, but is not online before it has connected.';
CREATE FUNCTION public.sb_is_reviewer_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM emergencies e JOIN access_requests r ON r.id = e.request_id
                       WHERE e.reviewed_at IS NULL
                         AND (r.approver_role_id = wanted OR r.further_groups @> jsonb_build_array(jsonb_build_object('role_id', wanted))));
    END $$;
COMMENT ON FUNCTION public.sb_is_reviewer_role(wanted uuid) IS 'Whether the role is an approver role of an emergency that still needs its review. Without the role, nobody might be left to review.';
CREATE FUNCTION public.sb_is_signed_with(signatures jsonb, keys jsonb) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE
    AS $_$ BEGIN
    RETURN EXISTS (
        SELECT FROM jsonb_array_elements_text(signatures) AS signature, jsonb_path_query(keys, 'lax $[*]') AS line
        WHERE position(decode(substring(line #>> '{}' FROM 'AAAA[A-Za-z0-9+/=]+'), 'base64')
                       IN decode(regexp_replace(signature, '-----[A-Z ]+-----', '', 'g'), 'base64')) > 0);
END $_$;
COMMENT ON FUNCTION public.sb_is_signed_with(signatures jsonb, keys jsonb) IS 'Whether one of the SSH signatures contains one of the public keys. `keys` is a line of a lock file, or a list of such lines.
Does not verify a signature: the server has done that before storing the signature.';
CREATE FUNCTION public.sb_job_facts(job uuid, same uuid[]) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (
        SELECT jsonb_build_object(
            'note', CASE WHEN c.status IN ('queued', 'succeeded') THEN c.note END, 'passed_change', c.has_passed_change,
            'untaken', c.status = 'queued' AND c.created_at < now() - interval '30 seconds',
            'abandoned', c.status = 'claimed' AND c.claim_expires_at <= now(),
            'held_up', CASE WHEN c.status <> 'queued' THEN false
                            WHEN c.job_type = 'read' THEN sb_waits_for_change(c.secret_id, c.created_at)
                            ELSE EXISTS (SELECT FROM sync_jobs other
                                         WHERE other.secret_id = ANY (same) AND other.finished_at IS NULL AND other.job_type = 'patch'
                                           AND other.created_at < least(c.created_at, now() - interval '1 minute')) END)
        FROM sync_jobs c WHERE c.id = job);
END $$;
COMMENT ON FUNCTION public.sb_job_facts(job uuid, same uuid[]) IS 'What a request shows of its job. `same` is the sb_same_secrets of the job''s secret. Returns a JSON object:
- note: the note of a job that is queued or has succeeded.
- passed_change: the job is a read, and was claimed while an earlier change of the secret was unfinished.
- untaken: the job is still queued, and has been due for more than 30 seconds.
- abandoned: the job''s claim has lapsed.
- held_up: a queued read waits for a change, or a queued change is behind a change that has been due for more than a minute.';
CREATE FUNCTION public.sb_job_lane(store uuid, provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean, write_version text, required_ability text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$ BEGIN
    RETURN encode(sha256(convert_to(
        ROW(store, provider, payload ->> 'target_provider_type', cluster, payload ->> 'cluster_name', agent, job_type, generates,
            write_version IS NULL, required_ability)::text, 'UTF8')), 'hex');
END $$;
COMMENT ON FUNCTION public.sb_job_lane(store uuid, provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean, write_version text, required_ability text) IS 'The lane of a job: a digest of all that decides which agents may run the job. All jobs of a lane are for the same agents, so a claim
can skip a whole lane after looking at one job. The values themselves could be too long for the index sync_jobs_lanes.';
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
COMMENT ON FUNCTION public.sb_keep_value_within_access() IS 'Trigger on the values of a timed access. It does three things:
1. The first reveal starts the access, by adding the row in request_accesses.
2. No value expires later than the access.
3. A reveal after the end of the access changes no row. The server treats that like the reveal of an expired value.';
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
COMMENT ON FUNCTION public.sb_keep_which_votes_counted() IS 'Trigger for a request that stops being pending. Records which votes count at that moment, and for which groups. So later changes of
grants do not change the request''s history. Judges by the old row, because only a pending order requires that its voters can sign.';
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
COMMENT ON FUNCTION public.sb_key_times(same uuid[], keys jsonb) IS 'When a request has last set each of the `keys` of a secret, as a JSON object with the microseconds of sb_us. `same` is the secret''s
sb_same_secrets. NULL as `keys` means all keys. Looks only at the last 200 executed changes of each row. NULL if no key has a time.';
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
            SELECT FROM access_requests n WHERE n.secret_id = one.id AND n.created_at > s.changed_outside_at AND n.status = 'executed'
                                            AND NOT n.deletes_secret AND NOT n.restores_secret OFFSET 0)));
    END IF;
    -- A write whose result no agent has told makes the knowledge worthless.
    IF EXISTS (SELECT FROM unnest(same) AS one (id) WHERE EXISTS (
                   SELECT FROM access_requests n WHERE n.secret_id = one.id AND n.type = 'patch' AND n.finished_at > s.known_since
                                                   AND (n.status = 'executed' OR n.outcome = 'unknown') OFFSET 0)) THEN
        RETURN facts;
    ELSIF s.missing_at IS NOT NULL THEN
        RETURN facts || jsonb_build_object('is_absent', true, 'known_at', sb_us(s.known_until),
                                           'gone_at', CASE WHEN s.status = 'missing' THEN sb_us(s.missing_at) END,
                                           'is_deleted', CASE WHEN s.status = 'missing' THEN sb_ends_with_delete(same) END);
    ELSIF s.key_names IS NULL THEN
        RETURN facts;
    END IF;
    RETURN facts || jsonb_build_object('form', s.form, 'key_names', s.key_names, 'key_count', s.key_count,
                                       'json_error', CASE WHEN s.form <> 'keys' THEN s.json_error END,
                                       'known_at', sb_us(s.keys_known_at), 'set_at', sb_key_times(same, keys));
END $$;
COMMENT ON FUNCTION public.sb_known_facts(s public.secrets, same uuid[], keys jsonb) IS 'What the server knows of the secret `s`, as JSON for domain::SecretFacts: whether the secret is absent or was changed outside, and
which keys the secret has. Leaves out the keys and `is_absent` if a change may have written since an agent has last seen the secret.
`s` must not be a merged row. `same` is its sb_same_secrets, or NULL to have them read. `keys` is passed to sb_key_times.';
CREATE FUNCTION public.sb_lacks_values(request public.access_requests) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $_$ SELECT request.asked_values <> '[]' AND request.asked_values @? '$[*] ? (!exists(@.entered_at))' $_$;
COMMENT ON FUNCTION public.sb_lacks_values(request public.access_requests) IS 'Whether the request has asked somebody for a value that is not entered yet.';
CREATE FUNCTION public.sb_leave_out_gone_channel() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM gone_channels g WHERE g.channel = NEW.channel) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;
COMMENT ON FUNCTION public.sb_leave_out_gone_channel() IS 'Trigger that drops a new message if the channel is in gone_channels, because its receiver has answered with the status 410.';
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
COMMENT ON FUNCTION public.sb_lock_idempotency_key(caller text, call_method text, call_path text, call_key text, wait_ms bigint) IS 'Locks a caller''s Idempotency-Key until the end of the transaction. Returns the stored response for that key, unless there is none or
the response has expired. Fails with the SQL state 55P03 if another call holds the lock for longer than `wait_ms`.';
CREATE FUNCTION public.sb_looks(first_id uuid) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN NEXT first_id;
        RETURN QUERY
        SELECT look.id FROM access_requests f JOIN access_requests look ON look.requester_id = f.requester_id AND look.created_at >= f.created_at
        WHERE f.id = first_id AND look.access_request_id = first_id;
    END $$;
COMMENT ON FUNCTION public.sb_looks(first_id uuid) IS 'The IDs of all requests of a timed access: `first_id`, which has asked for the access, and each repeated read ("look") within
the access.';
CREATE FUNCTION public.sb_lookup_key(scope jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT left(coalesce('p' || (scope ->> 'project_id'), 'f' || lower(scope ->> 'secret_ref_prefix' COLLATE "C"),
                         's' || (scope ->> 'cluster_name'), ''), 100)
$$;
COMMENT ON FUNCTION public.sb_lookup_key(scope jsonb) IS 'The key under which an index has a grant''s scope or a policy''s selector: the project, or else the prefix, or else the store, or else
an empty text. Keys only narrow a search, so they may ignore case and are cut to 100 characters. The scope itself decides.';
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
COMMENT ON FUNCTION public.sb_lookup_keys(project uuid, ref text, store_names jsonb) IS 'The sb_lookup_key of every scope and selector that could cover a secret. `ref` is the secret''s path. `store_names` is a JSON list
with the name and the aliases of the secret''s store.';
CREATE FUNCTION public.sb_may_reject(request public.access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    SELECT CASE WHEN request.order_agent_id IS NULL THEN sb_may_vote(request, voter) ELSE sb_groups_by_grants(request, voter) <> 0 END
$$;
COMMENT ON FUNCTION public.sb_may_reject(request public.access_requests, voter uuid) IS 'Whether the voter may reject the request. The rule is that of sb_may_vote, except for a locked secret. There the grants are enough,
because a rejection needs no signature.';
CREATE FUNCTION public.sb_may_review(request public.access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
        RETURN person <> request.requester_id
           AND EXISTS (SELECT FROM emergencies e WHERE e.request_id = request.id AND e.reviewed_at IS NULL AND e.user_id <> person)
           AND sb_may_vote(request, person);
    END $$;
COMMENT ON FUNCTION public.sb_may_review(request public.access_requests, person uuid) IS 'Whether the person may close the open review of the request''s emergency. The person must be allowed to vote on the request, and must
be neither the requester nor the user who has approved the emergency.';
CREATE FUNCTION public.sb_may_use_emergency(request public.access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN EXISTS (SELECT FROM held_roles g JOIN users u ON u.id = g.user_id
                   WHERE g.user_id = person AND g.role_id = request.emergency_role_id AND sb_scope_covers(g.scope, request)
                     AND u.enabled AND u.kind = 'person')
       AND (request.order_agent_id IS NULL OR request.status <> 'pending' OR person = ANY (sb_signers(request, 'emergency')));
END $$;
COMMENT ON FUNCTION public.sb_may_use_emergency(request public.access_requests, person uuid) IS 'Whether the person may approve the request as an emergency. The person must be enabled, and have the request''s emergency role in
a scope that covers the request. For a pending request for a locked secret, the lock file must also name the person for emergencies.';
CREATE FUNCTION public.sb_may_vote(request public.access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$ SELECT sb_voter_groups(request, voter) <> 0 $$;
COMMENT ON FUNCTION public.sb_may_vote(request public.access_requests, voter uuid) IS 'Whether the voter''s approval counts for any group of the request (sb_voter_groups). Does not check whether the request is still
pending, or whether the voter has already voted.';
CREATE FUNCTION public.sb_name_key(name text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
    SELECT btrim(normalize(regexp_replace(regexp_replace(name,
        '[\u00AD\u034F\u061C\u115F\u1160\u17B4\u17B5\u180B-\u180F\u200B-\u200F\u202A-\u202E\u2060-\u206F\u3164\uFE00-\uFE0F\uFEFF\uFFA0\uFFF0-\uFFF8\U0001BCA0-\U0001BCA3\U0001D173-\U0001D17A\U000E0000-\U000E0FFF]',
        '', 'g'),
        '[\u00A0\u1680\u2000-\u200A\u202F\u205F\u2800\u3000]', ' ', 'g'), NFC))
    $$;
COMMENT ON FUNCTION public.sb_name_key(name text) IS 'The form in which unique indexes compare names, so that names which look alike count as one name. Removes invisible characters, turns
each kind of blank into a space, composes accents (NFC), and trims spaces at both ends.';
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
COMMENT ON FUNCTION public.sb_naming_stores(wanted uuid[]) IS 'The rows of named_stores that the server needs to write the names of secrets in the stores `wanted`, as a JSON list. Such a name
depends on the secret''s store, on the stores that could be mistaken for that store, and on whether any second store exists
(shared/api/secret_name.h). May return more stores. Returns all stores if `wanted` contains a NULL.';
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
COMMENT ON FUNCTION public.sb_notify_of_request() IS 'Trigger that queues the messages about a new request or a new status, in the same transaction, so that no service can forget them.
Each channel of the request gets a message. `email:approvers` gets only the submission, for up to 50 people of each group.
`email:requester` gets all but the submission. No submission is announced if the request needs no votes or still lacks a value.';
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
COMMENT ON FUNCTION public.sb_notify_of_withdrawal() IS 'Trigger for a withdrawn request. Queues a message for each channel that had a message about the submission, except for webhooks.';
CREATE FUNCTION public.sb_order_signers(request public.access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN jsonb_build_object(
        'approve', ARRAY(SELECT signer FROM unnest(sb_signers(request, 'approve')) AS signer WHERE sb_groups_by_grants(request, signer) <> 0),
        'emergency', sb_signers(request, 'emergency'));
END $$;
COMMENT ON FUNCTION public.sb_order_signers(request public.access_requests) IS 'Who can sign the order of a pending request, as two JSON lists of user IDs. `approve` has the signers whose grants also allow a vote.
`emergency` has all signers that the lock file names for emergencies, whatever their grants.';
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
COMMENT ON FUNCTION public.sb_pass_on_look() IS 'Trigger for a deleted row with a name. Old data can have several names with the same sb_name_key. Only the oldest of these rows is in
the unique index, and the others are marked `looks_like_older`. When the oldest row goes, this trigger clears the mark of the next row,
so that the index still refuses new names that look alike. The trigger''s argument is a further SQL condition on the next row.';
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
    is_by_protect boolean DEFAULT false NOT NULL,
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
COMMENT ON VIEW public.store_targets IS 'The targets of environments, with an alias of a store replaced by the store''s present name. An alias of a forgotten store stays,
because a request for that store has only the name that was typed.';
CREATE VIEW public.secret_claims AS
 SELECT s.id AS secret_id,
    t.environment_id,
    t.secret_ref_prefix,
    (((length(t.secret_ref_prefix) * 4) + (((t.cluster_name IS NOT NULL))::integer * 2)) + ((t.kv_mount IS NOT NULL))::integer) AS claim_rank
   FROM (public.store_targets t
     JOIN public.secrets s ON (((s.secret_ref ~>=~ t.secret_ref_prefix) AND (s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))))))
  WHERE ((s.provider_type = t.provider_type) AND ((t.cluster_name IS NULL) OR (t.cluster_name = s.cluster_name)) AND ((t.kv_mount IS NULL) OR (t.kv_mount = s.kv_mount)) AND (s.status <> 'unknown'::text));
COMMENT ON VIEW public.secret_claims IS 'Each secret with each target that matches the secret. Leaves out rows with the status `unknown`, such as secrets that only a request
has named. The highest `claim_rank` wins: the longest prefix, then a target that names a store, then a target that names a mount.
The same rule as domain::winningClaim.';
CREATE VIEW public.secret_environments AS
 SELECT DISTINCT ON (secret_claims.secret_id) secret_claims.secret_id,
    secret_claims.environment_id
   FROM public.secret_claims
  ORDER BY secret_claims.secret_id, secret_claims.claim_rank DESC;
COMMENT ON VIEW public.secret_environments IS 'The environment of each secret that a target matches: that of the winning target in secret_claims.';
CREATE VIEW public.placed_secrets AS
 SELECT s.id AS secret_id,
    e.environment_id,
    public.sb_due_at(s.*, w.max_age_seconds) AS due_at
   FROM ((public.secrets s
     LEFT JOIN public.secret_environments e ON ((e.secret_id = s.id)))
     LEFT JOIN public.environment_watches w USING (environment_id));
COMMENT ON VIEW public.placed_secrets IS 'Every secret with its environment (secret_environments) and its due date (sb_due_at). Both can be NULL.';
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
COMMENT ON FUNCTION public.sb_placed_secrets(ids uuid[]) IS 'The rows of placed_secrets for the secrets `ids`, without working out the other secrets. For very many IDs, the function returns
all secrets, so callers must join or filter the result.';
CREATE FUNCTION public.sb_places_at(places jsonb, mount text, ref text) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $$ BEGIN
    RETURN CASE WHEN places IS NOT NULL THEN to_jsonb(ARRAY(
        SELECT place FROM jsonb_array_elements(places) AS place
        WHERE (place ->> 'kv_mount' = mount) IS NOT FALSE
          AND starts_with(ref, sb_folded_name(place ->> 'provider_type', coalesce(place ->> 'secret_ref_prefix', ''))))) END;
END $$;
COMMENT ON FUNCTION public.sb_places_at(places jsonb, mount text, ref text) IS 'The entries in `places` of a lock file that cover the secret with this mount and path, as a JSON list. NULL if `places` is NULL.
Entries do not overlap, so the list has several only if the mount is not known.';
CREATE FUNCTION public.sb_plan_reminder() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        INSERT INTO request_reminders VALUES (NEW.id, now() + NEW.remind_after_seconds * interval '1 second');
        RETURN NULL;
    END $$;
COMMENT ON FUNCTION public.sb_plan_reminder() IS 'Trigger for a new request that needs votes, and whose workflow wants a reminder. Records when the approvers are to be reminded.';
CREATE FUNCTION public.sb_position(transaction_id xid8) RETURNS xid8
    LANGUAGE sql STABLE
    RETURN transaction_id;
COMMENT ON FUNCTION public.sb_position(transaction_id xid8) IS 'The position in the audit trail for the events of a transaction. At first, the position is the transaction''s ID. After a move to
a PostgreSQL with lower IDs, `sb-server migrate` replaces this function by one that adds a constant. So new events still follow old ones.';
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
COMMENT ON FUNCTION public.sb_prefix_lengths() IS 'The different lengths of the prefixes of all targets. To find a secret''s targets, sb_placed_secrets looks up only the beginnings of
the secret''s path that have these lengths.';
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
COMMENT ON FUNCTION public.sb_quorum(request public.access_requests, most_named integer) IS 'The state of the votes, for people to read. sb_is_complete makes the decision. Returns a JSON object:
- groups: each group with its role, the approvals that it needs and has, and `people` who can still vote. Only a pending request
  has people, and only in groups that lack an approval: up to `most_named` names, or up to `missing` if that is more.
- missing, open: `missing` and `flags` of sb_shortfall.
- unreachable: the groups that have too few people to reach the quorum, as a sum of the flags of sb_groups.';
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
COMMENT ON FUNCTION public.sb_refuse_change() IS 'Trigger that refuses to update, delete or truncate audit events. The one exception is for `sb-server archive`: the table''s owner may
delete events from before the time in the setting sb.archive_before. Anybody can change that setting, so the owner is required too.';
CREATE FUNCTION public.sb_report_of(stores jsonb, provider text, name text) RETURNS jsonb
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $_$
    SELECT jsonb_path_query_first(stores, '$[*] ? (@.provider_type == $type && (@.cluster_name == $name || $name == "" && !exists(@.cluster_name)))',
                                  jsonb_build_object('type', provider, 'name', name))
$_$;
COMMENT ON FUNCTION public.sb_report_of(stores jsonb, provider text, name text) IS 'The entry for one store in the list `stores` that an agent has reported, or NULL. `name` is the agent''s own name for the store.
An empty name also finds an entry without a name.';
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
COMMENT ON FUNCTION public.sb_requester_has_access(r public.access_requests, keys text[]) IS 'Whether the requester of `r` has a timed access to one of these keys of the same secret. An access counts while it runs, and also
while it is approved and a reveal can still start it. A request for the whole value counts as a request for every key.';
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
COMMENT ON FUNCTION public.sb_rights_of_login(session_id uuid, token_id uuid) IS 'The grants of the user who owns the API token, or without a token the session. A user without grants gets one row without a grant.
Returns no row if the token or session has ended, or if the user is disabled. A session counts only for a person.';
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
    -- Only user_roles_by_lookup_key has the order of the pair, so no other index competes (tst_holder_plans).
    RETURN QUERY
    WITH RECURSIVE granted (key, role_id) AS (
        SELECT unnest(keys) COLLATE "C", '00000000-0000-0000-0000-000000000000'::uuid
        UNION ALL
        SELECT granted.key, further.role_id FROM granted CROSS JOIN LATERAL (
            SELECT sb_lookup_key(u.scope) COLLATE "C" AS key, u.role_id FROM user_roles u
            WHERE (sb_lookup_key(u.scope) COLLATE "C", u.role_id) > (granted.key, granted.role_id)
            ORDER BY 1, 2 LIMIT 1) AS further
        WHERE further.key = granted.key)
    SELECT DISTINCT g.user_id
    FROM granted CROSS JOIN LATERAL (
        SELECT * FROM held_roles h WHERE sb_lookup_key(h.scope) COLLATE "C" = granted.key AND h.role_id = granted.role_id OFFSET 0) AS g
    WHERE granted.role_id <> '00000000-0000-0000-0000-000000000000'
      AND (SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = granted.role_id)
      AND sb_scope_covers(g.scope, request);
END $$;
COMMENT ON FUNCTION public.sb_role_holders(request public.access_requests, wanted uuid) IS 'The users who have the role `wanted` in a scope that covers the request. If `wanted` is NULL, any role with the permission
secret.approve counts. While a request for a locked secret is pending, only users who can sign its order are returned.
These users are only candidates: callers must still ask sb_may_vote or sb_may_use_emergency.';
CREATE FUNCTION public.sb_same_secrets(wanted uuid) RETURNS uuid[]
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$ BEGIN
    RETURN ARRAY(SELECT same_id FROM same_secrets WHERE secret_id = wanted);
END $$;
COMMENT ON FUNCTION public.sb_same_secrets(wanted uuid) IS 'The IDs of all rows that may be the same secret as `wanted`, including `wanted` itself. The view same_secrets has the rule.';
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
COMMENT ON FUNCTION public.sb_scope_covers(scope jsonb, request public.access_requests) IS 'Whether a grant with this scope covers the request''s secret. An empty scope covers every secret. Otherwise each part of the scope
must match. The store matches by its name or an alias. While the request has no store, the name that was typed counts.
A mount other than the default mount is covered in only two cases:
1. The scope names that mount.
2. The scope names a project, an environment or a type of environment, and a target of the environment has the secret (is_owned).';
CREATE FUNCTION public.sb_scope_key(scope jsonb) RETURNS bytea
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT sha256(convert_to(scope::text, 'UTF8')) $$;
COMMENT ON FUNCTION public.sb_scope_key(scope jsonb) IS 'A digest of a scope, for the unique indexes of grants. The scope itself may be too long for an index.';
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
COMMENT ON FUNCTION public.sb_secret_facts(wanted uuid, keys jsonb, same uuid[]) IS 'The sb_known_facts of the secret `wanted`, or of the row into which that secret was merged. Adds `is_refreshing`: a job that asks
an agent for the secret''s keys is open, and less than a minute old.';
CREATE FUNCTION public.sb_secret_id(wanted uuid) RETURNS uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT coalesce(s.merged_into, s.id) FROM secrets s WHERE s.id = wanted);
END $$;
COMMENT ON FUNCTION public.sb_secret_id(wanted uuid) IS 'The ID that a secret has today: the ID of the row into which the row `wanted` was merged, or else `wanted` itself.';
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
COMMENT ON FUNCTION public.sb_serves_unknown_store(agent public.agents, provider text, wanted text) IS 'Whether the agent may get a job that has no store, but only a provider type and perhaps the name `wanted`. Only an agent that has never
reported its stores may, because such an agent reads the name itself. The agent must not be revoked, and its scope must allow the job.
No store may have the name. And an agent without names in its scope gets no name for which another agent was created.';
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
COMMENT ON FUNCTION public.sb_shortfall(request public.access_requests, voters integer[], OUT missing integer, OUT flags integer) IS 'How far the approvals are from the quorum. `voters` has the groups of each voter, as sb_approvals returns them. A voter who is in
several groups counts for only one group. Returns:
- missing: how many more approvals the request needs. 0 means that the quorum is reached.
- flags: the groups from which one more voter would lower `missing`, as a sum of the flags of sb_groups.
For each combination of groups, the function subtracts the voters in these groups from the approvals that the groups need.
By Hall''s marriage theorem, the largest difference is the number of missing approvals.';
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
COMMENT ON FUNCTION public.sb_signers(request public.access_requests, list text) IS 'The users whose signature on the request''s order its agent would accept. `list` names a list of the lock file: ''approve'' or
''emergency''. A user needs a key in that file. For ''approve'', a user who has already approved counts only if the file still has the key
of that signature, because nobody votes twice. The requester is left out of ''approve'', unless the requester has approved in that way.';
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
COMMENT ON FUNCTION public.sb_some_approvers(request public.access_requests, most integer) IS 'Up to `most` users of each group who may vote on the request, for mails and for lists of names. The limit is for each group, so that
a large group cannot crowd out a small group. The choice differs between requests, but is the same at each call for one request.';
CREATE FUNCTION public.sb_standing_delete(secret uuid, since timestamp with time zone) RETURNS uuid
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (SELECT n.id FROM unnest(sb_same_secrets(secret)) AS one (id) JOIN access_requests n ON n.secret_id = one.id
            WHERE n.deletes_secret AND n.finished_at > since AND n.status = 'executed' AND n.undone_by_id IS NULL
            ORDER BY n.finished_at DESC LIMIT 1);
END $$;
COMMENT ON FUNCTION public.sb_standing_delete(secret uuid, since timestamp with time zone) IS 'The ID of the last request that has deleted the secret after `since`, and that no request has undone. NULL if there is none.';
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
    WHERE wanted = ANY (a.scope_clusters) AND (provider = ANY (a.scope_providers)) IS NOT FALSE
      AND (own.stores > 0 OR a.linked_stores IS NULL OR provider = ANY (a.types_needing_name))
    HAVING count(*) > 0;
    IF FOUND THEN
        RETURN store;
    END IF;
    -- Whoever has one store without a name, and no rule for any, may call it anything.
    RETURN (SELECT min(s.id::text)::uuid FROM stores s WHERE s.provider_type = provider AND NOT s.is_forgotten
            HAVING CASE WHEN count(*) = 1 AND min(s.name) = ''
                        THEN NOT EXISTS (SELECT FROM store_rules r WHERE (r.provider_type = provider) IS NOT FALSE) END);
END $$;
COMMENT ON FUNCTION public.sb_store_called(provider text, wanted text) IS 'Decides which store of the type `provider` the name `wanted` means. Returns NULL for none. The first case that applies decides:
1. A store has the name or alias. The name means that store, or none if the store is forgotten.
2. A policy, target or grant uses the name. The name means no store. A request would escape that rule in a store of another name.
3. Agents were created for the name. If all these agents have the same one store for their scope, and not all are revoked, the name
   means that store. Otherwise it means none. An agent whose reports are only about other types does not count.
4. The type has only one store, that store has no name, and no rule names a store for the type. Any name means that store.';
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
COMMENT ON FUNCTION public.sb_store_locks(store uuid, provider text, wanted text, among uuid[]) IS 'The agents that could get the jobs of a store, each with the entries that its lock file has for the store. `places` is NULL for an
agent without a lock file. If `store` is NULL, the store is the one that an agent itself calls `wanted`. `among` limits the agents.
An agent that has never reported its stores counts if its scope fits, and if it has a lock file or has connected within a day.';
CREATE FUNCTION public.sb_store_names(store uuid) RETURNS jsonb
    LANGUAGE plpgsql STABLE STRICT
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(SELECT name FROM store_names WHERE store_id = store ORDER BY name));
END $$;
COMMENT ON FUNCTION public.sb_store_names(store uuid) IS 'The present name and the aliases of a store, as a sorted JSON list. NULL if `store` is NULL.';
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
COMMENT ON FUNCTION public.sb_take_turn() IS 'Trigger that gives a new message its turn: 10 seconds after the last unsent message of the same requester and channel, but not before
now. Messages leave in the order of their turns, so many requests of one person do not delay the messages of other people.
A turn only sets the order: no message waits for that time.';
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
COMMENT ON FUNCTION public.sb_tell_asked_of_end() IS 'Trigger for a request that stops being pending while a colleague still has to enter a value. If colleagues were asked by mail, queues
a mail that the value is no longer needed. Leaves out a colleague whom the request''s correction asks again.';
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
COMMENT ON FUNCTION public.sb_tell_correction_once() IS 'Trigger for a new correction. Deletes the message that the corrected request was withdrawn, for each channel that gets a message
about the correction.';
CREATE FUNCTION public.sb_touch_updated_at() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN NEW.updated_at := now(); RETURN NEW; END $$;
COMMENT ON FUNCTION public.sb_touch_updated_at() IS 'Trigger that sets `updated_at` of a changed row to the start of the transaction.';
CREATE FUNCTION public.sb_ts(us bigint) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT ('epoch'::timestamp + us * interval '1 microsecond') AT TIME ZONE interval '0' $$;
COMMENT ON FUNCTION public.sb_ts(us bigint) IS 'The time for a number of microseconds since 1970 in UTC. The reverse of sb_us.';
CREATE FUNCTION public.sb_undo(undo_id uuid) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET "TimeZone" TO 'UTC'
    AS $$ BEGIN
    RETURN (SELECT jsonb_build_object('request_id', r.id, 'at', r.finished_at, 'requester_id', u.id,
                                      'requester_name', coalesce(nullif(u.display_name, ''), u.email))
            FROM access_requests r JOIN users u ON u.id = r.requester_id WHERE r.id = undo_id);
END $$;
COMMENT ON FUNCTION public.sb_undo(undo_id uuid) IS 'Who has requested the undo `undo_id` and when the undo has finished, as JSON for api::Undo.';
CREATE FUNCTION public.sb_unknown_names(provider text) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT DISTINCT r.name FROM store_rules r
        WHERE r.kind <> 'grant' AND (r.provider_type = provider) IS NOT FALSE
          AND NOT EXISTS (SELECT FROM store_names n WHERE n.name = r.name AND (n.provider_type = r.provider_type) IS NOT FALSE) ORDER BY 1));
END $$;
COMMENT ON FUNCTION public.sb_unknown_names(provider text) IS 'The names of stores that policies and targets for this provider type use, but that no store has. Returns a sorted JSON list.
The author of such a rule may have meant a store without a name.';
CREATE FUNCTION public.sb_us(t timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$ SELECT (extract(epoch FROM t) * 1000000)::bigint $$;
COMMENT ON FUNCTION public.sb_us(t timestamp with time zone) IS 'A time as microseconds since 1970 in UTC. The server reads times in this form, because drivers would round or shift a timestamp.';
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
COMMENT ON FUNCTION public.sb_value_traces(request uuid) IS 'What has happened to the values of a request. Returns a JSON object:
- used: somebody has fetched a value, or an agent has begun to write. Generated values are never stored, so only the write shows their use.
- kept: a value is still stored and has not expired.
- expire_at: when the first unused value expires, in the microseconds of sb_us.';
CREATE FUNCTION public.sb_vote_groups(r public.access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT (CASE WHEN a.decision <> 'approve' THEN 0 WHEN r.status = 'pending' THEN sb_voter_groups(r, a.approver_id)
                     ELSE coalesce(a.counted_for, 0) END)::text
        FROM approvals a WHERE a.request_id = r.id ORDER BY a.created_at, a.id));
END $$;
COMMENT ON FUNCTION public.sb_vote_groups(r public.access_requests) IS 'For showing a request with several groups: a JSON list with one text for each vote, oldest first. The text is the sum of the flags
of the groups for which the vote counts (sb_groups). A rejection has "0".';
CREATE FUNCTION public.sb_voter_groups(request public.access_requests, voter uuid) RETURNS integer
    LANGUAGE sql STABLE
    AS $$
    SELECT CASE WHEN request.asked_values <> '[]' AND request.asked_values @> jsonb_build_array(jsonb_build_object('user_id', voter)) THEN 0
                WHEN request.order_agent_id IS NULL OR request.status <> 'pending' THEN sb_groups_by_grants(request, voter)
                -- The grants cost less, and leave few people.
                WHEN sb_groups_by_grants(request, voter) = 0 OR voter <> ALL (sb_signers(request, 'approve')) THEN 0
                ELSE sb_groups_by_grants(request, voter) END
$$;
COMMENT ON FUNCTION public.sb_voter_groups(request public.access_requests, voter uuid) IS 'Decides who may vote. Returns the groups for which the voter''s approval counts, as a sum of the flags of sb_groups. 0 means none.
The result is that of sb_groups_by_grants, with two exceptions:
1. A colleague whom the request asks for a value may not vote, also after entering the value.
2. While a request for a locked secret is pending, only people who can sign its order may vote (sb_signers).';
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
COMMENT ON FUNCTION public.sb_waits_for(request public.access_requests, voter uuid) IS 'Whether the request waits for this voter. The request must be pending and not expired, and the voter may vote but has not voted yet.
With several groups, the voter must also belong to a group that still lacks an approval (sb_shortfall).';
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
                     WHERE a.id IS DISTINCT FROM claimer AND a.trouble IS NULL AND a.is_online) AS able (id, abilities)
        WHERE (change.scope_agent = able.id) IS NOT FALSE AND jsonb_exists_all(able.abilities, string_to_array(change.needed, ' ')));
END $$;
COMMENT ON FUNCTION public.sb_waits_for_change(secret uuid, due timestamp with time zone, claimer uuid, offered jsonb) IS 'Decides whether a read that has become due at `due` waits for a change of its secret. Looks at the first unfinished change that has
become due by then. Returns:
- NULL: there is no such change.
- true: the read waits. The change is claimed, or an online agent without trouble can take the change.
- false: the read goes ahead. No agent can take the change now, or the change''s requester is disabled.
A claim passes its agent as `claimer`, and the abilities with which that agent would take the change as `offered`. NULL there means that
the agent takes no changes of the store. Other agents count as their last heartbeat describes them.';
CREATE FUNCTION public.sb_watch_summary(wanted uuid, listed jsonb[]) RETURNS jsonb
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
COMMENT ON FUNCTION public.sb_watch_summary(wanted uuid, listed jsonb[]) IS 'The part of a watch''s message that names the environment `wanted` and its secrets, as JSON. Each element of `listed` is an object
with `secret_id`, `state` and `at`.';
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
    api_request_id text DEFAULT ''::text NOT NULL,
    occurred_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    call_uuid uuid,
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
    replenished_at timestamp with time zone NOT NULL
);
CREATE VIEW public.current_locks AS
 SELECT l.agent_id,
    l.content,
    public.sb_is_online(a.*) AS is_online,
    a.created_at
   FROM (public.agent_locks l
     JOIN public.agents a ON ((a.id = l.agent_id)))
  WHERE ((a.status <> 'revoked'::text) AND jsonb_exists(a.abilities, 'orders'::text));
COMMENT ON VIEW public.current_locks IS 'The lock files that agents enforce now, also agents that are offline. Leaves out a revoked agent, and an agent that runs without its
lock file again and so no longer reports the ability `orders`.';
CREATE VIEW public.database_users_to_remove AS
 SELECT u.id,
    u.store_id,
    u.username,
    ((u.failed_removals > 0) OR (LEAST(u.removal_started_at, u.ends_at) < (now() - '00:01:00'::interval))) AS is_overdue
   FROM public.database_users u
  WHERE ((u.removed_at IS NULL) AND (NOT (u.is_lease_lost AND (u.ends_at < (now() - '1 day'::interval)))) AND (NOT ( SELECT s.is_forgotten
           FROM public.stores s
          WHERE (s.id = u.store_id))) AND public.sb_database_user_has_ended(u.*));
COMMENT ON VIEW public.database_users_to_remove IS 'The temporary database users that the server is trying to remove. Operators are warned about those that are overdue. The server gives up
when the store is forgotten, and a day after the end of a lease that Vault has lost. Such a user never counts as removed.';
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
COMMENT ON VIEW public.due_secrets IS 'The rows of placed_secrets that have a due date, whether that date has passed or not.';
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
    claimed_until timestamp with time zone,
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
COMMENT ON VIEW public.held_roles IS 'The grants that hold now: user_roles without the grants that have ended. "Now" is the start of the statement, because the
transaction may have waited for a lock.';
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
    scim_user_id uuid NOT NULL,
    is_suspended boolean DEFAULT false NOT NULL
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
     JOIN public.scim_groups g ON ((g.id = m.group_id)))
  WHERE (NOT m.is_suspended);
COMMENT ON VIEW public.user_groups IS 'The identity provider''s groups of each user, from the last login and from SCIM. A SCIM group counts by its external ID, because
its owners could give the group the name of another group. Only a group without that ID counts by its name. A suspended
membership does not count.';
CREATE VIEW public.grant_sources AS
 SELECT g.id,
    g.user_id,
    g.role_id,
    g.scope,
    g.granted_by,
    g.granted_at,
    g.from_group,
    g.ends_at,
    to_jsonb(ARRAY( SELECT i.group_name
           FROM public.user_groups i
          WHERE ((g.ends_at IS NULL) AND (i.user_id = g.user_id) AND ( SELECT (count(*) > 0)
                   FROM public.group_roles given
                  WHERE ((given.group_name = i.group_name) AND (given.role_id = g.role_id) AND (given.scope = g.scope))))
          ORDER BY i.group_name)) AS from_groups
   FROM public.held_roles g;
COMMENT ON VIEW public.grant_sources IS 'Who holds which role, where, until when, and from which source. `from_groups` has the user''s groups that give the role in this
scope. `from_group` only says that nobody has granted it directly. A direct grant can have groups, too, and the last administrator
keeps a grant without any. A grant with an end has no groups, because theirs is a row of its own.';
CREATE TABLE public.invitations (
    id uuid NOT NULL,
    email text NOT NULL,
    user_id uuid,
    inviter_id uuid NOT NULL,
    token_hash bytea,
    sealed_link bytea,
    mail_id uuid,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    accepted_at timestamp with time zone,
    CONSTRAINT invitations_link_has_account CHECK (((token_hash IS NULL) OR ((user_id IS NOT NULL) AND (expires_at IS NOT NULL))))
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
    refresh_token bytea,
    has_groups_claim boolean DEFAULT false NOT NULL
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
CREATE TABLE public.made_environments (
    environment_id uuid NOT NULL,
    revision bigint NOT NULL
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
COMMENT ON VIEW public.named_stores IS 'Each store with the facts that the server needs to write the names of secrets: type, name, default mount and aliases.';
CREATE TABLE public.notification_outbox (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid,
    event text NOT NULL,
    channel text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    attempt_id uuid,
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
    link_valid_until timestamp with time zone,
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
    state_digest bytea NOT NULL,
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
    next_renewal_at timestamp with time zone DEFAULT now() NOT NULL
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
    reminded_user_ids uuid[] DEFAULT '{}'::uuid[] NOT NULL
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
COMMENT ON VIEW public.running_accesses IS 'The timed accesses that have started, and have neither expired nor been stopped.';
CREATE VIEW public.same_secrets AS
 SELECT s.id AS secret_id,
    o.id AS same_id
   FROM (public.secrets s
     JOIN public.secrets o ON (((o.provider_type = s.provider_type) AND (o.secret_ref = s.secret_ref))))
  WHERE (((o.kv_mount = s.kv_mount) IS NOT FALSE) AND (NOT (o.store_id IS DISTINCT FROM s.store_id)) AND (o.cluster_name = s.cluster_name));
COMMENT ON VIEW public.same_secrets IS 'Pairs each row of secrets with each row that may be the same secret, including the row itself. Two rows may be the same if they have
the same store and path, and if their mounts are equal or one mount is not known.';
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
CREATE TABLE public.scim_tokens (
    id uuid NOT NULL,
    name text NOT NULL,
    bearer_hash bytea NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    last_used_at timestamp with time zone,
    revoked_at timestamp with time zone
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
    reminder_queued_at timestamp with time zone,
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
COMMENT ON VIEW public.served_stores IS 'Each store with each agent that serves the store now, also while the agent is offline. Leaves out revoked agents. `reported_name` is
the agent''s own name for the store, and `report` is what the agent has reported about the store.';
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
    in_use_since timestamp with time zone NOT NULL,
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
COMMENT ON VIEW public.store_names IS 'Each name of each store: the present name and the aliases. Includes forgotten stores. A store without a name has the empty name.';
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
COMMENT ON VIEW public.store_rules IS 'Each use of a store''s name in a policy, a target or a grant. A row without a provider type is for all types.';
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
    needs_new_password boolean DEFAULT false NOT NULL,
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
          WHERE ((t.provider_type = g.provider_type) AND (t.secret_ref_prefix = ANY (ARRAY( SELECT "left"(g.place, size.size) AS "left"
                   FROM unnest(( SELECT public.sb_prefix_lengths() AS sb_prefix_lengths)) size(size)))) AND ((t.cluster_name IS NULL) OR (t.cluster_name = g.cluster_name)) AND ((t.kv_mount IS NULL) OR (t.kv_mount = g.kv_mount)))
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
COMMENT ON VIEW public.watch_gaps IS 'The parts of watched environments that the server cannot see (domain::WatchGap). Only active projects count. `kind` is:
- not_discovered: no discovery has listed the place within two days.
- not_listed: a discovery could not list this folder or secret.
- no_targets: the environment has no target.
A place counts only for the environment whose target wins there.';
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
COPY public.access_requests (id, requester_id, type, justification, status, target_provider_type, target_provider_config, target_secret_ref, target_keys, effective_ref, kv_mount, cluster_name, project_id, environment, policy_id, policy_name, workflow_id, workflow_name, min_approvers, approver_role_id, approver_role_name, allow_self_approval, require_justification, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, notification_channels, job_id, reject_reason, failure_reason, expires_at, decided_at, finished_at, created_at, updated_at, generated_values, outcome, version_before, version_after, fresh_login_seconds, is_owned, reveal_ttl_seconds, environment_type, further_groups, not_before, corrects_id, corrected_by_id, comment_count, remind_after_seconds, emergency_role_id, emergency_role_name, is_emergency, asked_values, max_access_seconds, access_seconds, access_request_id, removed_keys, undoes_id, undone, secret_id, is_default_mount, undone_by_id, due_at, key_results, ticket, pipeline_run, justification_pattern, justification_hint, order_text, order_agent_id, signatures, receipt, store_id, version_read, overwrite_newer, replaced_dates, deletes_secret, restores_secret, target_version, target_version_created_at, has_weaker_rule) FROM stdin;
ee239042-a4df-432e-a0c0-7fd15fb1a992	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	executed	vault	{}	undone	["K"]	undone	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	729eed7d-0926-4744-8d2c-ad7c8818aa35	\N	\N	2027-01-04 19:23:52.705003+00	2027-01-04 18:23:52.705003+00	2027-01-04 18:23:52.744765+00	2027-01-04 18:23:52.69005+00	2027-01-04 18:23:52.744765+00	{"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N	1	2	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	60b4e1a6-10be-47e1-a6b7-27ac411551af	f	\N	\N	\N		{}				\N	[]		1fa345fd-319f-4709-af3c-e40f905c6cb3	\N	\N	{"after": {"never_due": false, "changed_at": 1799087032744765, "is_age_exact": true}, "before": {"never_due": false, "is_age_exact": false}}	f	f		\N	f
7f6e6235-2143-48b8-b331-37ffd6a3d38d	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	back	approved	vault	{}	undone	["K"]	undone	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	3a3230a9-19a6-4df3-9d71-3d9cd8613b86	\N	\N	2027-01-04 19:23:52.791372+00	2027-01-04 18:23:52.791372+00	\N	2027-01-04 18:23:52.765717+00	2027-01-04 18:23:52.791372+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	ee239042-a4df-432e-a0c0-7fd15fb1a992	{"executed_at": "2027-01-04T18:23:52.744765Z", "requested_at": "2027-01-04T18:23:52.69005Z", "version_after": "2", "version_before": "1"}	60b4e1a6-10be-47e1-a6b7-27ac411551af	f	\N	\N	\N		{}				\N	[]		1fa345fd-319f-4709-af3c-e40f905c6cb3	\N	f	\N	f	f		\N	f
561fe672-09ec-43d2-856a-1fd2780c708d	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	approved	file	{}	removal	["OLD"]	removal	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	18859703-a1b3-484e-94c2-d0fb4eba9c36	\N	\N	2027-01-04 19:23:52.640926+00	2027-01-04 18:23:52.640926+00	\N	2027-01-04 18:23:52.610687+00	2027-01-04 18:23:54.930049+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	["OLD"]	\N	{}	b041a2d3-a9b0-4890-a823-743e75021d08	f	\N	\N	\N		{}				\N	[]		01715444-0e01-42af-bc83-718b4df57055	\N	\N	\N	f	f		\N	f
5f637918-2592-42eb-bb4b-92cff7324e80	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	cancelled	file	{}	withdrawn	["K"]	withdrawn	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-11 18:23:52.821307+00	\N	2027-01-04 18:23:52.834723+00	2027-01-04 18:23:52.821307+00	2027-01-04 18:23:52.834723+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	b012e026-77df-473f-b0cb-e78afb395ad0	f	\N	\N	\N		{}				\N	[]		\N	\N	\N	\N	f	f		\N	f
58d4eb72-7835-40d5-8f60-92ccf69e7159	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	Änderung	pending	aws-sm	{}	shop/db	["K"]	shop/db	\N	europe	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-11 18:23:52.972244+00	\N	\N	2027-01-04 18:23:52.972244+00	2027-01-04 18:23:53.823686+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	8af80073-ce59-4fa9-abc5-23b94a0d79ea	f	\N	\N	\N		{}				\N	[]		70ee3c6f-072f-4510-b608-1f9238d270b8	\N	\N	\N	f	f		\N	f
2e17331d-055a-4dd7-b110-706d1ad87b43	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	pending	aws-sm	{}	shop/prod/db	["K"]	shop/prod/db	\N	europe	5fee2cfc-f4e6-4921-b072-ce942a3eee38	prod	b61ecc24-a308-4c38-8fec-51fb82fbf624	eu:shop/prod	8ee1ca76-42f6-4caf-b7b4-5acd4d6e4ff8	eu:shop/prod	1	ad5e5ac2-0f13-4887-b0f0-67f9c0d27ef8	eu:shop/prod approvers	f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-11 18:23:53.567131+00	\N	\N	2027-01-04 18:23:53.567131+00	2027-01-04 18:23:53.823686+00	{}	\N	\N	\N	0	t	86400	other	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	548d56a7-baff-4745-a48b-9b69aa0d0301	f	\N	\N	\N		{}				\N	[]		70ee3c6f-072f-4510-b608-1f9238d270b8	\N	\N	\N	f	f		\N	f
b730263e-66a9-4dda-8a08-6cfe0ac9f3be	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	pending	file	{}	pending	["K"]	pending	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-11 18:23:52.483091+00	\N	\N	2027-01-04 18:23:52.483091+00	2027-01-04 18:23:54.887036+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	1	0	\N		f	[]	0	\N	\N	[]	\N	{}	1c4f7c9f-7999-4906-b400-47238a4e4244	f	\N	\N	\N		{}				\N	[]		01715444-0e01-42af-bc83-718b4df57055	\N	\N	\N	f	f		\N	f
17995616-8fdb-49ca-a2f1-35b54ae0ab2f	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	approved	file	{}	approved	["K", "RANDOM"]	approved	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	ec06e48f-b750-47ed-a0d9-0abf6e0adac0	\N	\N	2027-01-04 19:23:52.573301+00	2027-01-04 18:23:52.573301+00	\N	2027-01-04 18:23:52.540132+00	2027-01-04 18:23:54.925035+00	{"RANDOM": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	affa22b4-bf6a-422b-95a3-2db0f603686a	f	\N	\N	\N		{}				\N	[]		01715444-0e01-42af-bc83-718b4df57055	\N	\N	\N	f	f		\N	f
80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	approved	file	{}	scheduled	["K"]	scheduled	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	498f71da-6202-48b6-a3fe-12086da61b99	\N	\N	2027-01-04 20:53:52+00	2027-01-04 18:23:52.665838+00	\N	2027-01-04 18:23:52.65412+00	2027-01-04 18:23:54.944103+00	{}	\N	\N	\N	0	f	86400	\N	[]	2027-01-04 19:53:52+00	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	7781973e-6008-483f-bda0-0c8cfc3050ef	f	\N	\N	\N		{}				\N	[]		01715444-0e01-42af-bc83-718b4df57055	\N	\N	\N	f	f		\N	f
8c87b62c-48da-4806-9bce-80278bc3abc2	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	executed	azure-kv	{}	deleted	["K"]	deleted	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	97d8bf66-8cc6-40bd-9326-b073641c9607	\N	\N	2027-01-04 19:23:55.032589+00	2027-01-04 18:23:55.032589+00	2027-01-04 18:23:55.063449+00	2027-01-04 18:23:55.018204+00	2027-01-04 18:23:55.063449+00	{"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N		a1	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	c1e9a21a-ce72-4621-ac35-4ed748014a49	f	\N	\N	\N		{}				\N	[]		ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	\N	\N	{"after": {"never_due": false, "changed_at": 1799087035063449, "is_age_exact": true}, "before": {"never_due": false, "is_age_exact": false}}	f	f		\N	f
359dcebf-ab69-42c0-933c-da71fcf42df2	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	executed	azure-kv	{}	retired	["K"]	retired	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	837061c9-4a34-49bb-b65d-a65126e7b9c1	\N	\N	2027-01-04 19:23:55.100494+00	2027-01-04 18:23:55.100494+00	2027-01-04 18:23:55.130655+00	2027-01-04 18:23:55.092501+00	2027-01-04 18:23:55.130655+00	{"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N		a1	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	4a225cdd-ed1f-44b5-bf43-683e5003bc16	f	\N	\N	\N		{}				\N	[]		ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	\N	\N	{"after": {"never_due": false, "changed_at": 1799087035130655, "is_age_exact": true}, "before": {"never_due": false, "is_age_exact": false}}	f	f		\N	f
80db2f2e-b4b8-446c-8220-414af05ec18b	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	pending	azure-kv	{}	retired	[]	retired	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-11 18:23:55.140919+00	\N	\N	2027-01-04 18:23:55.140919+00	2027-01-04 18:23:55.140919+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	4a225cdd-ed1f-44b5-bf43-683e5003bc16	f	\N	\N	\N		{}				\N	[]		ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	\N	\N	\N	t	f	a1	\N	f
ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	patch	test	executed	azure-kv	{}	deleted	[]	deleted	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	b0ba5e23-c849-4e33-be6d-14ec607630ae	\N	\N	2027-01-04 19:23:55.17918+00	2027-01-04 18:23:55.17918+00	2027-01-04 18:23:55.202623+00	2027-01-04 18:23:55.069545+00	2027-01-04 18:23:55.202623+00	{}	\N	a1	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	c1e9a21a-ce72-4621-ac35-4ed748014a49	f	\N	\N	\N		{}				\N	[]		ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	\N	\N	{"after": {"never_due": false, "changed_at": 1799087035063449, "is_age_exact": true}, "before": {"never_due": false, "changed_at": 1799087035063449, "is_age_exact": true}}	t	f	a1	\N	f
\.
COPY public.agent_locks (agent_id, content) FROM stdin;
\.
COPY public.agents (id, name, scope, scope_providers, scope_clusters, status, secret_hash, public_key, public_key_algorithm, agent_version, last_seen_at, created_at, updated_at, former_secret_hash, previous_secret_until, looks_like_older, stores, abilities, enrollment_hash, enrollment_until, enrolled_at, public_key_set_with, linked_stores, linked_at, store_note, types_needing_name) FROM stdin;
7bd581ad-5571-453e-9de8-4fe84382c50e	vault	{"provider_type": "vault"}	{vault}	\N	active	\\xb95989bcc7079d7c75276610edcd8290cb483b09b89246c938c44678d2332044	\N	\N		\N	2027-01-04 18:23:52.684818+00	2027-01-04 18:23:52.714617+00	\N	\N	f	\N	[]	\N	\N	\N	\N	\N	2027-01-04 18:23:52.718448+00		{}
41c99c14-a846-4184-a79f-5b6acb9a5213	aws-sm	{"provider_type": "aws-sm"}	{aws-sm}	\N	active	\\x6565656e62e5158d16a002da5b03d8397afe9572d989b82f7b9a3bc59f3bfdb4	\N	\N		2027-01-04 18:23:52.960657+00	2027-01-04 18:23:52.951754+00	2027-01-04 18:23:52.960657+00	\N	\N	f	[{"cluster_name": "eu", "provider_type": "aws-sm"}]	[]	\N	\N	\N	\N	[{"cluster_name": "eu", "provider_type": "aws-sm"}]	2027-01-04 18:23:52.967401+00		{aws-sm}
ff7b9c69-2fdc-44a1-a252-e917884d28e9	file	{"provider_type": "file"}	{file}	\N	active	\\x3a7904c67a48e037705b59ac70649f5f573897adf5658f6642a8f4063ded3051	\N	\N		2027-01-04 18:23:53.902997+00	2027-01-04 18:23:52.476372+00	2027-01-04 18:23:53.902997+00	\N	\N	f	[{"provider_type": "file"}]	[]	\N	\N	\N	\N	[{"provider_type": "file"}]	2027-01-04 18:23:53.907623+00		{}
495e80c1-91b9-4a30-a66f-a1c36b7e2540	azure-kv	{"provider_type": "azure-kv"}	{azure-kv}	\N	active	\\xe3e38cd8192f15959da6454be7afa58a3420f052f254150effcf9ebaf309f315	\N	\N		2027-01-04 18:23:55.006817+00	2027-01-04 18:23:54.998454+00	2027-01-04 18:23:55.006817+00	\N	\N	f	[{"provider_type": "azure-kv"}]	["versions", "generate", "delete"]	\N	\N	\N	\N	[{"provider_type": "azure-kv"}]	2027-01-04 18:23:55.011378+00		{}
\.
COPY public.api_tokens (id, user_id, name, token_hash, permissions, created_at, expires_at, last_used_at, revoked_at, trust_id, pipeline_run) FROM stdin;
\.
COPY public.approvals (id, request_id, approver_id, decision, comment, created_at, counted, counted_for) FROM stdin;
c0215ddb-5d41-4a4d-b1aa-3402158132ad	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	approve		2027-01-04 18:23:52.573301+00	t	\N
3c6a149e-1de5-44f6-ab86-a3b7e45d964c	561fe672-09ec-43d2-856a-1fd2780c708d	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	approve		2027-01-04 18:23:52.640926+00	t	\N
c237ece1-9213-489d-9c5c-1422660cbf4c	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	approve		2027-01-04 18:23:52.665838+00	t	\N
3aba61de-9b5a-4b1f-8bd5-b73e670d4148	ee239042-a4df-432e-a0c0-7fd15fb1a992	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	approve		2027-01-04 18:23:52.705003+00	t	\N
b62bf49b-49fd-4877-a9ce-04534a04f1d4	7f6e6235-2143-48b8-b331-37ffd6a3d38d	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	approve		2027-01-04 18:23:52.791372+00	t	\N
a4209b79-1446-4c21-be89-4a0064ac4803	8c87b62c-48da-4806-9bce-80278bc3abc2	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	approve		2027-01-04 18:23:55.032589+00	t	\N
aa7a3fad-3c6e-4a9e-88cd-4cc40d29c9c5	359dcebf-ab69-42c0-933c-da71fcf42df2	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	approve		2027-01-04 18:23:55.100494+00	t	\N
2caf1512-ea06-4487-a0e7-dc0811d14b52	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	approve		2027-01-04 18:23:55.17918+00	t	\N
\.
COPY public.argocd_endpoints (id, name, environment_id, base_url, tls_ca_pem, tls_server_name, token_ciphertext, token_nonce, token_data_key_ciphertext, token_kms_key_id, enabled, last_health_at, last_health_error, revision, deleted_at, created_at, updated_at, looks_like_older) FROM stdin;
\.
COPY public.audit_events (id, seq, xid, actor, action, resource, status, correlation_id, metadata, api_request_id, occurred_at, call_uuid) FROM stdin;
c9104e08-836c-4365-bed0-ab72d2355568	1	858	system	user.create	user:cbeb07da-276f-4fe2-a157-18476954bf38	success	3bf2dd49-599b-4326-b17e-5db8bd30fac3	{"kind": "person", "email": "admin@example.org"}		2027-01-04 18:23:49.135696+00	e5dd58d5-a3b1-4d9e-981a-7ef217854e62
c3550db4-1d35-4dfd-9513-5b773f1335da	2	858	system	user_role.grant	user_role:2c48dc9c-95f3-4b9a-8f21-81341c9efce6	success	3bf2dd49-599b-4326-b17e-5db8bd30fac3	{"role": "admin", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000001", "user_id": "cbeb07da-276f-4fe2-a157-18476954bf38"}		2027-01-04 18:23:49.136109+00	e5dd58d5-a3b1-4d9e-981a-7ef217854e62
eb949bf7-767d-48a1-9ade-a9abcf565992	3	859	system	user.create	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	success	e8fe2911-249f-4ffb-bccf-7ba3b382f508	{"kind": "person", "email": "approver@example.org"}		2027-01-04 18:23:49.775845+00	e51a6c88-eb6d-43c0-a2e4-5c89bfd92a8a
6fcef4a8-6666-4963-8e67-aa0b30ac67eb	4	859	system	user_role.grant	user_role:ad88c802-d6e6-40d3-9a8a-d9f95753c8f8	success	e8fe2911-249f-4ffb-bccf-7ba3b382f508	{"role": "approver", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000002", "user_id": "00b2be59-6c62-4647-b9f0-7b13fc1ecb2a"}		2027-01-04 18:23:49.776085+00	e51a6c88-eb6d-43c0-a2e4-5c89bfd92a8a
55ad828c-3fda-45fb-949e-c9ed4990b794	5	860	system	user.create	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	success	213ca980-ca59-428a-bfe2-32bf0a0e700a	{"kind": "person", "email": "developer@example.org"}		2027-01-04 18:23:50.583079+00	40e65a85-c9ac-4e2b-90f5-2d1a9c50ef45
bd3d796a-415f-47a5-b114-347dfe5437fb	6	860	system	user_role.grant	user_role:149aa16f-d4b2-4be6-9a75-60a0006abe4b	success	213ca980-ca59-428a-bfe2-32bf0a0e700a	{"role": "developer", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000003", "user_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0"}		2027-01-04 18:23:50.583358+00	40e65a85-c9ac-4e2b-90f5-2d1a9c50ef45
1380ccfd-464d-4ae0-9d42-c76479f9bfc6	7	861	system	fingerprint_key.make	fingerprint_key:1	success	1a3de193-3bea-4307-ab76-d1837eea3e1b	{"kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0"}		2027-01-04 18:23:50.82823+00	dc74fa71-0c21-4574-9aed-9149a17a4d3e
8bc02734-ad78-48b1-8f4a-391bf31a5ee9	9	866	user:cbeb07da-276f-4fe2-a157-18476954bf38	auth.login	user:cbeb07da-276f-4fe2-a157-18476954bf38	success	e632a473-1416-4833-9158-b16e95415a58	{"email": "admin@example.org", "address": "127.0.0.1"}	e632a473141648339158b16e95415a58	2027-01-04 18:23:51.531305+00	58c6d3e0-0b35-4848-a763-63c96f35f57a
db8e7081-0329-4ed8-a55a-a945c864317f	10	871	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	auth.login	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	success	0a83e28e-30ed-4732-bd5a-aaabbcba4d3e	{"email": "approver@example.org", "address": "127.0.0.1"}	0a83e28e30ed4732bd5aaaabbcba4d3e	2027-01-04 18:23:51.978637+00	6741bcba-6619-4c0f-8feb-c3c36b6179d3
71fc8d68-08af-4e92-b0c8-967cf57d281d	11	875	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	auth.login	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	success	6789106f-2cb2-49cc-bf88-bb6e04596296	{"email": "developer@example.org", "address": "127.0.0.1"}	6789106f2cb249ccbf88bb6e04596296	2027-01-04 18:23:52.401746+00	39bde7f3-318b-44c2-8c6b-6f24a5aa6e56
877c1193-302a-47eb-9938-1cc4480617ce	12	878	user:cbeb07da-276f-4fe2-a157-18476954bf38	workflow.update	workflow:5b000000-0000-4000-8000-000000000011	success	5c8402dd-9d19-4501-9b0d-b531b6248353	{"name": "standard", "after": {"notification_channels": ["email:approvers", "email:requester"]}, "before": {"notification_channels": []}, "notification_channels_changed": true}	5c8402dd9d1945019b0db531b6248353	2027-01-04 18:23:52.469192+00	6cf2675c-6a2c-4bf8-80ef-215c2a4a6089
822c2016-22cb-42f4-9bff-109421fcc65a	13	879	user:cbeb07da-276f-4fe2-a157-18476954bf38	agent.mint	agent:ff7b9c69-2fdc-44a1-a252-e917884d28e9	success	cad0715c-4cd9-4599-b6e4-21faef1b2fd9	{"name": "file", "scope": {"provider_type": "file"}}	cad0715c4cd94599b6e421faef1b2fd9	2027-01-04 18:23:52.480121+00	7efce04d-ca00-4203-bd79-71b6f794d438
47eb5b23-b1a2-4544-b87b-8e13e068f543	14	882	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:b730263e-66a9-4dda-8a08-6cfe0ac9f3be	success	b730263e-66a9-4dda-8a08-6cfe0ac9f3be	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "pending", "min_approvers": 1, "target_secret_ref": "pending", "target_provider_type": "file"}	6bfeb0a4f284409abcceb81c588ffa68	2027-01-04 18:23:52.532282+00	42255094-b22c-4f7b-83fe-97b11596a38f
d5f888a9-d5ed-4ee8-9d68-5ad7934c002b	15	882	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	wrap.create	wrap:24280110-e5b1-4e5a-9040-bc226445a5ee	success	b730263e-66a9-4dda-8a08-6cfe0ac9f3be	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	6bfeb0a4f284409abcceb81c588ffa68	2027-01-04 18:23:52.532333+00	42255094-b22c-4f7b-83fe-97b11596a38f
96a78e7d-00fa-4a31-b72b-1f047c5bb6ef	16	883	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:17995616-8fdb-49ca-a2f1-35b54ae0ab2f	success	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	{"key_count": 2, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "approved", "min_approvers": 1, "target_secret_ref": "approved", "target_provider_type": "file"}	d482e412b1f740b7b8b946491ecff998	2027-01-04 18:23:52.556991+00	1d16202f-312f-42e4-b836-fc2070115d8c
34511846-d2ea-498a-92ac-1e013d996894	17	883	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	wrap.create	wrap:351c2ebf-aab7-40c2-9071-06b4cf08ff29	success	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	d482e412b1f740b7b8b946491ecff998	2027-01-04 18:23:52.557036+00	1d16202f-312f-42e4-b836-fc2070115d8c
d407db80-daa1-4b4d-863d-2c8e931261ef	18	887	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	request.approve	request:17995616-8fdb-49ca-a2f1-35b54ae0ab2f	success	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0", "effective_ref": "approved", "became_approved": true, "target_secret_ref": "approved", "target_provider_type": "file"}	968fbff7919d467ebc2ed75ffcf7217b	2027-01-04 18:23:52.604641+00	8eb437ec-d11d-49ec-9b77-cde861d1288f
2ebc8770-8a14-4870-816d-82b2fa675f7f	19	887	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	job.enqueue	job:ec06e48f-b750-47ed-a0d9-0abf6e0adac0	success	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	{"job_type": "patch"}	968fbff7919d467ebc2ed75ffcf7217b	2027-01-04 18:23:52.604688+00	8eb437ec-d11d-49ec-9b77-cde861d1288f
7b94423e-a74f-4e0c-afdd-2441e7247cb4	20	888	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:561fe672-09ec-43d2-856a-1fd2780c708d	success	561fe672-09ec-43d2-856a-1fd2780c708d	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "removed_keys": ["OLD"], "request_type": "patch", "effective_ref": "removal", "min_approvers": 1, "target_secret_ref": "removal", "target_provider_type": "file"}	744345b0bb3f4cafb0652ce413b23255	2027-01-04 18:23:52.637383+00	420b9600-2644-4334-913c-ae94ef0f7161
1a4a6e7e-99ab-4263-b7cb-c95b68292ac9	21	890	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	request.approve	request:561fe672-09ec-43d2-856a-1fd2780c708d	success	561fe672-09ec-43d2-856a-1fd2780c708d	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0", "effective_ref": "removal", "became_approved": true, "target_secret_ref": "removal", "target_provider_type": "file"}	cff0237c5c694816bf5a62dbb054319f	2027-01-04 18:23:52.649473+00	4fe2d32e-ca43-4528-b10d-837f443b61be
d792c5fe-3780-466f-84ca-53177de1ed07	22	890	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	job.enqueue	job:18859703-a1b3-484e-94c2-d0fb4eba9c36	success	561fe672-09ec-43d2-856a-1fd2780c708d	{"job_type": "patch"}	cff0237c5c694816bf5a62dbb054319f	2027-01-04 18:23:52.649515+00	4fe2d32e-ca43-4528-b10d-837f443b61be
46a5f830-d1e5-49be-ae09-219f17c0deda	23	893	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	success	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	{"key_count": 1, "not_before": "2027-01-04T19:53:52Z", "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "scheduled", "min_approvers": 1, "target_secret_ref": "scheduled", "target_provider_type": "file"}	05e77fdc9cc54e859768a002b793ca71	2027-01-04 18:23:52.663978+00	8e5fea04-5b0d-42bd-9542-a225c39b9e63
3e112f82-7c74-49c7-bd3a-e1e61e4684d9	24	893	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	wrap.create	wrap:f55571ed-770d-4956-ae2d-4582739d2279	success	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	05e77fdc9cc54e859768a002b793ca71	2027-01-04 18:23:52.664019+00	8e5fea04-5b0d-42bd-9542-a225c39b9e63
3d5bc97b-6cb9-43eb-a77c-5d304500aa67	25	894	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	request.approve	request:80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	success	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0", "effective_ref": "scheduled", "became_approved": true, "target_secret_ref": "scheduled", "target_provider_type": "file"}	953e89b08e5e49eeb0c299598f528e4e	2027-01-04 18:23:52.679378+00	dc81bca8-bee0-4ff8-ae3d-e7a77678f65c
9faa5787-d76a-4ced-a418-2c0484d142fe	26	894	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	job.enqueue	job:498f71da-6202-48b6-a3fe-12086da61b99	success	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	{"job_type": "patch"}	953e89b08e5e49eeb0c299598f528e4e	2027-01-04 18:23:52.679419+00	dc81bca8-bee0-4ff8-ae3d-e7a77678f65c
0d480aff-458f-43e2-937f-490b8e940db1	27	896	user:cbeb07da-276f-4fe2-a157-18476954bf38	agent.mint	agent:7bd581ad-5571-453e-9de8-4fe84382c50e	success	37a6da71-afb8-406d-8eb1-54d91d90ba03	{"name": "vault", "scope": {"provider_type": "vault"}}	37a6da71afb8406d8eb154d91d90ba03	2027-01-04 18:23:52.686445+00	3d0c097b-0ce3-4f6e-9176-da4b919306c8
4580a50f-d4e9-4aa2-8459-6798a8a3a4ea	28	899	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:ee239042-a4df-432e-a0c0-7fd15fb1a992	success	ee239042-a4df-432e-a0c0-7fd15fb1a992	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "undone", "min_approvers": 1, "target_secret_ref": "undone", "target_provider_type": "vault"}	eef3cfdc600b4ee78597e5e9b7c8281d	2027-01-04 18:23:52.703017+00	c8f7cdda-8780-4844-9a1c-756fc0bd7159
2bd542f6-e55f-457d-be55-d93b54ddfe6c	29	900	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	request.approve	request:ee239042-a4df-432e-a0c0-7fd15fb1a992	success	ee239042-a4df-432e-a0c0-7fd15fb1a992	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0", "effective_ref": "undone", "became_approved": true, "target_secret_ref": "undone", "target_provider_type": "vault"}	181f02a4c5ff43478acebebb6b222e9d	2027-01-04 18:23:52.712492+00	a04007b6-8c00-4102-b995-a0de7110a583
8e09a7aa-f909-44f0-9358-f0fefb6efbe0	30	900	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	job.enqueue	job:729eed7d-0926-4744-8d2c-ad7c8818aa35	success	ee239042-a4df-432e-a0c0-7fd15fb1a992	{"job_type": "patch"}	181f02a4c5ff43478acebebb6b222e9d	2027-01-04 18:23:52.712533+00	a04007b6-8c00-4102-b995-a0de7110a583
4b182499-bf91-4768-91dd-f975e3946fcc	31	902	agent:7bd581ad-5571-453e-9de8-4fe84382c50e	store.create	store:1fa345fd-319f-4709-af3c-e40f905c6cb3	success	1f08f871-7cd5-4edc-9498-1a96bfd6544f	{"name": "", "provider_type": "vault"}	1f08f8717cd54edc94981a96bfd6544f	2027-01-04 18:23:52.721+00	9a42f3e9-5b3c-4a6b-affb-df18a7072f5d
bb64c373-7263-47e3-914e-ed461ee30820	32	904	system	request.place	request:ee239042-a4df-432e-a0c0-7fd15fb1a992	success	ee239042-a4df-432e-a0c0-7fd15fb1a992	{"store_id": "1fa345fd-319f-4709-af3c-e40f905c6cb3"}	1f08f8717cd54edc94981a96bfd6544f	2027-01-04 18:23:52.730308+00	9a42f3e9-5b3c-4a6b-affb-df18a7072f5d
ac334598-1531-49cf-91bf-c681953e1348	33	907	agent:7bd581ad-5571-453e-9de8-4fe84382c50e	job.claim	job:729eed7d-0926-4744-8d2c-ad7c8818aa35	success	ee239042-a4df-432e-a0c0-7fd15fb1a992	{}	1f08f8717cd54edc94981a96bfd6544f	2027-01-04 18:23:52.742455+00	9a42f3e9-5b3c-4a6b-affb-df18a7072f5d
c6ef5752-8ed4-49d4-a335-08296b135683	34	908	agent:7bd581ad-5571-453e-9de8-4fe84382c50e	job.complete	job:729eed7d-0926-4744-8d2c-ad7c8818aa35	success	ee239042-a4df-432e-a0c0-7fd15fb1a992	{"job_status": "succeeded", "version_after": "2", "version_before": "1"}	d5cc6e5e4e65428fb504ffa95198859c	2027-01-04 18:23:52.753225+00	7c1d78a1-54d1-48c6-a7e0-08d4a7d0056d
e78a17b9-2a10-4be2-ab29-56f37a23ebc0	35	908	system	request.transition	request:ee239042-a4df-432e-a0c0-7fd15fb1a992	success	ee239042-a4df-432e-a0c0-7fd15fb1a992	{"job_id": "729eed7d-0926-4744-8d2c-ad7c8818aa35", "target": "executed"}	d5cc6e5e4e65428fb504ffa95198859c	2027-01-04 18:23:52.753264+00	7c1d78a1-54d1-48c6-a7e0-08d4a7d0056d
cfa5acce-d1b3-42fc-b7f7-15058b64263e	36	911	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:7f6e6235-2143-48b8-b331-37ffd6a3d38d	success	7f6e6235-2143-48b8-b331-37ffd6a3d38d	{"store_id": "1fa345fd-319f-4709-af3c-e40f905c6cb3", "key_count": 1, "undoes_id": "ee239042-a4df-432e-a0c0-7fd15fb1a992", "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "undone", "min_approvers": 1, "target_secret_ref": "undone", "target_provider_type": "vault"}	095b554bb50e4f47a5cfaab14dba1be0	2027-01-04 18:23:52.786549+00	61456616-798f-4cfd-a695-b7be7b7aac3a
2a53eb06-ced2-458d-9586-f6cefe0d6505	37	912	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	request.approve	request:7f6e6235-2143-48b8-b331-37ffd6a3d38d	success	7f6e6235-2143-48b8-b331-37ffd6a3d38d	{"approves": 1, "required": 1, "store_id": "1fa345fd-319f-4709-af3c-e40f905c6cb3", "request_type": "patch", "requester_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0", "effective_ref": "undone", "became_approved": true, "target_secret_ref": "undone", "target_provider_type": "vault"}	1b1962f66cb147a185b888703df20fda	2027-01-04 18:23:52.804527+00	85d20c01-95a4-45cb-b5fb-69e6dc5924ca
63b8cd7a-9f46-43da-8e72-c2f5e985164a	38	912	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	job.enqueue	job:3a3230a9-19a6-4df3-9d71-3d9cd8613b86	success	7f6e6235-2143-48b8-b331-37ffd6a3d38d	{"job_type": "patch"}	1b1962f66cb147a185b888703df20fda	2027-01-04 18:23:52.804573+00	85d20c01-95a4-45cb-b5fb-69e6dc5924ca
1c5a4618-cd6e-4f21-a539-3e818596c99f	39	914	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	request.comment	request:b730263e-66a9-4dda-8a08-6cfe0ac9f3be	success	b730263e-66a9-4dda-8a08-6cfe0ac9f3be	{"comment_id": "4bc6294e-f2c0-411b-84aa-0da9282f687e"}	92a24b2f64204ae9bfabacee2c4af61d	2027-01-04 18:23:52.816209+00	85e35ac9-4d3f-437a-b0b6-c9c16d5c1f68
68dca3a0-d3ea-4d2c-b652-064163f3c77d	40	916	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:5f637918-2592-42eb-bb4b-92cff7324e80	success	5f637918-2592-42eb-bb4b-92cff7324e80	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "withdrawn", "min_approvers": 1, "target_secret_ref": "withdrawn", "target_provider_type": "file"}	1e0eec3eb37a41bfb43ff2a1c16c8d8e	2027-01-04 18:23:52.830216+00	72695425-3813-4797-a940-a0054ed4d9ef
956aafd8-f5d1-413d-8998-5b063ac44e03	41	916	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	wrap.create	wrap:02d7da29-0f01-48e3-9885-14a57d683196	success	5f637918-2592-42eb-bb4b-92cff7324e80	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	1e0eec3eb37a41bfb43ff2a1c16c8d8e	2027-01-04 18:23:52.830259+00	72695425-3813-4797-a940-a0054ed4d9ef
00c4c36f-c23b-4e5d-adb0-d4954861c7ec	42	918	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.cancel	request:5f637918-2592-42eb-bb4b-92cff7324e80	success	5f637918-2592-42eb-bb4b-92cff7324e80	{"request_type": "patch", "requester_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0", "effective_ref": "withdrawn", "shredded_wraps": 1, "target_secret_ref": "withdrawn", "target_provider_type": "file"}	e977950d4ed641f6abc5667eaf2cab85	2027-01-04 18:23:52.841394+00	03fb73d1-da75-4017-a136-8c0d474ee42b
312b19ef-3ea2-41ae-a55c-4ae4b3d75941	43	921	user:cbeb07da-276f-4fe2-a157-18476954bf38	user_role.grant	user_role:11568f86-3b91-4e23-a82f-c6aaa83346e0	success	e8eb17f2-f0f9-4bc1-8e47-e70f14e50b11	{"role": "auditor", "scope": {}, "ends_at": "2027-01-04T19:53:52Z", "role_id": "5b000000-0000-4000-8000-000000000004", "user_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0"}	e8eb17f2f0f94bc18e47e70f14e50b11	2027-01-04 18:23:52.94788+00	a317595c-d3ce-4faa-9985-56867d591b66
e6668b77-502d-4fe3-8e2f-79c959dfccc1	44	923	user:cbeb07da-276f-4fe2-a157-18476954bf38	agent.mint	agent:41c99c14-a846-4184-a79f-5b6acb9a5213	success	311da9be-b0a6-4dfa-9c2a-2ee81ba9b5a4	{"name": "aws-sm", "scope": {"provider_type": "aws-sm"}}	311da9beb0a64dfa9c2a2ee81ba9b5a4	2027-01-04 18:23:52.954002+00	c86f65ec-1cf7-4e53-85d3-60f0901868e0
5ff5518a-d392-4ea9-b2d4-7d1657361ab5	45	925	agent:41c99c14-a846-4184-a79f-5b6acb9a5213	store.create	store:70ee3c6f-072f-4510-b608-1f9238d270b8	success	2615c612-6691-4046-a3f3-13deede78963	{"name": "eu", "provider_type": "aws-sm"}	2615c61266914046a3f313deede78963	2027-01-04 18:23:52.968898+00	5f70abc1-0b60-4f6f-b520-fa16fbc4e580
c86eef7b-de55-4604-bdca-d14d2c943937	46	927	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:58d4eb72-7835-40d5-8f60-92ccf69e7159	success	58d4eb72-7835-40d5-8f60-92ccf69e7159	{"store_id": "70ee3c6f-072f-4510-b608-1f9238d270b8", "key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "cluster_name": "eu", "request_type": "patch", "effective_ref": "shop/db", "min_approvers": 1, "target_secret_ref": "shop/db", "target_provider_type": "aws-sm"}	7be07bafe99f44e790ff2d4522a02919	2027-01-04 18:23:52.984037+00	849775ff-a9cc-49a5-91d8-a2def62b1b7a
71c522d7-4a56-45ed-8a37-6a9d99b471ed	47	927	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	wrap.create	wrap:ec299180-4fe2-48db-8388-01fdb0ddcf82	success	58d4eb72-7835-40d5-8f60-92ccf69e7159	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	7be07bafe99f44e790ff2d4522a02919	2027-01-04 18:23:52.984115+00	849775ff-a9cc-49a5-91d8-a2def62b1b7a
9e688086-de29-4110-8436-7f74b0c51c72	50	932	user:cbeb07da-276f-4fe2-a157-18476954bf38	user_role.grant	user_role:3e5d590e-3950-446d-ae18-6964850b9679	success	5a40ffd1-f5bd-44dc-b9bb-e8466ecc3406	{"role": "developer", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000003", "user_id": "e1b44a52-5d78-4230-9c53-e75445ca686f"}	5a40ffd1f5bd44dcb9bbe8466ecc3406	2027-01-04 18:23:53.244846+00	b5be98b7-8a5c-45da-b600-117e3affeb82
1bbb55f4-95c7-4521-8489-101aba1494c9	51	935	user:cbeb07da-276f-4fe2-a157-18476954bf38	trust.create	trust:4c1345d7-01b0-48a1-8dc4-9ca2bb3056bb	success	f7cbca96-58f0-48dd-b233-83c95f278dcf	{"name": "deploy", "claims": {"ref": ["refs/heads/main"], "repository_id": ["456789"]}, "issuer": "https://token.actions.githubusercontent.com", "user_id": "e1b44a52-5d78-4230-9c53-e75445ca686f", "permissions": ["agent.list", "secret.list", "secret.request"], "has_own_keys": false}	f7cbca9658f048ddb23383c95f278dcf	2027-01-04 18:23:53.271042+00	405238e3-2be7-452c-8737-07143d01f689
3ce8541c-24a9-42bb-82b2-c167081d3d34	52	937	user:cbeb07da-276f-4fe2-a157-18476954bf38	user.create	user:91d1d89c-b639-4d98-8de2-0fb7e7acb5af	success	87292148-5b2f-40d2-9b79-4b29d9b8199d	{"kind": "person", "cause": "invitation", "email": "new@example.org"}	872921485b2f40d29b794b29d9b8199d	2027-01-04 18:23:53.306527+00	1fdf6c4c-adcf-4388-9707-5011a4f3c518
e18af3e4-e416-4e86-a687-54062fa3d552	53	937	user:cbeb07da-276f-4fe2-a157-18476954bf38	user.invite	user:91d1d89c-b639-4d98-8de2-0fb7e7acb5af	success	87292148-5b2f-40d2-9b79-4b29d9b8199d	{"email": "new@example.org", "by_mail": false, "renewed": false}	872921485b2f40d29b794b29d9b8199d	2027-01-04 18:23:53.306577+00	1fdf6c4c-adcf-4388-9707-5011a4f3c518
fb81c658-7678-41a8-933d-b2413290b01b	54	939	user:cbeb07da-276f-4fe2-a157-18476954bf38	project.create	project:5fee2cfc-f4e6-4921-b072-ce942a3eee38	success	f9a8ab5b-cf22-472c-bbaa-e03b26c0c405	{"name": "shop", "after": {"name": "shop", "status": "active", "owner_team_id": ""}, "before": {}}	f9a8ab5bcf22472cbbaae03b26c0c405	2027-01-04 18:23:53.355287+00	1f87ee36-21ea-4ccf-80ea-62747f2d6e6c
d4876eb1-4427-40f2-b1d4-4ea7cefbc7a0	55	939	user:cbeb07da-276f-4fe2-a157-18476954bf38	environment.create	environment:bc1d87dd-6bd7-4d44-b7a5-160948374d4f	success	f9a8ab5b-cf22-472c-bbaa-e03b26c0c405	{"name": "prod", "after": {"name": "prod", "type": "other", "targets": [], "project_id": "5fee2cfc-f4e6-4921-b072-ce942a3eee38"}, "before": {}}	f9a8ab5bcf22472cbbaae03b26c0c405	2027-01-04 18:23:53.357928+00	1f87ee36-21ea-4ccf-80ea-62747f2d6e6c
18e08534-8612-4d05-bbd0-fc7aa8c33861	56	939	user:cbeb07da-276f-4fe2-a157-18476954bf38	environment.update	environment:bc1d87dd-6bd7-4d44-b7a5-160948374d4f	success	f9a8ab5b-cf22-472c-bbaa-e03b26c0c405	{"name": "prod", "after": {"watch": {"max_age_seconds": 0, "outside_changes": true}}, "before": {}}	f9a8ab5bcf22472cbbaae03b26c0c405	2027-01-04 18:23:53.379366+00	1f87ee36-21ea-4ccf-80ea-62747f2d6e6c
c1be7391-a5e5-4f35-888b-2ed8fc1354c4	57	939	user:cbeb07da-276f-4fe2-a157-18476954bf38	environment.update	environment:bc1d87dd-6bd7-4d44-b7a5-160948374d4f	success	f9a8ab5b-cf22-472c-bbaa-e03b26c0c405	{"name": "prod", "after": {"targets": [{"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}]}, "before": {"targets": []}}	f9a8ab5bcf22472cbbaae03b26c0c405	2027-01-04 18:23:53.389946+00	1f87ee36-21ea-4ccf-80ea-62747f2d6e6c
896fb7fa-7635-4ae3-8f89-02c193142fd9	58	939	user:cbeb07da-276f-4fe2-a157-18476954bf38	role.create	role:ad5e5ac2-0f13-4887-b0f0-67f9c0d27ef8	success	f9a8ab5b-cf22-472c-bbaa-e03b26c0c405	{"name": "eu:shop/prod approvers", "permissions": ["secret.approve", "secret.list"]}	f9a8ab5bcf22472cbbaae03b26c0c405	2027-01-04 18:23:53.433086+00	1f87ee36-21ea-4ccf-80ea-62747f2d6e6c
f2661be9-8857-420a-82fd-6e71a0dcad6d	59	939	user:cbeb07da-276f-4fe2-a157-18476954bf38	workflow.create	workflow:8ee1ca76-42f6-4caf-b7b4-5acd4d6e4ff8	success	f9a8ab5b-cf22-472c-bbaa-e03b26c0c405	{"name": "eu:shop/prod", "after": {"name": "eu:shop/prod", "enabled": true, "is_default": false, "description": "Protects the folder eu:shop/prod/", "min_approvers": 1, "approver_role_id": "ad5e5ac2-0f13-4887-b0f0-67f9c0d27ef8", "max_access_seconds": 0, "allow_self_approval": false, "fresh_login_seconds": 0, "request_ttl_seconds": 1209600, "remind_after_seconds": 0, "notification_channels": ["email:approvers", "email:requester"], "require_justification": true, "wrap_ttl_claimed_seconds": 300, "wrap_ttl_created_seconds": 604800, "wrap_ttl_approved_seconds": 3600}, "before": {}}	f9a8ab5bcf22472cbbaae03b26c0c405	2027-01-04 18:23:53.436187+00	1f87ee36-21ea-4ccf-80ea-62747f2d6e6c
0f34867f-4481-45e3-a950-8418dfa2dee3	60	939	user:cbeb07da-276f-4fe2-a157-18476954bf38	policy.create	policy:b61ecc24-a308-4c38-8fec-51fb82fbf624	success	f9a8ab5b-cf22-472c-bbaa-e03b26c0c405	{"name": "eu:shop/prod", "after": {"name": "eu:shop/prod", "enabled": true, "priority": 1010, "selector": {"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}, "workflow_id": "8ee1ca76-42f6-4caf-b7b4-5acd4d6e4ff8"}, "before": {}}	f9a8ab5bcf22472cbbaae03b26c0c405	2027-01-04 18:23:53.444321+00	1f87ee36-21ea-4ccf-80ea-62747f2d6e6c
4695f8f2-4724-42ac-96a6-c38c99b9746d	61	939	user:cbeb07da-276f-4fe2-a157-18476954bf38	user_role.grant	user_role:b6bad14c-98b9-4d56-b6d4-67467c719f51	success	f9a8ab5b-cf22-472c-bbaa-e03b26c0c405	{"role": "eu:shop/prod approvers", "scope": {"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}, "role_id": "ad5e5ac2-0f13-4887-b0f0-67f9c0d27ef8", "user_id": "00b2be59-6c62-4647-b9f0-7b13fc1ecb2a"}	f9a8ab5bcf22472cbbaae03b26c0c405	2027-01-04 18:23:53.478298+00	1f87ee36-21ea-4ccf-80ea-62747f2d6e6c
6c7cd86d-5a05-4dda-947e-c9128edee506	62	939	user:cbeb07da-276f-4fe2-a157-18476954bf38	protection.set	policy:b61ecc24-a308-4c38-8fec-51fb82fbf624	success	f9a8ab5b-cf22-472c-bbaa-e03b26c0c405	{"anyway": true, "folder": "eu:shop/prod/", "weaken": false}	f9a8ab5bcf22472cbbaae03b26c0c405	2027-01-04 18:23:53.560832+00	1f87ee36-21ea-4ccf-80ea-62747f2d6e6c
60b33ebb-0f84-43aa-8d87-1a71366bdd03	63	942	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:2e17331d-055a-4dd7-b110-706d1ad87b43	success	2e17331d-055a-4dd7-b110-706d1ad87b43	{"store_id": "70ee3c6f-072f-4510-b608-1f9238d270b8", "key_count": 1, "workflow_id": "8ee1ca76-42f6-4caf-b7b4-5acd4d6e4ff8", "cluster_name": "eu", "request_type": "patch", "effective_ref": "shop/prod/db", "min_approvers": 1, "environment_type": "other", "target_secret_ref": "shop/prod/db", "target_provider_type": "aws-sm"}	231fc3c1447f4ff98391008a308f9f6d	2027-01-04 18:23:53.595368+00	8cb50e4e-a6d4-48ec-9b59-57c058db839f
7b8ddc75-0d9e-402d-b151-0ddd9967efe2	64	942	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	wrap.create	wrap:bffd21bb-dd94-4f88-b653-d5ccceb9deb1	success	2e17331d-055a-4dd7-b110-706d1ad87b43	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	231fc3c1447f4ff98391008a308f9f6d	2027-01-04 18:23:53.595417+00	8cb50e4e-a6d4-48ec-9b59-57c058db839f
87fcbbad-8c52-4484-adf5-586c9cb6b2d9	65	944	user:cbeb07da-276f-4fe2-a157-18476954bf38	store.rename	store:70ee3c6f-072f-4510-b608-1f9238d270b8	success	52377a8d-a900-4937-b1a0-d88f46229c13	{"name": "europe", "previous_name": "eu", "provider_type": "aws-sm"}	52377a8da9004937b1a0d88f46229c13	2027-01-04 18:23:53.891542+00	038fffdc-ed2a-49bd-ab14-e2e57e30afdf
c8b04db2-82c9-4997-9f24-bef16d06d247	48	929	user:cbeb07da-276f-4fe2-a157-18476954bf38	user.create	user:e1b44a52-5d78-4230-9c53-e75445ca686f	success	40be35a7-f499-458b-aefb-7bfb15b79b24	{"kind": "service", "email": "ci@example.org"}	40be35a7f499458baefb7bfb15b79b24	2027-01-04 18:23:52.998115+00	3db14483-890a-4f40-a357-01fd0d8f4e96
29dd2b40-9e7f-42ab-8db9-e2b0e8d10563	49	931	system	job.enqueue	job:e620276c-c9de-4003-8d51-8d7e55e4c060	success	e620276c-c9de-4003-8d51-8d7e55e4c060	{"job_type": "discover", "discover_target": "store:70ee3c6f-072f-4510-b608-1f9238d270b8"}		2027-01-04 18:23:53.224113+00	11344dfe-4632-4f5f-91e6-dce23eee66f2
1dd0c58c-b1c3-4160-8688-3ebdfcbab522	67	948	system	request.place	request:b730263e-66a9-4dda-8a08-6cfe0ac9f3be	success	b730263e-66a9-4dda-8a08-6cfe0ac9f3be	{"store_id": "01715444-0e01-42af-bc83-718b4df57055"}		2027-01-04 18:23:54.918645+00	9c23d5ae-d4a6-4df6-98b6-24b76acea194
bc92013a-c6c2-4329-b71d-ec2f9bd76f83	68	949	system	request.place	request:17995616-8fdb-49ca-a2f1-35b54ae0ab2f	success	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	{"store_id": "01715444-0e01-42af-bc83-718b4df57055"}		2027-01-04 18:23:54.929867+00	9c23d5ae-d4a6-4df6-98b6-24b76acea194
652beb30-5062-46ce-90ae-182c38173b12	69	950	system	request.place	request:561fe672-09ec-43d2-856a-1fd2780c708d	success	561fe672-09ec-43d2-856a-1fd2780c708d	{"store_id": "01715444-0e01-42af-bc83-718b4df57055"}		2027-01-04 18:23:54.943918+00	9c23d5ae-d4a6-4df6-98b6-24b76acea194
bcc7da0f-0586-4100-b9f8-5ac0be815aba	70	952	system	request.place	request:80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	success	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	{"store_id": "01715444-0e01-42af-bc83-718b4df57055"}		2027-01-04 18:23:54.956998+00	9c23d5ae-d4a6-4df6-98b6-24b76acea194
90ff9614-c641-43de-a38f-a861a0a264d8	66	946	agent:ff7b9c69-2fdc-44a1-a252-e917884d28e9	store.create	store:01715444-0e01-42af-bc83-718b4df57055	success	d34d15ce-b608-4d0f-953d-9a20d93fcc94	{"name": "", "provider_type": "file"}	d34d15ceb6084d0f953d9a20d93fcc94	2027-01-04 18:23:53.909134+00	050dd953-443b-447e-8d93-2881b599a971
7db78f8a-6fad-4866-959c-1ed0759948c2	71	955	user:cbeb07da-276f-4fe2-a157-18476954bf38	agent.mint	agent:495e80c1-91b9-4a30-a66f-a1c36b7e2540	success	fc4e99ad-88c3-4e2c-8eb7-840c95f5d560	{"name": "azure-kv", "scope": {"provider_type": "azure-kv"}}	fc4e99ad88c34e2c8eb7840c95f5d560	2027-01-04 18:23:55.003351+00	e77d25c2-729c-465a-8f96-197f92d09b92
c7e007dd-c9cd-4133-af44-5b1e1874848a	72	956	agent:495e80c1-91b9-4a30-a66f-a1c36b7e2540	store.create	store:ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	success	118bf06e-5b34-43f1-8bd7-0ad438b4b154	{"name": "", "provider_type": "azure-kv"}	118bf06e5b3443f18bd70ad438b4b154	2027-01-04 18:23:55.015939+00	a951c2c2-260a-45aa-ab13-e42f3071cb0a
a5b5111e-7e8e-488d-a916-ed10ed5aa1de	73	958	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:8c87b62c-48da-4806-9bce-80278bc3abc2	success	8c87b62c-48da-4806-9bce-80278bc3abc2	{"store_id": "ad5c9cbb-aed8-4792-8b02-5353fcc67cf2", "key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "deleted", "min_approvers": 1, "target_secret_ref": "deleted", "target_provider_type": "azure-kv"}	f5e92dd2013a43ed91b574e534ace48a	2027-01-04 18:23:55.028442+00	e2098b22-7770-4f70-9ee7-78729c371c22
ccfd140d-dc33-4663-9406-144ba96637d9	74	961	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	request.approve	request:8c87b62c-48da-4806-9bce-80278bc3abc2	success	8c87b62c-48da-4806-9bce-80278bc3abc2	{"approves": 1, "required": 1, "store_id": "ad5c9cbb-aed8-4792-8b02-5353fcc67cf2", "request_type": "patch", "requester_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0", "effective_ref": "deleted", "became_approved": true, "target_secret_ref": "deleted", "target_provider_type": "azure-kv"}	98f8e6e00baf44afae96b9d1a287da9b	2027-01-04 18:23:55.041435+00	0b0a039a-ecff-417a-866f-f8bd89f2f913
857d4c44-7efa-4cdb-b0c8-34715b43b5f6	75	961	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	job.enqueue	job:97d8bf66-8cc6-40bd-9326-b073641c9607	success	8c87b62c-48da-4806-9bce-80278bc3abc2	{"job_type": "patch"}	98f8e6e00baf44afae96b9d1a287da9b	2027-01-04 18:23:55.041475+00	0b0a039a-ecff-417a-866f-f8bd89f2f913
a90e7f48-90aa-405b-ac26-2f117c3b5e24	76	963	agent:495e80c1-91b9-4a30-a66f-a1c36b7e2540	job.claim	job:97d8bf66-8cc6-40bd-9326-b073641c9607	success	8c87b62c-48da-4806-9bce-80278bc3abc2	{}	e76dd629d7134bd686ca821c0c0b7598	2027-01-04 18:23:55.058601+00	6d58e552-0014-4cc3-9459-7181bb937e0a
abd08d6d-2aa2-47b8-9cfa-052caf29c9b7	77	964	agent:495e80c1-91b9-4a30-a66f-a1c36b7e2540	job.complete	job:97d8bf66-8cc6-40bd-9326-b073641c9607	success	8c87b62c-48da-4806-9bce-80278bc3abc2	{"job_status": "succeeded", "version_after": "a1"}	28d19d31d047423f8ab7bc976b8d856f	2027-01-04 18:23:55.067404+00	85b1ef84-f626-4cb4-8b6b-180d86397144
f85f3dbc-6cbc-4d3d-bcb6-893178aa0662	78	964	system	request.transition	request:8c87b62c-48da-4806-9bce-80278bc3abc2	success	8c87b62c-48da-4806-9bce-80278bc3abc2	{"job_id": "97d8bf66-8cc6-40bd-9326-b073641c9607", "target": "executed"}	28d19d31d047423f8ab7bc976b8d856f	2027-01-04 18:23:55.067444+00	85b1ef84-f626-4cb4-8b6b-180d86397144
c0fa2aee-7d63-48c7-9cb0-52162321e509	79	967	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	success	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	{"store_id": "ad5c9cbb-aed8-4792-8b02-5353fcc67cf2", "key_count": 0, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "deleted", "min_approvers": 1, "deletes_secret": true, "target_version": "a1", "target_secret_ref": "deleted", "target_provider_type": "azure-kv"}	3f6827f25c574c558760d865822f5743	2027-01-04 18:23:55.083342+00	30b65307-426e-459b-8792-ffb239e6a67e
74827f4f-1fbe-4bfb-aa2e-76e4118246f1	80	968	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:359dcebf-ab69-42c0-933c-da71fcf42df2	success	359dcebf-ab69-42c0-933c-da71fcf42df2	{"store_id": "ad5c9cbb-aed8-4792-8b02-5353fcc67cf2", "key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "retired", "min_approvers": 1, "target_secret_ref": "retired", "target_provider_type": "azure-kv"}	5b3705926df44ecbb49e5ab380a580ab	2027-01-04 18:23:55.097815+00	3fd9fe7c-5207-4025-ab2d-cc0eaa142c3d
83e8b9e4-4454-45c3-ba3f-4ff48156aa95	81	970	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	request.approve	request:359dcebf-ab69-42c0-933c-da71fcf42df2	success	359dcebf-ab69-42c0-933c-da71fcf42df2	{"approves": 1, "required": 1, "store_id": "ad5c9cbb-aed8-4792-8b02-5353fcc67cf2", "request_type": "patch", "requester_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0", "effective_ref": "retired", "became_approved": true, "target_secret_ref": "retired", "target_provider_type": "azure-kv"}	e415ee3fe428432187ab4b7560a36cf3	2027-01-04 18:23:55.106079+00	a91b21df-588d-48b2-bac8-8f62c5438904
19e862f8-79ec-480b-b981-cc61cf32da7b	82	970	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	job.enqueue	job:837061c9-4a34-49bb-b65d-a65126e7b9c1	success	359dcebf-ab69-42c0-933c-da71fcf42df2	{"job_type": "patch"}	e415ee3fe428432187ab4b7560a36cf3	2027-01-04 18:23:55.106117+00	a91b21df-588d-48b2-bac8-8f62c5438904
d03b1c0c-1210-4f3d-842d-6364222bddf8	83	973	agent:495e80c1-91b9-4a30-a66f-a1c36b7e2540	job.claim	job:837061c9-4a34-49bb-b65d-a65126e7b9c1	success	359dcebf-ab69-42c0-933c-da71fcf42df2	{}	998ea70a58d443589f3836adae00ddd4	2027-01-04 18:23:55.124945+00	7f5ce77c-2b69-4ca1-bb32-ca0877b2fdba
9d0e4a55-d44e-42f9-b758-1da8ef4cc7d8	84	975	agent:495e80c1-91b9-4a30-a66f-a1c36b7e2540	job.complete	job:837061c9-4a34-49bb-b65d-a65126e7b9c1	success	359dcebf-ab69-42c0-933c-da71fcf42df2	{"job_status": "succeeded", "version_after": "a1"}	7f189db3436546b680deff1c9d7f4b77	2027-01-04 18:23:55.136757+00	7e3a4f21-67ce-457e-a060-2cc2a8a9aa1f
74a1fad8-aa20-4d73-b917-0e12e9194c0f	85	975	system	request.transition	request:359dcebf-ab69-42c0-933c-da71fcf42df2	success	359dcebf-ab69-42c0-933c-da71fcf42df2	{"job_id": "837061c9-4a34-49bb-b65d-a65126e7b9c1", "target": "executed"}	7f189db3436546b680deff1c9d7f4b77	2027-01-04 18:23:55.136814+00	7e3a4f21-67ce-457e-a060-2cc2a8a9aa1f
438855da-0d00-4861-bc45-a6168c154045	86	977	user:3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	request.submit	request:80db2f2e-b4b8-446c-8220-414af05ec18b	success	80db2f2e-b4b8-446c-8220-414af05ec18b	{"store_id": "ad5c9cbb-aed8-4792-8b02-5353fcc67cf2", "key_count": 0, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "retired", "min_approvers": 1, "deletes_secret": true, "target_version": "a1", "target_secret_ref": "retired", "target_provider_type": "azure-kv"}	f870fc12404f4ec29d4cb8154759cab1	2027-01-04 18:23:55.171377+00	03778663-052a-4597-82d0-964928ed1287
b387d937-bf25-4d28-a48b-5685da3e558a	87	979	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	request.approve	request:ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	success	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	{"approves": 1, "required": 1, "store_id": "ad5c9cbb-aed8-4792-8b02-5353fcc67cf2", "request_type": "patch", "requester_id": "3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0", "effective_ref": "deleted", "deletes_secret": true, "became_approved": true, "target_secret_ref": "deleted", "target_provider_type": "azure-kv"}	0742c4ef6fef4dc8bd0589fedde64b9a	2027-01-04 18:23:55.189015+00	ec743dbf-380b-43ad-ae64-e419d2bfb529
eed8f334-3e30-4e3c-8559-a20bc967a402	88	979	user:00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	job.enqueue	job:b0ba5e23-c849-4e33-be6d-14ec607630ae	success	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	{"job_type": "patch", "deletes_secret": true}	0742c4ef6fef4dc8bd0589fedde64b9a	2027-01-04 18:23:55.189065+00	ec743dbf-380b-43ad-ae64-e419d2bfb529
e85b07ea-849b-4ca3-8f90-e33f5dcf5cb3	89	981	agent:495e80c1-91b9-4a30-a66f-a1c36b7e2540	job.claim	job:b0ba5e23-c849-4e33-be6d-14ec607630ae	success	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	{"deletes_secret": true}	e998ba34bd0d40caaf439e0a696cad56	2027-01-04 18:23:55.200207+00	c5c36804-ca88-400b-9b66-2947afa45915
f8910137-28fc-46e8-8070-d2fd279ddcec	90	982	agent:495e80c1-91b9-4a30-a66f-a1c36b7e2540	job.complete	job:b0ba5e23-c849-4e33-be6d-14ec607630ae	success	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	{"job_status": "succeeded", "deletes_secret": true, "version_before": "a1"}	7dfde184ec764c6d94d5eef4fd8b51ab	2027-01-04 18:23:55.211335+00	92520774-9593-4f5c-823e-8d8467010f9d
3fc5c3f7-633f-4e92-a4fd-1e49bb7401c4	91	982	system	request.transition	request:ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	success	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	{"job_id": "b0ba5e23-c849-4e33-be6d-14ec607630ae", "target": "executed", "deletes_secret": true}	7dfde184ec764c6d94d5eef4fd8b51ab	2027-01-04 18:23:55.211381+00	92520774-9593-4f5c-823e-8d8467010f9d
aa9e3ab6-960c-4a24-8e0c-3ec836d93ec3	92	985	user:cbeb07da-276f-4fe2-a157-18476954bf38	scim_token.create	scim_token:46321667-f3b3-4355-82d9-d83190537937	success	0a0e7534-dd5c-45b6-8403-47edbec7ac63	{"name": "provider"}	0a0e7534dd5c45b6840347edbec7ac63	2027-01-04 18:23:55.389669+00	81deb794-be43-4675-aa41-60b5c0c009d8
128277e8-c246-4518-ad22-794a4043c5eb	93	987	user:cbeb07da-276f-4fe2-a157-18476954bf38	group_role.create	group_role:d38d595a-03d2-4d48-9048-6236898b8ed8	success	b213653b-a32e-493d-875e-21cc8be21a4f	{"scope": {}, "role_id": "5b000000-0000-4000-8000-000000000004", "group_name": "audit"}	b213653ba32e493d875e21cc8be21a4f	2027-01-04 18:23:55.545435+00	51ad0859-ab00-45da-a1f8-fa900c1b3255
5b0416fd-c1b0-4852-8859-494d6e899138	94	990	scim_token:46321667-f3b3-4355-82d9-d83190537937	user.create	user:8ff5311c-b63a-4ddb-9de4-4980fb55f5a2	success	2e748a92-637b-4416-ab31-82e33838ea6c	{"kind": "person", "cause": "SCIM", "email": "kim@example.org"}	2e748a92637b4416ab3182e33838ea6c	2027-01-04 18:23:55.553828+00	43be8f75-eee6-421d-a5ab-545211dc30fb
fa7193ac-6db7-45af-95c9-43ade9682d79	95	990	scim_token:46321667-f3b3-4355-82d9-d83190537937	user.provision	user:8ff5311c-b63a-4ddb-9de4-4980fb55f5a2	success	2e748a92-637b-4416-ab31-82e33838ea6c	{"after": {"email": "", "active": true, "user_name": "kim@example.org", "external_id": "", "display_name": ""}, "cause": "SCIM"}	2e748a92637b4416ab3182e33838ea6c	2027-01-04 18:23:55.55387+00	43be8f75-eee6-421d-a5ab-545211dc30fb
afde898b-ae46-4685-931f-f9f0aa789270	96	991	scim_token:46321667-f3b3-4355-82d9-d83190537937	scim_group.create	scim_group:219723da-7d8f-4e2c-bf5a-da55db2ec8fe	success	b97ddd22-b922-46db-894b-43e51918845c	{"name": "audit", "after": {"display_name": "audit"}, "cause": "SCIM", "before": {"display_name": ""}, "members_added": 1, "members_removed": 0}	b97ddd22b92246db894b43e51918845c	2027-01-04 18:23:55.571525+00	d0b753f6-bdb8-44e4-a540-7c870d1361d1
33231a0c-5f52-42fa-8488-1fdddcccfeb7	97	991	scim_token:46321667-f3b3-4355-82d9-d83190537937	user_role.grant	user_role:e514edc3-b426-48d8-b217-000f4f832b08	success	b97ddd22-b922-46db-894b-43e51918845c	{"role": "auditor", "cause": "groups of SCIM", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000004", "user_id": "8ff5311c-b63a-4ddb-9de4-4980fb55f5a2"}	b97ddd22b92246db894b43e51918845c	2027-01-04 18:23:55.571571+00	d0b753f6-bdb8-44e4-a540-7c870d1361d1
\.
COPY public.call_rates (subject, replenished_at) FROM stdin;
\.
COPY public.database_users (id, request_id, access_id, claim_id, store_id, username, lease_id, issuer, created_at, ends_at, removal_started_at, failed_removals, removal_error, retry_at, found_by_claim, is_lease_lost, removed_at) FROM stdin;
\.
COPY public.discoveries (store_id, kv_mount, prefix, labels, not_listed, started_at, finished_at) FROM stdin;
\.
COPY public.emergencies (request_id, user_id, reason, created_at, reviewer_id, review_comment, reviewed_at) FROM stdin;
\.
COPY public.environment_targets (id, environment_id, provider_type, cluster_name, kv_mount, secret_ref_prefix) FROM stdin;
ea957c00-77a6-4ef2-b714-c84989ba4900	bc1d87dd-6bd7-4d44-b7a5-160948374d4f	aws-sm	eu	\N	shop/prod/
\.
COPY public.environment_watches (environment_id, max_age_seconds, outside_changes, notification_channels, created_at, told, told_at, is_by_protect) FROM stdin;
bc1d87dd-6bd7-4d44-b7a5-160948374d4f	0	t	[]	2027-01-04 18:23:53.313064+00	{}	-infinity	t
\.
COPY public.environments (id, project_id, name, type, revision, created_at, updated_at, looks_like_older) FROM stdin;
bc1d87dd-6bd7-4d44-b7a5-160948374d4f	5fee2cfc-f4e6-4921-b072-ce942a3eee38	prod	other	3	2027-01-04 18:23:53.313064+00	2027-01-04 18:23:53.313064+00	f
\.
COPY public.failed_attempts (subject, address, minute, attempts, action, resource) FROM stdin;
\.
COPY public.fingerprint_key_proofs (id, proof) FROM stdin;
1	\\xcd4092964eda81538aa6026877a7eb8e38c38eff4be338e237ce1cee662bfca1
\.
COPY public.fingerprint_keys (id, wrapped_key, kms_key_id, created_at, sealed_key, nonce) FROM stdin;
1	\\xa269adc29d53686b0df487dab6228810929693bd696659bdddc2a27f0bf91a7eea6d49702f6c60d9d8ecdadce7302ef92e74675ae5adaf2e1817fd81	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	2027-01-04 18:23:50.820279+00	\N	\N
\.
COPY public.gitops_app_mappings (id, argocd_endpoint_id, application_name, application_namespace, project_name, provider_type, secret_ref_prefix, cluster_name, project_id, environment, secret_mapping_id, provider_connection_id, enabled, deleted_at, created_at, updated_at) FROM stdin;
\.
COPY public.gitops_observations (id, request_id, argocd_endpoint_id, application_name, application_namespace, project_name, polling_state, observed_state, executed_at, baseline_revision, moved_on, stable_polls, evidence, claim_id, claimed_until, last_polled_at, polls_count, last_error, timeout_at, terminal_at, created_at, updated_at) FROM stdin;
\.
COPY public.gone_channels (channel, gone_at) FROM stdin;
\.
COPY public.group_roles (id, group_name, role_id, scope, created_by, created_at, scim_group_id) FROM stdin;
d38d595a-03d2-4d48-9048-6236898b8ed8	audit	5b000000-0000-4000-8000-000000000004	{}	user:cbeb07da-276f-4fe2-a157-18476954bf38	2027-01-04 18:23:55.526182+00	219723da-7d8f-4e2c-bf5a-da55db2ec8fe
\.
COPY public.idempotency_keys (identity, method, path, key, fingerprint, status, answer, resource_id, expires_at, entity_tag) FROM stdin;
\.
COPY public.invitations (id, email, user_id, inviter_id, token_hash, sealed_link, mail_id, created_at, expires_at, accepted_at) FROM stdin;
4e730495-9e0b-412f-bb7c-1237af49d06c	new@example.org	91d1d89c-b639-4d98-8de2-0fb7e7acb5af	cbeb07da-276f-4fe2-a157-18476954bf38	\\xf5f4207e7a20039a1b580fd4efc4dd33b8fe54915982710547651b0b58e9d1a3	\N	\N	2027-01-04 18:23:53.29322+00	2027-01-07 18:23:53.29322+00	\N
\.
COPY public.issued_deks (fingerprint, agent_id, expires_at, spent_at, kms_key_id, kms_mark) FROM stdin;
\.
COPY public.login_codes (code_hash, challenge, user_id, issuer, subject, expires_at, groups, proven_at, provider_session, external_id, refresh_token, has_groups_claim) FROM stdin;
\.
COPY public.login_counters (subject, failures, locked_until, last_attempt_at, place, counted_since, signed_in_at) FROM stdin;
\\x59ac5cfa919afb3af687189f23ae6543378383ddf68f021899c738fe3943758a	0	\N	2027-01-04 18:23:51.51586+00	127.0.0.1	2027-01-04 18:23:51.51586+00	2027-01-04 18:23:51.51586+00
\\x550d871e61c8b4f7b3693fc7e9b8b466c4cbf75ef7af973f7dd93d94502f62a3	0	\N	2027-01-04 18:23:51.95289+00	127.0.0.1	2027-01-04 18:23:51.95289+00	2027-01-04 18:23:51.95289+00
\\xf184d82b20b4802dddfa9ce0e0db6572a8630acd116cbec670005d7c7fb990cc	0	\N	2027-01-04 18:23:52.395135+00	127.0.0.1	2027-01-04 18:23:52.395135+00	2027-01-04 18:23:52.395135+00
\.
COPY public.made_environments (environment_id, revision) FROM stdin;
bc1d87dd-6bd7-4d44-b7a5-160948374d4f	3
\.
COPY public.notification_outbox (id, request_id, event, channel, attempts, due_at, attempt_id, finished_at, fault, created_at, requester_id, turn_at, actor_id, report, burst) FROM stdin;
92aafc90-7e52-4769-8cdf-e47947032c53	b730263e-66a9-4dda-8a08-6cfe0ac9f3be	submitted	email:admin@example.org	0	2027-01-04 18:23:52.483091+00	\N	\N	\N	2027-01-04 18:23:52.483091+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:23:52.483091+00	\N	\N	{}
a9cb83c2-38c9-4f0c-a27e-22cbcfb6daba	b730263e-66a9-4dda-8a08-6cfe0ac9f3be	submitted	email:approver@example.org	0	2027-01-04 18:23:52.483091+00	\N	\N	\N	2027-01-04 18:23:52.483091+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:23:52.483091+00	\N	\N	{}
c2bfe6cf-e07b-40ce-a6c2-1ece2e9807fe	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	submitted	email:admin@example.org	0	2027-01-04 18:23:52.540132+00	\N	\N	\N	2027-01-04 18:23:52.540132+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:02.483091+00	\N	\N	{}
90cb40b1-1ebf-40e5-83d6-cd9a01451baf	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	submitted	email:approver@example.org	0	2027-01-04 18:23:52.540132+00	\N	\N	\N	2027-01-04 18:23:52.540132+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:02.483091+00	\N	\N	{}
7ae65852-1acf-4752-ab84-91afb21367bf	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	approved	email:developer@example.org	0	2027-01-04 18:23:52.573301+00	\N	\N	\N	2027-01-04 18:23:52.573301+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:23:52.573301+00	\N	\N	{}
8b2b92b8-8e4e-4b5c-80fc-c7a12b6fa4fd	561fe672-09ec-43d2-856a-1fd2780c708d	submitted	email:admin@example.org	0	2027-01-04 18:23:52.610687+00	\N	\N	\N	2027-01-04 18:23:52.610687+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:12.483091+00	\N	\N	{}
55cd122c-0291-49a9-92b2-f525d4b1d5e0	561fe672-09ec-43d2-856a-1fd2780c708d	submitted	email:approver@example.org	0	2027-01-04 18:23:52.610687+00	\N	\N	\N	2027-01-04 18:23:52.610687+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:12.483091+00	\N	\N	{}
1519bb7e-b943-4c04-85b0-e10172f6dfc2	561fe672-09ec-43d2-856a-1fd2780c708d	approved	email:developer@example.org	0	2027-01-04 18:23:52.640926+00	\N	\N	\N	2027-01-04 18:23:52.640926+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:02.573301+00	\N	\N	{}
73f3e3dd-7ff9-4973-958e-14ad177002bf	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	submitted	email:admin@example.org	0	2027-01-04 18:23:52.65412+00	\N	\N	\N	2027-01-04 18:23:52.65412+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:22.483091+00	\N	\N	{}
49f08eed-8063-4f84-8fb4-187513d630af	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	submitted	email:approver@example.org	0	2027-01-04 18:23:52.65412+00	\N	\N	\N	2027-01-04 18:23:52.65412+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:22.483091+00	\N	\N	{}
6b89a64e-8a52-4c33-8597-c4d8cca4deb4	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	approved	email:developer@example.org	0	2027-01-04 18:23:52.665838+00	\N	\N	\N	2027-01-04 18:23:52.665838+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:12.573301+00	\N	\N	{}
60318dd5-3c8f-4360-b123-74c86654a561	ee239042-a4df-432e-a0c0-7fd15fb1a992	submitted	email:admin@example.org	0	2027-01-04 18:23:52.69005+00	\N	\N	\N	2027-01-04 18:23:52.69005+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:32.483091+00	\N	\N	{}
5467e7b0-dd9d-472a-8e49-9e77c9b48310	ee239042-a4df-432e-a0c0-7fd15fb1a992	submitted	email:approver@example.org	0	2027-01-04 18:23:52.69005+00	\N	\N	\N	2027-01-04 18:23:52.69005+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:32.483091+00	\N	\N	{}
d6286034-d558-4586-b9a8-c1806f6ee7a6	ee239042-a4df-432e-a0c0-7fd15fb1a992	approved	email:developer@example.org	0	2027-01-04 18:23:52.705003+00	\N	\N	\N	2027-01-04 18:23:52.705003+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:22.573301+00	\N	\N	{}
6661fb2a-dfec-43b9-9635-0de8e9a246e4	ee239042-a4df-432e-a0c0-7fd15fb1a992	executed	email:developer@example.org	0	2027-01-04 18:23:52.744765+00	\N	\N	\N	2027-01-04 18:23:52.744765+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:32.573301+00	\N	\N	{}
191dc7d0-1323-4e6b-a20c-e3eb30325e72	7f6e6235-2143-48b8-b331-37ffd6a3d38d	submitted	email:admin@example.org	0	2027-01-04 18:23:52.765717+00	\N	\N	\N	2027-01-04 18:23:52.765717+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:42.483091+00	\N	\N	{}
a6e3ec9d-ed70-4f1b-b7b0-077bbf4c6bc8	7f6e6235-2143-48b8-b331-37ffd6a3d38d	submitted	email:approver@example.org	0	2027-01-04 18:23:52.765717+00	\N	\N	\N	2027-01-04 18:23:52.765717+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:42.483091+00	\N	\N	{}
7cdccfcb-c5a7-4c5e-a904-d0b5d60bae63	7f6e6235-2143-48b8-b331-37ffd6a3d38d	approved	email:developer@example.org	0	2027-01-04 18:23:52.791372+00	\N	\N	\N	2027-01-04 18:23:52.791372+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:42.573301+00	\N	\N	{}
8d23304e-6dd2-49b8-96bc-3032fc5ce1ee	b730263e-66a9-4dda-8a08-6cfe0ac9f3be	commented	email:developer@example.org	0	2027-01-04 18:23:52.807337+00	\N	\N	\N	2027-01-04 18:23:52.807337+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:52.573301+00	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	\N	{}
cadb97a1-9545-4f92-bc28-ecbf2222cfe8	5f637918-2592-42eb-bb4b-92cff7324e80	submitted	email:admin@example.org	0	2027-01-04 18:23:52.821307+00	\N	\N	\N	2027-01-04 18:23:52.821307+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:52.483091+00	\N	\N	{}
59b965a0-c175-4dfc-a3d9-b7ac1a1f65c8	5f637918-2592-42eb-bb4b-92cff7324e80	submitted	email:approver@example.org	0	2027-01-04 18:23:52.821307+00	\N	\N	\N	2027-01-04 18:23:52.821307+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:24:52.483091+00	\N	\N	{}
2289e479-5e32-4c54-924b-7655cbab484f	5f637918-2592-42eb-bb4b-92cff7324e80	cancelled	email:admin@example.org	0	2027-01-04 18:23:52.834723+00	\N	\N	\N	2027-01-04 18:23:52.834723+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:02.483091+00	\N	\N	{}
697cc96a-6bde-4709-ab26-5327658de05d	5f637918-2592-42eb-bb4b-92cff7324e80	cancelled	email:approver@example.org	0	2027-01-04 18:23:52.834723+00	\N	\N	\N	2027-01-04 18:23:52.834723+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:02.483091+00	\N	\N	{}
7b0289ef-2d11-4dca-96e9-c3feaac16392	58d4eb72-7835-40d5-8f60-92ccf69e7159	submitted	email:admin@example.org	0	2027-01-04 18:23:52.972244+00	\N	\N	\N	2027-01-04 18:23:52.972244+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:12.483091+00	\N	\N	{}
24fd56db-c43f-4c24-bf9b-187c68cf13ad	58d4eb72-7835-40d5-8f60-92ccf69e7159	submitted	email:approver@example.org	0	2027-01-04 18:23:52.972244+00	\N	\N	\N	2027-01-04 18:23:52.972244+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:12.483091+00	\N	\N	{}
d460ec77-f6a4-4e43-bdd3-4d2c7f90a636	2e17331d-055a-4dd7-b110-706d1ad87b43	submitted	email:approver@example.org	0	2027-01-04 18:23:53.567131+00	\N	\N	\N	2027-01-04 18:23:53.567131+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:22.483091+00	\N	\N	{}
7199957a-65d1-4ced-8fec-a6e07c0e63f3	8c87b62c-48da-4806-9bce-80278bc3abc2	submitted	email:admin@example.org	0	2027-01-04 18:23:55.018204+00	\N	\N	\N	2027-01-04 18:23:55.018204+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:22.483091+00	\N	\N	{}
81d27636-657f-4b6f-b8fb-0e12f2558263	8c87b62c-48da-4806-9bce-80278bc3abc2	submitted	email:approver@example.org	0	2027-01-04 18:23:55.018204+00	\N	\N	\N	2027-01-04 18:23:55.018204+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:32.483091+00	\N	\N	{}
66851664-b0bb-4692-bad9-23d1b09da794	8c87b62c-48da-4806-9bce-80278bc3abc2	approved	email:developer@example.org	0	2027-01-04 18:23:55.032589+00	\N	\N	\N	2027-01-04 18:23:55.032589+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:02.573301+00	\N	\N	{}
08a2b26f-a8c6-450b-b9b5-021aa7a9289d	8c87b62c-48da-4806-9bce-80278bc3abc2	executed	email:developer@example.org	0	2027-01-04 18:23:55.063449+00	\N	\N	\N	2027-01-04 18:23:55.063449+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:12.573301+00	\N	\N	{}
3e5b5b6d-4f91-4226-9606-df7f587cd313	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	submitted	email:admin@example.org	0	2027-01-04 18:23:55.069545+00	\N	\N	\N	2027-01-04 18:23:55.069545+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:32.483091+00	\N	\N	{}
da1683a0-ce0e-4411-b45c-9c8055c98ba4	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	submitted	email:approver@example.org	0	2027-01-04 18:23:55.069545+00	\N	\N	\N	2027-01-04 18:23:55.069545+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:42.483091+00	\N	\N	{}
381cda97-6958-4716-889c-685260eadb34	359dcebf-ab69-42c0-933c-da71fcf42df2	submitted	email:admin@example.org	0	2027-01-04 18:23:55.092501+00	\N	\N	\N	2027-01-04 18:23:55.092501+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:42.483091+00	\N	\N	{}
60065909-b268-460c-9b73-9e520f8ba9cf	359dcebf-ab69-42c0-933c-da71fcf42df2	submitted	email:approver@example.org	0	2027-01-04 18:23:55.092501+00	\N	\N	\N	2027-01-04 18:23:55.092501+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:52.483091+00	\N	\N	{}
15c17153-f50f-4b6d-8661-580afbb9672f	359dcebf-ab69-42c0-933c-da71fcf42df2	approved	email:developer@example.org	0	2027-01-04 18:23:55.100494+00	\N	\N	\N	2027-01-04 18:23:55.100494+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:22.573301+00	\N	\N	{}
6c9ea6af-206c-4889-90a4-df6e270326af	359dcebf-ab69-42c0-933c-da71fcf42df2	executed	email:developer@example.org	0	2027-01-04 18:23:55.130655+00	\N	\N	\N	2027-01-04 18:23:55.130655+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:32.573301+00	\N	\N	{}
4c746a75-3284-49de-904b-414a45d50cf9	80db2f2e-b4b8-446c-8220-414af05ec18b	submitted	email:admin@example.org	0	2027-01-04 18:23:55.140919+00	\N	\N	\N	2027-01-04 18:23:55.140919+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:52.483091+00	\N	\N	{}
66e57c41-a5e5-4f49-9fc1-2b35d512bb43	80db2f2e-b4b8-446c-8220-414af05ec18b	submitted	email:approver@example.org	0	2027-01-04 18:23:55.140919+00	\N	\N	\N	2027-01-04 18:23:55.140919+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:26:02.483091+00	\N	\N	{}
35a7464b-e6a2-4d19-98ee-3f967bfb1459	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	approved	email:developer@example.org	0	2027-01-04 18:23:55.17918+00	\N	\N	\N	2027-01-04 18:23:55.17918+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:42.573301+00	\N	\N	{}
751a41d7-7e78-4ada-8c2c-c303c4e94ef8	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	executed	email:developer@example.org	0	2027-01-04 18:23:55.202623+00	\N	\N	\N	2027-01-04 18:23:55.202623+00	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:25:52.573301+00	\N	\N	{}
\.
COPY public.open_asks (request_id, key_name, user_id, link_hash, link_valid_until) FROM stdin;
\.
COPY public.outside_changes (id, secret_id, environment_id, kind, job_id, noticed_at, is_told, acknowledged_by, acknowledged_at) FROM stdin;
\.
COPY public.policy_rules (id, name, selector, workflow_id, priority, enabled, is_system, revision, created_at, updated_at, looks_like_older) FROM stdin;
5b000000-0000-4000-8000-000000000021	match-all (system default)	{}	5b000000-0000-4000-8000-000000000011	0	t	t	1	2027-01-04 18:23:45.934988+00	2027-01-04 18:23:45.934988+00	f
b61ecc24-a308-4c38-8fec-51fb82fbf624	eu:shop/prod	{"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}	8ee1ca76-42f6-4caf-b7b4-5acd4d6e4ff8	1010	t	f	1	2027-01-04 18:23:53.313064+00	2027-01-04 18:23:53.313064+00	f
\.
COPY public.projects (id, name, owner_team_id, status, created_at, updated_at, looks_like_older) FROM stdin;
5fee2cfc-f4e6-4921-b072-ce942a3eee38	shop		active	2027-01-04 18:23:53.313064+00	2027-01-04 18:23:53.313064+00	f
\.
COPY public.protections (policy_id, policy_revision, workflow_id, workflow_revision, role_id, role_revision, environment_id, grant_ids) FROM stdin;
b61ecc24-a308-4c38-8fec-51fb82fbf624	1	8ee1ca76-42f6-4caf-b7b4-5acd4d6e4ff8	1	ad5e5ac2-0f13-4887-b0f0-67f9c0d27ef8	1	bc1d87dd-6bd7-4d44-b7a5-160948374d4f	["b6bad14c-98b9-4d56-b6d4-67467c719f51"]
\.
COPY public.provider_logins (state_digest, challenge, port, client_state, program, host, expires_at, browser_hash, max_age, return_to) FROM stdin;
\.
COPY public.recovery_codes (user_id, code_hash, expires_at) FROM stdin;
\.
COPY public.refresh_tokens (session_id, sealed, next_renewal_at) FROM stdin;
\.
COPY public.request_accesses (request_id, started_at, ends_at, is_stopped) FROM stdin;
\.
COPY public.request_comments (id, request_id, author_id, text, created_at) FROM stdin;
4bc6294e-f2c0-411b-84aa-0da9282f687e	b730263e-66a9-4dda-8a08-6cfe0ac9f3be	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	Why?	2027-01-04 18:23:52.810689+00
\.
COPY public.request_reminders (request_id, due_at, reminded_user_ids) FROM stdin;
\.
COPY public.roles (id, name, description, permissions, is_system, revision, created_at, updated_at, looks_like_older) FROM stdin;
5b000000-0000-4000-8000-000000000001	admin	Everything.	["role.edit", "user_role.edit", "workflow.edit", "policy.edit", "agent.mint", "agent.revoke", "agent.list", "secret.request", "secret.approve", "secret.list", "audit.read", "integration.edit", "project.edit", "job.create", "user.edit", "request.read_all"]	t	1	2027-01-04 18:23:45.908044+00	2027-01-04 18:23:45.908044+00	f
5b000000-0000-4000-8000-000000000002	approver	Decides requests.	["secret.approve", "secret.list", "agent.list"]	t	1	2027-01-04 18:23:45.908044+00	2027-01-04 18:23:45.908044+00	f
5b000000-0000-4000-8000-000000000003	developer	Asks for changes and for values.	["secret.request", "secret.list", "agent.list"]	t	1	2027-01-04 18:23:45.908044+00	2027-01-04 18:23:45.908044+00	f
5b000000-0000-4000-8000-000000000004	auditor	Reads requests and the audit trail; changes nothing.	["audit.read", "request.read_all", "secret.list", "agent.list"]	t	1	2027-01-04 18:23:45.908044+00	2027-01-04 18:23:45.908044+00	f
ad5e5ac2-0f13-4887-b0f0-67f9c0d27ef8	eu:shop/prod approvers	Approves requests in the folder eu:shop/prod/	["secret.approve", "secret.list"]	f	1	2027-01-04 18:23:53.313064+00	2027-01-04 18:23:53.313064+00	f
\.
COPY public.schema_additions (number, name, sha256, applied_at) FROM stdin;
118	0118_agents_keep_their_stores.sql	d26f649060c92dfcc9b153bc6d2ee757e9f45fbb39055b321bdfa6c177b2dcef	2027-01-04 18:23:48.051515+00
119	0119_agents_online.sql	5895e8c1d75671d511cdb4c197820535e9860393c2d96e09d35cffe5f0a3c32e	2027-01-04 18:23:48.07994+00
120	0120_deleted_secrets.sql	6708441f7ed5adb6a8212a8ca1b4b5b2bebb85346848cd7cd8b4815e08b75311	2027-01-04 18:23:48.102659+00
121	0121_deletes_and_restores.sql	71eb6cb792ede7f0f624ae1b03450971ff9098a81cc01478a3a806b624f41816	2027-01-04 18:23:48.120372+00
122	0122_audit_calls.sql	a07d768529e70b5b880dff61e96e2e42d434d82b55f8a4ef82a1fe1091d2a8b6	2027-01-04 18:23:48.162573+00
123	0123_comments.sql	4a956c6c84ca7ccacd935ecbdd189454bb1557b23a73c7fc55d19b41a64ff8c5	2027-01-04 18:23:48.17375+00
124	0124_gaps_by_prefix.sql	1c5016fdedec12c25187bc1600e69a777808af90b2e45a8027eb12db4257dae3	2027-01-04 18:23:48.19559+00
125	0125_sources_of_roles.sql	fc9bb2678f988ce106c593bcb732aca5eb1778920b4124ca67561fabec3e2fd1	2027-01-04 18:23:48.227225+00
126	0126_steady_plans.sql	0d9d5399b60adc9d5874e15c20c4dcd5dcf8bab8443a82632e5a6cc0b4c515da	2027-01-04 18:23:48.24107+00
127	0127_people_who_leave.sql	0cdb9717dd29388d1b89796bba226254bf698661f809516cc713e67b3ca5333f	2027-01-04 18:23:48.276656+00
128	0128_environments_of_protect.sql	b4f4b7fe92f5db0d04348f9ad5ee86492f0b3e808b3c1d608ce1d355b34221a2	2027-01-04 18:23:48.287743+00
129	0129_malformed_json.sql	5eda73f78300727062fc8ef22e2f228ea75d162f1170eb238cbe8acf6e459924	2027-01-04 18:23:48.309313+00
130	0130_database_users.sql	07c30431165548c584a67da7fd7a3fb2c64cec7f896e5fd9603ebd1c1cdf9652	2027-01-04 18:23:48.321221+00
\.
COPY public.schema_migrations (number, name, sha256, applied_at) FROM stdin;
1	0001_foundation.sql	6c0f75b629abba196c8e61ca5cc29938944cd8acb0a41ddede37d2a251a0b93b	2027-01-04 18:23:45.853528+00
2	0002_users_and_sessions.sql	61358368128c7d0a1e13e1cf5f3fc724304d92c7e8d3ee9b7f70d1c2890de810	2027-01-04 18:23:45.87737+00
3	0003_roles_and_grants.sql	de39ecf5cf38d2d3d31e6c409e4a98a567d9b4ce1578f01ec133b81e9e919b39	2027-01-04 18:23:45.908044+00
4	0004_projects_and_environments.sql	9175a2d1ccbd5ca8cee84812219ac8dd8910f4cc72f9a76ea447fae5d26f6044	2027-01-04 18:23:45.923239+00
5	0005_workflows_and_policies.sql	bd8d28484f072a964a66f2cfa5c26c937a0f8132c729b525ad84e76ea1971566	2027-01-04 18:23:45.934988+00
6	0006_agents.sql	600ca6f0034156d057f1ba9402c3f7e4ecf5dba81bca4ea70bca26acb0e4205b	2027-01-04 18:23:45.954367+00
7	0007_requests.sql	d52399208fed6584bb1bd5bc77c27422ed13fc5372c26bf50691e539d760e3ba	2027-01-04 18:23:45.985553+00
8	0008_audit.sql	7ad025d1d6c7ac1b1338542460ae1804ae98a75afeaa05cbf707114d122c93a0	2027-01-04 18:23:46.02723+00
9	0009_idempotency.sql	9c81d950c4f7353f8682399966ce39cdb9027caf29983df92eed768b57806ec1	2027-01-04 18:23:46.051245+00
10	0010_discovered_secrets.sql	a567c47c30a2e99ec79214f50b7c63a130f534a15f112b072ec5e6d40768655c	2027-01-04 18:23:46.058552+00
11	0011_gitops.sql	8db6df38b4f34d5baad20dac3a5743d6679b06d4b051bc39c6ba5834d0286185	2027-01-04 18:23:46.072785+00
12	0012_identity_lists.sql	135b97b7adfc884fd675901507e4fc30c4064081ba097ad21babcd340e720d23	2027-01-04 18:23:46.089917+00
13	0013_policy_names.sql	cb1661960df3d0cce5d839c96a54e28cd5c0427d911aa44e7dbbe4274663900e	2027-01-04 18:23:46.098278+00
14	0014_agent_secret_rotation.sql	41e7e7ae58c5bce3f8bfa1380caa623f015af3d32b4f66399fe062b607940bf6	2027-01-04 18:23:46.10169+00
15	0015_notifications.sql	88500e28d84bfea27d841b570ffa8623091555589bbca77d0420ec429124a697	2027-01-04 18:23:46.112389+00
16	0016_secrets_inventory.sql	8d24eafbe23d9339716d9cfe85759af643fa84311f71ccc0087ee028cc17b1cc	2027-01-04 18:23:46.125042+00
17	0017_list_indexes.sql	4f13e14a8a63ded0e975e721004b37c94023e61673a9093eac197f42dfdd9422	2027-01-04 18:23:46.13209+00
18	0018_list_reach.sql	dd7cf97c7c1ee6f1a1eef15781178e364693e65c130b7af8ac412cbc9a0ebb0f	2027-01-04 18:23:46.144141+00
19	0019_notification_receivers.sql	102c371225b70967040594c58ee08ab8f415df37542b8a5957908bad18e7c1f7	2027-01-04 18:23:46.16322+00
20	0020_notified_people.sql	3d14dc245e49b704294c9f16763dd79e5c9f5475d61619c338adc4496c7fbf5e	2027-01-04 18:23:46.191417+00
21	0021_attempt_rates.sql	ec413aeb4bab5aefba26c6be900a1f0a34210ebe47b9a8d428c8b87fb13452b2	2027-01-04 18:23:46.20207+00
22	0022_retiring_keys.sql	749a2e0c98f044f068289f32ec88f81846531b2756f9796b162649a2c05f8a88	2027-01-04 18:23:46.218297+00
23	0023_replayed_entity_tags.sql	6ab0194edd7e1c73014ec295fbd11c68f2205514c39f74f6832a4ede2ca56daf	2027-01-04 18:23:46.237953+00
24	0024_faster_lists.sql	d5434ec31b0a72bdcc78a8793c65e994c18010c4e8affb758698b3ed4e297923	2027-01-04 18:23:46.240244+00
25	0025_decided_at_once.sql	129bddd542898652dc65d8540a4c4777e2b8dec421bff8551d4c58da9deb1985	2027-01-04 18:23:46.259855+00
26	0026_one_grant.sql	182ffaaa2befd0ce79b251ad33e3239086f172cf52f361b93b598dcef1e61ffc	2027-01-04 18:23:46.271904+00
27	0027_signing_secrets.sql	8a0c8a93341c6e01d5af5d2332dce8be1ea0c6b20b3f36355f9f5a1ab2ef2c8b	2027-01-04 18:23:46.290043+00
28	0028_gone_channels.sql	390624299c7bdbd15df54a5ce3a01c9c2a5fac7d00c4fcd46ff395199c35c98f	2027-01-04 18:23:46.293975+00
29	0029_login_places.sql	94d6e15fbdce7ae6aa90bd36262867d8f6117a3107b9c9bc366d18c66a3df498	2027-01-04 18:23:46.304902+00
30	0030_names_that_look_alike.sql	4d939f5285bd1e3d989c4d71564e90c98c30c963dc61822f3372a3a750bc4698	2027-01-04 18:23:46.321605+00
31	0031_votes_that_count.sql	59dee1a5e6d82277da0503aaaacb15bb1fe3288d578c8666f7f6dcb5ebece224	2027-01-04 18:23:46.350138+00
32	0032_excused_secrets.sql	9d09b616764cac5606ae3ca4c277e7a7ba39138045aaf72604cb19fecf9ae455	2027-01-04 18:23:46.394003+00
33	0033_store_troubles.sql	55fe899cecdb1729b44fa5ba7388228637a5cb39154f47e05625376ea21a55ec	2027-01-04 18:23:46.410361+00
34	0034_changes_in_order.sql	e37c4e2628f75f55fd5da8f25d49a0e5b90e9243d9b7345780155e8d934636c8	2027-01-04 18:23:46.412128+00
35	0035_looks_passed_on.sql	019141073b8111c4dd874260e0aef5d5c8562864094b6667644e1a6d30fd7b75	2027-01-04 18:23:46.420538+00
36	0036_provider_logins.sql	e1a9036e16d9263e50855685a7f7901b53a3fb91efdee2cc025693df0c2c95b4	2027-01-04 18:23:46.42989+00
37	0037_group_roles.sql	efa06983b43fa8a0f0d5249d9743fae2556008bbe2e65ceea220b8e828229abc	2027-01-04 18:23:46.480739+00
38	0038_recorded_writes.sql	e9dc9d68341b5e76b10e4be40a82c0d1a1089c40b0b72f05569e5f184144fb7c	2027-01-04 18:23:46.540911+00
39	0039_sessions_for_people.sql	53d1b62e41b1d08a5e3aba8228c865e1a606e180133f995938483ea070587435	2027-01-04 18:23:46.545125+00
40	0040_kept_plans.sql	762cfc55d7a513c74cfb2b5e559acb741e2e04435f8d08502e7729a27a69f6e7	2027-01-04 18:23:46.551153+00
41	0041_second_factors.sql	5c2eec41fc61e903c8cd1d78a8d737f46b16aea67f3dd17de03fce8eaaac7731	2027-01-04 18:23:46.556374+00
42	0042_fresh_logins.sql	c4e9b6f00afbb8273c099dc59ba2f8939db117db787150ee2da2907055533927	2027-01-04 18:23:46.567363+00
43	0043_scim.sql	621a0f51c8442e46d57625ca91fdaa23f98ed1e3c087f879bf9d065267fa504f	2027-01-04 18:23:46.58755+00
44	0044_job_lanes.sql	9314a8c69ae1507b3858302ca3ff229fca33618cac89c10bddf8b55f12efe389	2027-01-04 18:23:46.617807+00
45	0045_agent_enrollment.sql	bf229dbad6c1cd6e4e2ebbbb39812cad9928dea367bd7b8e586d226e7b5af463	2027-01-04 18:23:46.623221+00
46	0046_fair_lanes.sql	af3afa23fd617575765bc2f8b077f903a88d8b4912a95d055c49005c2bcb51c5	2027-01-04 18:23:46.627497+00
47	0047_scim_group_ids.sql	5a70720cfb46ceaeff8445d2b70430179ddcc87b6fbe99a8a8b566173a30c48f	2027-01-04 18:23:46.632369+00
48	0048_security_keys.sql	2509ef23443b9c0889a3b0a955ad1cd46d1fa82475dea9ad2e3556d42c2ec47e	2027-01-04 18:23:46.640378+00
49	0049_caller_changes.sql	f222d22a015b4174664158b9574cf9ec6a9ea8592d19c21973b1d82c8dd5c4c6	2027-01-04 18:23:46.661824+00
50	0050_additions.sql	989945f13721a98c8d50b603fa59ceeaa91926f02d49e365d834a6ad50e53bab	2027-01-04 18:23:46.705085+00
51	0051_owned_places.sql	5d64a2ed1c92a0e34d307b827c4473e3fba5accc2ba7b7e7990e1a154bc54abf	2027-01-04 18:23:46.729392+00
52	0052_roles_of_renamed_groups.sql	7aa778deaf25d7abb23ae2d1829d2fb30b7396327a8deafac0d99e08b8b02f3e	2027-01-04 18:23:46.742416+00
53	0053_refresh_tokens.sql	24262500bba356d06c27143bb8a5048457b878bd20f7a046daec9ce7028774b5	2027-01-04 18:23:46.754808+00
54	0054_login_ages.sql	8979351ab42299c6489cb7491a917a59dd55a411c30f2b036a9a559bd5f36057	2027-01-04 18:23:46.764465+00
55	0055_repeated_reveals.sql	38a04ade43168dd90e45b942200fe46979b84788ee37508bddf52a0910f167f3	2027-01-04 18:23:46.785965+00
56	0056_reveal_times.sql	94c65b0642be1f0e41f525f595d5288cc86907ad1a24160c7988f83e01e1189a	2027-01-04 18:23:46.792108+00
57	0057_withdrawals.sql	1bf3a9f12be0d2d2e4c5b656604a756189e793d839a3511fd46c8dad4f99b5df	2027-01-04 18:23:46.796146+00
58	0058_fair_turns.sql	1dbf51b9e15602aaff136cedd63e75939869052022954ce5a2e9ccbe9c0f3d6e	2027-01-04 18:23:46.814098+00
59	0059_agent_keys.sql	1458b3b53d5a2e9632477a91d2b9830fae0d9d6a5f44e6dce1740714fd219baa	2027-01-04 18:23:46.823235+00
60	0060_found_secrets.sql	a7b2d7a2e5bdcc440210734d2de8ce61ac58506167934cb8f4c5516130d5b445	2027-01-04 18:23:46.843054+00
61	0061_environment_types.sql	8ffac0d05b3f5379114dc8ab7271acf807e226e28a2efa9ff1418297e385b329	2027-01-04 18:23:46.845117+00
62	0062_login_return.sql	f7fc03fd4371ec02f50ebc8509cadc6695cc07e90c009377a1eac97cad26e858	2027-01-04 18:23:46.854556+00
63	0063_archives.sql	fc716a25beb91f1b8afd48e433b0629fdc9208c51e971da329e6a181ae77f32c	2027-01-04 18:23:46.860369+00
64	0064_rules_by_environment_type.sql	beb6f8ddb95842b14ca1561a2ee200912101ec780b539ccbf70f390d3724ef94	2027-01-04 18:23:46.865771+00
65	0065_approver_groups.sql	8725871f9ddbeb8a0b269186939cfa998fbfa0a9366af35f73711413cb178fa5	2027-01-04 18:23:46.879219+00
66	0066_ask_correct_later.sql	f57088ea4b7bfd7f423a927ad17b45526b02ccf05488bfad2d1068ee9074d344	2027-01-04 18:23:46.903488+00
67	0067_absence_and_emergencies.sql	ccb4e999a4d44ee4e288314294c819013c7442e5b72835baebfe65eb8a6f6bfa	2027-01-04 18:23:46.927222+00
68	0068_asked_values.sql	f6db16150113b83658339a56ef44d6ef5a843b45fc65769732e03541f574d822	2027-01-04 18:23:46.966025+00
69	0069_access_for_hours.sql	8c1cebdb369e36d3d509c405097ee4ad929c5de7a43ade06405d5587389459d5	2027-01-04 18:23:46.988215+00
70	0070_remove_and_undo.sql	ccb0464dfff3b01a38b2bfbb673bd1d0330a4a79d80e999e03287e7dc7461637	2027-01-04 18:23:47.007276+00
71	0071_kept_voter_plans.sql	17305751d43487b258b1024f586d81ff80591d121c80d27a5982eb2caa79b2ac	2027-01-04 18:23:47.022245+00
72	0072_stores_and_order.sql	69c99592c4a77f9c4a309f0006674c38b11e15d2dbb572a235024a78a067a9e2	2027-01-04 18:23:47.027923+00
73	0073_late_messages.sql	8d76680a73344b75eb2e62054a420ccadde91390abbc6aea36ff68bb686af2f0	2027-01-04 18:23:47.042694+00
74	0074_declines_and_warnings.sql	f0d15f06530f6bd1dc228eebfa728612bac91be6ed40bd61e58c61dccb3d4bd5	2027-01-04 18:23:47.061643+00
75	0075_audit_positions.sql	1b93d0cdfc0a0e17d65982e7ef64e4154e0c2fb021e48be35d9d5c95a928c388	2027-01-04 18:23:47.076753+00
76	0076_newer_values.sql	c74ced445b7f869f134b28c7be77320246b0f31944cc16ebc222e2ebcec07eb5	2027-01-04 18:23:47.090802+00
77	0077_agents_without_stores.sql	38a608bcc4689bc33bae570004ce66b38ff619219242b36be6d6fb1841a48b52	2027-01-04 18:23:47.101459+00
78	0078_approved_accesses.sql	4a1dae523500a40f8c048a7c5868255287cb106785a3e67480b18dc6ceb85979	2027-01-04 18:23:47.11664+00
79	0079_unfinished_changes.sql	52fb136ec0a83cc16776ce1e9fb98c3c71ef0ef85220d6710ace4887bea72e4e	2027-01-04 18:23:47.129242+00
80	0080_shut_out_older_servers.sql	eb883031c6a92d4ebec5bf87a22bb443852f8348a9f32a38c8b9b731853dab4b	2027-01-04 18:23:47.141924+00
81	0081_one_table_for_grants.sql	0ac88422b232f9d1c944b6e2e5284ad99de4bec9f3fed661b3aa62cb4a8729bd	2027-01-04 18:23:47.171224+00
82	0082_whole_jobs.sql	d8eee2bff7b89e5aead09ff5e50ced98bca2c80b1d7e5ef40349d39bca4290fe	2027-01-04 18:23:47.210834+00
83	0083_fewer_statements.sql	81cfc1f5d0801fed9a85900d980cc69168ddb6c3ff166109b2d37b458582dbb8	2027-01-04 18:23:47.219681+00
84	0084_stores.sql	62f34a6732106bac69fd2f675cca03919ee6fd73b8779a7269ba09c4feba634e	2027-01-04 18:23:47.245499+00
85	0085_one_identity.sql	f03a20ce2e5924e1d3b48ac16dc433ae3b24d67ca234467bbb5e9df098c95d40	2027-01-04 18:23:47.272392+00
86	0086_watched_secrets.sql	6f4b75473da5ad88b029a7eac466f47054a163edf2258d31fb853dfb044764a8	2027-01-04 18:23:47.316063+00
87	0087_known_keys.sql	1af74d521e40546c06617664d3bf400df7b8eccd2bd6ef5f18c0bee072b4e46f	2027-01-04 18:23:47.340079+00
88	0088_watch_messages.sql	c7e075b896d3af1eedd72d9bf3b744f8a30e8ab406e916334a460901084954c9	2027-01-04 18:23:47.385292+00
89	0089_tickets_and_pipeline_runs.sql	f87c790f8180b03c19561c40b370fc85f016dcf25ec5e5c50c9b5dbfe2006707	2027-01-04 18:23:47.403223+00
90	0090_names_without_case.sql	8f7beb6241c5130ebe3a96fb266b11036ecc83b525f1319341282990c06d97f5	2027-01-04 18:23:47.41703+00
91	0091_trusts.sql	495d2e771a4d1d4a2968c17b1ef7556ba224399b0abf0230a5c7a76d8844ab41	2027-01-04 18:23:47.428371+00
92	0092_inbox_and_bursts.sql	897faef4de4b37e840d7980371dbacfa1c30669aa1124d014b28d53e6c510351	2027-01-04 18:23:47.462874+00
93	0093_ticket_rules_and_last_votes.sql	ba3cbe353fdc0a50575b65c399a71fb0134a61ecc11c56d42e5fe7d871f16bf3	2027-01-04 18:23:47.489649+00
94	0094_locked_secrets.sql	fdeae37b78215e6bf5e2ccd83a6675c2a68453aec70d9e0f4f6060d027ccb5b7	2027-01-04 18:23:47.497719+00
95	0095_inlined_times.sql	2c553037e3226fbc6e01210e072c3192473c3d72cd45542871b0f33a6d84ccf5	2027-01-04 18:23:47.534434+00
96	0096_trusts_refuse_outsiders.sql	3945e6a5e558c783d549a44f738378b10f379d095957ae3579eb2b92e229d7c6	2027-01-04 18:23:47.553255+00
97	0097_agents_for_any_names.sql	b08f53983b523c292476203da77e27aeada9c3130ae4969f01f9236ad6d9f0ce	2027-01-04 18:23:47.562818+00
98	0098_holders_by_role.sql	d5fe47096544e4a154dd3e414a41be0dc49ae9b68ea254b40fbb96bf68ace773	2027-01-04 18:23:47.576124+00
99	0099_locks_by_store.sql	2126116af73b0ab3c720cedc5dedcd41b9b208d6d1f4c08607c8155d6706a3c8	2027-01-04 18:23:47.580263+00
100	0100_discovery_interval.sql	a1fef4c94dcc16659842826f678cd9ff86fc019fe4c364c289c1be3785838c82	2027-01-04 18:23:47.627922+00
101	0101_shut_out_older_servers.sql	83015fe99b70a8bb15513b0ffc4a7b2ea729831276432833dc941865b1196cd6	2027-01-04 18:23:47.636719+00
102	0102_stores_as_rows.sql	f0fe05d281bed2cddfee872a060dd0c9521dfe286c417a2db6b57453e162a5e1	2027-01-04 18:23:47.65887+00
103	0103_reads_and_undos.sql	72ae0f1a78f842aa059aa69b4a17eae0fca9096575a904e8514422a1b77c248c	2027-01-04 18:23:47.773749+00
104	0104_ages_of_values.sql	e6ffe88c987fae068c163805b94de3420e7b7a58d6c57a3486a45b2038ad4e57	2027-01-04 18:23:47.781382+00
105	0105_invitations.sql	58d2b8cebedb6bb7f9a6290b35230be7c51d6fcfe1c9918e97fac43d74b3e377	2027-01-04 18:23:47.801052+00
106	0106_unchanged_keys.sql	94a37203788ed7d0cf153931d1d24d3a089e65b105cccc1b595a7064d299e7ac	2027-01-04 18:23:47.823821+00
107	0107_protections.sql	53943bdafbb969e32847f09ab38f4581377868cdf68253f452abb4d5abeb8ae5	2027-01-04 18:23:47.843884+00
108	0108_acknowledged_changes.sql	17fc8d2389f556bed98ae5f804d52ac4026caca3523e8568e4b096544230935d	2027-01-04 18:23:47.865914+00
109	0109_periodic_reads.sql	c1286a6a67e645d800aa19ac97ddc93798bb01631e03ef4a153107966700a5de	2027-01-04 18:23:47.885103+00
110	0110_lookup_keys.sql	e637919554e4fb5383e18fff51bf15c2a0b57177a81afd603f633c75dbf8ac4c	2027-01-04 18:23:47.895218+00
111	0111_naming_stores.sql	05448af53671e6b2cb10edc31145e9f7bc13e2877665328abdd33e2cb87fbe35	2027-01-04 18:23:47.926799+00
112	0112_pending_requests.sql	826d041e827c235271f5401616a20f8b8e6ecefae522a515e8a2fa436158b5bd	2027-01-04 18:23:47.93258+00
113	0113_placed_secrets.sql	aa53688038fc5738e3a7d077f7c6bab4688e323aaf5327cbaf334b02191b1247	2027-01-04 18:23:47.958104+00
114	0114_forgotten_targets.sql	95f7f2e642d69d33091e7445d6b0b8e98d8f2fb434e5c0b7f305685a7a1b0577	2027-01-04 18:23:47.987283+00
115	0115_smaller_statements.sql	26283a7ce9b053b44ea9c87053d36d3f615795e818688a82d5578db9a48d4c00	2027-01-04 18:23:47.996034+00
116	0116_fewer_scans.sql	44fbb0c9ffd4901568885adcf5a05ae7b9f28e9eeecfbbd3821f8900335f5f17	2027-01-04 18:23:48.018509+00
117	0117_shut_out_older_servers.sql	a438b245c9da87d07223febb8b3fd45fbcbe9e128705c2c188ed70ddd4987505	2027-01-04 18:23:48.039215+00
\.
COPY public.scim_groups (id, display_name, external_id, created_at, updated_at) FROM stdin;
219723da-7d8f-4e2c-bf5a-da55db2ec8fe	audit	\N	2027-01-04 18:23:55.558317+00	2027-01-04 18:23:55.558317+00
\.
COPY public.scim_members (group_id, scim_user_id, is_suspended) FROM stdin;
219723da-7d8f-4e2c-bf5a-da55db2ec8fe	923d4eb6-c7f3-4250-b688-f22ad7d687b2	f
\.
COPY public.scim_tokens (id, name, bearer_hash, created_by, created_at, last_used_at, revoked_at) FROM stdin;
46321667-f3b3-4355-82d9-d83190537937	provider	\\xecbf052746fac6c445a85ced84ac7e0d8deec030d04611fbcf94c1d5f2d09f91	user:cbeb07da-276f-4fe2-a157-18476954bf38	2027-01-04 18:23:55.385735+00	2027-01-04 18:23:55.547043+00	\N
\.
COPY public.scim_users (id, user_id, external_id, user_name, display_name, given_name, family_name, formatted_name, email, active, has_disabled, is_deleted, created_at, updated_at) FROM stdin;
923d4eb6-c7f3-4250-b688-f22ad7d687b2	8ff5311c-b63a-4ddb-9de4-4980fb55f5a2	\N	kim@example.org						t	f	f	2027-01-04 18:23:55.547757+00	2027-01-04 18:23:55.547757+00
\.
COPY public.secret_wraps (id, request_id, key_name, encrypted_value, nonce, data_key_ciphertext, kms_key_id, algorithm, byte_length, expires_at, consumed_at, consumed_by_agent, consumed_by_claim, consumed_by_user, shredded_at, superseded_at, created_at, reveal_mark, reminder_queued_at, is_binary) FROM stdin;
24280110-e5b1-4e5a-9040-bc226445a5ee	b730263e-66a9-4dda-8a08-6cfe0ac9f3be	K	\\x148573e670d11392b7ff1c1deba3ff28fb9018dc4c	\\xf5668714021d8d9d3d9399b2	\\x40b928e515d1926baaeb7b8aafd84f8925a30d1efde73d1d8196902f305a061c576752eec8cdde55a913bbed3d4ce3db2e93b5a82ab0676a0fc26afe	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2027-01-11 18:23:52.483091+00	\N	\N	\N	\N	\N	\N	2027-01-04 18:23:52.483091+00	\N	\N	f
351c2ebf-aab7-40c2-9071-06b4cf08ff29	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	K	\\x2e1146dcf5874ba4f693add980df7bc95152bbade1	\\x491708225e1429c32519b1f4	\\xed32d1585557b4a9029d07d0d4a3d9099f17dd53f411b2d6592a152ede153984d1f36c5d1e0621d0fff335253c46976bbc2db5d9e7437a086796a5a3	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2027-01-04 19:23:52.573301+00	\N	\N	\N	\N	\N	\N	2027-01-04 18:23:52.540132+00	\N	\N	f
f55571ed-770d-4956-ae2d-4582739d2279	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	K	\\x4fb75f80043db6dc97fffe1dfa41153fa5fbbeb8e6	\\x7fafb2ce29ba870c6f9a7ed1	\\xbe534342c85b7f8deb119a900da6dc790a00a54c3d9c951f36e55e2f920579d4ee27d8084ad7b7abf4a04cb5fb2f59f038a8af2f82202ab31c6d6ec6	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2027-01-04 20:53:52+00	\N	\N	\N	\N	\N	\N	2027-01-04 18:23:52.65412+00	\N	\N	f
02d7da29-0f01-48e3-9885-14a57d683196	5f637918-2592-42eb-bb4b-92cff7324e80	K	\N	\N	\N	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-11 18:23:52.821307+00	\N	\N	\N	\N	2027-01-04 18:23:52.834723+00	\N	2027-01-04 18:23:52.821307+00	\N	\N	f
ec299180-4fe2-48db-8388-01fdb0ddcf82	58d4eb72-7835-40d5-8f60-92ccf69e7159	K	\\x03221df3c78d805f7f465467fbf415244c	\\x2f0e041315fc17904b022cae	\\xb07ec6ee330b2ab82b790eeb8f84c51c10f13776df92fab0887fe850ecf92f2e5fc35605edb315d701a4b7edbb577a8dc88166d7ade4e129dce709b6	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-11 18:23:52.972244+00	\N	\N	\N	\N	\N	\N	2027-01-04 18:23:52.972244+00	\N	\N	f
bffd21bb-dd94-4f88-b653-d5ccceb9deb1	2e17331d-055a-4dd7-b110-706d1ad87b43	K	\\xb982bda4d9556af9876747508205d4c86a	\\x498c0736ac59351a2a899cd7	\\xc363e106a99a54460dd7b09e0967d6276bbd73c226b0229e8bad43e5d1de1c97fee24984313e8666808ae17e0ce694f0c5051e947b700d8ad437feea	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-11 18:23:53.567131+00	\N	\N	\N	\N	\N	\N	2027-01-04 18:23:53.567131+00	\N	\N	f
\.
COPY public.secrets (id, cluster_name, provider_type, secret_ref, provider_config, labels, version, checksum, created_at_source, updated_at_source, status, first_seen_at, last_seen_at, excused_at, merged_into, is_discovered, known_since, known_until, missing_at, changed_at, own_due_at, never_due, expires_at_source, outside_changes, changed_outside_at, form, key_names, key_count, keys_known_at, store_id, version_created_at, has_older_value, is_age_exact, other_version_at, json_error) FROM stdin;
073cdb7e-4123-42a8-ab35-fc892b0abf3f		file	pending	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:52.483091+00	2027-01-04 18:23:52.483091+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
e044cdfa-7c26-4af2-8c75-52d54b12cb87		file	approved	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:52.540132+00	2027-01-04 18:23:52.540132+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
13045a3c-3856-44dc-98a6-bc5608133d8b		file	removal	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:52.610687+00	2027-01-04 18:23:52.610687+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
6d0af243-4ace-4806-8983-1c6992b7d4b8		file	scheduled	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:52.65412+00	2027-01-04 18:23:52.65412+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
2594ee04-04ed-4698-9707-cd1d41b07441		vault	undone	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:52.69005+00	2027-01-04 18:23:52.69005+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
60b4e1a6-10be-47e1-a6b7-27ac411551af		vault	undone	{}	{}	2	\N	\N	\N	present	2027-01-04 18:23:52.744765+00	2027-01-04 18:23:52.744765+00	\N	\N	f	2027-01-04 18:23:52.744765+00	2027-01-04 18:23:52.750208+00	\N	2027-01-04 18:23:52.744765+00	\N	f	\N	t	\N	\N	\N	\N	2027-01-04 18:23:52.744765+00	1fa345fd-319f-4709-af3c-e40f905c6cb3	\N	f	t	\N	\N
b012e026-77df-473f-b0cb-e78afb395ad0		file	withdrawn	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:52.821307+00	2027-01-04 18:23:52.821307+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
8af80073-ce59-4fa9-abc5-23b94a0d79ea	europe	aws-sm	shop/db	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:52.972244+00	2027-01-04 18:23:52.972244+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	70ee3c6f-072f-4510-b608-1f9238d270b8	\N	f	f	\N	\N
548d56a7-baff-4745-a48b-9b69aa0d0301	europe	aws-sm	shop/prod/db	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:53.567131+00	2027-01-04 18:23:53.567131+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	70ee3c6f-072f-4510-b608-1f9238d270b8	\N	f	f	\N	\N
1c4f7c9f-7999-4906-b400-47238a4e4244		file	pending	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:54.887036+00	2027-01-04 18:23:54.887036+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	01715444-0e01-42af-bc83-718b4df57055	\N	f	f	\N	\N
affa22b4-bf6a-422b-95a3-2db0f603686a		file	approved	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:54.925035+00	2027-01-04 18:23:54.925035+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	01715444-0e01-42af-bc83-718b4df57055	\N	f	f	\N	\N
b041a2d3-a9b0-4890-a823-743e75021d08		file	removal	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:54.930049+00	2027-01-04 18:23:54.930049+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	01715444-0e01-42af-bc83-718b4df57055	\N	f	f	\N	\N
7781973e-6008-483f-bda0-0c8cfc3050ef		file	scheduled	{}	{}	\N	\N	\N	\N	unknown	2027-01-04 18:23:54.944103+00	2027-01-04 18:23:54.944103+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	01715444-0e01-42af-bc83-718b4df57055	\N	f	f	\N	\N
4a225cdd-ed1f-44b5-bf43-683e5003bc16		azure-kv	retired	{}	{}	a1	\N	\N	\N	present	2027-01-04 18:23:55.130655+00	2027-01-04 18:23:55.130655+00	\N	\N	f	2027-01-04 18:23:55.130655+00	2027-01-04 18:23:55.135634+00	\N	2027-01-04 18:23:55.130655+00	\N	f	\N	t	\N	\N	\N	\N	2027-01-04 18:23:55.130655+00	ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	\N	f	t	\N	\N
c1e9a21a-ce72-4621-ac35-4ed748014a49		azure-kv	deleted	{}	{}	a1	\N	\N	\N	missing	2027-01-04 18:23:55.063449+00	2027-01-04 18:23:55.063449+00	\N	\N	f	2027-01-04 18:23:55.202623+00	2027-01-04 18:23:55.206267+00	2027-01-04 18:23:55.202623+00	2027-01-04 18:23:55.063449+00	\N	f	\N	t	\N	\N	\N	\N	2027-01-04 18:23:55.202623+00	ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	\N	f	t	\N	\N
\.
COPY public.security_keys (id, totp_secret_id, public_key, first_challenge, used_challenges, signature_count, created_at) FROM stdin;
\.
COPY public.sessions (id, user_id, created_at, expires_at, revoked_at, method, address, program, host, last_used_at, proven_at, provider_session) FROM stdin;
54d336d4-9362-4a6b-b8b1-5c8217a2ee05	cbeb07da-276f-4fe2-a157-18476954bf38	2027-01-04 18:23:51.51586+00	2027-01-05 02:23:51+00	\N	password	127.0.0.1			2027-01-04 18:23:52.417995+00	2027-01-04 18:23:51.51586+00	\N
cb0e20d3-a34f-4fa2-8c0e-131e4bf1bba6	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	2027-01-04 18:23:52.395135+00	2027-01-05 02:23:52+00	\N	password	127.0.0.1			2027-01-04 18:23:52.482606+00	2027-01-04 18:23:52.395135+00	\N
cd97fe64-5a3a-4d4d-8e10-4ecbe192c385	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	2027-01-04 18:23:51.95289+00	2027-01-05 02:23:51+00	\N	password	127.0.0.1			2027-01-04 18:23:52.572923+00	2027-01-04 18:23:51.95289+00	\N
\.
COPY public.signing_secrets (fingerprint, in_use_since, used_at) FROM stdin;
\\xfa50e6cf7316380b492be0e2ee8dad12f12cb15ebe4d4b83ffeb2376bbae9bb8	2027-01-04 18:23:51.5345+00	2027-01-04 18:23:51.5345+00
\.
COPY public.store_agents (agent_id, store_id, reported_name, meant_name, takes_scope, is_current) FROM stdin;
7bd581ad-5571-453e-9de8-4fe84382c50e	1fa345fd-319f-4709-af3c-e40f905c6cb3			f	t
41c99c14-a846-4184-a79f-5b6acb9a5213	70ee3c6f-072f-4510-b608-1f9238d270b8	eu	eu	f	t
ff7b9c69-2fdc-44a1-a252-e917884d28e9	01715444-0e01-42af-bc83-718b4df57055			t	t
495e80c1-91b9-4a30-a66f-a1c36b7e2540	ad5c9cbb-aed8-4792-8b02-5353fcc67cf2			t	t
\.
COPY public.store_aliases (provider_type, name, store_id) FROM stdin;
aws-sm	eu	70ee3c6f-072f-4510-b608-1f9238d270b8
\.
COPY public.stores (id, provider_type, name, default_mount, default_mount_since, auto_discover, last_discovery_at, discovery_note, created_at, discover_interval_seconds, is_forgotten) FROM stdin;
1fa345fd-319f-4709-af3c-e40f905c6cb3	vault		\N	\N	f	\N		2027-01-04 18:23:52.717689+00	\N	f
70ee3c6f-072f-4510-b608-1f9238d270b8	aws-sm	europe	\N	\N	t	\N		2027-01-04 18:23:52.965284+00	\N	f
01715444-0e01-42af-bc83-718b4df57055	file		\N	\N	t	\N		2027-01-04 18:23:53.907274+00	\N	f
ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	azure-kv		\N	\N	t	\N		2027-01-04 18:23:55.010923+00	\N	f
\.
COPY public.sync_jobs (id, job_type, status, agent_scope, scope_provider, scope_cluster, scope_agent, payload, request_id, correlation_id, claimed_by, claim_id, claimed_at, claim_expires_at, claim_used, attempts, idle_claims, error, finished_at, created_at, updated_at, discover_target, store_troubles, not_before, note, write_version, write_mark, handed_out, unrecorded, generates, claim_records, found_secret, required_ability, is_automatic, listing, result, secret_id, store_id, has_passed_change) FROM stdin;
729eed7d-0926-4744-8d2c-ad7c8818aa35	patch	succeeded	{"provider": "vault"}	vault	\N	\N	{"wraps": [], "generate": {"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "ee239042-a4df-432e-a0c0-7fd15fb1a992", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "undone", "target_provider_type": "vault", "target_provider_config": {}}	ee239042-a4df-432e-a0c0-7fd15fb1a992	ee239042-a4df-432e-a0c0-7fd15fb1a992	7bd581ad-5571-453e-9de8-4fe84382c50e	1f11e4e3-4078-4192-8d7b-6103dc540caa	2027-01-04 18:23:52.730495+00	\N	f	0	0	\N	2027-01-04 18:23:52.744765+00	2027-01-04 18:23:52.705003+00	2027-01-04 18:23:52.744765+00	\N	0	\N	\N	\N	\N	f	f	t	t	f	\N	f	\N	\N	60b4e1a6-10be-47e1-a6b7-27ac411551af	1fa345fd-319f-4709-af3c-e40f905c6cb3	f
3a3230a9-19a6-4df3-9d71-3d9cd8613b86	patch	queued	{"provider": "vault"}	vault	\N	\N	{"undo": {"executed_at": "2027-01-04T18:23:52.744765Z", "requested_at": "2027-01-04T18:23:52.69005Z", "version_after": "2", "version_before": "1"}, "wraps": [], "keep_newer": true, "request_id": "7f6e6235-2143-48b8-b331-37ffd6a3d38d", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "undone", "target_provider_type": "vault", "target_provider_config": {}}	7f6e6235-2143-48b8-b331-37ffd6a3d38d	7f6e6235-2143-48b8-b331-37ffd6a3d38d	\N	\N	\N	\N	f	0	0	\N	\N	2027-01-04 18:23:52.791372+00	2027-01-04 18:23:52.791372+00	\N	0	\N	\N	\N	\N	f	f	f	f	t	undo	f	\N	\N	60b4e1a6-10be-47e1-a6b7-27ac411551af	1fa345fd-319f-4709-af3c-e40f905c6cb3	f
e620276c-c9de-4003-8d51-8d7e55e4c060	discover	queued	{"provider": "aws-sm", "cluster_name": "eu"}	aws-sm	eu	\N	{"cluster_name": "eu", "target_provider_type": "aws-sm", "target_provider_config": {}}	\N	e620276c-c9de-4003-8d51-8d7e55e4c060	\N	\N	\N	\N	f	0	0	\N	\N	2027-01-04 18:23:53.191119+00	2027-01-04 18:23:53.191119+00	store:70ee3c6f-072f-4510-b608-1f9238d270b8	0	\N	\N	\N	\N	f	f	f	f	f	\N	t	\N	\N	\N	70ee3c6f-072f-4510-b608-1f9238d270b8	f
ec06e48f-b750-47ed-a0d9-0abf6e0adac0	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [{"wrap_id": "351c2ebf-aab7-40c2-9071-06b4cf08ff29", "key_name": "K"}], "generate": {"RANDOM": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "17995616-8fdb-49ca-a2f1-35b54ae0ab2f", "target_keys": ["K", "RANDOM"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "approved", "target_provider_type": "file", "target_provider_config": {}}	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	17995616-8fdb-49ca-a2f1-35b54ae0ab2f	\N	\N	\N	\N	f	0	0	\N	\N	2027-01-04 18:23:52.573301+00	2027-01-04 18:23:54.925035+00	\N	0	\N	\N	\N	\N	f	f	t	f	f	\N	f	\N	\N	affa22b4-bf6a-422b-95a3-2db0f603686a	01715444-0e01-42af-bc83-718b4df57055	f
18859703-a1b3-484e-94c2-d0fb4eba9c36	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [], "remove": ["OLD"], "request_id": "561fe672-09ec-43d2-856a-1fd2780c708d", "target_keys": ["OLD"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "removal", "target_provider_type": "file", "target_provider_config": {}}	561fe672-09ec-43d2-856a-1fd2780c708d	561fe672-09ec-43d2-856a-1fd2780c708d	\N	\N	\N	\N	f	0	0	\N	\N	2027-01-04 18:23:52.640926+00	2027-01-04 18:23:54.930049+00	\N	0	\N	\N	\N	\N	f	f	f	f	f	remove	f	\N	\N	b041a2d3-a9b0-4890-a823-743e75021d08	01715444-0e01-42af-bc83-718b4df57055	f
498f71da-6202-48b6-a3fe-12086da61b99	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [{"wrap_id": "f55571ed-770d-4956-ae2d-4582739d2279", "key_name": "K"}], "request_id": "80a9dc17-dc57-4c8c-a83d-5eaee9d13dff", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "scheduled", "target_provider_type": "file", "target_provider_config": {}}	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	80a9dc17-dc57-4c8c-a83d-5eaee9d13dff	\N	\N	\N	\N	f	0	0	\N	\N	2027-01-04 19:53:52+00	2027-01-04 18:23:54.944103+00	\N	0	2027-01-04 19:53:52+00	\N	\N	\N	f	f	f	f	f	\N	f	\N	\N	7781973e-6008-483f-bda0-0c8cfc3050ef	01715444-0e01-42af-bc83-718b4df57055	f
97d8bf66-8cc6-40bd-9326-b073641c9607	patch	succeeded	{"provider": "azure-kv"}	azure-kv	\N	\N	{"wraps": [], "generate": {"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "8c87b62c-48da-4806-9bce-80278bc3abc2", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "deleted", "target_provider_type": "azure-kv", "target_provider_config": {}}	8c87b62c-48da-4806-9bce-80278bc3abc2	8c87b62c-48da-4806-9bce-80278bc3abc2	495e80c1-91b9-4a30-a66f-a1c36b7e2540	6ead4be3-7579-4b7a-b1ff-d8306dbb63cf	2027-01-04 18:23:55.047999+00	\N	f	0	0	\N	2027-01-04 18:23:55.063449+00	2027-01-04 18:23:55.032589+00	2027-01-04 18:23:55.063449+00	\N	0	\N	\N	\N	\N	f	f	t	t	f	\N	f	\N	\N	c1e9a21a-ce72-4621-ac35-4ed748014a49	ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	f
837061c9-4a34-49bb-b65d-a65126e7b9c1	patch	succeeded	{"provider": "azure-kv"}	azure-kv	\N	\N	{"wraps": [], "generate": {"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "359dcebf-ab69-42c0-933c-da71fcf42df2", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "retired", "target_provider_type": "azure-kv", "target_provider_config": {}}	359dcebf-ab69-42c0-933c-da71fcf42df2	359dcebf-ab69-42c0-933c-da71fcf42df2	495e80c1-91b9-4a30-a66f-a1c36b7e2540	f0701c59-7ebf-40ff-80bc-5f56c4f09399	2027-01-04 18:23:55.110662+00	\N	f	0	0	\N	2027-01-04 18:23:55.130655+00	2027-01-04 18:23:55.100494+00	2027-01-04 18:23:55.130655+00	\N	0	\N	\N	\N	\N	f	f	t	t	f	\N	f	\N	\N	4a225cdd-ed1f-44b5-bf43-683e5003bc16	ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	f
b0ba5e23-c849-4e33-be6d-14ec607630ae	patch	succeeded	{"provider": "azure-kv"}	azure-kv	\N	\N	{"wraps": [], "delete": {"version": "a1"}, "request_id": "ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4", "target_keys": [], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "deleted", "target_provider_type": "azure-kv", "target_provider_config": {}}	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	ff4a9ac7-7acb-4bbd-a033-ee2acd505ca4	495e80c1-91b9-4a30-a66f-a1c36b7e2540	76376741-d811-40c8-9543-ac51276b0932	2027-01-04 18:23:55.191312+00	\N	f	0	0	\N	2027-01-04 18:23:55.202623+00	2027-01-04 18:23:55.17918+00	2027-01-04 18:23:55.202623+00	\N	0	\N	\N	\N	\N	f	f	f	t	t	delete	f	\N	\N	c1e9a21a-ce72-4621-ac35-4ed748014a49	ad5c9cbb-aed8-4792-8b02-5353fcc67cf2	f
\.
COPY public.totp_secrets (id, user_id, ciphertext, nonce, data_key_ciphertext, kms_key_id, confirmed_at, used_steps, created_at) FROM stdin;
\.
COPY public.unchanged_keys (request_id, key_names) FROM stdin;
\.
COPY public.user_identities (id, user_id, issuer, subject, created_at, groups, external_id) FROM stdin;
\.
COPY public.user_roles (id, user_id, role_id, scope, granted_by, granted_at, from_group, ends_at) FROM stdin;
2c48dc9c-95f3-4b9a-8f21-81341c9efce6	cbeb07da-276f-4fe2-a157-18476954bf38	5b000000-0000-4000-8000-000000000001	{}	system	2027-01-04 18:23:49.123594+00	f	\N
ad88c802-d6e6-40d3-9a8a-d9f95753c8f8	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	5b000000-0000-4000-8000-000000000002	{}	system	2027-01-04 18:23:49.759246+00	f	\N
149aa16f-d4b2-4be6-9a75-60a0006abe4b	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	5b000000-0000-4000-8000-000000000003	{}	system	2027-01-04 18:23:50.578091+00	f	\N
11568f86-3b91-4e23-a82f-c6aaa83346e0	3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	5b000000-0000-4000-8000-000000000004	{}	user:cbeb07da-276f-4fe2-a157-18476954bf38	2027-01-04 18:23:52.930734+00	f	2027-01-04 19:53:52+00
3e5d590e-3950-446d-ae18-6964850b9679	e1b44a52-5d78-4230-9c53-e75445ca686f	5b000000-0000-4000-8000-000000000003	{}	user:cbeb07da-276f-4fe2-a157-18476954bf38	2027-01-04 18:23:53.204908+00	f	\N
b6bad14c-98b9-4d56-b6d4-67467c719f51	00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	ad5e5ac2-0f13-4887-b0f0-67f9c0d27ef8	{"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}	user:cbeb07da-276f-4fe2-a157-18476954bf38	2027-01-04 18:23:53.313064+00	f	\N
e514edc3-b426-48d8-b217-000f4f832b08	8ff5311c-b63a-4ddb-9de4-4980fb55f5a2	5b000000-0000-4000-8000-000000000004	{}	system	2027-01-04 18:23:55.558317+00	t	\N
\.
COPY public.user_trusts (id, user_id, name, issuer, claims, keys, permissions, created_at, last_used_at, refuses_outsiders) FROM stdin;
4c1345d7-01b0-48a1-8dc4-9ca2bb3056bb	e1b44a52-5d78-4230-9c53-e75445ca686f	deploy	https://token.actions.githubusercontent.com	{"ref": ["refs/heads/main"], "repository_id": ["456789"]}	{}	["agent.list", "secret.list", "secret.request"]	2027-01-04 18:23:53.252465+00	\N	t
\.
COPY public.users (id, email, display_name, kind, password_hash, needs_new_password, enabled, last_login_at, created_at, updated_at, second_factor) FROM stdin;
cbeb07da-276f-4fe2-a157-18476954bf38	admin@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$LaUBkDdbpy4xRrNcdQZgKw$Bprd93hfKVfv1wydOuXV7tJ00PcpTRm3YrXC656lvuI	f	t	2027-01-04 18:23:51.51586+00	2027-01-04 18:23:49.123594+00	2027-01-04 18:23:51.51586+00	f
00b2be59-6c62-4647-b9f0-7b13fc1ecb2a	approver@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$rWZZolEaTOUfE2zajPU0rA$fM5Qrk6RFdUE4NcnheH6qw9xxn9NAYn9FhsDt9JYtZU	f	t	2027-01-04 18:23:51.95289+00	2027-01-04 18:23:49.759246+00	2027-01-04 18:23:51.95289+00	f
3b5194b9-3d91-43fb-9fbd-6aaa2bf6b3c0	developer@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$OapZ1MM0V8yjM1MuS5bydw$JQB9pwSzuSsPeKns5GKU202hK13kojlbbEz8/AwKvoI	f	t	2027-01-04 18:23:52.395135+00	2027-01-04 18:23:50.578091+00	2027-01-04 18:23:52.395135+00	f
e1b44a52-5d78-4230-9c53-e75445ca686f	ci@example.org		service	\N	f	t	\N	2027-01-04 18:23:52.993718+00	2027-01-04 18:23:52.993718+00	f
91d1d89c-b639-4d98-8de2-0fb7e7acb5af	new@example.org		person	\N	f	t	\N	2027-01-04 18:23:53.29322+00	2027-01-04 18:23:53.29322+00	f
8ff5311c-b63a-4ddb-9de4-4980fb55f5a2	kim@example.org		person	\N	f	t	\N	2027-01-04 18:23:55.547757+00	2027-01-04 18:23:55.547757+00	f
\.
COPY public.workflow_definitions (id, name, description, min_approvers, approver_role_id, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, require_justification, allow_self_approval, notification_channels, is_default, enabled, is_system, revision, created_at, updated_at, looks_like_older, fresh_login_seconds, reveal_ttl_seconds, further_groups, remind_after_seconds, emergency_role_id, max_access_seconds, justification_pattern, justification_hint, awaits_mail_server) FROM stdin;
5b000000-0000-4000-8000-000000000011	standard	One approval by anybody who may approve.	1	\N	604800	3600	300	1209600	t	f	["email:approvers", "email:requester"]	t	t	t	2	2027-01-04 18:23:45.934988+00	2027-01-04 18:23:52.429888+00	f	0	\N	[]	0	\N	0			t
8ee1ca76-42f6-4caf-b7b4-5acd4d6e4ff8	eu:shop/prod	Protects the folder eu:shop/prod/	1	ad5e5ac2-0f13-4887-b0f0-67f9c0d27ef8	604800	3600	300	1209600	t	f	["email:approvers", "email:requester"]	f	t	f	1	2027-01-04 18:23:53.313064+00	2027-01-04 18:23:53.313064+00	f	0	\N	[]	0	\N	0			f
\.
SELECT pg_catalog.setval('public.audit_events_seq_seq', 97, true);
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
ALTER TABLE ONLY public.database_users
    ADD CONSTRAINT database_users_claim_id_key UNIQUE (claim_id);
ALTER TABLE ONLY public.database_users
    ADD CONSTRAINT database_users_pkey PRIMARY KEY (id);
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
    ADD CONSTRAINT invitations_link_hash_key UNIQUE (token_hash);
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
ALTER TABLE ONLY public.made_environments
    ADD CONSTRAINT made_environments_pkey PRIMARY KEY (environment_id);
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
    ADD CONSTRAINT provider_logins_pkey PRIMARY KEY (state_digest);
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
    ADD CONSTRAINT scim_tokens_token_hash_key UNIQUE (bearer_hash);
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
ALTER TABLE public.sync_jobs
    ADD CONSTRAINT sync_jobs_job_type_check CHECK ((job_type = ANY (ARRAY['patch'::text, 'read'::text, 'discover'::text, 'revoke'::text]))) NOT VALID;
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
CREATE INDEX access_requests_deletes ON public.access_requests USING btree (secret_id, finished_at) WHERE deletes_secret;
CREATE INDEX access_requests_done ON public.access_requests USING btree (secret_id, finished_at) WHERE ((status = 'executed'::text) OR (outcome = 'unknown'::text));
CREATE INDEX access_requests_newest ON public.access_requests USING btree (created_at DESC, id DESC);
CREATE INDEX access_requests_open ON public.access_requests USING btree (secret_id) WHERE ((type = 'patch'::text) AND (status = ANY (ARRAY['pending'::text, 'approved'::text])));
CREATE INDEX access_requests_pending_by_emergency_role ON public.access_requests USING btree (emergency_role_id) WHERE ((status = 'pending'::text) AND (emergency_role_id IS NOT NULL));
CREATE INDEX access_requests_pending_by_project ON public.access_requests USING btree (project_id) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_pending_by_ref ON public.access_requests USING btree (effective_ref text_pattern_ops) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_pending_by_role ON public.access_requests USING gin (public.sb_group_roles(approver_role_id, further_groups)) WITH (fastupdate=off) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_pending_by_store ON public.access_requests USING btree (store_id) WHERE (status = 'pending'::text);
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
CREATE INDEX call_rates_by_end ON public.call_rates USING btree (replenished_at);
CREATE INDEX database_users_by_access ON public.database_users USING btree (access_id);
CREATE INDEX database_users_by_request ON public.database_users USING btree (request_id);
CREATE INDEX database_users_unremoved ON public.database_users USING btree (store_id) WHERE (removed_at IS NULL);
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
CREATE INDEX invitations_open ON public.invitations USING btree (inviter_id) WHERE (token_hash IS NOT NULL);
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
CREATE INDEX refresh_tokens_by_time ON public.refresh_tokens USING btree (next_renewal_at);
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
ALTER TABLE ONLY public.database_users
    ADD CONSTRAINT database_users_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.database_users
    ADD CONSTRAINT database_users_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id);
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
ALTER TABLE ONLY public.made_environments
    ADD CONSTRAINT made_environments_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE CASCADE;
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
