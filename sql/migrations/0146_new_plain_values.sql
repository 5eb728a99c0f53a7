-- The new values that a change gives to plain keys.

-- The names of the keys whose values the request may show.
ALTER TABLE access_requests ADD COLUMN plain_keys jsonb NOT NULL DEFAULT '[]';

-- A copy of the value that can be shown without the key service, encrypted with a key derived from the fingerprint key.
-- NULL if the value is hidden.
ALTER TABLE secret_wraps ADD COLUMN plain_value bytea;

CREATE FUNCTION sb_clear_plain_value() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    NEW.plain_value := NULL;
    RETURN NEW;
END $$;
COMMENT ON FUNCTION sb_clear_plain_value IS
'Deletes the plain copy of a value together with the value, whichever statement or server version deletes the value.';

CREATE TRIGGER secret_wraps_clear_plain_value BEFORE UPDATE ON secret_wraps
    FOR EACH ROW WHEN (NEW.encrypted_value IS NULL AND NEW.plain_value IS NOT NULL) EXECUTE FUNCTION sb_clear_plain_value();
