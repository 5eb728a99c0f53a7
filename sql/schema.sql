-- The schema after all migrations, for reading. Do not edit it: add a migration, and run scripts/schema.

-- When a timed access ends or has ended. `first_id` is the request that has asked for the access. NULL until the first reveal starts
-- the access.
-- Last changed in 0069_access_for_hours.sql.
CREATE FUNCTION sb_access_end(first_id uuid) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (SELECT a.ends_at FROM request_accesses a WHERE a.request_id = first_id);
    END $$;

-- Whether a timed access runs at this moment. `first_id` is the request that has asked for the access. NULL until the first reveal
-- starts the access. False once the access has expired or was stopped.
-- Last changed in 0069_access_for_hours.sql.
CREATE FUNCTION sb_access_runs(first_id uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (SELECT NOT a.is_stopped AND a.ends_at > clock_timestamp() FROM request_accesses a WHERE a.request_id = first_id);
    END $$;

-- The agents that serve a store, online or not, with the trouble that each agent reports for the store. `provider` is the store's type.
-- Leaves out revoked agents, and agents whose last heartbeat has paused all jobs of the store.
-- Last changed in 0119_agents_online.sql.
CREATE FUNCTION sb_agents_at(store uuid, provider text) RETURNS TABLE(id uuid, abilities jsonb, is_online boolean, last_seen_at timestamp with time zone, trouble text)
    LANGUAGE sql STABLE ROWS 2
    AS $$
    SELECT a.id, a.abilities, sb_is_online(a), a.last_seen_at, told.report ->> 'trouble'
    FROM store_agents l JOIN agents a ON a.id = l.agent_id
    -- The heartbeat has the health.
    CROSS JOIN LATERAL (SELECT sb_report_of(a.stores, provider, l.reported_name) OFFSET 0) AS told (report)
    WHERE l.store_id = store AND l.is_current AND a.status <> 'revoked' AND coalesce(told.report ->> 'paused', 'patches') = 'patches'
$$;

-- Sums up sb_agents_of as a JSON object, for the warnings of a request.
-- If an agent is online, `live` is true. With `in_detail`, further members say which abilities at least one online agent has. `trouble`
-- is then set if every online agent reports trouble with the store.
-- If no agent is online, `unserved` says whether agents exist, but none for this request.
-- Last changed in 0140_value_types.sql.
CREATE FUNCTION sb_agents_for(store uuid, provider text, in_detail boolean) RETURNS jsonb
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
                              'types', bool_or(abilities ? 'types'), 'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
    INTO live FROM sb_agents_of(store, provider) WHERE is_online HAVING count(*) > 0;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM sb_agents_of(store, provider)));
END $$;

-- The agents that could carry out a request for the store, online or not: its sb_agents_at. While the store awaits its first agent, these
-- are the agents that have not reported their stores and would be allowed to serve it.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_agents_of(store uuid, provider text) RETURNS TABLE(id uuid, abilities jsonb, is_online boolean, last_seen_at timestamp with time zone, trouble text)
    LANGUAGE sql STABLE ROWS 2
    AS $$
    SELECT * FROM sb_agents_at(store, provider)
    UNION ALL
    SELECT a.id, a.abilities, sb_is_online(a), a.last_seen_at, NULL FROM agents a
    WHERE (SELECT awaits_agent FROM stores WHERE id = store)
      AND a.linked_stores IS NULL AND a.status <> 'revoked' AND (provider = ANY (a.scope_providers)) IS NOT FALSE
      AND coalesce((SELECT name FROM stores WHERE id = store) = ANY (a.scope_clusters),
                   NOT EXISTS (SELECT FROM stores WHERE provider_type = provider AND NOT is_forgotten AND NOT awaits_agent))
$$;

CREATE TABLE access_requests (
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
    set_id uuid,
    set_size bigint,
    is_released boolean DEFAULT false NOT NULL,
    kept_since jsonb,
    newer_values_shown_until timestamp with time zone,
    overtaken_by uuid,
    value_types jsonb DEFAULT '{}'::jsonb NOT NULL,
    shares_reason boolean DEFAULT false NOT NULL,
    plain_keys jsonb DEFAULT '[]'::jsonb NOT NULL,
    CONSTRAINT access_requests_generated_values_check CHECK ((jsonb_typeof(generated_values) = 'object'::text)),
    CONSTRAINT access_requests_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'approved'::text, 'rejected'::text, 'cancelled'::text, 'executed'::text, 'failed'::text, 'expired'::text]))),
    CONSTRAINT access_requests_target_keys_check CHECK ((jsonb_typeof(target_keys) = 'array'::text)),
    CONSTRAINT access_requests_type_check CHECK ((type = ANY (ARRAY['patch'::text, 'read'::text])))
);
ALTER TABLE ONLY access_requests ALTER COLUMN effective_ref SET (n_distinct=-0.1);
ALTER TABLE ONLY access_requests ALTER COLUMN secret_id SET (n_distinct=-0.1);

-- All users who may vote on the request (sb_may_vote), including those who have voted.
-- Last changed in 0067_absence_and_emergencies.sql.
CREATE FUNCTION sb_all_voters(request access_requests) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN QUERY
        SELECT h.user_id
        FROM (SELECT DISTINCT each.user_id FROM sb_groups(request) g, sb_role_holders(request, g.role_id) AS each) AS h
        WHERE sb_may_vote(request, h.user_id);
    END $$;

-- One number for each approval of the request: the groups for which the approval counts, as a sum of the flags of sb_groups.
-- 0 is an approval that does not count. For a pending request, the voters' rights of now decide. Afterwards, the result is what
-- sb_keep_which_votes_counted has recorded.
-- Last changed in 0065_approver_groups.sql.
CREATE FUNCTION sb_approvals(request access_requests) RETURNS integer[]
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN ARRAY(
            SELECT CASE WHEN request.status = 'pending' THEN sb_voter_groups(request, a.approver_id)
                        ELSE coalesce(a.counted_for, a.counted::integer) END
            FROM approvals a WHERE a.request_id = request.id AND a.decision = 'approve');
    END $$;

-- Whether the keys of the request `r` may have changed since a change has left the secret with `left_version` at `left_at`. An undo
-- would then overwrite newer values. True in each of these cases:
-- 1. A later change has or may have written one of the keys. A change of the whole value has every key.
-- 2. An agent has since seen another version, which no later change has written. Deletes and restores write no version.
-- 3. An undo of the same change has failed because the agent has found newer values.
-- Last changed in 0121_deletes_and_restores.sql.
CREATE FUNCTION sb_changed_since(r access_requests, left_version text, left_at timestamp with time zone) RETURNS boolean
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

-- Deletes the result of the value checks together with the value, whichever statement or server version deletes the value.
-- Last changed in 0133_value_checks.sql.
CREATE FUNCTION sb_clear_check_result() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    NEW.check_result := NULL;
    RETURN NEW;
END $$;

-- Deletes the plain copy of a value together with the value, whichever statement or server version deletes the value.
-- Last changed in 0146_new_plain_values.sql.
CREATE FUNCTION sb_clear_plain_value() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    NEW.plain_value := NULL;
    RETURN NEW;
END $$;

CREATE TABLE database_users (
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
    removed_at timestamp with time zone,
    lead_seconds integer DEFAULT 15 NOT NULL,
    is_expired_unconfirmed boolean DEFAULT false NOT NULL,
    confirmed_by uuid,
    awaits_revocation boolean DEFAULT false NOT NULL
);

-- Whether a temporary database user must be removed: its time is up, its access or request has ended, the claim that created it ended
-- without success, or its password was deleted before anybody revealed it.
-- Last changed in 0131_confirmed_removals.sql.
CREATE FUNCTION sb_database_user_has_ended(u database_users) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN u.removal_started_at IS NOT NULL OR u.ends_at - u.lead_seconds * interval '1 second' <= now() OR sb_access_runs(u.access_id) IS FALSE
        OR NOT EXISTS (SELECT FROM access_requests r JOIN sync_jobs j ON j.id = r.job_id
                       WHERE r.id = u.request_id AND j.claim_id = u.claim_id
                         AND CASE r.status
                             WHEN 'approved' THEN j.status = 'claimed'
                             WHEN 'executed' THEN EXISTS (
                                 SELECT FROM secret_wraps w
                                 WHERE w.request_id = r.id AND w.key_name = 'password'
                                   AND (w.consumed_by_user IS NOT NULL OR w.encrypted_value IS NOT NULL AND w.expires_at > now())) END);
END $$;

-- When the request was decided, or NULL. Of two changes of a secret that become due at the same time, the one approved first runs first.
-- Last changed in 0116_fewer_scans.sql.
CREATE FUNCTION sb_decided_at(request uuid) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT decided_at FROM access_requests WHERE id = request);
END $$;

CREATE TABLE secrets (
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
    changed_in_store_at timestamp with time zone,
    unreadable_version text,
    plain_values bytea,
    keys_read_at timestamp with time zone,
    CONSTRAINT secrets_form_check CHECK ((form = ANY (ARRAY['keys'::text, 'text'::text, 'binary'::text]))),
    CONSTRAINT secrets_status_check CHECK ((status = ANY (ARRAY['present'::text, 'missing'::text, 'unknown'::text])))
);

-- When the secret should get a new value. NULL if the secret is not present, is marked as never due, or has none of these dates:
-- 1. The date that was set for this secret.
-- 2. The expiry in the store. Google deletes a secret at its expiry, so there an earlier date by age comes first.
-- 3. The date by age: `max_age` seconds after the last change, or else after the secret was first seen. 0 and NULL mean no limit.
--    A database role has no value that could age.
-- The first of these dates counts. `max_age` comes from the watch of the secret's environment. The same rule as domain::dueOf.
-- Last changed in 0130_database_users.sql.
CREATE FUNCTION sb_due_at(s secrets, max_age bigint) RETURNS timestamp with time zone
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT CASE WHEN s.status = 'present' AND NOT s.never_due THEN
        coalesce(s.own_due_at, CASE WHEN s.provider_type <> 'gcp-sm' THEN s.expires_at_source END,
                 least(s.expires_at_source, CASE WHEN s.provider_type <> 'vault-db' THEN
                     coalesce(s.changed_at, s.first_seen_at) + nullif(max_age, 0) * interval '1 second' END)) END
$$;

-- The emergency of a request as JSON for the API, or NULL without an emergency. While the review is open, `reviewers` names up to
-- `most_named` people who may close the review.
-- Last changed in 0067_absence_and_emergencies.sql.
CREATE FUNCTION sb_emergency(request access_requests, most_named integer) RETURNS jsonb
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

