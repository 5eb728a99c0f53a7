-- The people whose reminders have listed the request. The row stays while the request is pending, for those who can decide it later.
ALTER TABLE request_reminders ADD COLUMN reminded uuid[] NOT NULL DEFAULT '{}';

-- A colleague who was asked for a value by mail learns that it is no longer needed, unless a correction asks them again. Runs at the
-- commit, when that correction is stored.
CREATE FUNCTION sb_tell_asked_of_end() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        INSERT INTO notification_outbox (request_id, topic, channel)
        SELECT DISTINCT r.id, 'value_unneeded', 'email:' || u.email
        FROM access_requests r JOIN open_asks a ON a.request_id = r.id JOIN users u ON u.id = a.user_id
        WHERE r.id = NEW.id AND u.enabled
          AND EXISTS (SELECT FROM notification_outbox o WHERE o.request_id = r.id AND o.topic = 'value_asked')
          AND NOT EXISTS (SELECT FROM open_asks again WHERE again.request_id = r.corrected_by_id AND again.user_id = u.id);
        RETURN NULL;
    END $$;
CREATE CONSTRAINT TRIGGER access_requests_tell_asked AFTER UPDATE OF status ON access_requests DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (OLD.status = 'pending' AND NEW.status <> 'pending' AND NEW.asked_values <> '[]') EXECUTE FUNCTION sb_tell_asked_of_end();
