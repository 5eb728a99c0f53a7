ALTER TABLE workflow_definitions ADD COLUMN max_access_seconds bigint NOT NULL DEFAULT 0 CHECK (max_access_seconds >= 0);
ALTER TABLE access_requests
    ADD COLUMN max_access_seconds bigint NOT NULL DEFAULT 0,
    -- For how long the requester of a read wants access.
    ADD COLUMN access_seconds bigint,
    -- Set for a further look: the request whose access it uses. It is history, not a foreign key.
    ADD COLUMN access_request_id uuid;

-- Servers of the version before do not tell approvers the duration, so they take no approval of such a request. They answer this class of
-- errors with 503, and clients try again.
ALTER TABLE approvals ADD COLUMN knows_access boolean NOT NULL DEFAULT false;
CREATE FUNCTION sb_refuse_approval_of_unseen_access() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM access_requests r WHERE r.id = NEW.request_id AND r.access_seconds IS NOT NULL) THEN
            RAISE insufficient_resources USING MESSAGE = 'This server is too old for access that lasts. Upgrade it.';
        END IF;
        RETURN NEW;
    END $$;
CREATE TRIGGER approvals_of_access BEFORE INSERT ON approvals
    FOR EACH ROW WHEN (NEW.decision = 'approve' AND NOT NEW.knows_access) EXECUTE FUNCTION sb_refuse_approval_of_unseen_access();

-- Accesses that have started. They are no columns of the request, because a reveal holds the lock of a value, and must not wait for the
-- lock of its request then. Everything else locks in this order: user, access, request, job, values.
CREATE TABLE request_accesses (
    request_id uuid PRIMARY KEY REFERENCES access_requests (id) ON DELETE CASCADE,
    started_at timestamptz NOT NULL,
    ends_at    timestamptz NOT NULL,
    -- Ended before its time. A clock that is set back does not undo that.
    is_stopped boolean NOT NULL DEFAULT false
);
CREATE INDEX request_accesses_by_end ON request_accesses (ends_at) WHERE NOT is_stopped;
CREATE VIEW running_accesses AS
    SELECT * FROM request_accesses WHERE NOT is_stopped AND ends_at > now() AND ends_at > clock_timestamp();

-- The next two take the first request of an access, and return NULL before its start.
CREATE FUNCTION sb_access_end(first_id uuid) RETURNS timestamptz
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (SELECT a.ends_at FROM request_accesses a WHERE a.request_id = first_id);
    END $$;
CREATE FUNCTION sb_access_runs(first_id uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (SELECT NOT a.is_stopped AND a.ends_at > clock_timestamp() FROM request_accesses a WHERE a.request_id = first_id);
    END $$;

-- The first request of an access and its further looks.
CREATE FUNCTION sb_looks(first_id uuid) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN NEXT first_id;
        RETURN QUERY
        SELECT look.id FROM access_requests f JOIN access_requests look ON look.requester_id = f.requester_id AND look.created_at >= f.created_at
        WHERE f.id = first_id AND look.access_request_id = first_id;
    END $$;

-- A further look needs no votes, so this is the guard on its approval. It waits for an end of the access that is under way, and an end
-- waits for it. No keys mean all keys.
CREATE FUNCTION sb_guard_further_look() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        ending timestamptz;
    BEGIN
        SELECT a.ends_at INTO ending
        FROM request_accesses a JOIN access_requests f ON f.id = a.request_id
        WHERE a.request_id = NEW.access_request_id AND NOT a.is_stopped AND a.ends_at > clock_timestamp()
          AND NEW.type = 'read' AND NEW.access_seconds IS NULL
          AND (f.requester_id, f.target_provider_type, f.target_provider_config, f.effective_ref, f.kv_mount, f.cluster_name,
               f.project_id, f.environment, f.environment_type, f.is_owned) IS NOT DISTINCT FROM
              (NEW.requester_id, NEW.target_provider_type, NEW.target_provider_config, NEW.effective_ref, NEW.kv_mount, NEW.cluster_name,
               NEW.project_id, NEW.environment, NEW.environment_type, NEW.is_owned)
          AND (f.target_keys = '[]' OR (NEW.target_keys <> '[]' AND f.target_keys @> NEW.target_keys))
        FOR SHARE OF a;
        IF NOT FOUND THEN
            RETURN NULL;
        END IF;
        NEW.expires_at := least(NEW.expires_at, ending);
        RETURN NEW;
    END $$;
CREATE TRIGGER access_requests_further_look BEFORE UPDATE OF status ON access_requests
    FOR EACH ROW WHEN (NEW.access_request_id IS NOT NULL AND OLD.status = 'pending' AND NEW.status = 'approved')
    EXECUTE FUNCTION sb_guard_further_look();

-- The first reveal starts the access, and no value outlives it. The database sees to both, because a server of the version before may
-- store or reveal the value. To every server, a reveal that changes no row is one of an expired value.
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
CREATE TRIGGER secret_wraps_within_access BEFORE INSERT OR UPDATE OF expires_at, consumed_by_user ON secret_wraps
    FOR EACH ROW EXECUTE FUNCTION sb_keep_value_within_access();

-- For servers of the version before, and for an access that starts while its requester is being disabled. At the commit, the server has
-- waited for every reveal of that requester.
CREATE FUNCTION sb_stop_accesses_of_disabled() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ DECLARE
        first_id uuid;
    BEGIN
        FOR first_id IN
            UPDATE running_accesses a SET is_stopped = true, ends_at = clock_timestamp()
            WHERE (SELECT r.requester_id FROM access_requests r WHERE r.id = a.request_id) = NEW.id
            RETURNING a.request_id
        LOOP
            UPDATE secret_wraps SET expires_at = least(expires_at, now())
            WHERE request_id IN (SELECT sb_looks(first_id)) AND shredded_at IS NULL;
        END LOOP;
        RETURN NULL;
    END $$;
CREATE CONSTRAINT TRIGGER users_stop_accesses AFTER UPDATE OF enabled ON users DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (OLD.enabled AND NOT NEW.enabled) EXECUTE FUNCTION sb_stop_accesses_of_disabled();
