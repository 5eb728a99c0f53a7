-- Keys whose values somebody else enters: [{"key_name", "note", "user_id", "email", "name", "entered_at"}]. Without a user, a link.
ALTER TABLE access_requests ADD COLUMN asked_values jsonb NOT NULL DEFAULT '[]';

-- One row for each value that is still missing. Whoever deletes the row has entered the value.
CREATE TABLE open_asks (
    request_id      uuid NOT NULL REFERENCES access_requests (id) ON DELETE CASCADE,
    key_name        text NOT NULL,
    user_id         uuid REFERENCES users (id),
    -- SHA-256 of the secret in the newest link. The secret has 256 random bits.
    link_hash       bytea UNIQUE,
    link_expires_at timestamptz,
    PRIMARY KEY (request_id, key_name),
    CHECK (user_id IS NULL OR link_hash IS NULL)
);
CREATE INDEX open_asks_by_user ON open_asks (user_id) WHERE user_id IS NOT NULL;

CREATE FUNCTION sb_lacks_values(request access_requests) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT request.asked_values <> '[]' AND request.asked_values @? '$[*] ? (!exists(@.entered_at))' $$;

-- Who is asked for a value, or has entered one, does not vote.
ALTER FUNCTION sb_voter_groups(access_requests, uuid) RENAME TO sb_groups_by_grants;
CREATE FUNCTION sb_voter_groups(request access_requests, voter uuid) RETURNS integer
    LANGUAGE sql STABLE
    AS $$
    SELECT CASE WHEN request.asked_values <> '[]' AND request.asked_values @> jsonb_build_array(jsonb_build_object('user_id', voter)) THEN 0
                ELSE sb_groups_by_grants(request, voter) END
    $$;

-- Servers of the version before would take a vote. They answer this class of errors with 503.
CREATE FUNCTION sb_refuse_early_vote() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM access_requests r WHERE r.id = NEW.request_id AND sb_lacks_values(r)) THEN
            RAISE insufficient_resources USING MESSAGE = 'Nobody can vote on this request before all its values are there.';
        END IF;
        RETURN NEW;
    END $$;
CREATE TRIGGER approvals_after_values BEFORE INSERT ON approvals FOR EACH ROW EXECUTE FUNCTION sb_refuse_early_vote();

-- Whatever would approve a request that lacks a value changes no row, and so queues no job.
CREATE FUNCTION sb_wait_for_values() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF sb_lacks_values(NEW) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;
CREATE TRIGGER access_requests_all_values BEFORE UPDATE OF status ON access_requests
    FOR EACH ROW WHEN (NEW.status = 'approved' AND NEW.asked_values <> '[]') EXECUTE FUNCTION sb_wait_for_values();

-- Approvers are asked when they can vote. The server that takes the last value writes these messages.
CREATE FUNCTION sb_ask_after_values() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM access_requests r WHERE r.id = NEW.request_id AND sb_lacks_values(r)) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;
CREATE TRIGGER notification_outbox_after_values BEFORE INSERT ON notification_outbox
    FOR EACH ROW WHEN (NEW.event = 'submitted') EXECUTE FUNCTION sb_ask_after_values();

-- A link that was made with a stolen login must not work again when the account is enabled. Runs at the commit, after the locks of the
-- user's requests were taken.
CREATE FUNCTION sb_end_links() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        UPDATE open_asks a SET link_hash = NULL
        FROM access_requests r WHERE r.id = a.request_id AND r.requester_id = NEW.id AND a.link_hash IS NOT NULL;
        RETURN NULL;
    END $$;
CREATE CONSTRAINT TRIGGER users_end_links AFTER UPDATE OF enabled ON users DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (OLD.enabled AND NOT NEW.enabled) EXECUTE FUNCTION sb_end_links();
