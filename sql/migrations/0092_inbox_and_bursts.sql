-- The further requests of a message that stands for a burst of one requester.
ALTER TABLE notification_outbox ADD COLUMN burst uuid[] NOT NULL DEFAULT '{}';

-- Only in a new installation: the workflow gets the usual channels once there is a mail server, unless somebody has edited it.
ALTER TABLE workflow_definitions ADD COLUMN awaits_mail_server boolean NOT NULL DEFAULT false;
UPDATE workflow_definitions SET awaits_mail_server = true WHERE is_system AND NOT EXISTS (SELECT FROM users);

-- Lists ask for the facts of many secrets, and for the time of no key.
CREATE OR REPLACE FUNCTION sb_key_times(same uuid[], keys jsonb) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$ BEGIN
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
