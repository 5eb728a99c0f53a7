-- Written by the server of version 0.2.0 with make_dump.py. Later versions must open it, so it never changes.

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
CREATE FUNCTION public.sb_grant_has_changed() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        UPDATE users SET access_version = gen_random_uuid() WHERE id IN (OLD.user_id, NEW.user_id);
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_job_lane(provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean, write_version text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT encode(sha256(convert_to(
               coalesce(provider, '') || E'\x1f' || coalesce(payload ->> 'target_provider_type', '') || E'\x1f' ||
               coalesce(cluster, '') || E'\x1f' || coalesce(payload ->> 'cluster_name', '') || E'\x1f' ||
               coalesce(agent::text, '') || E'\x1f' || job_type ||
               CASE WHEN generates THEN 'g' ELSE '' END || CASE WHEN write_version IS NULL THEN '' ELSE 'w' END, 'UTF8')), 'hex')
    $$;
CREATE FUNCTION public.sb_keep_which_votes_counted() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        UPDATE approvals a SET counted = false
        WHERE a.request_id = NEW.id AND NOT sb_may_vote(NEW, a.approver_id);
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_leave_out_gone_channel() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM gone_channels g WHERE g.channel = NEW.channel) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;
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
    CONSTRAINT access_requests_generated_values_check CHECK ((jsonb_typeof(generated_values) = 'object'::text)),
    CONSTRAINT access_requests_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'approved'::text, 'rejected'::text, 'cancelled'::text, 'executed'::text, 'failed'::text, 'expired'::text]))),
    CONSTRAINT access_requests_target_keys_check CHECK ((jsonb_typeof(target_keys) = 'array'::text)),
    CONSTRAINT access_requests_type_check CHECK ((type = ANY (ARRAY['patch'::text, 'read'::text])))
);
CREATE FUNCTION public.sb_may_vote(request public.access_requests, voter uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (request.allow_self_approval OR voter <> request.requester_id)
            AND EXISTS (SELECT FROM users u WHERE u.id = voter AND u.enabled AND u.kind = 'person')
            AND EXISTS (
                SELECT FROM user_roles g JOIN roles r ON r.id = g.role_id
                WHERE g.user_id = voter AND jsonb_exists(r.permissions, 'secret.approve')
                  AND (g.scope = '{}' OR sb_scope_covers(
                        g.scope, request.project_id::text, request.environment, request.target_provider_type,
                        request.effective_ref, request.cluster_name, request.kv_mount)))
            AND (request.approver_role_id IS NULL OR EXISTS (
                SELECT FROM user_roles g
                WHERE g.user_id = voter AND g.role_id = request.approver_role_id
                  AND (g.scope = '{}' OR sb_scope_covers(
                        g.scope, request.project_id::text, request.environment, request.target_provider_type,
                        request.effective_ref, request.cluster_name, request.kv_mount))));
    END $$;
CREATE FUNCTION public.sb_name_key(name text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
    SELECT btrim(normalize(regexp_replace(regexp_replace(name,
        '[\u00AD\u034F\u061C\u115F\u1160\u17B4\u17B5\u180B-\u180F\u200B-\u200F\u202A-\u202E\u2060-\u206F\u3164\uFE00-\uFE0F\uFEFF\uFFA0\uFFF0-\uFFF8\U0001BCA0-\U0001BCA3\U0001D173-\U0001D17A\U000E0000-\U000E0FFF]',
        '', 'g'),
        '[\u00A0\u1680\u2000-\u200A\u202F\u205F\u2800\u3000]', ' ', 'g'), NFC))
    $$;
CREATE FUNCTION public.sb_notify_of_request() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        happened text := CASE WHEN TG_OP = 'INSERT' THEN 'submitted' ELSE NEW.status END;
    BEGIN
        IF happened = 'submitted' AND NEW.min_approvers = 0 THEN
            RETURN NULL;
        END IF;
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT NEW.id, happened, told.channel
        FROM jsonb_array_elements_text(NEW.notification_channels) AS told (channel)
        WHERE told.channel NOT IN ('email:requester', 'email:approvers')
        ON CONFLICT (request_id, event, channel) DO NOTHING;
        -- Who submits knows it; service accounts have no mailbox.
        IF happened <> 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:requester') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id = NEW.requester_id AND u.enabled AND u.kind = 'person'
            ON CONFLICT (request_id, event, channel) DO NOTHING;
        END IF;
        IF happened = 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:approvers') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id IN (SELECT sb_some_approvers(NEW, 50))
            ON CONFLICT (request_id, event, channel) DO NOTHING;
        END IF;
        RETURN NULL;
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
CREATE FUNCTION public.sb_refuse_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN RAISE EXCEPTION '% on % is refused: audit rows are append-only', TG_OP, TG_TABLE_NAME USING ERRCODE = 'insufficient_privilege'; END $$;
CREATE FUNCTION public.sb_roles_have_changed() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        INSERT INTO roles_version DEFAULT VALUES ON CONFLICT (is_only) DO UPDATE SET version = gen_random_uuid();
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_scope_covers(scope jsonb, project_id text, environment text, provider_type text, effective_ref text, cluster_name text, kv_mount text) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT scope = '{}'::jsonb OR (
        (kv_mount IS NULL OR jsonb_exists(scope, 'kv_mount'))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', nullif(project_id, ''),
            'environment', nullif(environment, ''),
            'provider_type', nullif(provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(effective_ref, nullif(scope ->> 'secret_ref_prefix', ''))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', nullif(cluster_name, ''),
            'kv_mount', nullif(kv_mount, '')])))
    $$;
CREATE FUNCTION public.sb_scope_key(scope jsonb) RETURNS bytea
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT sha256(convert_to(scope::text, 'UTF8')) $$;
CREATE FUNCTION public.sb_some_approvers(request public.access_requests, most integer) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN QUERY
        SELECT candidate.user_id
        FROM (SELECT g.user_id FROM user_roles g JOIN roles r ON r.id = g.role_id
              WHERE (CASE WHEN request.approver_role_id IS NULL THEN jsonb_exists(r.permissions, 'secret.approve')
                     ELSE r.id = request.approver_role_id END)
                AND sb_scope_covers(g.scope, request.project_id::text, request.environment, request.target_provider_type,
                                    request.effective_ref, request.cluster_name, request.kv_mount)
              GROUP BY g.user_id
              ORDER BY md5(request.id::text || g.user_id::text)
              -- Without OFFSET, PostgreSQL could call sb_may_vote for all of them before it sorts.
              OFFSET 0) AS candidate
        WHERE sb_may_vote(request, candidate.user_id)
        LIMIT most;
    END $$;
