-- What the value checks found in a value, encrypted with a key derived from the fingerprint key. Every result has the same size.
-- NULL if the value wasn't checked.
ALTER TABLE secret_wraps ADD COLUMN check_result bytea;

CREATE FUNCTION sb_clear_check_result() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    NEW.check_result := NULL;
    RETURN NEW;
END $$;
COMMENT ON FUNCTION sb_clear_check_result IS
'Deletes the result of the value checks together with the value, whichever statement or server version deletes the value.';

CREATE TRIGGER secret_wraps_clear_check_result BEFORE UPDATE ON secret_wraps
    FOR EACH ROW WHEN (NEW.encrypted_value IS NULL AND NEW.check_result IS NOT NULL) EXECUTE FUNCTION sb_clear_check_result();
