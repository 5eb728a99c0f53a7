-- A receiver that answered 410 wants to hear nothing more. Its channel is left out from then on, whatever requests still name it, until
-- a workflow with it is saved again.
CREATE TABLE gone_channels (
    channel text PRIMARY KEY,
    gone_at timestamptz NOT NULL DEFAULT now()
);

CREATE FUNCTION sb_leave_out_gone_channel() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM gone_channels g WHERE g.channel = NEW.channel) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;
CREATE TRIGGER notification_outbox_gone BEFORE INSERT ON notification_outbox FOR EACH ROW EXECUTE FUNCTION sb_leave_out_gone_channel();