CREATE FUNCTION public.sb_touch_updated_at() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN NEW.updated_at := now(); RETURN NEW; END $$;
CREATE FUNCTION public.sb_touch_user() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        -- A grant changes only the version. That is no change of the account.
        IF NEW.access_version = OLD.access_version THEN
            NEW.updated_at = now();
        END IF;
        -- Also if the update sets one, which may be an old one from a backup.
        NEW.access_version = gen_random_uuid();
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_ts(us bigint) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT 'epoch'::timestamptz + us * interval '1 microsecond' $$;
CREATE FUNCTION public.sb_us(t timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$ SELECT (extract(epoch FROM t) * 1000000)::bigint $$;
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
    previous_secret_hash bytea,
    previous_secret_until timestamp with time zone,
    looks_like_older boolean DEFAULT false NOT NULL,
    stores jsonb,
    abilities jsonb DEFAULT '[]'::jsonb NOT NULL,
    enrollment_hash bytea,
    enrollment_until timestamp with time zone,
    enrolled_at timestamp with time zone,
    CONSTRAINT agents_abilities_check CHECK ((jsonb_typeof(abilities) = 'array'::text)),
    CONSTRAINT agents_check CHECK (((previous_secret_hash IS NULL) = (previous_secret_until IS NULL))),
    CONSTRAINT agents_check1 CHECK (((enrollment_hash IS NULL) = (enrollment_until IS NULL))),
    CONSTRAINT agents_enrollment_hash_check CHECK ((length(enrollment_hash) = 32)),
    CONSTRAINT agents_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT agents_previous_secret_hash_check CHECK ((length(previous_secret_hash) = 32)),
    CONSTRAINT agents_public_key_algorithm_check CHECK ((public_key_algorithm = 'x25519'::text)),
    CONSTRAINT agents_public_key_check CHECK ((length(public_key) = 32)),
    CONSTRAINT agents_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text)),
    CONSTRAINT agents_secret_hash_check CHECK ((length(secret_hash) = 32)),
    CONSTRAINT agents_status_check CHECK ((status = ANY (ARRAY['active'::text, 'stale'::text, 'revoked'::text]))),
    CONSTRAINT agents_stores_check CHECK ((jsonb_typeof(stores) = 'array'::text))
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
    xid xid8 DEFAULT pg_current_xact_id() NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    resource text NOT NULL,
    status text NOT NULL,
    correlation_id uuid NOT NULL,
    metadata jsonb DEFAULT '{}'::jsonb NOT NULL,
    request_id text DEFAULT ''::text NOT NULL,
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
    full_at timestamp with time zone NOT NULL
);
CREATE TABLE public.environment_targets (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    environment_id uuid NOT NULL,
    provider_type text NOT NULL,
    cluster_name text,
    kv_mount text,
    secret_ref_prefix text NOT NULL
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
    claim_expires_at timestamp with time zone,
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
    CONSTRAINT group_roles_group_name_check CHECK ((btrim(group_name) <> ''::text)),
    CONSTRAINT group_roles_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text))
);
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
    external_id text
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
CREATE TABLE public.notification_outbox (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid NOT NULL,
    event text NOT NULL,
    channel text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    claim_id uuid,
    finished_at timestamp with time zone,
    fault text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    receiver text GENERATED ALWAYS AS (
CASE
    WHEN starts_with(channel, 'email:'::text) THEN 'email'::text
    ELSE lower(split_part(channel, '/'::text, 3))
END) STORED NOT NULL,
    CONSTRAINT notification_outbox_event_check CHECK ((event = ANY (ARRAY['submitted'::text, 'approved'::text, 'rejected'::text, 'executed'::text, 'failed'::text, 'expired'::text])))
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
CREATE UNLOGGED TABLE public.provider_logins (
    state_hash bytea NOT NULL,
    challenge text NOT NULL,
    port integer,
    client_state text NOT NULL,
    program text NOT NULL,
    host text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    browser_hash bytea
);
CREATE TABLE public.recovery_codes (
    user_id uuid NOT NULL,
    code_hash bytea NOT NULL,
    expires_at timestamp with time zone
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
CREATE TABLE public.roles_version (
    is_only boolean DEFAULT true NOT NULL,
    version uuid DEFAULT gen_random_uuid() NOT NULL,
    CONSTRAINT roles_version_is_only_check CHECK (is_only)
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
    token_hash bytea NOT NULL,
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
    CONSTRAINT secret_wraps_algorithm_check CHECK ((algorithm = 'AES-256-GCM'::text)),
    CONSTRAINT secret_wraps_byte_length_check CHECK ((byte_length >= 0)),
    CONSTRAINT secret_wraps_check CHECK (((encrypted_value IS NULL) = (shredded_at IS NOT NULL))),
    CONSTRAINT secret_wraps_check1 CHECK (((consumed_at IS NOT NULL) OR ((consumed_by_agent IS NULL) AND (consumed_by_user IS NULL))))
);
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
    CONSTRAINT secrets_status_check CHECK ((status = ANY (ARRAY['present'::text, 'missing'::text])))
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
    since timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL
);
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
    location text,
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
CREATE TABLE public.user_roles (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    user_id uuid NOT NULL,
    role_id uuid NOT NULL,
    scope jsonb DEFAULT '{}'::jsonb NOT NULL,
    granted_by text DEFAULT ''::text NOT NULL,
    granted_at timestamp with time zone DEFAULT now() NOT NULL,
    from_group boolean DEFAULT false NOT NULL,
    CONSTRAINT user_roles_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text))
);
CREATE TABLE public.users (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    email text NOT NULL,
    display_name text DEFAULT ''::text NOT NULL,
    kind text DEFAULT 'person'::text NOT NULL,
    password_hash text,
    must_change_password boolean DEFAULT false NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    last_login_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    second_factor boolean DEFAULT false NOT NULL,
    access_version uuid DEFAULT gen_random_uuid() NOT NULL,
    CONSTRAINT users_email_check CHECK (((email = lower(email)) AND (btrim(email) <> ''::text))),
    CONSTRAINT users_kind_check CHECK ((kind = ANY (ARRAY['person'::text, 'service'::text])))
);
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
    CONSTRAINT workflow_definitions_fresh_login_seconds_check CHECK ((fresh_login_seconds >= 0)),
    CONSTRAINT workflow_definitions_min_approvers_check CHECK ((min_approvers >= 0)),
    CONSTRAINT workflow_definitions_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT workflow_definitions_notification_channels_check CHECK ((jsonb_typeof(notification_channels) = 'array'::text)),
    CONSTRAINT workflow_definitions_request_ttl_seconds_check CHECK ((request_ttl_seconds > 0)),
    CONSTRAINT workflow_definitions_wrap_ttl_approved_seconds_check CHECK ((wrap_ttl_approved_seconds > 0)),
    CONSTRAINT workflow_definitions_wrap_ttl_claimed_seconds_check CHECK ((wrap_ttl_claimed_seconds > 0)),
    CONSTRAINT workflow_definitions_wrap_ttl_created_seconds_check CHECK ((wrap_ttl_created_seconds > 0))
);
COPY public.access_requests (id, requester_id, type, justification, status, target_provider_type, target_provider_config, target_secret_ref, target_keys, effective_ref, kv_mount, cluster_name, project_id, environment, policy_id, policy_name, workflow_id, workflow_name, min_approvers, approver_role_id, approver_role_name, allow_self_approval, require_justification, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, notification_channels, job_id, reject_reason, failure_reason, expires_at, decided_at, finished_at, created_at, updated_at, generated_values, outcome, version_before, version_after, fresh_login_seconds) FROM stdin;
0a8b5888-5098-4762-b15f-e9aeaed6f457	91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	patch	test	pending	file	{}	pending	["K"]	pending	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-03 00:20:07.927348+00	\N	\N	2026-12-27 00:20:07.927348+00	2026-12-27 00:20:07.927348+00	{}	\N	\N	\N	0
bbb2e470-6780-4c86-befc-31d097a9c7a4	91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	patch	test	approved	file	{}	approved	["K", "RANDOM"]	approved	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	906477ff-ca6d-41f6-b7b9-0159ae3ed6be	\N	\N	2026-12-27 01:20:08.313928+00	2026-12-27 00:20:08.313928+00	\N	2026-12-27 00:20:08.085166+00	2026-12-27 00:20:08.313928+00	{"RANDOM": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N	\N	\N	0
\.
COPY public.agents (id, name, scope, scope_providers, scope_clusters, status, secret_hash, public_key, public_key_algorithm, agent_version, last_seen_at, created_at, updated_at, previous_secret_hash, previous_secret_until, looks_like_older, stores, abilities, enrollment_hash, enrollment_until, enrolled_at) FROM stdin;
79b225b7-353d-4e5b-b954-370852aca6c1	file	{"provider_type": "file"}	{file}	\N	active	\\xdc5985ba964bdd1494e34fca1a44a593394fd677faaf4337b658f4a59fd5874c	\N	\N		\N	2026-12-27 00:20:07.749087+00	2026-12-27 00:20:07.749087+00	\N	\N	f	\N	[]	\N	\N	\N
\.
COPY public.api_tokens (id, user_id, name, token_hash, permissions, created_at, expires_at, last_used_at, revoked_at) FROM stdin;
\.
COPY public.approvals (id, request_id, approver_id, decision, comment, created_at, counted) FROM stdin;
3cd12327-c420-4e5f-845d-f9b00bd59193	bbb2e470-6780-4c86-befc-31d097a9c7a4	7da1856a-c9bd-43ab-9156-817f5e48a8a1	approve		2026-12-27 00:20:08.313928+00	t
\.
COPY public.argocd_endpoints (id, name, environment_id, base_url, tls_ca_pem, tls_server_name, token_ciphertext, token_nonce, token_data_key_ciphertext, token_kms_key_id, enabled, last_health_at, last_health_error, revision, deleted_at, created_at, updated_at, looks_like_older) FROM stdin;
\.
COPY public.audit_events (id, seq, xid, actor, action, resource, status, correlation_id, metadata, request_id, occurred_at) FROM stdin;
82275b9a-75bb-4cad-bdb6-ed2dc4856036	1	2732	system	user.create	user:9b2f5043-ceb9-48bf-86a6-3548bf3b71bd	success	a9ad1fe4-715a-4d39-b0c1-0b3a70eb7f0a	{"kind": "person", "email": "admin@example.org"}		2026-12-27 00:20:02.752266+00
c134800c-c4a8-4211-b695-2489606ba089	2	2732	system	user_role.grant	user_role:60ad269d-9dd8-4f6d-8249-6fbeca209da6	success	a9ad1fe4-715a-4d39-b0c1-0b3a70eb7f0a	{"role": "admin", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000001", "user_id": "9b2f5043-ceb9-48bf-86a6-3548bf3b71bd"}		2026-12-27 00:20:02.753095+00
3fae4b59-2844-4c61-8931-3703bb431eaf	3	2733	system	user.create	user:7da1856a-c9bd-43ab-9156-817f5e48a8a1	success	7632a917-14fb-4b0d-9256-1d174286a2f3	{"kind": "person", "email": "approver@example.org"}		2026-12-27 00:20:03.680278+00
56154015-12aa-4f80-8aed-e22efa8b3634	4	2733	system	user_role.grant	user_role:4afe92b4-e6f6-498d-9fb4-d55ec5e53404	success	7632a917-14fb-4b0d-9256-1d174286a2f3	{"role": "approver", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000002", "user_id": "7da1856a-c9bd-43ab-9156-817f5e48a8a1"}		2026-12-27 00:20:03.68073+00
f4d95ca6-e76d-472a-810a-a15ab87c3876	5	2734	system	user.create	user:91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	success	ea2509f8-7222-40dd-93c4-b63a0752995a	{"kind": "person", "email": "developer@example.org"}		2026-12-27 00:20:04.636237+00
bfcd4ac3-8204-42bf-8276-fe79c743710e	6	2734	system	user_role.grant	user_role:517d44b2-7c56-4884-94f5-7d967d0e52c9	success	ea2509f8-7222-40dd-93c4-b63a0752995a	{"role": "developer", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000003", "user_id": "91fe4030-ea4c-4cf2-b3dd-a6954bc57f64"}		2026-12-27 00:20:04.636618+00
e08ef31b-6e24-416c-85cc-f7b7fcfe30d7	7	2735	system	fingerprint_key.make	fingerprint_key:1	success	451e861f-3c67-4e03-a44c-02a47d0119ca	{"kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0"}		2026-12-27 00:20:04.912185+00
fa844303-ac58-4857-98de-6eaf80f27ae8	9	2740	user:9b2f5043-ceb9-48bf-86a6-3548bf3b71bd	auth.login	user:9b2f5043-ceb9-48bf-86a6-3548bf3b71bd	success	51b74216-b13f-4981-9c53-890a5d367023	{"email": "admin@example.org"}	51b74216b13f49819c53890a5d367023	2026-12-27 00:20:05.891092+00
ea30c178-22e0-4048-a674-723eaecaf89e	10	2745	user:7da1856a-c9bd-43ab-9156-817f5e48a8a1	auth.login	user:7da1856a-c9bd-43ab-9156-817f5e48a8a1	success	2a26c55a-222b-4d49-a747-ff86426c01fe	{"email": "approver@example.org"}	2a26c55a222b4d49a747ff86426c01fe	2026-12-27 00:20:06.719542+00
0fecf6fe-3b07-4274-8470-168128b0311d	11	2750	user:91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	auth.login	user:91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	success	e458df98-be7f-43d9-831f-fb81379911eb	{"email": "developer@example.org"}	e458df98be7f43d9831ffb81379911eb	2026-12-27 00:20:07.50077+00
967a69e4-ef04-471d-9282-7b9476ff214f	12	2753	user:9b2f5043-ceb9-48bf-86a6-3548bf3b71bd	workflow.update	workflow:5b000000-0000-4000-8000-000000000011	success	e76ce9d4-4bbd-487b-8c79-7103dd98fcd3	{"name": "standard", "after": {"notification_channels": ["email:approvers", "email:requester"]}, "before": {"notification_channels": []}, "notification_channels_changed": true}	e76ce9d44bbd487b8c797103dd98fcd3	2026-12-27 00:20:07.680099+00
07fab609-266a-4311-ba13-c7e8cc499533	13	2755	user:9b2f5043-ceb9-48bf-86a6-3548bf3b71bd	agent.mint	agent:79b225b7-353d-4e5b-b954-370852aca6c1	success	c3f38013-4833-48d3-a5e6-a3171aa4a45c	{"name": "file", "scope": {"provider_type": "file"}}	c3f38013483348d3a5e6a3171aa4a45c	2026-12-27 00:20:07.776212+00
32a1c0ff-1490-4b5a-97ba-7a13c59a4569	14	2758	user:91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	request.submit	request:0a8b5888-5098-4762-b15f-e9aeaed6f457	success	0a8b5888-5098-4762-b15f-e9aeaed6f457	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "pending", "target_provider_type": "file"}	4d9e00a7de92464fb8ffd54ffe83f839	2026-12-27 00:20:08.012201+00
a5627a55-a85f-448e-a1cc-7b2e761787f3	15	2758	user:91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	wrap.create	wrap:0c88b4e1-ee85-40ec-87c0-0efac62bf5b5	success	0a8b5888-5098-4762-b15f-e9aeaed6f457	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	4d9e00a7de92464fb8ffd54ffe83f839	2026-12-27 00:20:08.012603+00
e7a09218-f6cd-4af5-9133-3001ccf548fa	16	2760	user:91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	request.submit	request:bbb2e470-6780-4c86-befc-31d097a9c7a4	success	bbb2e470-6780-4c86-befc-31d097a9c7a4	{"key_count": 2, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "approved", "target_provider_type": "file"}	259ac0c0b4994f46993e259ec35c364f	2026-12-27 00:20:08.180216+00
4bf0e55a-73d2-43df-b274-2d9f0944bddd	17	2760	user:91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	wrap.create	wrap:e7c1b520-b1ad-4e12-8c39-13f81c3ad887	success	bbb2e470-6780-4c86-befc-31d097a9c7a4	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	259ac0c0b4994f46993e259ec35c364f	2026-12-27 00:20:08.180587+00
e10469e7-1ad6-4fa7-9949-08098bfef76b	18	2763	user:7da1856a-c9bd-43ab-9156-817f5e48a8a1	request.approve	request:bbb2e470-6780-4c86-befc-31d097a9c7a4	success	bbb2e470-6780-4c86-befc-31d097a9c7a4	{"approves": 1, "required": 1, "became_approved": true}	591ea76f35ea45be8c043d2534b8d07b	2026-12-27 00:20:08.43099+00
04857894-91bc-4ae4-a606-89173b2fad35	19	2763	user:7da1856a-c9bd-43ab-9156-817f5e48a8a1	job.enqueue	job:906477ff-ca6d-41f6-b7b9-0159ae3ed6be	success	bbb2e470-6780-4c86-befc-31d097a9c7a4	{"job_type": "patch"}	591ea76f35ea45be8c043d2534b8d07b	2026-12-27 00:20:08.431301+00
\.
COPY public.call_rates (subject, full_at) FROM stdin;
\.
COPY public.environment_targets (id, environment_id, provider_type, cluster_name, kv_mount, secret_ref_prefix) FROM stdin;
\.
COPY public.environments (id, project_id, name, type, revision, created_at, updated_at, looks_like_older) FROM stdin;
\.
COPY public.failed_attempts (subject, address, minute, attempts, action, resource) FROM stdin;
\.
COPY public.fingerprint_key_proofs (id, proof) FROM stdin;
1	\\x1c592ebdb28e715976474cbb312292065dcafd612877491e88e64692b99170c8
\.
COPY public.fingerprint_keys (id, wrapped_key, kms_key_id, created_at, sealed_key, nonce) FROM stdin;
1	\\x785055d8610f7ed64bd1bd247649a97c1b2fed7ff0d4f3bbe70eb630d93f4df8982acc05f8d20fc53734f5284ab8ab8629b4e7f810526d7351bc9a0a	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	2026-12-27 00:20:04.891685+00	\N	\N
\.
COPY public.gitops_app_mappings (id, argocd_endpoint_id, application_name, application_namespace, project_name, provider_type, secret_ref_prefix, cluster_name, project_id, environment, secret_mapping_id, provider_connection_id, enabled, deleted_at, created_at, updated_at) FROM stdin;
\.
COPY public.gitops_observations (id, request_id, argocd_endpoint_id, application_name, application_namespace, project_name, polling_state, observed_state, executed_at, baseline_revision, moved_on, stable_polls, evidence, claim_id, claim_expires_at, last_polled_at, polls_count, last_error, timeout_at, terminal_at, created_at, updated_at) FROM stdin;
\.
COPY public.gone_channels (channel, gone_at) FROM stdin;
\.
COPY public.group_roles (id, group_name, role_id, scope, created_by, created_at) FROM stdin;
\.
COPY public.idempotency_keys (identity, method, path, key, fingerprint, status, answer, resource_id, expires_at, entity_tag) FROM stdin;
\.
COPY public.issued_deks (fingerprint, agent_id, expires_at, spent_at, kms_key_id, kms_mark) FROM stdin;
\.
COPY public.login_codes (code_hash, challenge, user_id, issuer, subject, expires_at, groups, proven_at, provider_session, external_id) FROM stdin;
\.
COPY public.login_counters (subject, failures, locked_until, last_attempt_at, place, counted_since, signed_in_at) FROM stdin;
\\x889d614d9fe59c60fb136fdbd573b0b9a962e18449a9712e8c7359b4894b3983	0	\N	2026-12-27 00:20:05.869906+00	127.0.0.1	2026-12-27 00:20:05.869906+00	2026-12-27 00:20:05.869906+00
\\x032be98c1fb7769d93d53170589f957516d09a2f8b47e86b9b0efac85ddab773	0	\N	2026-12-27 00:20:06.70353+00	127.0.0.1	2026-12-27 00:20:06.70353+00	2026-12-27 00:20:06.70353+00
\\x404a04d641644163ac77403538faf7eb0bfaa078cc3f34ab45bcd41edc9778c9	0	\N	2026-12-27 00:20:07.499615+00	127.0.0.1	2026-12-27 00:20:07.499615+00	2026-12-27 00:20:07.499615+00
\.
COPY public.notification_outbox (id, request_id, event, channel, attempts, next_attempt_at, claim_id, finished_at, fault, created_at) FROM stdin;
724f5c38-2edd-4769-8b90-ee902b1cc43a	0a8b5888-5098-4762-b15f-e9aeaed6f457	submitted	email:admin@example.org	0	2026-12-27 00:20:07.927348+00	\N	\N	\N	2026-12-27 00:20:07.927348+00
4a084f27-f06d-426f-afdb-28cf74096cc3	0a8b5888-5098-4762-b15f-e9aeaed6f457	submitted	email:approver@example.org	0	2026-12-27 00:20:07.927348+00	\N	\N	\N	2026-12-27 00:20:07.927348+00
4f3a3d65-9c9b-4af1-8b21-aef51f7b6628	bbb2e470-6780-4c86-befc-31d097a9c7a4	submitted	email:admin@example.org	0	2026-12-27 00:20:08.085166+00	\N	\N	\N	2026-12-27 00:20:08.085166+00
8f25fcaa-c16f-466e-a29c-b685f214fbbe	bbb2e470-6780-4c86-befc-31d097a9c7a4	submitted	email:approver@example.org	0	2026-12-27 00:20:08.085166+00	\N	\N	\N	2026-12-27 00:20:08.085166+00
6789d6cc-0343-497f-bb6d-0d6ba149a06c	bbb2e470-6780-4c86-befc-31d097a9c7a4	approved	email:developer@example.org	0	2026-12-27 00:20:08.313928+00	\N	\N	\N	2026-12-27 00:20:08.313928+00
\.
COPY public.policy_rules (id, name, selector, workflow_id, priority, enabled, is_system, revision, created_at, updated_at, looks_like_older) FROM stdin;
5b000000-0000-4000-8000-000000000021	match-all (system default)	{}	5b000000-0000-4000-8000-000000000011	0	t	t	1	2026-12-27 00:20:00.608014+00	2026-12-27 00:20:00.608014+00	f
\.
COPY public.projects (id, name, owner_team_id, status, created_at, updated_at, looks_like_older) FROM stdin;
\.
COPY public.provider_logins (state_hash, challenge, port, client_state, program, host, expires_at, browser_hash) FROM stdin;
\.
COPY public.recovery_codes (user_id, code_hash, expires_at) FROM stdin;
\.
COPY public.roles (id, name, description, permissions, is_system, revision, created_at, updated_at, looks_like_older) FROM stdin;
5b000000-0000-4000-8000-000000000001	admin	Everything.	["role.edit", "user_role.edit", "workflow.edit", "policy.edit", "agent.mint", "agent.revoke", "agent.list", "secret.request", "secret.approve", "secret.list", "audit.read", "integration.edit", "project.edit", "job.create", "user.edit", "request.read_all"]	t	1	2026-12-27 00:20:00.475666+00	2026-12-27 00:20:00.475666+00	f
5b000000-0000-4000-8000-000000000002	approver	Decides requests.	["secret.approve", "secret.list", "agent.list"]	t	1	2026-12-27 00:20:00.475666+00	2026-12-27 00:20:00.475666+00	f
5b000000-0000-4000-8000-000000000003	developer	Asks for changes and for values.	["secret.request", "secret.list", "agent.list"]	t	1	2026-12-27 00:20:00.475666+00	2026-12-27 00:20:00.475666+00	f
5b000000-0000-4000-8000-000000000004	auditor	Reads requests and the audit trail; changes nothing.	["audit.read", "request.read_all", "secret.list", "agent.list"]	t	1	2026-12-27 00:20:00.475666+00	2026-12-27 00:20:00.475666+00	f
\.
COPY public.roles_version (is_only, version) FROM stdin;
t	613a27d5-4ddc-47ba-b765-d33a15cd956a
\.
COPY public.schema_migrations (number, name, sha256, applied_at) FROM stdin;
1	0001_foundation.sql	6c0f75b629abba196c8e61ca5cc29938944cd8acb0a41ddede37d2a251a0b93b	2026-12-27 00:20:00.224733+00
2	0002_users_and_sessions.sql	61358368128c7d0a1e13e1cf5f3fc724304d92c7e8d3ee9b7f70d1c2890de810	2026-12-27 00:20:00.34276+00
3	0003_roles_and_grants.sql	de39ecf5cf38d2d3d31e6c409e4a98a567d9b4ce1578f01ec133b81e9e919b39	2026-12-27 00:20:00.475666+00
4	0004_projects_and_environments.sql	9175a2d1ccbd5ca8cee84812219ac8dd8910f4cc72f9a76ea447fae5d26f6044	2026-12-27 00:20:00.545726+00
5	0005_workflows_and_policies.sql	bd8d28484f072a964a66f2cfa5c26c937a0f8132c729b525ad84e76ea1971566	2026-12-27 00:20:00.608014+00
6	0006_agents.sql	600ca6f0034156d057f1ba9402c3f7e4ecf5dba81bca4ea70bca26acb0e4205b	2026-12-27 00:20:00.671576+00
7	0007_requests.sql	d52399208fed6584bb1bd5bc77c27422ed13fc5372c26bf50691e539d760e3ba	2026-12-27 00:20:00.703552+00
8	0008_audit.sql	7ad025d1d6c7ac1b1338542460ae1804ae98a75afeaa05cbf707114d122c93a0	2026-12-27 00:20:00.791869+00
9	0009_idempotency.sql	9c81d950c4f7353f8682399966ce39cdb9027caf29983df92eed768b57806ec1	2026-12-27 00:20:00.831834+00
10	0010_discovered_secrets.sql	a567c47c30a2e99ec79214f50b7c63a130f534a15f112b072ec5e6d40768655c	2026-12-27 00:20:00.843947+00
11	0011_gitops.sql	8db6df38b4f34d5baad20dac3a5743d6679b06d4b051bc39c6ba5834d0286185	2026-12-27 00:20:00.87957+00
12	0012_identity_lists.sql	135b97b7adfc884fd675901507e4fc30c4064081ba097ad21babcd340e720d23	2026-12-27 00:20:00.955564+00
13	0013_policy_names.sql	cb1661960df3d0cce5d839c96a54e28cd5c0427d911aa44e7dbbe4274663900e	2026-12-27 00:20:00.964968+00
14	0014_agent_secret_rotation.sql	41e7e7ae58c5bce3f8bfa1380caa623f015af3d32b4f66399fe062b607940bf6	2026-12-27 00:20:00.974971+00
15	0015_notifications.sql	88500e28d84bfea27d841b570ffa8623091555589bbca77d0420ec429124a697	2026-12-27 00:20:00.995839+00
16	0016_secrets_inventory.sql	8d24eafbe23d9339716d9cfe85759af643fa84311f71ccc0087ee028cc17b1cc	2026-12-27 00:20:01.032036+00
17	0017_list_indexes.sql	4f13e14a8a63ded0e975e721004b37c94023e61673a9093eac197f42dfdd9422	2026-12-27 00:20:01.047972+00
18	0018_list_reach.sql	dd7cf97c7c1ee6f1a1eef15781178e364693e65c130b7af8ac412cbc9a0ebb0f	2026-12-27 00:20:01.067983+00
19	0019_notification_receivers.sql	102c371225b70967040594c58ee08ab8f415df37542b8a5957908bad18e7c1f7	2026-12-27 00:20:01.092248+00
20	0020_notified_people.sql	3d14dc245e49b704294c9f16763dd79e5c9f5475d61619c338adc4496c7fbf5e	2026-12-27 00:20:01.110528+00
21	0021_attempt_rates.sql	ec413aeb4bab5aefba26c6be900a1f0a34210ebe47b9a8d428c8b87fb13452b2	2026-12-27 00:20:01.127536+00
22	0022_retiring_keys.sql	749a2e0c98f044f068289f32ec88f81846531b2756f9796b162649a2c05f8a88	2026-12-27 00:20:01.159541+00
23	0023_replayed_entity_tags.sql	6ab0194edd7e1c73014ec295fbd11c68f2205514c39f74f6832a4ede2ca56daf	2026-12-27 00:20:01.175085+00
24	0024_faster_lists.sql	d5434ec31b0a72bdcc78a8793c65e994c18010c4e8affb758698b3ed4e297923	2026-12-27 00:20:01.181401+00
25	0025_decided_at_once.sql	129bddd542898652dc65d8540a4c4777e2b8dec421bff8551d4c58da9deb1985	2026-12-27 00:20:01.205259+00
26	0026_one_grant.sql	182ffaaa2befd0ce79b251ad33e3239086f172cf52f361b93b598dcef1e61ffc	2026-12-27 00:20:01.220774+00
27	0027_signing_secrets.sql	8a0c8a93341c6e01d5af5d2332dce8be1ea0c6b20b3f36355f9f5a1ab2ef2c8b	2026-12-27 00:20:01.267826+00
28	0028_gone_channels.sql	390624299c7bdbd15df54a5ce3a01c9c2a5fac7d00c4fcd46ff395199c35c98f	2026-12-27 00:20:01.27095+00
29	0029_login_places.sql	94d6e15fbdce7ae6aa90bd36262867d8f6117a3107b9c9bc366d18c66a3df498	2026-12-27 00:20:01.279908+00
30	0030_names_that_look_alike.sql	4d939f5285bd1e3d989c4d71564e90c98c30c963dc61822f3372a3a750bc4698	2026-12-27 00:20:01.292278+00
31	0031_votes_that_count.sql	59dee1a5e6d82277da0503aaaacb15bb1fe3288d578c8666f7f6dcb5ebece224	2026-12-27 00:20:01.346201+00
32	0032_excused_secrets.sql	9d09b616764cac5606ae3ca4c277e7a7ba39138045aaf72604cb19fecf9ae455	2026-12-27 00:20:01.364308+00
33	0033_store_troubles.sql	55fe899cecdb1729b44fa5ba7388228637a5cb39154f47e05625376ea21a55ec	2026-12-27 00:20:01.367989+00
34	0034_changes_in_order.sql	e37c4e2628f75f55fd5da8f25d49a0e5b90e9243d9b7345780155e8d934636c8	2026-12-27 00:20:01.384334+00
35	0035_looks_passed_on.sql	019141073b8111c4dd874260e0aef5d5c8562864094b6667644e1a6d30fd7b75	2026-12-27 00:20:01.38777+00
36	0036_provider_logins.sql	e1a9036e16d9263e50855685a7f7901b53a3fb91efdee2cc025693df0c2c95b4	2026-12-27 00:20:01.389947+00
37	0037_group_roles.sql	efa06983b43fa8a0f0d5249d9743fae2556008bbe2e65ceea220b8e828229abc	2026-12-27 00:20:01.448846+00
38	0038_recorded_writes.sql	e9dc9d68341b5e76b10e4be40a82c0d1a1089c40b0b72f05569e5f184144fb7c	2026-12-27 00:20:01.455165+00
39	0039_sessions_for_people.sql	53d1b62e41b1d08a5e3aba8228c865e1a606e180133f995938483ea070587435	2026-12-27 00:20:01.482455+00
40	0040_kept_plans.sql	762cfc55d7a513c74cfb2b5e559acb741e2e04435f8d08502e7729a27a69f6e7	2026-12-27 00:20:01.495674+00
41	0041_second_factors.sql	5c2eec41fc61e903c8cd1d78a8d737f46b16aea67f3dd17de03fce8eaaac7731	2026-12-27 00:20:01.502501+00
42	0042_fresh_logins.sql	c4e9b6f00afbb8273c099dc59ba2f8939db117db787150ee2da2907055533927	2026-12-27 00:20:01.535961+00
43	0043_scim.sql	621a0f51c8442e46d57625ca91fdaa23f98ed1e3c087f879bf9d065267fa504f	2026-12-27 00:20:01.543744+00
44	0044_job_lanes.sql	9314a8c69ae1507b3858302ca3ff229fca33618cac89c10bddf8b55f12efe389	2026-12-27 00:20:01.649206+00
45	0045_agent_enrollment.sql	bf229dbad6c1cd6e4e2ebbbb39812cad9928dea367bd7b8e586d226e7b5af463	2026-12-27 00:20:01.671542+00
46	0046_fair_lanes.sql	af3afa23fd617575765bc2f8b077f903a88d8b4912a95d055c49005c2bcb51c5	2026-12-27 00:20:01.685496+00
47	0047_scim_group_ids.sql	5a70720cfb46ceaeff8445d2b70430179ddcc87b6fbe99a8a8b566173a30c48f	2026-12-27 00:20:01.695338+00
48	0048_security_keys.sql	2509ef23443b9c0889a3b0a955ad1cd46d1fa82475dea9ad2e3556d42c2ec47e	2026-12-27 00:20:01.71968+00
49	0049_caller_changes.sql	f222d22a015b4174664158b9574cf9ec6a9ea8592d19c21973b1d82c8dd5c4c6	2026-12-27 00:20:01.743973+00
\.
COPY public.scim_groups (id, display_name, external_id, created_at, updated_at) FROM stdin;
\.
COPY public.scim_members (group_id, scim_user_id) FROM stdin;
\.
COPY public.scim_tokens (id, name, token_hash, created_by, created_at, last_used_at, revoked_at) FROM stdin;
\.
COPY public.scim_users (id, user_id, external_id, user_name, display_name, given_name, family_name, formatted_name, email, active, has_disabled, is_deleted, created_at, updated_at) FROM stdin;
\.
COPY public.secret_wraps (id, request_id, key_name, encrypted_value, nonce, data_key_ciphertext, kms_key_id, algorithm, byte_length, expires_at, consumed_at, consumed_by_agent, consumed_by_claim, consumed_by_user, shredded_at, superseded_at, created_at) FROM stdin;
0c88b4e1-ee85-40ec-87c0-0efac62bf5b5	0a8b5888-5098-4762-b15f-e9aeaed6f457	K	\\x65bc631c2a44576c45f8349d644850ccbfd7c93b9d	\\x739adfca368c50810315046b	\\xe91096a1b94807b2ddad0588ec8964f593bd3328b2f135727be438e5c8c8f420e6a57226ce577a649c24b466a05db47833d57f1aba52186797d89f19	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2027-01-03 00:20:07.927348+00	\N	\N	\N	\N	\N	\N	2026-12-27 00:20:07.927348+00
e7c1b520-b1ad-4e12-8c39-13f81c3ad887	bbb2e470-6780-4c86-befc-31d097a9c7a4	K	\\x170ae08b472d6807ea8c45bce14cca1c59d86f7df4	\\x45d0d7bbcd57471b47ab6ffb	\\x84e05c8817921e4e6a87cd4348579bad17426da6ea60f2b3c84cb81d278f024e6cc4cb18cb5b2b68076ef5d0271b8eb3889a7e425e70acd0bba09419	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2026-12-27 01:20:08.313928+00	\N	\N	\N	\N	\N	\N	2026-12-27 00:20:08.085166+00
\.
COPY public.secrets (id, cluster_name, provider_type, secret_ref, provider_config, labels, version, checksum, created_at_source, updated_at_source, status, first_seen_at, last_seen_at, excused_at) FROM stdin;
\.
COPY public.security_keys (id, totp_secret_id, public_key, first_challenge, used_challenges, signature_count, created_at) FROM stdin;
\.
COPY public.sessions (id, user_id, created_at, expires_at, revoked_at, method, address, program, host, last_used_at, proven_at, provider_session) FROM stdin;
75887a4d-183a-4a4a-a4a0-7caf2261b4c1	9b2f5043-ceb9-48bf-86a6-3548bf3b71bd	2026-12-27 00:20:05.869906+00	2026-12-27 08:20:05+00	\N	password	127.0.0.1			2026-12-27 00:20:07.537233+00	2026-12-27 00:20:05.869906+00	\N
5eca8e72-3f1f-4fd2-9237-92b04dbfbf2e	91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	2026-12-27 00:20:07.499615+00	2026-12-27 08:20:07+00	\N	password	127.0.0.1			2026-12-27 00:20:07.911863+00	2026-12-27 00:20:07.499615+00	\N
6bd75352-4e9e-4608-a488-4e8f5403b435	7da1856a-c9bd-43ab-9156-817f5e48a8a1	2026-12-27 00:20:06.70353+00	2026-12-27 08:20:06+00	\N	password	127.0.0.1			2026-12-27 00:20:08.311564+00	2026-12-27 00:20:06.70353+00	\N
\.
COPY public.signing_secrets (fingerprint, since, used_at) FROM stdin;
\\xf477f5544003727f711e6bddf08d81fff20d395ddaf264d7e008b35164c5fd33	2026-12-27 00:20:05.984881+00	2026-12-27 00:20:05.984881+00
\.
COPY public.sync_jobs (id, job_type, status, agent_scope, scope_provider, scope_cluster, scope_agent, payload, request_id, correlation_id, location, claimed_by, claim_id, claimed_at, claim_expires_at, claim_used, attempts, idle_claims, error, finished_at, created_at, updated_at, discover_target, store_troubles, not_before, note, write_version, write_mark, handed_out, unrecorded, generates, claim_records) FROM stdin;
906477ff-ca6d-41f6-b7b9-0159ae3ed6be	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [{"wrap_id": "e7c1b520-b1ad-4e12-8c39-13f81c3ad887", "key_name": "K"}], "generate": {"RANDOM": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "bbb2e470-6780-4c86-befc-31d097a9c7a4", "target_keys": ["K", "RANDOM"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "approved", "target_provider_type": "file", "target_provider_config": {}}	bbb2e470-6780-4c86-befc-31d097a9c7a4	bbb2e470-6780-4c86-befc-31d097a9c7a4	fileapproved	\N	\N	\N	\N	f	0	0	\N	\N	2026-12-27 00:20:08.313928+00	2026-12-27 00:20:08.313928+00	\N	0	\N	\N	\N	\N	f	f	t	f
\.
COPY public.totp_secrets (id, user_id, ciphertext, nonce, data_key_ciphertext, kms_key_id, confirmed_at, used_steps, created_at) FROM stdin;
\.
COPY public.user_identities (id, user_id, issuer, subject, created_at, groups, external_id) FROM stdin;
\.
COPY public.user_roles (id, user_id, role_id, scope, granted_by, granted_at, from_group) FROM stdin;
60ad269d-9dd8-4f6d-8249-6fbeca209da6	9b2f5043-ceb9-48bf-86a6-3548bf3b71bd	5b000000-0000-4000-8000-000000000001	{}	system	2026-12-27 00:20:02.712091+00	f
4afe92b4-e6f6-498d-9fb4-d55ec5e53404	7da1856a-c9bd-43ab-9156-817f5e48a8a1	5b000000-0000-4000-8000-000000000002	{}	system	2026-12-27 00:20:03.643568+00	f
517d44b2-7c56-4884-94f5-7d967d0e52c9	91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	5b000000-0000-4000-8000-000000000003	{}	system	2026-12-27 00:20:04.576404+00	f
\.
COPY public.users (id, email, display_name, kind, password_hash, must_change_password, enabled, last_login_at, created_at, updated_at, second_factor, access_version) FROM stdin;
9b2f5043-ceb9-48bf-86a6-3548bf3b71bd	admin@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$+PhqGG7gUu0FkZgPi0neEA$Jt+QaGzYeZiscvNkYaDz1wo++y2ciKJj0/6m38sksVg	f	t	2026-12-27 00:20:05.869906+00	2026-12-27 00:20:02.712091+00	2026-12-27 00:20:05.869906+00	f	93079935-c9f8-4cbe-80ae-48728b92b483
7da1856a-c9bd-43ab-9156-817f5e48a8a1	approver@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$xhzatlfJwEFeDFUno7SIEA$fKGsx3FyQ5UsgN3odjQE8h7w3VLomj+6lHN0UGvFaZs	f	t	2026-12-27 00:20:06.70353+00	2026-12-27 00:20:03.643568+00	2026-12-27 00:20:06.70353+00	f	b188058e-e0e3-458b-8acc-ab2e18a31681
91fe4030-ea4c-4cf2-b3dd-a6954bc57f64	developer@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$5ovGQckg4qiLizEk6c0Vaw$tmYJLJJ/zUbjVDTMtfLCPZx1hdF5GTXDmQLfJuKS2qs	f	t	2026-12-27 00:20:07.499615+00	2026-12-27 00:20:04.576404+00	2026-12-27 00:20:07.499615+00	f	1b1a2c23-be69-49b5-8901-4ff27361a00b
\.
COPY public.workflow_definitions (id, name, description, min_approvers, approver_role_id, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, require_justification, allow_self_approval, notification_channels, is_default, enabled, is_system, revision, created_at, updated_at, looks_like_older, fresh_login_seconds) FROM stdin;
5b000000-0000-4000-8000-000000000011	standard	One approval by anybody who may approve.	1	\N	604800	3600	300	1209600	t	f	["email:approvers", "email:requester"]	t	t	t	2	2026-12-27 00:20:00.608014+00	2026-12-27 00:20:07.575638+00	f	0
\.
SELECT pg_catalog.setval('public.audit_events_seq_seq', 19, true);
ALTER TABLE ONLY public.access_requests
    ADD CONSTRAINT access_requests_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.environment_targets
    ADD CONSTRAINT environment_targets_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.issued_deks
    ADD CONSTRAINT issued_deks_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY public.login_codes
    ADD CONSTRAINT login_codes_pkey PRIMARY KEY (code_hash);
ALTER TABLE ONLY public.login_counters
    ADD CONSTRAINT login_counters_pkey PRIMARY KEY (subject, place);
ALTER TABLE ONLY public.notification_outbox
    ADD CONSTRAINT notification_outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.notification_outbox
    ADD CONSTRAINT notification_outbox_request_id_event_channel_key UNIQUE (request_id, event, channel);
ALTER TABLE ONLY public.policy_rules
    ADD CONSTRAINT policy_rules_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_name_key UNIQUE (name);
ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.provider_logins
    ADD CONSTRAINT provider_logins_pkey PRIMARY KEY (state_hash);
ALTER TABLE ONLY public.recovery_codes
    ADD CONSTRAINT recovery_codes_pkey PRIMARY KEY (user_id, code_hash);
ALTER TABLE ONLY public.roles
    ADD CONSTRAINT roles_name_key UNIQUE (name);
ALTER TABLE ONLY public.roles
    ADD CONSTRAINT roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.roles_version
    ADD CONSTRAINT roles_version_pkey PRIMARY KEY (is_only);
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
    ADD CONSTRAINT scim_tokens_token_hash_key UNIQUE (token_hash);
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
ALTER TABLE ONLY public.secrets
    ADD CONSTRAINT secrets_place UNIQUE NULLS NOT DISTINCT (cluster_name, provider_type, secret_ref, kv_mount);
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_first_challenge_key UNIQUE (first_challenge);
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.signing_secrets
    ADD CONSTRAINT signing_secrets_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_issuer_subject_key UNIQUE (issuer, subject);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_user_id_issuer_key UNIQUE (user_id, issuer);
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_pkey PRIMARY KEY (id);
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
CREATE INDEX access_requests_by_status ON public.access_requests USING btree (status, created_at DESC, id DESC);
CREATE INDEX access_requests_by_type ON public.access_requests USING btree (type, created_at DESC, id DESC);
CREATE INDEX access_requests_changes ON public.access_requests USING btree (effective_ref, created_at) WHERE ((type = 'patch'::text) AND (status = 'executed'::text));
CREATE INDEX access_requests_newest ON public.access_requests USING btree (created_at DESC, id DESC);
CREATE INDEX access_requests_open ON public.access_requests USING btree (effective_ref) WHERE ((type = 'patch'::text) AND (status = ANY (ARRAY['pending'::text, 'approved'::text])));
CREATE INDEX access_requests_to_expire ON public.access_requests USING btree (expires_at) WHERE (status = ANY (ARRAY['pending'::text, 'approved'::text]));
CREATE INDEX agents_by_creation ON public.agents USING btree (created_at, id);
CREATE UNIQUE INDEX agents_by_look ON public.agents USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX api_tokens_by_user ON public.api_tokens USING btree (user_id, created_at);
CREATE UNIQUE INDEX argocd_endpoints_by_look ON public.argocd_endpoints USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND (deleted_at IS NULL));
CREATE UNIQUE INDEX argocd_endpoints_live_name ON public.argocd_endpoints USING btree (name) WHERE (deleted_at IS NULL);
CREATE INDEX audit_events_by_action ON public.audit_events USING btree (action, occurred_at DESC, id DESC);
CREATE INDEX audit_events_by_actor ON public.audit_events USING btree (actor, occurred_at DESC, id DESC) INCLUDE (action);
CREATE INDEX audit_events_by_correlation ON public.audit_events USING btree (correlation_id, occurred_at DESC, id DESC);
CREATE INDEX audit_events_by_resource ON public.audit_events USING btree (resource, occurred_at DESC, id DESC);
CREATE INDEX audit_events_in_order ON public.audit_events USING btree (xid, seq);
CREATE INDEX audit_events_newest ON public.audit_events USING btree (occurred_at DESC, id DESC);
CREATE INDEX call_rates_by_end ON public.call_rates USING btree (full_at);
CREATE INDEX environment_targets_by_environment ON public.environment_targets USING btree (environment_id);
CREATE UNIQUE INDEX environment_targets_claim_once ON public.environment_targets USING btree (provider_type, COALESCE(cluster_name, ''::text), COALESCE(kv_mount, ''::text), secret_ref_prefix);
CREATE UNIQUE INDEX environments_by_look ON public.environments USING btree (project_id, public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX failed_attempts_by_minute ON public.failed_attempts USING btree (minute);
CREATE INDEX gitops_app_mappings_by_name ON public.gitops_app_mappings USING btree (application_name, id) WHERE (deleted_at IS NULL);
CREATE UNIQUE INDEX gitops_app_mappings_once ON public.gitops_app_mappings USING btree (argocd_endpoint_id, application_name, application_namespace, provider_type, secret_ref_prefix, cluster_name, project_id, environment) NULLS NOT DISTINCT WHERE (deleted_at IS NULL);
CREATE INDEX gitops_observations_to_end ON public.gitops_observations USING btree (timeout_at) WHERE (polling_state = ANY (ARRAY['queued'::text, 'active'::text]));
CREATE INDEX gitops_observations_to_poll ON public.gitops_observations USING btree (last_polled_at NULLS FIRST, created_at, id) WHERE (polling_state = ANY (ARRAY['queued'::text, 'active'::text]));
CREATE INDEX group_roles_by_role ON public.group_roles USING btree (role_id);
CREATE UNIQUE INDEX group_roles_once ON public.group_roles USING btree (group_name, role_id, public.sb_scope_key(scope));
CREATE INDEX idempotency_keys_by_expiry ON public.idempotency_keys USING btree (expires_at);
CREATE INDEX issued_deks_by_expiry ON public.issued_deks USING btree (expires_at);
CREATE INDEX login_codes_by_end ON public.login_codes USING btree (expires_at);
CREATE INDEX login_counters_by_age ON public.login_counters USING btree (last_attempt_at);
CREATE INDEX notification_outbox_by_receiver ON public.notification_outbox USING btree (receiver, attempts, next_attempt_at) WHERE (finished_at IS NULL);
CREATE INDEX notification_outbox_done ON public.notification_outbox USING btree (finished_at) WHERE (finished_at IS NOT NULL);
CREATE INDEX notification_outbox_due ON public.notification_outbox USING btree (next_attempt_at) WHERE (finished_at IS NULL);
CREATE UNIQUE INDEX policy_rules_by_look ON public.policy_rules USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX policy_rules_by_workflow ON public.policy_rules USING btree (workflow_id);
CREATE INDEX policy_rules_in_order ON public.policy_rules USING btree (priority DESC, created_at, id);
CREATE UNIQUE INDEX policy_rules_name ON public.policy_rules USING btree (name);
CREATE UNIQUE INDEX projects_by_look ON public.projects USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX provider_logins_by_end ON public.provider_logins USING btree (expires_at);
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
CREATE INDEX secrets_in_order ON public.secrets USING btree (cluster_name, secret_ref, id) INCLUDE (kv_mount);
CREATE INDEX security_keys_of_secret ON public.security_keys USING btree (totp_secret_id);
CREATE INDEX sessions_by_expiry ON public.sessions USING btree (expires_at);
CREATE INDEX sessions_live_by_provider ON public.sessions USING btree (provider_session) WHERE ((revoked_at IS NULL) AND (provider_session IS NOT NULL));
CREATE INDEX sessions_live_by_user ON public.sessions USING btree (user_id) WHERE (revoked_at IS NULL);
CREATE INDEX sync_jobs_by_agent ON public.sync_jobs USING btree (claimed_by) WHERE (status = 'claimed'::text);
CREATE INDEX sync_jobs_by_claimer ON public.sync_jobs USING btree (claimed_by, created_at DESC, id DESC) WHERE (claimed_by IS NOT NULL);
CREATE INDEX sync_jobs_by_discover_target ON public.sync_jobs USING btree (discover_target, created_at DESC) WHERE (discover_target IS NOT NULL);
CREATE INDEX sync_jobs_by_request ON public.sync_jobs USING btree (request_id) WHERE (request_id IS NOT NULL);
CREATE INDEX sync_jobs_by_status ON public.sync_jobs USING btree (status, created_at DESC, id DESC);
CREATE INDEX sync_jobs_by_type ON public.sync_jobs USING btree (job_type, created_at DESC, id DESC);
CREATE INDEX sync_jobs_by_type_and_status ON public.sync_jobs USING btree (job_type, status);
CREATE INDEX sync_jobs_held_back ON public.sync_jobs USING btree (location) WHERE ((status = 'queued'::text) AND ((not_before IS NOT NULL) OR (write_version IS NOT NULL) OR generates));
CREATE INDEX sync_jobs_lanes ON public.sync_jobs USING btree (public.sb_job_lane(scope_provider, scope_cluster, scope_agent, payload, job_type, generates, write_version) COLLATE "C", created_at, id) WHERE (status = 'queued'::text);
CREATE INDEX sync_jobs_leases ON public.sync_jobs USING btree (claim_expires_at) WHERE (status = 'claimed'::text);
CREATE INDEX sync_jobs_newest ON public.sync_jobs USING btree (created_at DESC, id DESC);
CREATE UNIQUE INDEX sync_jobs_one_claim_per_location ON public.sync_jobs USING btree (location) WHERE ((status = 'claimed'::text) AND (job_type = 'patch'::text));
CREATE UNIQUE INDEX sync_jobs_one_live_per_discover_target ON public.sync_jobs USING btree (discover_target) WHERE (status = ANY (ARRAY['queued'::text, 'claimed'::text]));
CREATE UNIQUE INDEX sync_jobs_one_live_per_request ON public.sync_jobs USING btree (request_id) WHERE (status = ANY (ARRAY['queued'::text, 'claimed'::text]));
CREATE INDEX user_identities_by_external_id ON public.user_identities USING btree (issuer, external_id);
CREATE INDEX user_roles_by_role ON public.user_roles USING btree (role_id);
CREATE INDEX user_roles_by_user ON public.user_roles USING btree (user_id, granted_at);
CREATE INDEX user_roles_oldest ON public.user_roles USING btree (granted_at, id);
CREATE UNIQUE INDEX user_roles_once ON public.user_roles USING btree (user_id, role_id, public.sb_scope_key(scope));
CREATE INDEX users_oldest ON public.users USING btree (created_at, id);
CREATE UNIQUE INDEX workflow_definitions_by_look ON public.workflow_definitions USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX workflow_definitions_by_role ON public.workflow_definitions USING btree (approver_role_id);
CREATE UNIQUE INDEX workflow_definitions_one_default ON public.workflow_definitions USING btree (is_default) WHERE is_default;
CREATE TRIGGER access_requests_notify_change AFTER UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.notification_channels <> '[]'::jsonb) AND (old.status <> new.status) AND (new.status = ANY (ARRAY['approved'::text, 'rejected'::text, 'executed'::text, 'failed'::text, 'expired'::text])))) EXECUTE FUNCTION public.sb_notify_of_request();
CREATE TRIGGER access_requests_notify_submit AFTER INSERT ON public.access_requests FOR EACH ROW WHEN ((new.notification_channels <> '[]'::jsonb)) EXECUTE FUNCTION public.sb_notify_of_request();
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
CREATE TRIGGER policy_rules_touch BEFORE UPDATE ON public.policy_rules FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER projects_touch BEFORE UPDATE ON public.projects FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER roles_new_version AFTER UPDATE OF id, name, permissions ON public.roles FOR EACH STATEMENT EXECUTE FUNCTION public.sb_roles_have_changed();
CREATE TRIGGER roles_pass_on_look AFTER DELETE ON public.roles FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('');
CREATE TRIGGER roles_touch BEFORE UPDATE ON public.roles FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER scim_groups_touch BEFORE UPDATE ON public.scim_groups FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER scim_users_touch BEFORE UPDATE ON public.scim_users FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER sync_jobs_touch BEFORE UPDATE ON public.sync_jobs FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER user_roles_new_version AFTER INSERT OR DELETE OR UPDATE ON public.user_roles FOR EACH ROW EXECUTE FUNCTION public.sb_grant_has_changed();
CREATE TRIGGER user_roles_truncated AFTER TRUNCATE ON public.user_roles FOR EACH STATEMENT EXECUTE FUNCTION public.sb_roles_have_changed();
CREATE TRIGGER users_touch BEFORE UPDATE ON public.users FOR EACH ROW EXECUTE FUNCTION public.sb_touch_user();
CREATE TRIGGER workflow_definitions_pass_on_look AFTER DELETE ON public.workflow_definitions FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('');
CREATE TRIGGER workflow_definitions_touch BEFORE UPDATE ON public.workflow_definitions FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
ALTER TABLE ONLY public.access_requests
    ADD CONSTRAINT access_requests_requester_id_fkey FOREIGN KEY (requester_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_approver_id_fkey FOREIGN KEY (approver_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.argocd_endpoints
    ADD CONSTRAINT argocd_endpoints_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.environment_targets
    ADD CONSTRAINT environment_targets_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE CASCADE;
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
ALTER TABLE ONLY public.issued_deks
    ADD CONSTRAINT issued_deks_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.login_codes
    ADD CONSTRAINT login_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.notification_outbox
    ADD CONSTRAINT notification_outbox_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.policy_rules
    ADD CONSTRAINT policy_rules_workflow_id_fkey FOREIGN KEY (workflow_id) REFERENCES public.workflow_definitions(id) ON DELETE RESTRICT;
ALTER TABLE ONLY public.recovery_codes
    ADD CONSTRAINT recovery_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.scim_members
    ADD CONSTRAINT scim_members_group_id_fkey FOREIGN KEY (group_id) REFERENCES public.scim_groups(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.scim_members
    ADD CONSTRAINT scim_members_scim_user_id_fkey FOREIGN KEY (scim_user_id) REFERENCES public.scim_users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.scim_users
    ADD CONSTRAINT scim_users_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.secret_wraps
    ADD CONSTRAINT secret_wraps_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_totp_secret_id_fkey FOREIGN KEY (totp_secret_id) REFERENCES public.totp_secrets(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_claimed_by_fkey FOREIGN KEY (claimed_by) REFERENCES public.agents(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES public.roles(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_approver_role_id_fkey FOREIGN KEY (approver_role_id) REFERENCES public.roles(id) ON DELETE RESTRICT;
