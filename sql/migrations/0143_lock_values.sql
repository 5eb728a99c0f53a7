-- Lets one call reveal the values of many requests.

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

COMMENT ON FUNCTION sb_lock_values IS
$$Locks all values of these requests, but never waits for one while it holds another. Withdrawing a set, ending an access and disabling a
user each go through requests in their own order, so no fixed order would rule out a deadlock.$$;