-- Whether a request has or may have deleted the secret, and no request has changed or restored the secret since. `same` is the secret's
-- sb_same_secrets. NULL if no request has changed or deleted the secret.
-- Last changed in 0121_deletes_and_restores.sql.
CREATE FUNCTION sb_ends_with_delete(same uuid[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (SELECT last.deletes_secret FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
                SELECT n.deletes_secret, n.finished_at FROM access_requests n
                WHERE n.secret_id = one.id AND n.type = 'patch' AND (n.status = 'executed' OR n.outcome = 'unknown' AND n.deletes_secret)
                ORDER BY n.finished_at DESC LIMIT 1) AS last
            ORDER BY last.finished_at DESC LIMIT 1);
END $$;

-- The store for a request that names none, while its type has no store. This is `default`, unless the agents that may still report a store
-- of the type were all created for the same single name.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_first_store_name(provider text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT CASE WHEN count(DISTINCT scope_clusters) = 1 AND bool_and((cardinality(scope_clusters) = 1) IS TRUE)
                        THEN min(scope_clusters[1]) ELSE 'default' END
            FROM agents WHERE status <> 'revoked' AND linked_stores IS NULL AND (provider = ANY (scope_providers)) IS NOT FALSE);
END $$;

-- The time for a number of microseconds since 1970 in UTC. The reverse of sb_us.
-- Last changed in 0095_inlined_times.sql.
CREATE FUNCTION sb_ts(us bigint) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT ('epoch'::timestamp + us * interval '1 microsecond') AT TIME ZONE interval '0' $$;

-- When the value that a request has for the key was first submitted. That is before the request itself if a correction kept the value.
-- Last changed in 0134_newer_values.sql.
CREATE FUNCTION sb_first_submitted(kept_since jsonb, created_at timestamp with time zone, key text) RETURNS timestamp with time zone
    LANGUAGE sql STABLE
    RETURN COALESCE(sb_ts(((kept_since ->> key))::bigint), created_at);

-- A secret's path, or a prefix of paths, in the form in which the server stores and compares paths. Azure ignores case, so its paths
-- become lower case. Other paths stay as they are. The same rule as api::foldedName.
-- Last changed in 0090_names_without_case.sql.
CREATE FUNCTION sb_folded_name(provider_type text, name text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT CASE WHEN provider_type = 'azure-kv' THEN lower(name COLLATE "C") ELSE name END $$;

-- Facts for warnings about values that the requester does not supply, because a colleague enters them or an agent generates them.
-- Returns a JSON object:
-- - requester_has_access: the requester could see such a value through a timed access.
-- - colleague_disabled: a colleague who was asked for a value is disabled, whether or not the value has been entered.
-- Last changed in 0127_people_who_leave.sql.
CREATE FUNCTION sb_foreign_values(request access_requests) RETURNS jsonb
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

-- The role IDs of a request's groups of approvers, for the index that finds an approver's inbox. An empty text stands for a first
-- group without a role. NULL stands for a group that the request does not have.
-- Last changed in 0112_pending_requests.sql.
CREATE FUNCTION sb_group_roles(first_role uuid, further_groups jsonb) RETURNS text[]
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT ARRAY[coalesce(first_role::text, ''), further_groups -> 0 ->> 'role_id', further_groups -> 1 ->> 'role_id']
$$;

-- The groups of approvers of a request, at most three, with the number of approvals that each group needs. A group without a role is
-- everybody who may approve. The flags of the groups are 1, 2 and 4. Other functions give a set of groups as the sum of these flags.
-- Last changed in 0065_approver_groups.sql.
CREATE FUNCTION sb_groups(request access_requests) RETURNS TABLE(flag integer, role_id uuid, role_name text, needed integer)
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT 1, request.approver_role_id, request.approver_role_name, request.min_approvers
    UNION ALL
    SELECT 1 << further.place::integer, (further.one ->> 'role_id')::uuid, further.one ->> 'role_name',
           (further.one ->> 'min_approvers')::integer
    FROM jsonb_array_elements(request.further_groups) WITH ORDINALITY AS further (one, place)
    $$;

-- The groups for which the voter's grants allow a vote on the request, as a sum of the flags of sb_groups. 0 means none.
-- The voter must be an enabled person, and may be the requester only if the request allows self-approval. Only grants that cover the
-- request count. One of these grants must give the permission secret.approve. A group with a role also needs a grant of that role.
-- sb_voter_groups adds the remaining conditions for a vote.
-- Last changed in 0116_fewer_scans.sql.
CREATE FUNCTION sb_groups_by_grants(request access_requests, voter uuid) RETURNS integer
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

-- Trigger that guards the approval of a repeated read within a timed access, which needs no votes. The access must still run, and the
-- read must have the same requester, secret, project and environment as the approved request. The read may ask only for approved keys,
-- and an empty list means all keys. Otherwise the update changes no row. An approved read expires with the access at the latest.
-- Locks the access, so that this approval and a stop of the access wait for each other.
-- Last changed in 0085_one_identity.sql.
CREATE FUNCTION sb_guard_further_look() RETURNS trigger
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

-- Decides whether a pending request has all that its own rule needs. Every value that the request has asked for must be entered.
-- And the request must be an emergency, or have enough approvals that count now. With one group, the function simply counts these
-- approvals, which gives the same result as sb_shortfall.
-- Last changed in 0132_sets.sql.
CREATE FUNCTION sb_has_approvals(request access_requests) RETURNS boolean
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

-- Whether a value of the request is not UTF-8 text. Values that were replaced do not count. NULL if the request has no values.
-- Last changed in 0116_fewer_scans.sql.
CREATE FUNCTION sb_has_binary_value(request uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT bool_or(w.is_binary) FROM secret_wraps w WHERE w.request_id = request AND w.superseded_at IS NULL);
END $$;

-- Whether an agent may be writing the secret: an unfinished change is claimed, or an earlier claim of that change may have written.
-- What another job sees in the store meanwhile can be the state before or after that change.
-- Last changed in 0115_smaller_statements.sql.
CREATE FUNCTION sb_is_being_written(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN EXISTS (SELECT FROM unnest(sb_same_secrets(wanted)) AS one (id) WHERE EXISTS (
        SELECT FROM sync_jobs j WHERE j.secret_id = one.id AND j.finished_at IS NULL AND j.job_type = 'patch'
                                  AND (j.status = 'claimed' OR j.handed_out) OFFSET 0));
END $$;

-- Decides whether a pending request can be approved on its own (sb_has_approvals). A member of a set of changes never can, so a server
-- that doesn't know about sets can't approve one. See sb_is_set_approved.
-- Last changed in 0132_sets.sql.
CREATE FUNCTION sb_is_complete(request access_requests) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$ SELECT (request.set_id IS NULL OR request.type = 'read') AND sb_has_approvals(request) $$;

-- Whether this is a name that the server gives to a store: `default`, or a variant such as `default-2`, which an upgrade uses if `default`
-- is taken. The same rule as api::isDefaultStore.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_is_default_store(name text) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $_$ SELECT name ~ '^default(-[0-9]+)?$' $_$;

-- Whether the role is the emergency role of a workflow or of a pending request.
-- Last changed in 0067_absence_and_emergencies.sql.
CREATE FUNCTION sb_is_emergency_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM workflow_definitions w WHERE w.emergency_role_id = wanted)
            OR EXISTS (SELECT FROM access_requests r WHERE r.status = 'pending' AND r.emergency_role_id = wanted);
    END $$;

-- Whether an agent that is not revoked was created for a store with this type and name.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_is_expected_store(provider text, wanted text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN EXISTS (SELECT FROM agents WHERE status <> 'revoked' AND wanted = ANY (scope_clusters) AND (provider = ANY (scope_providers)) IS NOT FALSE);
END $$;

-- Whether a finished discovery would have found a secret with this mount and path. That discovery must have had no filter on labels, and
-- must have been able to list the secret's folder.
-- Last changed in 0102_stores_as_rows.sql.
CREATE FUNCTION sb_is_in_discovered_place(store uuid, mount text, ref text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN EXISTS (
        SELECT FROM discoveries d
        WHERE d.store_id = store AND d.kv_mount IS NOT DISTINCT FROM mount AND d.labels = '{}' AND starts_with(ref, d.prefix)
          AND NOT EXISTS (SELECT FROM jsonb_array_elements_text(d.not_listed) AS closed (place)
                          WHERE closed.place = ref OR right(closed.place, 1) = '/' AND starts_with(ref, closed.place)));
END $$;

CREATE TABLE agents (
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
    old_secret_hash bytea,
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
    CONSTRAINT agents_check CHECK (((old_secret_hash IS NULL) = (previous_secret_until IS NULL))),
    CONSTRAINT agents_check1 CHECK (((enrollment_hash IS NULL) = (enrollment_until IS NULL))),
    CONSTRAINT agents_enrollment_hash_check CHECK ((length(enrollment_hash) = 32)),
    CONSTRAINT agents_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT agents_previous_secret_hash_check CHECK ((length(old_secret_hash) = 32)),
    CONSTRAINT agents_public_key_algorithm_check CHECK ((public_key_algorithm = 'x25519'::text)),
    CONSTRAINT agents_public_key_check CHECK ((length(public_key) = 32)),
    CONSTRAINT agents_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text)),
    CONSTRAINT agents_secret_hash_check CHECK ((length(secret_hash) = 32)),
    CONSTRAINT agents_status_check CHECK ((status = ANY (ARRAY['active'::text, 'stale'::text, 'revoked'::text]))),
    CONSTRAINT agents_stores_check CHECK ((jsonb_typeof(stores) = 'array'::text))
);

-- The one definition of "online". A heartbeat makes an agent active, and a sweeper makes the agent stale after
-- SB_WORKER_AGENTS_STALE_AFTER. A new agent is active too, but is not online before it has connected.
-- Last changed in 0119_agents_online.sql.
CREATE FUNCTION sb_is_online(agent agents) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT agent.status = 'active' AND agent.last_seen_at IS NOT NULL
$$;

-- Whether the role is an approver role of an emergency that still needs its review. Without the role, nobody might be left to review.
-- Last changed in 0067_absence_and_emergencies.sql.
CREATE FUNCTION sb_is_reviewer_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM emergencies e JOIN access_requests r ON r.id = e.request_id
                       WHERE e.reviewed_at IS NULL
                         AND (r.approver_role_id = wanted OR r.further_groups @> jsonb_build_array(jsonb_build_object('role_id', wanted))));
    END $$;

-- Decides whether a set of changes can be released now. Its requester must be enabled. Every member must be pending, not overdue, and
-- have its own approvals (sb_has_approvals).
-- Last changed in 0132_sets.sql.
CREATE FUNCTION sb_is_set_approved(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    -- Counting all votes is cheap. The voters are only checked once every member has enough votes.
    IF (SELECT count(*) = max(m.set_size) FROM sb_set_members(wanted) m
        WHERE m.status = 'pending' AND m.expires_at > clock_timestamp()
          AND (m.is_emergency OR m.min_approvers <= (SELECT count(*) FROM approvals a WHERE a.request_id = m.id AND a.decision = 'approve')))
        IS NOT TRUE THEN
        RETURN false;
    END IF;
    RETURN (SELECT bool_and((SELECT u.enabled FROM users u WHERE u.id = m.requester_id) AND sb_has_approvals(m))
            FROM access_requests m WHERE m.set_id = wanted AND m.status = 'pending');
END $$;

-- Whether one of the SSH signatures contains one of the public keys. `keys` is a line of a lock file, or a list of such lines.
-- Does not verify a signature: the server has done that before storing the signature.
-- Last changed in 0099_locks_by_store.sql.
CREATE FUNCTION sb_is_signed_with(signatures jsonb, keys jsonb) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE
    AS $_$ BEGIN
    RETURN EXISTS (
        SELECT FROM jsonb_array_elements_text(signatures) AS signature, jsonb_path_query(keys, 'lax $[*]') AS line
        WHERE position(decode(substring(line #>> '{}' FROM 'AAAA[A-Za-z0-9+/=]+'), 'base64')
                       IN decode(regexp_replace(signature, '-----[A-Z ]+-----', '', 'g'), 'base64')) > 0);
END $_$;

-- Whether the secret `s` is disabled or has no value yet. `unreadable_version` is the version of which a discovery said so, or empty if there
-- was none. Comparing it with the current version means that any write ends this state, and that a late listing can't bring it back.
-- Last changed in 0142_unreadable_secrets.sql.
CREATE FUNCTION sb_is_unreadable(s secrets) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (s.status = 'present' AND s.unreadable_version = coalesce(s.version, '')) IS TRUE
$$;

-- What a request shows of its job. `same` is the sb_same_secrets of the job's secret. Returns a JSON object:
-- - note: the note of a job that is queued or has succeeded.
-- - passed_change: the job is a read, and was claimed while an earlier change of the secret was unfinished.
-- - untaken: the job is still queued, and has been due for more than 30 seconds.
-- - abandoned: the job's claim has lapsed.
-- - held_up: a queued read waits for a change, or a queued change is behind a change that has been due for more than a minute.
-- Last changed in 0119_agents_online.sql.
CREATE FUNCTION sb_job_facts(job uuid, same uuid[]) RETURNS jsonb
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

-- The lane of a job: a digest of all that decides which agents may run the job. All jobs of a lane are for the same agents, so a claim
-- can skip a whole lane after looking at one job. The values themselves could be too long for the index sync_jobs_lanes.
-- Last changed in 0102_stores_as_rows.sql.
CREATE FUNCTION sb_job_lane(store uuid, provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean, write_version text, required_ability text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$ BEGIN
    RETURN encode(sha256(convert_to(
        ROW(store, provider, payload ->> 'target_provider_type', cluster, payload ->> 'cluster_name', agent, job_type, generates,
            write_version IS NULL, required_ability)::text, 'UTF8')), 'hex');
END $$;

-- Trigger on the values of a timed access. It does three things:
-- 1. The first reveal starts the access, by adding the row in request_accesses.
-- 2. No value expires later than the access.
-- 3. A reveal after the end of the access changes no row. The server treats that like the reveal of an expired value.
-- Last changed in 0069_access_for_hours.sql.
CREATE FUNCTION sb_keep_value_within_access() RETURNS trigger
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

-- Trigger for a request that stops being pending. Records which votes count at that moment, and for which groups. So later changes of
-- grants do not change the request's history. Judges by the old row, because only a pending order requires that its voters can sign.
-- Last changed in 0099_locks_by_store.sql.
CREATE FUNCTION sb_keep_which_votes_counted() RETURNS trigger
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

-- When a request has last set each of the `keys` of a secret, as a JSON object with the microseconds of sb_us. `same` is the secret's
-- sb_same_secrets. NULL as `keys` means all keys. Looks only at the last 200 executed changes of each row. NULL if no key has a time.
-- Last changed in 0112_pending_requests.sql.
CREATE FUNCTION sb_key_times(same uuid[], keys jsonb) RETURNS jsonb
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

-- What the server knows of the secret `s`, as JSON for domain::SecretFacts: whether the secret is absent, unreadable or was changed outside,
-- and which keys the secret has. Leaves out the keys and `is_absent` if a change may have written since an agent has last seen the secret.
-- `s` must not be a merged row. `same` is its sb_same_secrets, or NULL to have them read. `keys` is passed to sb_key_times.
-- Last changed in 0142_unreadable_secrets.sql.
CREATE FUNCTION sb_known_facts(s secrets, same uuid[], keys jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    facts jsonb := '{}';
BEGIN
    IF sb_is_unreadable(s) THEN
        facts := '{"is_unreadable": true}';
    END IF;
    IF s.status <> 'present' AND (s.missing_at IS NOT NULL OR sb_is_in_discovered_place(s.store_id, s.kv_mount, s.secret_ref)) THEN
        same := coalesce(same, sb_same_secrets(s.id));
        facts := jsonb_build_object('is_unseen', NOT EXISTS (SELECT FROM secrets o WHERE o.id = ANY (same) AND o.status = 'present'));
    END IF;
    IF num_nonnulls(s.key_names, s.missing_at, s.changed_outside_at) = 0 THEN
        RETURN facts;
    END IF;
    same := coalesce(same, sb_same_secrets(s.id));
    IF s.changed_outside_at IS NOT NULL THEN
        -- Searches by the end of a request. Its creation time would lead to an index that includes all open requests.
        facts := facts || jsonb_build_object('is_changed_outside', NOT EXISTS (SELECT FROM unnest(same) AS one (id) WHERE EXISTS (
            SELECT FROM access_requests n WHERE n.secret_id = one.id AND n.finished_at > s.changed_outside_at AND n.status = 'executed'
                                            AND (n.created_at > s.changed_outside_at) IS TRUE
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

-- Whether the request has asked somebody for a value that is not entered yet.
-- Last changed in 0068_asked_values.sql.
CREATE FUNCTION sb_lacks_values(request access_requests) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $_$ SELECT request.asked_values <> '[]' AND request.asked_values @? '$[*] ? (!exists(@.entered_at))' $_$;

-- Trigger that drops a new message if the channel is in gone_channels, because its receiver has answered with the status 410.
-- Last changed in 0028_gone_channels.sql.
CREATE FUNCTION sb_leave_out_gone_channel() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM gone_channels g WHERE g.channel = NEW.channel) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;

CREATE TABLE idempotency_keys (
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

-- Locks a caller's Idempotency-Key until the end of the transaction. Returns the stored response for that key, unless there is none or
-- the response has expired. Fails with the SQL state 55P03 if another call holds the lock for longer than `wait_ms`.
-- Last changed in 0083_fewer_statements.sql.
CREATE FUNCTION sb_lock_idempotency_key(caller text, call_method text, call_path text, call_key text, wait_ms bigint) RETURNS SETOF idempotency_keys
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

-- Locks all values of these requests, but never waits for one while it holds another. Withdrawing a set, ending an access and disabling a
-- user each go through requests in their own order, so no fixed order would rule out a deadlock.
-- Last changed in 0143_lock_values.sql.
CREATE FUNCTION sb_lock_values(requests uuid[]) RETURNS void
    LANGUAGE plpgsql
    AS $$ DECLARE
    busy uuid;
BEGIN
    LOOP
        BEGIN
            PERFORM FROM secret_wraps WHERE id = busy FOR UPDATE;
            SELECT w.id INTO busy FROM secret_wraps w
            WHERE w.request_id = ANY ((SELECT requests)::uuid[])
              AND (SELECT true FROM secret_wraps l WHERE l.id = w.id FOR UPDATE SKIP LOCKED) IS NULL
            LIMIT 1;
            EXIT WHEN busy IS NULL;
            RAISE object_in_use;
        EXCEPTION WHEN object_in_use THEN
            -- Leaving the block with an error has released its locks.
            NULL;
        END;
    END LOOP;
END $$;

-- The IDs of all requests of a timed access: `first_id`, which has asked for the access, and each repeated read ("look") within
-- the access.
-- Last changed in 0069_access_for_hours.sql.
CREATE FUNCTION sb_looks(first_id uuid) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN NEXT first_id;
        RETURN QUERY
        SELECT look.id FROM access_requests f JOIN access_requests look ON look.requester_id = f.requester_id AND look.created_at >= f.created_at
        WHERE f.id = first_id AND look.access_request_id = first_id;
    END $$;

-- The key under which an index has a grant's scope or a policy's selector: the project, or else the prefix, or else the store, or else
-- an empty text. Keys only narrow a search, so they may ignore case and are cut to 100 characters. The scope itself decides.
-- Last changed in 0110_lookup_keys.sql.
CREATE FUNCTION sb_lookup_key(scope jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT left(coalesce('p' || (scope ->> 'project_id'), 'f' || lower(scope ->> 'secret_ref_prefix' COLLATE "C"),
                         's' || (scope ->> 'cluster_name'), ''), 100)
$$;

-- The sb_lookup_key of every scope and selector that could cover a secret. `ref` is the secret's path. `store_names` is a JSON list
-- with the name and the aliases of the secret's store.
-- Last changed in 0110_lookup_keys.sql.
CREATE FUNCTION sb_lookup_keys(project uuid, ref text, store_names jsonb) RETURNS text[]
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

-- Whether the voter may reject the request. The rule is that of sb_may_vote, except for a locked secret. There the grants are enough,
-- because a rejection needs no signature.
-- Last changed in 0099_locks_by_store.sql.
CREATE FUNCTION sb_may_reject(request access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    SELECT CASE WHEN request.order_agent_id IS NULL THEN sb_may_vote(request, voter) ELSE sb_groups_by_grants(request, voter) <> 0 END
$$;

-- Whether the person may close the open review of the request's emergency. The person must be allowed to vote on the request, and must
-- be neither the requester nor the user who has approved the emergency.
-- Last changed in 0071_kept_voter_plans.sql.
CREATE FUNCTION sb_may_review(request access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
        RETURN person <> request.requester_id
           AND EXISTS (SELECT FROM emergencies e WHERE e.request_id = request.id AND e.reviewed_at IS NULL AND e.user_id <> person)
           AND sb_may_vote(request, person);
    END $$;

-- Whether the person may approve the request as an emergency. The person must be enabled, and have the request's emergency role in
-- a scope that covers the request. For a pending request for a locked secret, the lock file must also name the person for emergencies.
-- Last changed in 0099_locks_by_store.sql.
CREATE FUNCTION sb_may_use_emergency(request access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN EXISTS (SELECT FROM held_roles g JOIN users u ON u.id = g.user_id
                   WHERE g.user_id = person AND g.role_id = request.emergency_role_id AND sb_scope_covers(g.scope, request)
                     AND u.enabled AND u.kind = 'person')
       AND (request.order_agent_id IS NULL OR request.status <> 'pending' OR person = ANY (sb_signers(request, 'emergency')));
END $$;

-- Whether the voter's approval counts for any group of the request (sb_voter_groups). Does not check whether the request is still
-- pending, or whether the voter has already voted.
-- Last changed in 0065_approver_groups.sql.
CREATE FUNCTION sb_may_vote(request access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$ SELECT sb_voter_groups(request, voter) <> 0 $$;

-- Whether a pending member of a set belongs in inboxes. It doesn't while it only waits for other members.
-- Last changed in 0139_whole_sets.sql.
CREATE FUNCTION sb_member_needs_votes(member access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN member.type = 'read' OR NOT sb_has_approvals(member);
END $$;

-- The form in which unique indexes compare names, so that names which look alike count as one name. Removes invisible characters, turns
-- each kind of blank into a space, composes accents (NFC), and trims spaces at both ends.
-- Last changed in 0030_names_that_look_alike.sql.
CREATE FUNCTION sb_name_key(name text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
    SELECT btrim(normalize(regexp_replace(regexp_replace(name,
        '[\u00AD\u034F\u061C\u115F\u1160\u17B4\u17B5\u180B-\u180F\u200B-\u200F\u202A-\u202E\u2060-\u206F\u3164\uFE00-\uFE0F\uFEFF\uFFA0\uFFF0-\uFFF8\U0001BCA0-\U0001BCA3\U0001D173-\U0001D17A\U000E0000-\U000E0FFF]',
        '', 'g'),
        '[\u00A0\u1680\u2000-\u200A\u202F\u205F\u2800\u3000]', ' ', 'g'), NFC))
    $$;

-- The rows of named_stores that the server needs to write the names of secrets in the stores `wanted`, as a JSON list. Such a name
-- depends on the secret's store, on the stores that could be mistaken for that store, and on whether any second store exists
-- (shared/api/secret_name.h). May return more stores. Returns all stores if `wanted` contains a NULL.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_naming_stores(wanted uuid[]) RETURNS json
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
                WITH own AS MATERIALIZED (SELECT name, provider_type, awaits_agent FROM stores WHERE id = ANY (wanted))
                SELECT n.store_id FROM store_names n WHERE n.name = ANY (ARRAY(SELECT unnest(ARRAY['', own.name, own.provider_type]) FROM own))
                -- The name for a store that awaits its agent depends on whether its type has another.
                UNION ALL SELECT (SELECT s.id FROM stores s
                                  WHERE s.provider_type = own.provider_type AND NOT s.is_forgotten AND NOT s.awaits_agent LIMIT 1)
                          FROM own WHERE own.awaits_agent
                UNION ALL (SELECT id FROM stores WHERE NOT is_forgotten AND NOT awaits_agent LIMIT 2))));
END $$;

-- Lists the keys of the change `r` that may have a newer value which its deciding approver was not shown, or returns NULL if there are none.
-- `same` is sb_same_secrets for its secret. Each key has one or both of these:
-- - `write`: the later request that wrote the value.
-- - `outside`: the secret was changed in the store after the submission. Only an agent can tell whether that changed this key.
-- Last changed in 0134_newer_values.sql.
CREATE FUNCTION sb_newer_values(r access_requests, same uuid[], types_with_value_key jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET search_path TO '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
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

-- Trigger that queues the messages about a new request or a new status, in the same transaction, so that no service can forget them.
-- Each channel of the request gets a message. `email:approvers` gets only the submission, for up to 50 people of each group.
-- `email:requester` gets all but the submission. No submission is announced if the request needs no votes or still lacks a value.
-- Last changed in 0139_whole_sets.sql.
CREATE FUNCTION sb_notify_of_request() RETURNS trigger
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

-- Trigger for a withdrawn request. Queues a message for each channel that had a message about the submission, except for webhooks.
-- Last changed in 0080_shut_out_older_servers.sql.
CREATE FUNCTION sb_notify_of_withdrawal() RETURNS trigger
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

-- Who can sign the order of a pending request, as two JSON lists of user IDs. `approve` has the signers whose grants also allow a vote.
-- `emergency` has all signers that the lock file names for emergencies, whatever their grants.
-- Last changed in 0116_fewer_scans.sql.
CREATE FUNCTION sb_order_signers(request access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN jsonb_build_object(
        'approve', ARRAY(SELECT signer FROM unnest(sb_signers(request, 'approve')) AS signer WHERE sb_groups_by_grants(request, signer) <> 0),
        'emergency', sb_signers(request, 'emergency'));
END $$;

-- Trigger for a deleted row with a name. Old data can have several names with the same sb_name_key. Only the oldest of these rows is in
-- the unique index, and the others are marked `looks_like_older`. When the oldest row goes, this trigger clears the mark of the next row,
-- so that the index still refuses new names that look alike. The trigger's argument is a further SQL condition on the next row.
-- Last changed in 0035_looks_passed_on.sql.
CREATE FUNCTION sb_pass_on_look() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$ BEGIN
        EXECUTE format('
            UPDATE %1$I SET looks_like_older = false
            WHERE id = (SELECT t.id FROM %1$I t
                        WHERE t.looks_like_older AND sb_name_key(t.name) = sb_name_key($1.name) %2$s
                        ORDER BY t.created_at, t.id LIMIT 1)', TG_TABLE_NAME, TG_ARGV[0]) USING OLD;
        RETURN NULL;
    END $_$;

CREATE TABLE environment_targets (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    environment_id uuid NOT NULL,
    provider_type text NOT NULL,
    cluster_name text,
    kv_mount text,
    secret_ref_prefix text NOT NULL
);

CREATE TABLE environment_watches (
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

CREATE TABLE store_aliases (
    provider_type text NOT NULL,
    name text NOT NULL,
    store_id uuid NOT NULL
);

CREATE TABLE stores (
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
    is_forgotten boolean DEFAULT false NOT NULL,
    awaits_agent boolean DEFAULT false NOT NULL,
    CONSTRAINT stores_name_check CHECK ((name <> ''::text))
);

-- The targets of environments, with an alias of a store replaced by the store's present name. An alias of a forgotten store stays,
-- because a request for that store has only the name that was typed.
-- Last changed in 0114_forgotten_targets.sql.
CREATE VIEW store_targets AS
 SELECT t.id,
    t.environment_id,
    t.provider_type,
    COALESCE(s.name, t.cluster_name) AS cluster_name,
    t.kv_mount,
    t.secret_ref_prefix
   FROM (environment_targets t
     LEFT JOIN (store_aliases a
     JOIN stores s ON (((s.id = a.store_id) AND (NOT s.is_forgotten)))) ON (((a.provider_type = t.provider_type) AND (a.name = t.cluster_name))));

-- Each secret with each target that matches the secret. Leaves out rows with the status `unknown`, such as secrets that only a request
-- has named. The highest `claim_rank` wins: the longest prefix, then a target that names a store, then a target that names a mount.
-- The same rule as domain::winningClaim.
-- Last changed in 0113_placed_secrets.sql.
CREATE VIEW secret_claims AS
 SELECT s.id AS secret_id,
    t.environment_id,
    t.secret_ref_prefix,
    (((length(t.secret_ref_prefix) * 4) + (((t.cluster_name IS NOT NULL))::integer * 2)) + ((t.kv_mount IS NOT NULL))::integer) AS claim_rank
   FROM (store_targets t
     JOIN secrets s ON (((s.secret_ref ~>=~ t.secret_ref_prefix) AND (s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))))))
  WHERE ((s.provider_type = t.provider_type) AND ((t.cluster_name IS NULL) OR (t.cluster_name = s.cluster_name)) AND ((t.kv_mount IS NULL) OR (t.kv_mount = s.kv_mount)) AND (s.status <> 'unknown'::text));

-- The environment of each secret that a target matches: that of the winning target in secret_claims.
-- Last changed in 0113_placed_secrets.sql.
CREATE VIEW secret_environments AS
 SELECT DISTINCT ON (secret_claims.secret_id) secret_claims.secret_id,
    secret_claims.environment_id
   FROM secret_claims
  ORDER BY secret_claims.secret_id, secret_claims.claim_rank DESC;

-- Every secret with its environment (secret_environments) and its due date (sb_due_at). Both can be NULL.
-- Last changed in 0113_placed_secrets.sql.
CREATE VIEW placed_secrets AS
 SELECT s.id AS secret_id,
    e.environment_id,
    sb_due_at(s.*, w.max_age_seconds) AS due_at
   FROM ((secrets s
     LEFT JOIN secret_environments e ON ((e.secret_id = s.id)))
     LEFT JOIN environment_watches w USING (environment_id));

-- The rows of placed_secrets for the secrets `ids`, without working out the other secrets. For very many IDs, the function returns
-- all secrets, so callers must join or filter the result.
-- Last changed in 0113_placed_secrets.sql.
CREATE FUNCTION sb_placed_secrets(ids uuid[]) RETURNS SETOF placed_secrets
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

-- The entries in `places` of a lock file that cover the secret with this mount and path, as a JSON list. NULL if `places` is NULL.
-- Entries do not overlap, so the list has several only if the mount is not known.
-- Last changed in 0099_locks_by_store.sql.
CREATE FUNCTION sb_places_at(places jsonb, mount text, ref text) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $$ BEGIN
    RETURN CASE WHEN places IS NOT NULL THEN to_jsonb(ARRAY(
        SELECT place FROM jsonb_array_elements(places) AS place
        WHERE (place ->> 'kv_mount' = mount) IS NOT FALSE
          AND starts_with(ref, sb_folded_name(place ->> 'provider_type', coalesce(place ->> 'secret_ref_prefix', ''))))) END;
END $$;

-- Trigger for a new request that needs votes, and whose workflow wants a reminder. Records when the approvers are to be reminded.
-- Last changed in 0067_absence_and_emergencies.sql.
CREATE FUNCTION sb_plan_reminder() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        INSERT INTO request_reminders VALUES (NEW.id, now() + NEW.remind_after_seconds * interval '1 second');
        RETURN NULL;
    END $$;

-- The position in the audit trail for the events of a transaction. At first, the position is the transaction's ID. After a move to
-- a PostgreSQL with lower IDs, `sb-server migrate` replaces this function by one that adds a constant. So new events still follow old ones.
-- Last changed in 0075_audit_positions.sql.
CREATE FUNCTION sb_position(transaction_id xid8) RETURNS xid8
    LANGUAGE sql STABLE
    RETURN transaction_id;

-- The different lengths of the prefixes of all targets. To find a secret's targets, sb_placed_secrets looks up only the beginnings of
-- the secret's path that have these lengths.
-- Last changed in 0113_placed_secrets.sql.
CREATE FUNCTION sb_prefix_lengths() RETURNS integer[]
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

-- The state of the votes, for people to read. sb_is_complete makes the decision. Returns a JSON object:
-- - groups: each group with its role, the approvals that it needs and has, and `people` who can still vote. Only a pending request
--   has people, and only in groups that lack an approval: up to `most_named` names, or up to `missing` if that is more.
-- - missing, open: `missing` and `flags` of sb_shortfall.
-- - unreachable: the groups that have too few people to reach the quorum, as a sum of the flags of sb_groups.
-- Last changed in 0110_lookup_keys.sql.
CREATE FUNCTION sb_quorum(request access_requests, most_named integer) RETURNS jsonb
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

-- Trigger that refuses to update, delete or truncate audit events. The one exception is for `sb-server archive`: the table's owner may
-- delete events from before the time in the setting sb.archive_before. Anybody can change that setting, so the owner is required too.
-- Last changed in 0063_archives.sql.
CREATE FUNCTION sb_refuse_change() RETURNS trigger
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

-- The entry for one store in the list `stores` that an agent has reported, or NULL. `name` is the agent's own name for the store.
-- An empty name also finds an entry without a name.
-- Last changed in 0102_stores_as_rows.sql.
CREATE FUNCTION sb_report_of(stores jsonb, provider text, name text) RETURNS jsonb
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $_$
    SELECT jsonb_path_query_first(stores, '$[*] ? (@.provider_type == $type && (@.cluster_name == $name || $name == "" && !exists(@.cluster_name)))',
                                  jsonb_build_object('type', provider, 'name', name))
$_$;

-- Whether the requester of `r` has a timed access to one of these keys of the same secret. An access counts while it runs, and also
-- while it is approved and a reveal can still start it. A request for the whole value counts as a request for every key, and so do more
-- than 20 accesses at once.
-- Last changed in 0137_bounded_warnings.sql.
CREATE FUNCTION sb_requester_has_access(r access_requests, keys text[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO '$user', 'public'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(r.secret_id);
BEGIN
    RETURN EXISTS (
        SELECT FROM (
            SELECT f.target_keys, f.target_provider_config, row_number() OVER () AS place FROM access_requests f
            WHERE f.access_seconds IS NOT NULL AND f.requester_id = r.requester_id AND f.secret_id = ANY (same) AND f.status <> 'pending'
              AND coalesce(sb_access_runs(f.id), f.status = 'approved' OR f.status = 'executed' AND EXISTS (
                  SELECT FROM secret_wraps w WHERE w.request_id = f.id AND w.shredded_at IS NULL AND w.expires_at > now()))) AS f
        WHERE f.place > 20 OR f.target_keys = '[]' OR jsonb_exists_any(f.target_keys, keys)
           OR r.target_provider_config @> '{"wholeValue": true}' OR f.target_provider_config @> '{"wholeValue": true}');
END $$;

-- The grants of the user who owns the API token, or without a token the session. A user without grants gets one row without a grant.
-- Returns no row if the token or session has ended, or if the user is disabled. A session counts only for a person.
-- Last changed in 0083_fewer_statements.sql.
CREATE FUNCTION sb_rights_of_login(session_id uuid, token_id uuid) RETURNS TABLE(token_permissions jsonb, grant_id uuid, role_id uuid, role_name text, permissions jsonb, scope jsonb, ends_at timestamp with time zone)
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

-- The users who have the role `wanted` in a scope that covers the request. If `wanted` is NULL, any role with the permission
-- secret.approve counts. While a request for a locked secret is pending, only users who can sign its order are returned.
-- These users are only candidates: callers must still ask sb_may_vote or sb_may_use_emergency.
-- Last changed in 0126_steady_plans.sql.
CREATE FUNCTION sb_role_holders(request access_requests, wanted uuid) RETURNS TABLE(user_id uuid)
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

-- The IDs of all rows that may be the same secret as `wanted`, including `wanted` itself. The view same_secrets has the rule.
-- Last changed in 0115_smaller_statements.sql.
CREATE FUNCTION sb_same_secrets(wanted uuid) RETURNS uuid[]
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$ BEGIN
    RETURN ARRAY(SELECT same_id FROM same_secrets WHERE secret_id = wanted);
END $$;

-- Whether a grant with this scope covers the request's secret. An empty scope covers every secret. Otherwise each part of the scope
-- must match. The store matches by its name or an alias. While the request has no store, the name that was typed counts.
-- A mount other than the default mount is covered in only two cases:
-- 1. The scope names that mount.
-- 2. The scope names a project, an environment or a type of environment, and a target of the environment has the secret (is_owned).
-- Last changed in 0115_smaller_statements.sql.
CREATE FUNCTION sb_scope_covers(scope jsonb, request access_requests) RETURNS boolean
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

-- A digest of a scope, for the unique indexes of grants. The scope itself may be too long for an index.
-- Last changed in 0026_one_grant.sql.
CREATE FUNCTION sb_scope_key(scope jsonb) RETURNS bytea
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT sha256(convert_to(scope::text, 'UTF8')) $$;

-- The sb_known_facts of the secret `wanted`, or of the row into which that secret was merged. Adds `is_refreshing`: a job that asks
-- an agent for the secret's keys is open, and less than a minute old.
-- Last changed in 0116_fewer_scans.sql.
CREATE FUNCTION sb_secret_facts(wanted uuid, keys jsonb, same uuid[] DEFAULT NULL::uuid[]) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (
        SELECT CASE WHEN s.merged_into IS NOT NULL THEN sb_secret_facts(s.merged_into, keys)
                    ELSE sb_known_facts(s, same, keys) || jsonb_build_object('is_refreshing', EXISTS (
                        SELECT FROM sync_jobs j WHERE j.discover_target = 'secret:' || s.id AND j.status IN ('queued', 'claimed')
                                                  AND j.created_at > now() - interval '1 minute')) END
        FROM secrets s WHERE s.id = wanted);
END $$;

-- The ID that a secret has today: the ID of the row into which the row `wanted` was merged, or else `wanted` itself.
-- Last changed in 0085_one_identity.sql.
CREATE FUNCTION sb_secret_id(wanted uuid) RETURNS uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT coalesce(s.merged_into, s.id) FROM secrets s WHERE s.id = wanted);
END $$;

-- Whether the agent may get a discovery that has no store, but only a provider type and perhaps the name `wanted`. Only an agent that has
-- never reported its stores may, because its listing is how it reports one. The agent must not be revoked, and its scope must allow the job.
-- No store may have the name. And an agent without names in its scope gets no name for which another agent was created.
-- Last changed in 0102_stores_as_rows.sql.
CREATE FUNCTION sb_serves_unknown_store(agent agents, provider text, wanted text) RETURNS boolean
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

-- The current members of a set, without the requests that corrections have replaced. A server that doesn't know about sets puts a
-- correction outside the set. The corrected request then remains a member, and counts as withdrawn.
-- Last changed in 0132_sets.sql.
CREATE FUNCTION sb_set_members(wanted uuid) RETURNS SETOF access_requests
    LANGUAGE sql STABLE
    AS $$
    SELECT * FROM access_requests m
    WHERE m.set_id = wanted
      AND (m.corrected_by_id IS NULL OR (SELECT n.set_id FROM access_requests n WHERE n.id = m.corrected_by_id) IS NULL)
$$;

-- How far the approvals are from the quorum. `voters` has the groups of each voter, as sb_approvals returns them. A voter who is in
-- several groups counts for only one group. Returns:
-- - missing: how many more approvals the request needs. 0 means that the quorum is reached.
-- - flags: the groups from which one more voter would lower `missing`, as a sum of the flags of sb_groups.
-- For each combination of groups, the function subtracts the voters in these groups from the approvals that the groups need.
-- By Hall's marriage theorem, the largest difference is the number of missing approvals.
-- Last changed in 0065_approver_groups.sql.
CREATE FUNCTION sb_shortfall(request access_requests, voters integer[], OUT missing integer, OUT flags integer) RETURNS record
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

-- The users whose signature on the request's order its agent would accept. `list` names a list of the lock file: 'approve' or
-- 'emergency'. A user needs a key in that file. For 'approve', a user who has already approved counts only if the file still has the key
-- of that signature, because nobody votes twice. The requester is left out of 'approve', unless the requester has approved in that way.
-- Last changed in 0102_stores_as_rows.sql.
CREATE FUNCTION sb_signers(request access_requests, list text) RETURNS uuid[]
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

-- Up to `most` users of each group who may vote on the request, for mails and for lists of names. The limit is for each group, so that
-- a large group cannot crowd out a small group. The choice differs between requests, but is the same at each call for one request.
-- Last changed in 0116_fewer_scans.sql.
CREATE FUNCTION sb_some_approvers(request access_requests, most integer) RETURNS SETOF uuid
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

-- The ID of the last request that has deleted the secret after `since`, and that no request has undone. NULL if there is none.
-- Last changed in 0121_deletes_and_restores.sql.
CREATE FUNCTION sb_standing_delete(secret uuid, since timestamp with time zone) RETURNS uuid
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (SELECT n.id FROM unnest(sb_same_secrets(secret)) AS one (id) JOIN access_requests n ON n.secret_id = one.id
            WHERE n.deletes_secret AND n.finished_at > since AND n.status = 'executed' AND n.undone_by_id IS NULL
            ORDER BY n.finished_at DESC LIMIT 1);
END $$;

-- The store of this type with the name or alias `wanted`. NULL if there is none, or if the store is forgotten.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_store_called(provider text, wanted text) RETURNS uuid
    LANGUAGE plpgsql STABLE STRICT
    AS $$ BEGIN
    RETURN (SELECT s.id FROM store_names n JOIN stores s ON s.id = n.store_id WHERE n.provider_type = provider AND n.name = wanted AND NOT s.is_forgotten);
END $$;

-- The agents that could get the jobs of a store, each with the entries that its lock file has for the store. `places` is NULL for an
-- agent without a lock file. If `store` is NULL, the store is the one that an agent itself calls `wanted`. `among` limits the agents.
-- An agent that has never reported its stores counts if its scope fits, and if it has a lock file or has connected within a day.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_store_locks(store uuid, provider text, wanted text, among uuid[] DEFAULT NULL::uuid[]) RETURNS TABLE(agent_id uuid, agent_name text, has_lock boolean, default_mount text, places jsonb)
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
                WHERE place ->> 'provider_type' = provider
                  AND coalesce(place ->> 'cluster_name', CASE WHEN sb_is_default_store(wanted) THEN wanted END) IS NOT DISTINCT FROM wanted))
            FROM current_locks l WHERE l.agent_id = a.id)
    FROM agents a
    WHERE a.linked_stores IS NULL AND a.status <> 'revoked' AND (jsonb_exists(a.abilities, 'orders') OR a.last_seen_at > now() - interval '1 day')
      AND (provider = ANY (a.scope_providers)) IS NOT FALSE AND (wanted = ANY (a.scope_clusters)) IS NOT FALSE
      AND (a.id = ANY (among)) IS NOT FALSE;
END $$;

-- The lock file's name for the request's store if the secret is locked, which is NULL if the file has none. Otherwise, the request's
-- `cluster_name`. Clients only recognize a locked secret by the name in their lock file, and would send its value unsealed.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_store_name_in_lock(request access_requests) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
    locking uuid[] := ARRAY(SELECT agent_id FROM current_locks);
    own_name text;
BEGIN
    IF cardinality(locking) = 0 THEN
        RETURN request.cluster_name;
    END IF;
    SELECT place ->> 'cluster_name' INTO own_name
    FROM sb_store_locks(request.store_id, request.target_provider_type, request.cluster_name, locking) l,
         jsonb_array_elements(sb_places_at(l.places, coalesce(request.kv_mount, l.default_mount), request.effective_ref)) AS place
    WHERE NOT jsonb_exists(place, 'unsigned') LIMIT 1;
    RETURN CASE WHEN FOUND THEN own_name ELSE request.cluster_name END;
END $$;

-- The present name and the aliases of a store, as a sorted JSON list. NULL if `store` is NULL.
-- Last changed in 0102_stores_as_rows.sql.
CREATE FUNCTION sb_store_names(store uuid) RETURNS jsonb
    LANGUAGE plpgsql STABLE STRICT
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(SELECT name FROM store_names WHERE store_id = store ORDER BY name));
END $$;

-- Trigger that gives a new message its turn: 10 seconds after the last unsent message of the same requester and channel, but not before
-- now. Messages leave in the order of their turns, so many requests of one person do not delay the messages of other people.
-- A turn only sets the order: no message waits for that time.
-- Last changed in 0132_sets.sql.
CREATE FUNCTION sb_take_turn() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$ BEGIN
        SELECT requester_id, set_id INTO NEW.requester_id, NEW.set_id FROM access_requests WHERE id = NEW.request_id;
        SELECT greatest(now(), max(o.turn_at) + interval '10 seconds') INTO NEW.turn_at
        FROM notification_outbox o
        WHERE o.requester_id = NEW.requester_id AND o.channel = NEW.channel AND o.finished_at IS NULL;
        RETURN NEW;
    END $$;

-- Trigger for a request that stops being pending while a colleague still has to enter a value. If colleagues were asked by mail, queues
-- a mail that the value is no longer needed. Leaves out a colleague whom the request's correction asks again.
-- Last changed in 0080_shut_out_older_servers.sql.
CREATE FUNCTION sb_tell_asked_of_end() RETURNS trigger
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

-- Trigger for a new correction. Deletes the message that the corrected request was withdrawn, for each channel that gets a message
-- about the correction.
-- Last changed in 0080_shut_out_older_servers.sql.
CREATE FUNCTION sb_tell_correction_once() RETURNS trigger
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

-- Trigger that sets `updated_at` of a changed row to the start of the transaction.
-- Last changed in 0001_foundation.sql.
CREATE FUNCTION sb_touch_updated_at() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN NEW.updated_at := now(); RETURN NEW; END $$;

-- Who has requested the undo `undo_id` and when the undo has finished, as JSON for api::Undo.
-- Last changed in 0085_one_identity.sql.
CREATE FUNCTION sb_undo(undo_id uuid) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET "TimeZone" TO 'UTC'
    AS $$ BEGIN
    RETURN (SELECT jsonb_build_object('request_id', r.id, 'at', r.finished_at, 'requester_id', u.id,
                                      'requester_name', coalesce(nullif(u.display_name, ''), u.email))
            FROM access_requests r JOIN users u ON u.id = r.requester_id WHERE r.id = undo_id);
END $$;

-- The store names that policies and targets for this type use but that no store has, as a JSON list. Such a rule may be meant for the
-- store `default`. A store that awaits its agent doesn't count, because otherwise a requester could lift that check by adding one.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_unknown_names(provider text) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT DISTINCT r.name FROM store_rules r
        WHERE r.kind <> 'grant' AND (r.provider_type = provider) IS NOT FALSE
          AND NOT EXISTS (SELECT FROM store_names n JOIN stores s ON s.id = n.store_id
                          WHERE n.name = r.name AND (n.provider_type = r.provider_type) IS NOT FALSE AND NOT s.awaits_agent) ORDER BY 1));
END $$;

-- A time as microseconds since 1970 in UTC. The server reads times in this form, because drivers would round or shift a timestamp.
-- Last changed in 0024_faster_lists.sql.
CREATE FUNCTION sb_us(t timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$ SELECT (extract(epoch FROM t) * 1000000)::bigint $$;

-- What has happened to the values of a request. Returns a JSON object:
-- - used: somebody has fetched a value, or an agent has begun to write. Generated values are never stored, so only the write shows their use.
-- - kept: a value is still stored and has not expired.
-- - expire_at: when the first unused value expires, in the microseconds of sb_us.
-- Last changed in 0083_fewer_statements.sql.
CREATE FUNCTION sb_value_traces(request uuid) RETURNS jsonb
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

-- For showing a request with several groups: a JSON list with one text for each vote, oldest first. The text is the sum of the flags
-- of the groups for which the vote counts (sb_groups). A rejection has "0".
-- Last changed in 0115_smaller_statements.sql.
CREATE FUNCTION sb_vote_groups(r access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT (CASE WHEN a.decision <> 'approve' THEN 0 WHEN r.status = 'pending' THEN sb_voter_groups(r, a.approver_id)
                     ELSE coalesce(a.counted_for, 0) END)::text
        FROM approvals a WHERE a.request_id = r.id ORDER BY a.created_at, a.id));
END $$;

-- Decides who may vote. Returns the groups for which the voter's approval counts, as a sum of the flags of sb_groups. 0 means none.
-- The result is that of sb_groups_by_grants, with two exceptions:
-- 1. A colleague whom the request asks for a value may not vote, also after entering the value.
-- 2. While a request for a locked secret is pending, only people who can sign its order may vote (sb_signers).
-- Last changed in 0099_locks_by_store.sql.
CREATE FUNCTION sb_voter_groups(request access_requests, voter uuid) RETURNS integer
    LANGUAGE sql STABLE
    AS $$
    SELECT CASE WHEN request.asked_values <> '[]' AND request.asked_values @> jsonb_build_array(jsonb_build_object('user_id', voter)) THEN 0
                WHEN request.order_agent_id IS NULL OR request.status <> 'pending' THEN sb_groups_by_grants(request, voter)
                -- The grants cost less, and leave few people.
                WHEN sb_groups_by_grants(request, voter) = 0 OR voter <> ALL (sb_signers(request, 'approve')) THEN 0
                ELSE sb_groups_by_grants(request, voter) END
$$;

-- Whether the request waits for this voter. The request must be pending and not expired, and the voter may vote but has not voted yet.
-- With several groups, the voter must also belong to a group that still lacks an approval (sb_shortfall). A member of a set must need
-- votes (sb_member_needs_votes).
-- Last changed in 0132_sets.sql.
CREATE FUNCTION sb_waits_for(request access_requests, voter uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
        flags integer;
    BEGIN
        IF request.status <> 'pending' OR request.expires_at <= now()
           OR EXISTS (SELECT FROM approvals a WHERE a.request_id = request.id AND a.approver_id = voter) THEN
            RETURN false;
        END IF;
        flags := sb_voter_groups(request, voter);
        RETURN flags <> 0 AND (request.set_id IS NULL OR sb_member_needs_votes(request))
           AND (coalesce(request.further_groups, '[]') = '[]' OR flags & (sb_shortfall(request, sb_approvals(request))).flags <> 0);
    END $$;

-- Decides whether a read that has become due at `due` waits for a change of its secret. Looks at the first unfinished change that has
-- become due by then. Returns:
-- - NULL: there is no such change.
-- - true: the read waits. The change is claimed, or an online agent without trouble can take the change.
-- - false: the read goes ahead. No agent can take the change now, or the change's requester is disabled.
-- A claim passes its agent as `claimer`, and the abilities with which that agent would take the change as `offered`. NULL there means that
-- the agent takes no changes of the store. Other agents count as their last heartbeat describes them.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_waits_for_change(secret uuid, due timestamp with time zone, claimer uuid DEFAULT NULL::uuid, offered jsonb DEFAULT NULL::jsonb) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(secret);
    change record;
BEGIN
    -- The subquery spares a secret with many changes from sorting them all.
    SELECT j.status, j.request_id, j.store_id, j.scope_provider, j.scope_agent,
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
                     SELECT a.id, coalesce(a.abilities, '[]') FROM sb_agents_of(change.store_id, change.scope_provider) a
                     WHERE a.id IS DISTINCT FROM claimer AND a.trouble IS NULL AND a.is_online) AS able (id, abilities)
        WHERE (change.scope_agent = able.id) IS NOT FALSE AND jsonb_exists_all(able.abilities, string_to_array(change.needed, ' ')));
END $$;

-- The part of a watch's message that names the environment `wanted` and its secrets, as JSON. Each element of `listed` is an object
-- with `secret_id`, `state` and `at`.
-- Last changed in 0138_named_stores.sql.
CREATE FUNCTION sb_watch_details(wanted uuid, listed jsonb[]) RETURNS jsonb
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

-- Whether a change replaces every key of its secret.
-- Last changed in 0134_newer_values.sql.
CREATE FUNCTION sb_writes_whole_secret(provider_type text, config jsonb, keys jsonb, types_with_value_key jsonb) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN ((config @> '{"wholeValue": true}'::jsonb) OR (jsonb_exists(keys, 'value'::text) AND jsonb_exists(types_with_value_key, provider_type)));

CREATE TABLE agent_locks (
    agent_id uuid NOT NULL,
    content jsonb NOT NULL
);

CREATE TABLE api_tokens (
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

CREATE TABLE approvals (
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

CREATE TABLE argocd_endpoints (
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

CREATE TABLE audit_events (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    seq bigint NOT NULL,
    xid xid8 DEFAULT sb_position(pg_current_xact_id()) NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    resource text NOT NULL,
    status text NOT NULL,
    correlation_id uuid NOT NULL,
    metadata jsonb DEFAULT '{}'::jsonb NOT NULL,
    api_call_id text DEFAULT ''::text NOT NULL,
    occurred_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    call_uuid uuid,
    CONSTRAINT audit_events_status_check CHECK ((status = ANY (ARRAY['success'::text, 'failure'::text, 'denied'::text])))
);

ALTER TABLE audit_events ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME audit_events_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE UNLOGGED TABLE call_rates (
    subject text NOT NULL,
    full_again_at timestamp with time zone NOT NULL
);

-- The lock files that agents enforce now, also agents that are offline. Leaves out a revoked agent, and an agent that runs without its
-- lock file again and so no longer reports the ability `orders`.
-- Last changed in 0119_agents_online.sql.
CREATE VIEW current_locks AS
 SELECT l.agent_id,
    l.content,
    sb_is_online(a.*) AS is_online,
    a.created_at
   FROM (agent_locks l
     JOIN agents a ON ((a.id = l.agent_id)))
  WHERE ((a.status <> 'revoked'::text) AND jsonb_exists(a.abilities, 'orders'::text));

-- The temporary database users that have ended and still need a revocation by Vault or a confirmation by a person. Operators are warned
-- about those that are overdue. It omits forgotten stores, and leases that had already expired when an agent first looked them up.
-- Last changed in 0131_confirmed_removals.sql.
CREATE VIEW database_users_to_remove AS
 SELECT u.id,
    u.store_id,
    u.username,
    ((u.removed_at IS NULL) AND ((u.failed_removals > 0) OR (LEAST(u.removal_started_at, u.ends_at) < (now() - '00:01:00'::interval)))) AS is_overdue
   FROM database_users u
  WHERE (((u.removed_at IS NULL) OR u.awaits_revocation) AND (NOT u.is_expired_unconfirmed) AND (NOT ( SELECT s.is_forgotten
           FROM stores s
          WHERE (s.id = u.store_id))) AND sb_database_user_has_ended(u.*));

CREATE TABLE discoveries (
    store_id uuid NOT NULL,
    kv_mount text,
    prefix text NOT NULL,
    labels jsonb NOT NULL,
    not_listed jsonb NOT NULL,
    started_at timestamp with time zone NOT NULL,
    finished_at timestamp with time zone DEFAULT now() NOT NULL
);

-- The rows of placed_secrets that have a due date, whether that date has passed or not.
-- Last changed in 0113_placed_secrets.sql.
CREATE VIEW due_secrets AS
 SELECT placed_secrets.secret_id,
    placed_secrets.environment_id,
    placed_secrets.due_at
   FROM placed_secrets
  WHERE (placed_secrets.due_at IS NOT NULL);

CREATE TABLE emergencies (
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

CREATE TABLE environments (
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

CREATE UNLOGGED TABLE failed_attempts (
    subject bytea NOT NULL,
    address text NOT NULL,
    minute timestamp with time zone NOT NULL,
    attempts integer DEFAULT 1 NOT NULL,
    action text DEFAULT 'auth.login'::text NOT NULL,
    resource text DEFAULT 'auth:login'::text NOT NULL
);

CREATE TABLE fingerprint_key_proofs (
    id integer NOT NULL,
    proof bytea NOT NULL,
    CONSTRAINT fingerprint_key_proofs_id_check CHECK ((id = 1)),
    CONSTRAINT fingerprint_key_proofs_proof_check CHECK ((length(proof) = 32))
);

CREATE TABLE fingerprint_keys (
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

CREATE TABLE gitops_app_mappings (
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

CREATE TABLE gitops_observations (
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
    leased_until timestamp with time zone,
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

CREATE TABLE gone_channels (
    channel text NOT NULL,
    gone_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE group_roles (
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

CREATE TABLE user_roles (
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

-- The grants that hold now: user_roles without the grants that have ended. "Now" is the start of the statement, because the
-- transaction may have waited for a lock.
-- Last changed in 0081_one_table_for_grants.sql.
CREATE VIEW held_roles AS
 SELECT user_roles.id,
    user_roles.user_id,
    user_roles.role_id,
    user_roles.scope,
    user_roles.granted_by,
    user_roles.granted_at,
    user_roles.from_group,
    user_roles.ends_at
   FROM user_roles
  WHERE ((user_roles.ends_at IS NULL) OR (user_roles.ends_at > statement_timestamp()));

CREATE TABLE scim_groups (
    id uuid NOT NULL,
    display_name text NOT NULL,
    external_id text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT scim_groups_display_name_check CHECK ((display_name <> ''::text)),
    CONSTRAINT scim_groups_external_id_check CHECK ((external_id <> ''::text))
);

CREATE TABLE scim_members (
    group_id uuid NOT NULL,
    scim_user_id uuid NOT NULL,
    is_suspended boolean DEFAULT false NOT NULL
);

CREATE TABLE scim_users (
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

CREATE TABLE user_identities (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    user_id uuid NOT NULL,
    issuer text NOT NULL,
    subject text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    groups jsonb,
    external_id text,
    has_too_many_groups boolean DEFAULT false NOT NULL,
    CONSTRAINT user_identities_external_id_check CHECK ((external_id <> ''::text)),
    CONSTRAINT user_identities_groups_check CHECK (((groups IS NULL) OR (jsonb_typeof(groups) = 'array'::text))),
    CONSTRAINT user_identities_issuer_check CHECK ((issuer <> ''::text)),
    CONSTRAINT user_identities_subject_check CHECK ((subject <> ''::text))
);

-- The identity provider's groups of each user, from the last login and from SCIM. A SCIM group counts by its external ID, because
-- its owners could give the group the name of another group. Only a group without that ID counts by its name. A suspended
-- membership does not count.
-- Last changed in 0125_sources_of_roles.sql.
CREATE VIEW user_groups AS
 SELECT i.user_id,
    named.group_name
   FROM (user_identities i
     CROSS JOIN LATERAL jsonb_array_elements_text(i.groups) named(group_name))
UNION
 SELECT u.user_id,
    COALESCE(g.external_id, g.display_name) AS group_name
   FROM ((scim_members m
     JOIN scim_users u ON ((u.id = m.scim_user_id)))
     JOIN scim_groups g ON ((g.id = m.group_id)))
  WHERE (NOT m.is_suspended);

-- Who holds which role, where, until when, and from which source. `from_groups` has the user's groups that give the role in this
-- scope. `from_group` only says that nobody has granted it directly. A direct grant can have groups, too, and the last administrator
-- keeps a grant without any. A grant with an end has no groups, because theirs is a row of its own.
-- Last changed in 0126_steady_plans.sql.
CREATE VIEW grant_sources AS
 SELECT g.id,
    g.user_id,
    g.role_id,
    g.scope,
    g.granted_by,
    g.granted_at,
    g.from_group,
    g.ends_at,
    to_jsonb(ARRAY( SELECT i.group_name
           FROM user_groups i
          WHERE ((g.ends_at IS NULL) AND (i.user_id = g.user_id) AND ( SELECT (count(*) > 0)
                   FROM group_roles given
                  WHERE ((given.group_name = i.group_name) AND (given.role_id = g.role_id) AND (given.scope = g.scope))))
          ORDER BY i.group_name)) AS from_groups
   FROM held_roles g;

CREATE TABLE invitations (
    id uuid NOT NULL,
    email text NOT NULL,
    user_id uuid,
    inviter_id uuid NOT NULL,
    link_digest bytea,
    sealed_link bytea,
    mail_id uuid,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    accepted_at timestamp with time zone,
    CONSTRAINT invitations_link_has_account CHECK (((link_digest IS NULL) OR ((user_id IS NOT NULL) AND (expires_at IS NOT NULL))))
);

CREATE TABLE issued_deks (
    fingerprint bytea NOT NULL,
    agent_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    spent_at timestamp with time zone,
    kms_key_id text,
    kms_mark bytea
);

CREATE UNLOGGED TABLE login_codes (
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

CREATE TABLE login_counters (
    subject bytea NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    locked_until timestamp with time zone,
    last_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    place text NOT NULL,
    counted_since timestamp with time zone DEFAULT now() NOT NULL,
    signed_in_at timestamp with time zone
);

CREATE TABLE made_environments (
    environment_id uuid NOT NULL,
    revision bigint NOT NULL
);

-- Each store with the facts that the server needs to write the names of secrets: type, name, default mount and aliases. Leaves out stores
-- that await their first agent, so that they don't make the names of other secrets longer or ambiguous.
-- Last changed in 0138_named_stores.sql.
CREATE VIEW named_stores AS
 SELECT s.id,
    s.provider_type,
    s.name,
    COALESCE(s.default_mount, ''::text) AS default_mount,
    s.is_forgotten,
    ARRAY( SELECT former.name
           FROM store_aliases former
          WHERE (former.store_id = s.id)) AS aliases
   FROM stores s
  WHERE (NOT s.awaits_agent);

CREATE TABLE notification_outbox (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid,
    event text NOT NULL,
    channel text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    delivery_attempt_id uuid,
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
    burst uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    set_id uuid
);

CREATE TABLE open_asks (
    request_id uuid NOT NULL,
    key_name text NOT NULL,
    user_id uuid,
    link_hash bytea,
    link_deadline timestamp with time zone,
    CONSTRAINT open_asks_check CHECK (((user_id IS NULL) OR (link_hash IS NULL)))
);

CREATE TABLE outside_changes (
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

CREATE TABLE outside_versions (
    secret_id uuid NOT NULL,
    written_at timestamp with time zone NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    previous_exists boolean,
    previous_version text,
    previous_version_created_at timestamp with time zone,
    previous_seen_at timestamp with time zone
);

CREATE TABLE policy_rules (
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

CREATE TABLE projects (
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

CREATE TABLE protections (
    policy_id uuid NOT NULL,
    policy_revision bigint NOT NULL,
    workflow_id uuid NOT NULL,
    workflow_revision bigint NOT NULL,
    role_id uuid NOT NULL,
    role_revision bigint NOT NULL,
    environment_id uuid,
    grant_ids jsonb NOT NULL
);

CREATE UNLOGGED TABLE provider_logins (
    state_sha256 bytea NOT NULL,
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

CREATE TABLE recovery_codes (
    user_id uuid NOT NULL,
    code_hash bytea NOT NULL,
    expires_at timestamp with time zone
);

CREATE TABLE refresh_tokens (
    session_id uuid NOT NULL,
    sealed bytea NOT NULL,
    renewal_due_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE request_accesses (
    request_id uuid NOT NULL,
    started_at timestamp with time zone NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    is_stopped boolean DEFAULT false NOT NULL
);

CREATE TABLE request_comments (
    id uuid NOT NULL,
    request_id uuid NOT NULL,
    author_id uuid NOT NULL,
    text text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);

CREATE TABLE request_reminders (
    request_id uuid NOT NULL,
    due_at timestamp with time zone NOT NULL,
    notified_user_ids uuid[] DEFAULT '{}'::uuid[] NOT NULL
);

CREATE UNLOGGED TABLE rewind_marker (
    audit_events_oid oid NOT NULL,
    written_by xid DEFAULT (pg_current_xact_id())::xid NOT NULL
);

CREATE TABLE roles (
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

-- The timed accesses that have started, and have neither expired nor been stopped.
-- Last changed in 0069_access_for_hours.sql.
CREATE VIEW running_accesses AS
 SELECT request_accesses.request_id,
    request_accesses.started_at,
    request_accesses.ends_at,
    request_accesses.is_stopped
   FROM request_accesses
  WHERE ((NOT request_accesses.is_stopped) AND (request_accesses.ends_at > now()) AND (request_accesses.ends_at > clock_timestamp()));

-- Pairs each row of secrets with each row that may be the same secret, including the row itself. Two rows may be the same if they have
-- the same store and path, and if their mounts are equal or one mount is not known.
-- Last changed in 0115_smaller_statements.sql.
CREATE VIEW same_secrets AS
 SELECT s.id AS secret_id,
    o.id AS same_id
   FROM (secrets s
     JOIN secrets o ON (((o.provider_type = s.provider_type) AND (o.secret_ref = s.secret_ref))))
  WHERE (((o.kv_mount = s.kv_mount) IS NOT FALSE) AND (NOT (o.store_id IS DISTINCT FROM s.store_id)) AND (o.cluster_name = s.cluster_name));

CREATE TABLE schema_additions (
    number integer NOT NULL,
    name text NOT NULL,
    sha256 text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE schema_migrations (
    number integer NOT NULL,
    name text NOT NULL,
    sha256 text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE scim_tokens (
    id uuid NOT NULL,
    name text NOT NULL,
    bearer_digest bytea NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    last_used_at timestamp with time zone,
    revoked_at timestamp with time zone
);

-- The accounts that the identity provider will disable through SCIM when their owner leaves.
-- Last changed in 0136_people_who_left.sql.
CREATE VIEW scim_managed_users AS
 SELECT scim_users.user_id
   FROM scim_users
  WHERE (scim_users.active AND (EXISTS ( SELECT
           FROM scim_tokens
          WHERE (scim_tokens.revoked_at IS NULL))));

CREATE TABLE secret_wraps (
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
    reminder_added_at timestamp with time zone,
    is_binary boolean DEFAULT false NOT NULL,
    check_result bytea,
    value_type text,
    plain_value bytea,
    CONSTRAINT secret_wraps_algorithm_check CHECK ((algorithm = 'AES-256-GCM'::text)),
    CONSTRAINT secret_wraps_byte_length_check CHECK ((byte_length >= 0)),
    CONSTRAINT secret_wraps_check CHECK (((encrypted_value IS NULL) = (shredded_at IS NOT NULL))),
    CONSTRAINT secret_wraps_check1 CHECK (((consumed_at IS NOT NULL) OR ((consumed_by_agent IS NULL) AND (consumed_by_user IS NULL))))
);

CREATE TABLE security_keys (
    id bytea NOT NULL,
    totp_secret_id uuid NOT NULL,
    public_key bytea NOT NULL,
    first_challenge bytea NOT NULL,
    used_challenges bytea[] DEFAULT '{}'::bytea[] NOT NULL,
    signature_count bigint DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE store_agents (
    agent_id uuid NOT NULL,
    store_id uuid NOT NULL,
    reported_name text NOT NULL,
    meant_name text NOT NULL,
    is_current boolean DEFAULT true NOT NULL
);

-- Each store with each agent that serves the store now, also while the agent is offline. Leaves out revoked agents. `reported_name` is
-- the agent's own name for the store, and `report` is what the agent has reported about the store.
-- Last changed in 0138_named_stores.sql.
CREATE VIEW served_stores AS
 SELECT l.store_id,
    l.agent_id,
    s.provider_type,
    s.name,
    l.reported_name,
    (COALESCE(sb_report_of(a.stores, s.provider_type, l.reported_name), '{}'::jsonb) || COALESCE(sb_report_of(a.linked_stores, s.provider_type, l.reported_name), '{}'::jsonb)) AS report
   FROM ((store_agents l
     JOIN stores s ON ((s.id = l.store_id)))
     JOIN agents a ON ((a.id = l.agent_id)))
  WHERE (l.is_current AND (a.status <> 'revoked'::text));

CREATE TABLE sessions (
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

CREATE UNLOGGED TABLE signing_secrets (
    fingerprint bytea NOT NULL,
    signing_since timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL
);

-- Each name of each store: the present name and the aliases. Includes forgotten stores. A store without a name has the empty name.
-- Last changed in 0102_stores_as_rows.sql.
CREATE VIEW store_names AS
 SELECT stores.id AS store_id,
    stores.provider_type,
    stores.name
   FROM stores
UNION ALL
 SELECT store_aliases.store_id,
    store_aliases.provider_type,
    store_aliases.name
   FROM store_aliases;

-- Each use of a store's name in a policy, a target or a grant. A row without a provider type is for all types.
-- Last changed in 0102_stores_as_rows.sql.
CREATE VIEW store_rules AS
 SELECT 'policy'::text AS kind,
    (policy_rules.selector ->> 'provider_type'::text) AS provider_type,
    (policy_rules.selector ->> 'cluster_name'::text) AS name
   FROM policy_rules
  WHERE ((policy_rules.selector ->> 'cluster_name'::text) IS NOT NULL)
UNION ALL
 SELECT 'target'::text AS kind,
    environment_targets.provider_type,
    environment_targets.cluster_name AS name
   FROM environment_targets
  WHERE (environment_targets.cluster_name IS NOT NULL)
UNION ALL
 SELECT 'grant'::text AS kind,
    (user_roles.scope ->> 'provider_type'::text) AS provider_type,
    (user_roles.scope ->> 'cluster_name'::text) AS name
   FROM user_roles
  WHERE ((user_roles.scope ->> 'cluster_name'::text) IS NOT NULL)
UNION ALL
 SELECT 'grant'::text AS kind,
    (group_roles.scope ->> 'provider_type'::text) AS provider_type,
    (group_roles.scope ->> 'cluster_name'::text) AS name
   FROM group_roles
  WHERE ((group_roles.scope ->> 'cluster_name'::text) IS NOT NULL);

CREATE TABLE sync_jobs (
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

CREATE TABLE totp_secrets (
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

CREATE TABLE unchanged_keys (
    request_id uuid NOT NULL,
    key_names jsonb NOT NULL,
    CONSTRAINT unchanged_keys_key_names_check CHECK ((jsonb_typeof(key_names) = 'array'::text))
);

CREATE TABLE user_trusts (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    name text NOT NULL,
    issuer text NOT NULL,
    claims jsonb NOT NULL,
    keys jsonb NOT NULL,
    permissions jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    last_used_at timestamp with time zone,
    refuses_outsiders boolean DEFAULT true NOT NULL,
    CONSTRAINT user_trusts_claims_check CHECK ((jsonb_typeof(claims) = 'object'::text)),
    CONSTRAINT user_trusts_keys_check CHECK ((jsonb_typeof(keys) = 'object'::text)),
    CONSTRAINT user_trusts_permissions_check CHECK ((jsonb_typeof(permissions) = 'array'::text))
);

CREATE TABLE users (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    email text NOT NULL,
    display_name text DEFAULT ''::text NOT NULL,
    kind text DEFAULT 'person'::text NOT NULL,
    password_hash text,
    password_needs_change boolean DEFAULT false NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    last_login_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    second_factor boolean DEFAULT false NOT NULL,
    CONSTRAINT users_email_check CHECK (((email = lower(email)) AND (btrim(email) <> ''::text))),
    CONSTRAINT users_kind_check CHECK ((kind = ANY (ARRAY['person'::text, 'service'::text])))
);

-- The users who may be missing a role because their groups did not fit in the token at their last login. Omits those for whom SCIM reports
-- every group that has a role.
-- Last changed in 0136_people_who_left.sql.
CREATE VIEW users_with_too_many_groups AS
 SELECT i.user_id
   FROM user_identities i
  WHERE (i.has_too_many_groups AND (EXISTS ( SELECT
           FROM group_roles r
          WHERE ((NOT (EXISTS ( SELECT
                   FROM scim_managed_users m
                  WHERE (m.user_id = i.user_id)))) OR (NOT (r.group_name IN ( SELECT COALESCE(scim_groups.external_id, scim_groups.display_name) AS "coalesce"
                   FROM scim_groups)))))));

-- The parts of watched environments that the server cannot see (domain::WatchGap). Only active projects count. `kind` is:
-- - not_discovered: no discovery has listed the place within two days.
-- - not_listed: a discovery could not list this folder or secret.
-- - no_targets: the environment has no target.
-- A place counts only for the environment whose target wins there.
-- Last changed in 0138_named_stores.sql.
CREATE VIEW watch_gaps AS
 WITH watched AS (
         SELECT w.environment_id
           FROM ((environment_watches w
             JOIN environments e ON ((e.id = w.environment_id)))
             JOIN projects p ON ((p.id = e.project_id)))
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
             JOIN store_targets t USING (environment_id))
             LEFT JOIN stores st ON (((st.provider_type = t.provider_type) AND (st.name = COALESCE(t.cluster_name, st.name)) AND (NOT st.is_forgotten) AND (NOT st.awaits_agent))))
             LEFT JOIN discoveries d ON (((d.store_id = st.id) AND ((t.kv_mount IS NULL) OR (t.kv_mount = COALESCE(d.kv_mount, st.default_mount))) AND (starts_with(t.secret_ref_prefix, d.prefix) OR starts_with(d.prefix, t.secret_ref_prefix)))))
        ), mounts AS MATERIALIZED (
         SELECT DISTINCT t.id AS target_id,
            t.environment_id,
            t.provider_type,
            s.store_id,
            s.cluster_name,
            s.kv_mount,
            t.secret_ref_prefix AS claimed
           FROM ((watched
             JOIN store_targets t USING (environment_id))
             JOIN secrets s ON (((s.secret_ref ~>=~ t.secret_ref_prefix) AND (s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))))))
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
                       FROM secrets s
                      WHERE ((s.secret_ref ~>=~ m.claimed) AND (s.secret_ref ~<~ (m.claimed || repeat(chr(1114111), 2))) AND (s.store_id = m.store_id) AND (s.kv_mount = m.kv_mount) AND (s.status = 'present'::text) AND (NOT (EXISTS ( SELECT
                               FROM store_targets t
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
           FROM store_targets t
          WHERE ((t.provider_type = g.provider_type) AND (t.secret_ref_prefix = ANY (ARRAY( SELECT "left"(g.place, size.size) AS "left"
                   FROM unnest(( SELECT sb_prefix_lengths() AS sb_prefix_lengths)) size(size)))) AND ((t.cluster_name IS NULL) OR (t.cluster_name = g.cluster_name)) AND ((t.kv_mount IS NULL) OR (t.kv_mount = g.kv_mount)))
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
           FROM store_targets t
          WHERE (t.environment_id = w.environment_id))));

CREATE TABLE workflow_definitions (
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
    plain_keys jsonb DEFAULT '[]'::jsonb NOT NULL,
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

ALTER TABLE ONLY access_requests
    ADD CONSTRAINT access_requests_pkey PRIMARY KEY (id);

ALTER TABLE ONLY agent_locks
    ADD CONSTRAINT agent_locks_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY agents
    ADD CONSTRAINT agents_enrollment_hash_key UNIQUE (enrollment_hash);

ALTER TABLE ONLY agents
    ADD CONSTRAINT agents_name_key UNIQUE (name);

ALTER TABLE ONLY agents
    ADD CONSTRAINT agents_pkey PRIMARY KEY (id);

ALTER TABLE ONLY api_tokens
    ADD CONSTRAINT api_tokens_pkey PRIMARY KEY (id);

ALTER TABLE ONLY api_tokens
    ADD CONSTRAINT api_tokens_token_hash_key UNIQUE (token_hash);

ALTER TABLE ONLY approvals
    ADD CONSTRAINT approvals_pkey PRIMARY KEY (id);

ALTER TABLE ONLY approvals
    ADD CONSTRAINT approvals_request_id_approver_id_key UNIQUE (request_id, approver_id);

ALTER TABLE ONLY argocd_endpoints
    ADD CONSTRAINT argocd_endpoints_pkey PRIMARY KEY (id);

ALTER TABLE ONLY audit_events
    ADD CONSTRAINT audit_events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY call_rates
    ADD CONSTRAINT call_rates_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY database_users
    ADD CONSTRAINT database_users_claim_id_key UNIQUE (claim_id);

ALTER TABLE ONLY database_users
    ADD CONSTRAINT database_users_pkey PRIMARY KEY (id);

ALTER TABLE ONLY emergencies
    ADD CONSTRAINT emergencies_pkey PRIMARY KEY (request_id);

ALTER TABLE ONLY environment_targets
    ADD CONSTRAINT environment_targets_pkey PRIMARY KEY (id);

ALTER TABLE ONLY environment_watches
    ADD CONSTRAINT environment_watches_pkey PRIMARY KEY (environment_id);

ALTER TABLE ONLY environments
    ADD CONSTRAINT environments_pkey PRIMARY KEY (id);

ALTER TABLE ONLY environments
    ADD CONSTRAINT environments_project_id_name_key UNIQUE (project_id, name);

ALTER TABLE ONLY failed_attempts
    ADD CONSTRAINT failed_attempts_pkey PRIMARY KEY (subject, address, minute);

ALTER TABLE ONLY fingerprint_key_proofs
    ADD CONSTRAINT fingerprint_key_proofs_pkey PRIMARY KEY (id);

ALTER TABLE ONLY fingerprint_keys
    ADD CONSTRAINT fingerprint_keys_pkey PRIMARY KEY (id);

ALTER TABLE ONLY gitops_app_mappings
    ADD CONSTRAINT gitops_app_mappings_pkey PRIMARY KEY (id);

ALTER TABLE ONLY gitops_observations
    ADD CONSTRAINT gitops_observations_pkey PRIMARY KEY (id);

ALTER TABLE ONLY gitops_observations
    ADD CONSTRAINT gitops_observations_request_id_argocd_endpoint_id_applicati_key UNIQUE (request_id, argocd_endpoint_id, application_name, application_namespace);

ALTER TABLE ONLY gone_channels
    ADD CONSTRAINT gone_channels_pkey PRIMARY KEY (channel);

ALTER TABLE ONLY group_roles
    ADD CONSTRAINT group_roles_pkey PRIMARY KEY (id);

ALTER TABLE ONLY idempotency_keys
    ADD CONSTRAINT idempotency_keys_pkey PRIMARY KEY (identity, method, path, key);

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_link_hash_key UNIQUE (link_digest);

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_mail_id_key UNIQUE (mail_id);

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_user_id_key UNIQUE (user_id);

ALTER TABLE ONLY issued_deks
    ADD CONSTRAINT issued_deks_pkey PRIMARY KEY (fingerprint);

ALTER TABLE ONLY login_codes
    ADD CONSTRAINT login_codes_pkey PRIMARY KEY (code_hash);

ALTER TABLE ONLY login_counters
    ADD CONSTRAINT login_counters_pkey PRIMARY KEY (subject, place);

ALTER TABLE ONLY made_environments
    ADD CONSTRAINT made_environments_pkey PRIMARY KEY (environment_id);

ALTER TABLE ONLY notification_outbox
    ADD CONSTRAINT notification_outbox_pkey PRIMARY KEY (id);

ALTER TABLE ONLY open_asks
    ADD CONSTRAINT open_asks_link_hash_key UNIQUE (link_hash);

ALTER TABLE ONLY open_asks
    ADD CONSTRAINT open_asks_pkey PRIMARY KEY (request_id, key_name);

ALTER TABLE ONLY outside_changes
    ADD CONSTRAINT outside_changes_pkey PRIMARY KEY (id);

ALTER TABLE ONLY policy_rules
    ADD CONSTRAINT policy_rules_pkey PRIMARY KEY (id);

ALTER TABLE ONLY projects
    ADD CONSTRAINT projects_name_key UNIQUE (name);

ALTER TABLE ONLY projects
    ADD CONSTRAINT projects_pkey PRIMARY KEY (id);

ALTER TABLE ONLY protections
    ADD CONSTRAINT protections_pkey PRIMARY KEY (policy_id);

ALTER TABLE ONLY provider_logins
    ADD CONSTRAINT provider_logins_pkey PRIMARY KEY (state_sha256);

ALTER TABLE ONLY recovery_codes
    ADD CONSTRAINT recovery_codes_pkey PRIMARY KEY (user_id, code_hash);

ALTER TABLE ONLY refresh_tokens
    ADD CONSTRAINT refresh_tokens_pkey PRIMARY KEY (session_id);

ALTER TABLE ONLY request_accesses
    ADD CONSTRAINT request_accesses_pkey PRIMARY KEY (request_id);

ALTER TABLE ONLY request_comments
    ADD CONSTRAINT request_comments_pkey PRIMARY KEY (id);

ALTER TABLE ONLY request_reminders
    ADD CONSTRAINT request_reminders_pkey PRIMARY KEY (request_id);

ALTER TABLE ONLY rewind_marker
    ADD CONSTRAINT rewind_marker_pkey PRIMARY KEY (audit_events_oid);

ALTER TABLE ONLY roles
    ADD CONSTRAINT roles_name_key UNIQUE (name);

ALTER TABLE ONLY roles
    ADD CONSTRAINT roles_pkey PRIMARY KEY (id);

ALTER TABLE ONLY schema_additions
    ADD CONSTRAINT schema_additions_pkey PRIMARY KEY (number);

ALTER TABLE ONLY schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (number);

ALTER TABLE ONLY scim_groups
    ADD CONSTRAINT scim_groups_external_id_key UNIQUE (external_id);

ALTER TABLE ONLY scim_groups
    ADD CONSTRAINT scim_groups_pkey PRIMARY KEY (id);

ALTER TABLE ONLY scim_members
    ADD CONSTRAINT scim_members_pkey PRIMARY KEY (group_id, scim_user_id);

ALTER TABLE ONLY scim_tokens
    ADD CONSTRAINT scim_tokens_pkey PRIMARY KEY (id);

ALTER TABLE ONLY scim_tokens
    ADD CONSTRAINT scim_tokens_token_hash_key UNIQUE (bearer_digest);

ALTER TABLE ONLY scim_users
    ADD CONSTRAINT scim_users_external_id_key UNIQUE (external_id);

ALTER TABLE ONLY scim_users
    ADD CONSTRAINT scim_users_pkey PRIMARY KEY (id);

ALTER TABLE ONLY scim_users
    ADD CONSTRAINT scim_users_user_id_key UNIQUE (user_id);

ALTER TABLE ONLY secret_wraps
    ADD CONSTRAINT secret_wraps_pkey PRIMARY KEY (id);

ALTER TABLE ONLY secrets
    ADD CONSTRAINT secrets_pkey PRIMARY KEY (id);

ALTER TABLE ONLY security_keys
    ADD CONSTRAINT security_keys_first_challenge_key UNIQUE (first_challenge);

ALTER TABLE ONLY security_keys
    ADD CONSTRAINT security_keys_pkey PRIMARY KEY (id);

ALTER TABLE ONLY sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);

ALTER TABLE ONLY signing_secrets
    ADD CONSTRAINT signing_secrets_pkey PRIMARY KEY (fingerprint);

ALTER TABLE ONLY store_agents
    ADD CONSTRAINT store_agents_pkey PRIMARY KEY (agent_id, store_id);

ALTER TABLE ONLY store_aliases
    ADD CONSTRAINT store_aliases_pkey PRIMARY KEY (name, provider_type);

ALTER TABLE ONLY stores
    ADD CONSTRAINT stores_id_name_key UNIQUE (id, name);

ALTER TABLE ONLY stores
    ADD CONSTRAINT stores_pkey PRIMARY KEY (id);

ALTER TABLE ONLY stores
    ADD CONSTRAINT stores_provider_type_name_key UNIQUE (provider_type, name);

ALTER TABLE sync_jobs
    ADD CONSTRAINT sync_jobs_job_type_check CHECK ((job_type = ANY (ARRAY['patch'::text, 'read'::text, 'discover'::text, 'revoke'::text]))) NOT VALID;

ALTER TABLE ONLY sync_jobs
    ADD CONSTRAINT sync_jobs_pkey PRIMARY KEY (id);

ALTER TABLE ONLY totp_secrets
    ADD CONSTRAINT totp_secrets_pkey PRIMARY KEY (id);

ALTER TABLE ONLY totp_secrets
    ADD CONSTRAINT totp_secrets_user_id_key UNIQUE (user_id);

ALTER TABLE ONLY unchanged_keys
    ADD CONSTRAINT unchanged_keys_pkey PRIMARY KEY (request_id);

ALTER TABLE ONLY user_identities
    ADD CONSTRAINT user_identities_issuer_subject_key UNIQUE (issuer, subject);

ALTER TABLE ONLY user_identities
    ADD CONSTRAINT user_identities_pkey PRIMARY KEY (id);

ALTER TABLE ONLY user_identities
    ADD CONSTRAINT user_identities_user_id_issuer_key UNIQUE (user_id, issuer);

ALTER TABLE ONLY user_roles
    ADD CONSTRAINT user_roles_pkey PRIMARY KEY (id);

ALTER TABLE ONLY user_trusts
    ADD CONSTRAINT user_trusts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY users
    ADD CONSTRAINT users_email_key UNIQUE (email);

ALTER TABLE ONLY users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);

ALTER TABLE ONLY workflow_definitions
    ADD CONSTRAINT workflow_definitions_name_key UNIQUE (name);

ALTER TABLE ONLY workflow_definitions
    ADD CONSTRAINT workflow_definitions_pkey PRIMARY KEY (id);

CREATE INDEX access_requests_by_environment ON access_requests USING btree (environment, created_at DESC, id DESC) WHERE (environment IS NOT NULL);

CREATE INDEX access_requests_by_project ON access_requests USING btree (project_id, created_at DESC, id DESC) WHERE (project_id IS NOT NULL);

CREATE INDEX access_requests_by_project_and_environment ON access_requests USING btree (project_id, environment, created_at DESC, id DESC) WHERE ((project_id IS NOT NULL) AND (environment IS NOT NULL));

CREATE INDEX access_requests_by_ref ON access_requests USING btree (effective_ref text_pattern_ops);

CREATE INDEX access_requests_by_requester ON access_requests USING btree (requester_id, created_at DESC, id DESC);

CREATE INDEX access_requests_by_requester_and_status ON access_requests USING btree (requester_id, status, created_at DESC, id DESC);

CREATE INDEX access_requests_by_secret ON access_requests USING btree (secret_id, created_at);

CREATE INDEX access_requests_by_set ON access_requests USING btree (set_id) WHERE (set_id IS NOT NULL);

CREATE INDEX access_requests_by_status ON access_requests USING btree (status, created_at DESC, id DESC);

CREATE INDEX access_requests_by_type ON access_requests USING btree (type, created_at DESC, id DESC);

CREATE INDEX access_requests_deletes ON access_requests USING btree (secret_id, finished_at) WHERE deletes_secret;

CREATE INDEX access_requests_done ON access_requests USING btree (secret_id, finished_at) WHERE ((status = 'executed'::text) OR (outcome = 'unknown'::text));

CREATE INDEX access_requests_newest ON access_requests USING btree (created_at DESC, id DESC);

CREATE INDEX access_requests_open ON access_requests USING btree (secret_id) WHERE ((type = 'patch'::text) AND (status = ANY (ARRAY['pending'::text, 'approved'::text])));

CREATE INDEX access_requests_pending_by_emergency_role ON access_requests USING btree (emergency_role_id) WHERE ((status = 'pending'::text) AND (emergency_role_id IS NOT NULL));

CREATE INDEX access_requests_pending_by_project ON access_requests USING btree (project_id) WHERE (status = 'pending'::text);

CREATE INDEX access_requests_pending_by_ref ON access_requests USING btree (effective_ref text_pattern_ops) WHERE (status = 'pending'::text);

CREATE INDEX access_requests_pending_by_role ON access_requests USING gin (sb_group_roles(approver_role_id, further_groups)) WITH (fastupdate=off) WHERE (status = 'pending'::text);

CREATE INDEX access_requests_pending_by_store ON access_requests USING btree (store_id) WHERE (status = 'pending'::text);

CREATE INDEX access_requests_with_access ON access_requests USING btree (requester_id, secret_id) WHERE (access_seconds IS NOT NULL);

CREATE INDEX access_requests_with_asks ON access_requests USING btree (secret_id) WHERE (asked_values <> '[]'::jsonb);

CREATE INDEX agents_by_creation ON agents USING btree (created_at, id);

CREATE UNIQUE INDEX agents_by_look ON agents USING btree (sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);

CREATE INDEX api_tokens_by_trust ON api_tokens USING btree (trust_id, expires_at) WHERE (trust_id IS NOT NULL);

CREATE INDEX api_tokens_by_user ON api_tokens USING btree (user_id, created_at);

CREATE INDEX approvals_by_approver ON approvals USING btree (approver_id, created_at);

CREATE UNIQUE INDEX argocd_endpoints_by_look ON argocd_endpoints USING btree (sb_name_key(name)) WHERE ((NOT looks_like_older) AND (deleted_at IS NULL));

CREATE UNIQUE INDEX argocd_endpoints_live_name ON argocd_endpoints USING btree (name) WHERE (deleted_at IS NULL);

CREATE INDEX audit_events_by_action ON audit_events USING btree (action, occurred_at DESC, id DESC);

CREATE INDEX audit_events_by_actor ON audit_events USING btree (actor, occurred_at DESC, id DESC) INCLUDE (action);

CREATE INDEX audit_events_by_correlation ON audit_events USING btree (correlation_id, occurred_at DESC, id DESC);

CREATE INDEX audit_events_by_resource ON audit_events USING btree (resource, occurred_at DESC, id DESC);

CREATE INDEX audit_events_in_order ON audit_events USING btree (xid, seq);

CREATE INDEX audit_events_newest ON audit_events USING btree (occurred_at DESC, id DESC);

CREATE INDEX call_rates_by_end ON call_rates USING btree (full_again_at);

CREATE INDEX database_users_by_access ON database_users USING btree (access_id);

CREATE INDEX database_users_by_request ON database_users USING btree (request_id);

CREATE INDEX database_users_unfinished ON database_users USING btree (store_id) WHERE ((removed_at IS NULL) OR awaits_revocation);

CREATE UNIQUE INDEX discoveries_once ON discoveries USING btree (store_id, md5(((((COALESCE(kv_mount, ''::text) || '
'::text) || prefix) || '
'::text) || (labels)::text)));

CREATE INDEX emergencies_open ON emergencies USING btree (request_id) WHERE (reviewed_at IS NULL);

CREATE INDEX environment_targets_by_environment ON environment_targets USING btree (environment_id);

CREATE INDEX environment_targets_by_length ON environment_targets USING btree (length(secret_ref_prefix));

CREATE INDEX environment_targets_by_prefix ON environment_targets USING btree (secret_ref_prefix text_pattern_ops);

CREATE UNIQUE INDEX environment_targets_claim_once ON environment_targets USING btree (provider_type, COALESCE(cluster_name, ''::text), COALESCE(kv_mount, ''::text), secret_ref_prefix);

CREATE INDEX environment_watches_by_age ON environment_watches USING btree (max_age_seconds);

CREATE UNIQUE INDEX environments_by_look ON environments USING btree (project_id, sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);

CREATE INDEX environments_by_project_text ON environments USING btree (((project_id)::text));

CREATE INDEX failed_attempts_by_minute ON failed_attempts USING btree (minute);

CREATE INDEX gitops_app_mappings_by_name ON gitops_app_mappings USING btree (application_name, id) WHERE (deleted_at IS NULL);

CREATE UNIQUE INDEX gitops_app_mappings_once ON gitops_app_mappings USING btree (argocd_endpoint_id, application_name, application_namespace, provider_type, secret_ref_prefix, cluster_name, project_id, environment) NULLS NOT DISTINCT WHERE (deleted_at IS NULL);

CREATE INDEX gitops_observations_to_end ON gitops_observations USING btree (timeout_at) WHERE (polling_state = ANY (ARRAY['queued'::text, 'active'::text]));

CREATE INDEX gitops_observations_to_poll ON gitops_observations USING btree (last_polled_at NULLS FIRST, created_at, id) WHERE (polling_state = ANY (ARRAY['queued'::text, 'active'::text]));

CREATE INDEX group_roles_by_role ON group_roles USING btree (role_id);

CREATE UNIQUE INDEX group_roles_once ON group_roles USING btree (group_name, role_id, sb_scope_key(scope));

CREATE INDEX idempotency_keys_by_expiry ON idempotency_keys USING btree (expires_at);

CREATE INDEX invitations_oldest ON invitations USING btree (created_at, id);

CREATE INDEX invitations_open ON invitations USING btree (inviter_id) WHERE (link_digest IS NOT NULL);

CREATE UNIQUE INDEX invitations_without_account ON invitations USING btree (email) WHERE (user_id IS NULL);

CREATE INDEX issued_deks_by_expiry ON issued_deks USING btree (expires_at);

CREATE INDEX login_codes_by_end ON login_codes USING btree (expires_at);

CREATE INDEX login_counters_by_age ON login_counters USING btree (last_attempt_at);

CREATE INDEX notification_outbox_by_request ON notification_outbox USING btree (request_id);

CREATE INDEX notification_outbox_by_requester ON notification_outbox USING btree (requester_id, channel, turn_at) WHERE (finished_at IS NULL);

CREATE INDEX notification_outbox_by_turn ON notification_outbox USING btree (receiver, attempts, turn_at) WHERE (finished_at IS NULL);

CREATE INDEX notification_outbox_done ON notification_outbox USING btree (finished_at) WHERE (finished_at IS NOT NULL);

CREATE INDEX notification_outbox_due ON notification_outbox USING btree (due_at) WHERE (finished_at IS NULL);

CREATE UNIQUE INDEX notification_outbox_once ON notification_outbox USING btree (request_id, event, channel) WHERE (event = ANY (ARRAY['submitted'::text, 'approved'::text, 'rejected'::text, 'executed'::text, 'failed'::text, 'expired'::text, 'cancelled'::text, 'expiring'::text]));

CREATE INDEX notification_outbox_reminders ON notification_outbox USING btree (actor_id) WHERE ((event = 'waiting'::text) AND (finished_at IS NULL));

CREATE INDEX open_asks_by_user ON open_asks USING btree (user_id) WHERE (user_id IS NOT NULL);

CREATE INDEX outside_changes_by_secret ON outside_changes USING btree (secret_id, noticed_at);

CREATE INDEX outside_changes_to_tell ON outside_changes USING btree (job_id) WHERE (NOT is_told);

CREATE INDEX outside_versions_by_secret ON outside_versions USING btree (secret_id, written_at);

CREATE UNIQUE INDEX policy_rules_by_look ON policy_rules USING btree (sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);

CREATE INDEX policy_rules_by_lookup_key ON policy_rules USING btree (sb_lookup_key(selector) COLLATE "C");

CREATE INDEX policy_rules_by_workflow ON policy_rules USING btree (workflow_id);

CREATE INDEX policy_rules_in_order ON policy_rules USING btree (priority DESC, created_at, id);

CREATE UNIQUE INDEX policy_rules_name ON policy_rules USING btree (name);

CREATE UNIQUE INDEX projects_by_look ON projects USING btree (sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);

CREATE INDEX projects_oldest ON projects USING btree (created_at, id);

CREATE INDEX provider_logins_by_end ON provider_logins USING btree (expires_at);

CREATE INDEX refresh_tokens_by_time ON refresh_tokens USING btree (renewal_due_at);

CREATE INDEX request_accesses_by_end ON request_accesses USING btree (ends_at) WHERE (NOT is_stopped);

CREATE INDEX request_comments_by_request ON request_comments USING btree (request_id, created_at);

CREATE INDEX request_reminders_due ON request_reminders USING btree (due_at);

CREATE UNIQUE INDEX roles_by_look ON roles USING btree (sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);

CREATE INDEX scim_groups_by_age ON scim_groups USING btree (created_at, id);

CREATE UNIQUE INDEX scim_groups_by_name ON scim_groups USING btree (lower(display_name));

CREATE INDEX scim_members_by_user ON scim_members USING btree (scim_user_id);

CREATE INDEX scim_users_by_age ON scim_users USING btree (created_at, id);

CREATE INDEX scim_users_by_any_name ON scim_users USING btree (lower(user_name));

CREATE UNIQUE INDEX scim_users_by_name ON scim_users USING btree (lower(user_name)) WHERE active;

CREATE INDEX secret_wraps_by_request ON secret_wraps USING btree (request_id, created_at, id);

CREATE UNIQUE INDEX secret_wraps_one_per_key ON secret_wraps USING btree (request_id, key_name) WHERE (superseded_at IS NULL);

CREATE INDEX secret_wraps_to_shred ON secret_wraps USING btree (expires_at) WHERE (shredded_at IS NULL);

CREATE INDEX secrets_by_age ON secrets USING btree (GREATEST(last_seen_at, excused_at)) WHERE (status = 'present'::text);

CREATE INDEX secrets_by_labels ON secrets USING gin (labels);

CREATE INDEX secrets_by_place ON secrets USING btree (provider_type, secret_ref);

CREATE INDEX secrets_by_ref ON secrets USING btree (secret_ref text_pattern_ops);

CREATE INDEX secrets_changed_outside ON secrets USING btree (changed_outside_at) WHERE (changed_outside_at IS NOT NULL);

CREATE INDEX secrets_in_order ON secrets USING btree (cluster_name, secret_ref, id) INCLUDE (kv_mount, provider_type) WHERE (status <> 'unknown'::text);

CREATE UNIQUE INDEX secrets_place ON secrets USING btree (cluster_name, provider_type, secret_ref, kv_mount, store_id) NULLS NOT DISTINCT WHERE (merged_into IS NULL);

CREATE INDEX secrets_present_by_store ON secrets USING btree (store_id) WHERE (status = 'present'::text);

CREATE INDEX secrets_with_plain_values ON secrets USING btree (id) WHERE (plain_values IS NOT NULL);

CREATE INDEX secrets_without_mount ON secrets USING btree (provider_type, cluster_name, store_id) INCLUDE (secret_ref) WHERE ((kv_mount IS NULL) AND (merged_into IS NULL));

CREATE INDEX security_keys_of_secret ON security_keys USING btree (totp_secret_id);

CREATE INDEX sessions_by_expiry ON sessions USING btree (expires_at);

CREATE INDEX sessions_live_by_provider ON sessions USING btree (provider_session) WHERE ((revoked_at IS NULL) AND (provider_session IS NOT NULL));

CREATE INDEX sessions_live_by_user ON sessions USING btree (user_id) WHERE (revoked_at IS NULL);

CREATE INDEX store_agents_by_store ON store_agents USING btree (store_id);

CREATE INDEX store_aliases_by_store ON store_aliases USING btree (store_id);

CREATE INDEX stores_by_name ON stores USING btree (name);

CREATE INDEX sync_jobs_by_agent ON sync_jobs USING btree (claimed_by) WHERE (status = 'claimed'::text);

CREATE INDEX sync_jobs_by_claimer ON sync_jobs USING btree (claimed_by, created_at DESC, id DESC) WHERE (claimed_by IS NOT NULL);

CREATE INDEX sync_jobs_by_discover_target ON sync_jobs USING btree (discover_target, created_at DESC) WHERE (discover_target IS NOT NULL);

CREATE INDEX sync_jobs_by_request ON sync_jobs USING btree (request_id) WHERE (request_id IS NOT NULL);

CREATE INDEX sync_jobs_by_secret ON sync_jobs USING btree (secret_id, created_at) WHERE ((finished_at IS NULL) AND (job_type = 'patch'::text));

CREATE INDEX sync_jobs_by_status ON sync_jobs USING btree (status, created_at DESC, id DESC);

CREATE INDEX sync_jobs_by_type ON sync_jobs USING btree (job_type, created_at DESC, id DESC);

CREATE INDEX sync_jobs_by_type_and_status ON sync_jobs USING btree (job_type, status);

CREATE INDEX sync_jobs_lanes ON sync_jobs USING btree (sb_job_lane(store_id, scope_provider, scope_cluster, scope_agent, payload, job_type, generates, write_version, required_ability) COLLATE "C", created_at, id) WHERE (status = 'queued'::text);

CREATE INDEX sync_jobs_leases ON sync_jobs USING btree (claim_expires_at) WHERE (status = 'claimed'::text);

CREATE INDEX sync_jobs_newest ON sync_jobs USING btree (created_at DESC, id DESC);

CREATE UNIQUE INDEX sync_jobs_one_claim_per_secret ON sync_jobs USING btree (secret_id) WHERE ((status = 'claimed'::text) AND (job_type = 'patch'::text));

CREATE UNIQUE INDEX sync_jobs_one_live_per_discover_target ON sync_jobs USING btree (discover_target) WHERE (status = ANY (ARRAY['queued'::text, 'claimed'::text]));

CREATE UNIQUE INDEX sync_jobs_one_live_per_request ON sync_jobs USING btree (request_id) WHERE (status = ANY (ARRAY['queued'::text, 'claimed'::text]));

CREATE INDEX user_identities_by_external_id ON user_identities USING btree (issuer, external_id);

CREATE INDEX user_identities_with_too_many_groups ON user_identities USING btree (user_id) WHERE has_too_many_groups;

CREATE INDEX user_roles_by_end ON user_roles USING btree (ends_at) WHERE (ends_at IS NOT NULL);

CREATE INDEX user_roles_by_lookup_key ON user_roles USING btree (sb_lookup_key(scope) COLLATE "C", role_id);

CREATE INDEX user_roles_by_role ON user_roles USING btree (role_id);

CREATE INDEX user_roles_by_store ON user_roles USING btree (((scope ->> 'cluster_name'::text))) WHERE ((scope ->> 'cluster_name'::text) IS NOT NULL);

CREATE INDEX user_roles_by_user ON user_roles USING btree (user_id, granted_at);

CREATE INDEX user_roles_oldest ON user_roles USING btree (granted_at, id);

CREATE UNIQUE INDEX user_roles_once ON user_roles USING btree (user_id, role_id, sb_scope_key(scope), ((ends_at IS NULL)));

CREATE UNIQUE INDEX user_trusts_by_name ON user_trusts USING btree (user_id, sb_name_key(name));

CREATE INDEX users_oldest ON users USING btree (created_at, id);

CREATE UNIQUE INDEX workflow_definitions_by_look ON workflow_definitions USING btree (sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);

CREATE INDEX workflow_definitions_by_role ON workflow_definitions USING btree (approver_role_id);

CREATE UNIQUE INDEX workflow_definitions_one_default ON workflow_definitions USING btree (is_default) WHERE is_default;

CREATE INDEX workflow_definitions_with_plain_keys ON workflow_definitions USING btree (id) WHERE (plain_keys <> '[]'::jsonb);

CREATE TRIGGER access_requests_further_look BEFORE UPDATE OF status ON access_requests FOR EACH ROW WHEN (((new.access_request_id IS NOT NULL) AND (old.status = 'pending'::text) AND (new.status = 'approved'::text))) EXECUTE FUNCTION sb_guard_further_look();

CREATE TRIGGER access_requests_notify_change AFTER UPDATE OF status ON access_requests FOR EACH ROW WHEN (((new.notification_channels <> '[]'::jsonb) AND (old.status <> new.status) AND (new.status = ANY (ARRAY['approved'::text, 'rejected'::text, 'executed'::text, 'failed'::text, 'expired'::text])))) EXECUTE FUNCTION sb_notify_of_request();

CREATE TRIGGER access_requests_notify_submit AFTER INSERT ON access_requests FOR EACH ROW WHEN ((new.notification_channels <> '[]'::jsonb)) EXECUTE FUNCTION sb_notify_of_request();

CREATE TRIGGER access_requests_notify_withdrawal AFTER UPDATE OF status ON access_requests FOR EACH ROW WHEN (((new.notification_channels <> '[]'::jsonb) AND (old.status <> new.status) AND (new.status = 'cancelled'::text))) EXECUTE FUNCTION sb_notify_of_withdrawal();

CREATE TRIGGER access_requests_remind AFTER INSERT ON access_requests FOR EACH ROW WHEN (((new.remind_after_seconds > 0) AND (new.min_approvers > 0))) EXECUTE FUNCTION sb_plan_reminder();

CREATE CONSTRAINT TRIGGER access_requests_tell_asked AFTER UPDATE OF status ON access_requests DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (((old.status = 'pending'::text) AND (new.status <> 'pending'::text) AND (new.asked_values <> '[]'::jsonb))) EXECUTE FUNCTION sb_tell_asked_of_end();

CREATE TRIGGER access_requests_tell_correction AFTER INSERT ON access_requests FOR EACH ROW WHEN ((new.corrects_id IS NOT NULL)) EXECUTE FUNCTION sb_tell_correction_once();

CREATE TRIGGER access_requests_touch BEFORE UPDATE ON access_requests FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER access_requests_which_votes_counted AFTER UPDATE OF status ON access_requests FOR EACH ROW WHEN (((old.status = 'pending'::text) AND (new.status <> 'pending'::text))) EXECUTE FUNCTION sb_keep_which_votes_counted();

CREATE TRIGGER agents_touch BEFORE UPDATE ON agents FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER argocd_endpoints_pass_on_look AFTER UPDATE OF deleted_at ON argocd_endpoints FOR EACH ROW WHEN (((old.deleted_at IS NULL) AND (new.deleted_at IS NOT NULL) AND (NOT old.looks_like_older))) EXECUTE FUNCTION sb_pass_on_look('AND t.deleted_at IS NULL');

CREATE TRIGGER argocd_endpoints_touch BEFORE UPDATE ON argocd_endpoints FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER audit_events_no_change BEFORE DELETE OR UPDATE ON audit_events FOR EACH ROW EXECUTE FUNCTION sb_refuse_change();

CREATE TRIGGER audit_events_no_truncate BEFORE TRUNCATE ON audit_events FOR EACH STATEMENT EXECUTE FUNCTION sb_refuse_change();

CREATE TRIGGER environments_pass_on_look AFTER DELETE ON environments FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION sb_pass_on_look('AND t.project_id = $1.project_id');

CREATE TRIGGER environments_touch BEFORE UPDATE ON environments FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER gitops_app_mappings_touch BEFORE UPDATE ON gitops_app_mappings FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER gitops_observations_touch BEFORE UPDATE ON gitops_observations FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER notification_outbox_gone BEFORE INSERT ON notification_outbox FOR EACH ROW EXECUTE FUNCTION sb_leave_out_gone_channel();

CREATE TRIGGER notification_outbox_turn BEFORE INSERT ON notification_outbox FOR EACH ROW EXECUTE FUNCTION sb_take_turn();

CREATE TRIGGER policy_rules_touch BEFORE UPDATE ON policy_rules FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER projects_touch BEFORE UPDATE ON projects FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER roles_pass_on_look AFTER DELETE ON roles FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION sb_pass_on_look('');

CREATE TRIGGER roles_touch BEFORE UPDATE ON roles FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER scim_groups_touch BEFORE UPDATE ON scim_groups FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER scim_users_touch BEFORE UPDATE ON scim_users FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER secret_wraps_clear_check_result BEFORE UPDATE ON secret_wraps FOR EACH ROW WHEN (((new.encrypted_value IS NULL) AND (new.check_result IS NOT NULL))) EXECUTE FUNCTION sb_clear_check_result();

CREATE TRIGGER secret_wraps_clear_plain_value BEFORE UPDATE ON secret_wraps FOR EACH ROW WHEN (((new.encrypted_value IS NULL) AND (new.plain_value IS NOT NULL))) EXECUTE FUNCTION sb_clear_plain_value();

CREATE TRIGGER secret_wraps_within_access BEFORE INSERT OR UPDATE OF expires_at, consumed_by_user ON secret_wraps FOR EACH ROW EXECUTE FUNCTION sb_keep_value_within_access();

CREATE TRIGGER sync_jobs_touch BEFORE UPDATE ON sync_jobs FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER users_touch BEFORE UPDATE ON users FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

CREATE TRIGGER workflow_definitions_pass_on_look AFTER DELETE ON workflow_definitions FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION sb_pass_on_look('');

CREATE TRIGGER workflow_definitions_touch BEFORE UPDATE ON workflow_definitions FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();

ALTER TABLE ONLY access_requests
    ADD CONSTRAINT access_requests_requester_id_fkey FOREIGN KEY (requester_id) REFERENCES users(id);

ALTER TABLE ONLY access_requests
    ADD CONSTRAINT access_requests_store_id_fkey FOREIGN KEY (store_id) REFERENCES stores(id);

ALTER TABLE ONLY agent_locks
    ADD CONSTRAINT agent_locks_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY api_tokens
    ADD CONSTRAINT api_tokens_trust_id_fkey FOREIGN KEY (trust_id) REFERENCES user_trusts(id) ON DELETE CASCADE;

ALTER TABLE ONLY api_tokens
    ADD CONSTRAINT api_tokens_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY approvals
    ADD CONSTRAINT approvals_approver_id_fkey FOREIGN KEY (approver_id) REFERENCES users(id);

ALTER TABLE ONLY approvals
    ADD CONSTRAINT approvals_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY argocd_endpoints
    ADD CONSTRAINT argocd_endpoints_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES environments(id) ON DELETE SET NULL;

ALTER TABLE ONLY database_users
    ADD CONSTRAINT database_users_confirmed_by_fkey FOREIGN KEY (confirmed_by) REFERENCES users(id);

ALTER TABLE ONLY database_users
    ADD CONSTRAINT database_users_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY database_users
    ADD CONSTRAINT database_users_store_id_fkey FOREIGN KEY (store_id) REFERENCES stores(id);

ALTER TABLE ONLY discoveries
    ADD CONSTRAINT discoveries_store_id_fkey FOREIGN KEY (store_id) REFERENCES stores(id) ON DELETE CASCADE;

ALTER TABLE ONLY emergencies
    ADD CONSTRAINT emergencies_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY emergencies
    ADD CONSTRAINT emergencies_reviewer_id_fkey FOREIGN KEY (reviewer_id) REFERENCES users(id);

ALTER TABLE ONLY emergencies
    ADD CONSTRAINT emergencies_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id);

ALTER TABLE ONLY environment_targets
    ADD CONSTRAINT environment_targets_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES environments(id) ON DELETE CASCADE;

ALTER TABLE ONLY environment_watches
    ADD CONSTRAINT environment_watches_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES environments(id) ON DELETE CASCADE;

ALTER TABLE ONLY environments
    ADD CONSTRAINT environments_project_id_fkey FOREIGN KEY (project_id) REFERENCES projects(id) ON DELETE CASCADE;

ALTER TABLE ONLY gitops_app_mappings
    ADD CONSTRAINT gitops_app_mappings_argocd_endpoint_id_fkey FOREIGN KEY (argocd_endpoint_id) REFERENCES argocd_endpoints(id) ON DELETE RESTRICT;

ALTER TABLE ONLY gitops_app_mappings
    ADD CONSTRAINT gitops_app_mappings_project_id_fkey FOREIGN KEY (project_id) REFERENCES projects(id);

ALTER TABLE ONLY gitops_observations
    ADD CONSTRAINT gitops_observations_argocd_endpoint_id_fkey FOREIGN KEY (argocd_endpoint_id) REFERENCES argocd_endpoints(id) ON DELETE RESTRICT;

ALTER TABLE ONLY gitops_observations
    ADD CONSTRAINT gitops_observations_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY group_roles
    ADD CONSTRAINT group_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES roles(id) ON DELETE CASCADE;

ALTER TABLE ONLY group_roles
    ADD CONSTRAINT group_roles_scim_group_id_fkey FOREIGN KEY (scim_group_id) REFERENCES scim_groups(id) ON DELETE SET NULL;

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_inviter_id_fkey FOREIGN KEY (inviter_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY invitations
    ADD CONSTRAINT invitations_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY issued_deks
    ADD CONSTRAINT issued_deks_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY login_codes
    ADD CONSTRAINT login_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY made_environments
    ADD CONSTRAINT made_environments_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES environments(id) ON DELETE CASCADE;

ALTER TABLE ONLY notification_outbox
    ADD CONSTRAINT notification_outbox_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY open_asks
    ADD CONSTRAINT open_asks_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY open_asks
    ADD CONSTRAINT open_asks_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id);

ALTER TABLE ONLY outside_changes
    ADD CONSTRAINT outside_changes_acknowledged_by_fkey FOREIGN KEY (acknowledged_by) REFERENCES users(id);

ALTER TABLE ONLY outside_changes
    ADD CONSTRAINT outside_changes_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES environments(id) ON DELETE SET NULL;

ALTER TABLE ONLY outside_changes
    ADD CONSTRAINT outside_changes_secret_id_fkey FOREIGN KEY (secret_id) REFERENCES secrets(id);

ALTER TABLE ONLY outside_versions
    ADD CONSTRAINT outside_versions_secret_id_fkey FOREIGN KEY (secret_id) REFERENCES secrets(id) ON DELETE CASCADE;

ALTER TABLE ONLY policy_rules
    ADD CONSTRAINT policy_rules_workflow_id_fkey FOREIGN KEY (workflow_id) REFERENCES workflow_definitions(id) ON DELETE RESTRICT;

ALTER TABLE ONLY protections
    ADD CONSTRAINT protections_policy_id_fkey FOREIGN KEY (policy_id) REFERENCES policy_rules(id) ON DELETE CASCADE;

ALTER TABLE ONLY recovery_codes
    ADD CONSTRAINT recovery_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY refresh_tokens
    ADD CONSTRAINT refresh_tokens_session_id_fkey FOREIGN KEY (session_id) REFERENCES sessions(id) ON DELETE CASCADE;

ALTER TABLE ONLY request_accesses
    ADD CONSTRAINT request_accesses_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY request_comments
    ADD CONSTRAINT request_comments_author_id_fkey FOREIGN KEY (author_id) REFERENCES users(id);

ALTER TABLE ONLY request_comments
    ADD CONSTRAINT request_comments_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY request_reminders
    ADD CONSTRAINT request_reminders_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY scim_members
    ADD CONSTRAINT scim_members_group_id_fkey FOREIGN KEY (group_id) REFERENCES scim_groups(id) ON DELETE CASCADE;

ALTER TABLE ONLY scim_members
    ADD CONSTRAINT scim_members_scim_user_id_fkey FOREIGN KEY (scim_user_id) REFERENCES scim_users(id) ON DELETE CASCADE;

ALTER TABLE ONLY scim_users
    ADD CONSTRAINT scim_users_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY secret_wraps
    ADD CONSTRAINT secret_wraps_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY secrets
    ADD CONSTRAINT secrets_store_id_cluster_name_fkey FOREIGN KEY (store_id, cluster_name) REFERENCES stores(id, name) ON UPDATE CASCADE;

ALTER TABLE ONLY security_keys
    ADD CONSTRAINT security_keys_totp_secret_id_fkey FOREIGN KEY (totp_secret_id) REFERENCES totp_secrets(id) ON DELETE CASCADE;

ALTER TABLE ONLY sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY store_agents
    ADD CONSTRAINT store_agents_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY store_agents
    ADD CONSTRAINT store_agents_store_id_fkey FOREIGN KEY (store_id) REFERENCES stores(id) ON DELETE CASCADE;

ALTER TABLE ONLY store_aliases
    ADD CONSTRAINT store_aliases_store_id_fkey FOREIGN KEY (store_id) REFERENCES stores(id) ON DELETE CASCADE;

ALTER TABLE ONLY sync_jobs
    ADD CONSTRAINT sync_jobs_claimed_by_fkey FOREIGN KEY (claimed_by) REFERENCES agents(id) ON DELETE SET NULL;

ALTER TABLE ONLY sync_jobs
    ADD CONSTRAINT sync_jobs_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY sync_jobs
    ADD CONSTRAINT sync_jobs_store_id_fkey FOREIGN KEY (store_id) REFERENCES stores(id);

ALTER TABLE ONLY totp_secrets
    ADD CONSTRAINT totp_secrets_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY unchanged_keys
    ADD CONSTRAINT unchanged_keys_request_id_fkey FOREIGN KEY (request_id) REFERENCES access_requests(id) ON DELETE CASCADE;

ALTER TABLE ONLY user_identities
    ADD CONSTRAINT user_identities_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY user_roles
    ADD CONSTRAINT user_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES roles(id) ON DELETE CASCADE;

ALTER TABLE ONLY user_roles
    ADD CONSTRAINT user_roles_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY user_trusts
    ADD CONSTRAINT user_trusts_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(id) ON DELETE CASCADE;

ALTER TABLE ONLY workflow_definitions
    ADD CONSTRAINT workflow_definitions_approver_role_id_fkey FOREIGN KEY (approver_role_id) REFERENCES roles(id) ON DELETE RESTRICT;

ALTER TABLE ONLY workflow_definitions
    ADD CONSTRAINT workflow_definitions_emergency_role_id_fkey FOREIGN KEY (emergency_role_id) REFERENCES roles(id);
