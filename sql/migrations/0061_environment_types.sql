-- The type that the environment of a request had at its submission. Requests that have already ended stay without one.
ALTER TABLE access_requests ADD COLUMN environment_type text;

ALTER TABLE access_requests DISABLE TRIGGER access_requests_touch;
UPDATE access_requests r SET environment_type = e.type
FROM environments e
WHERE r.status IN ('pending', 'approved') AND e.project_id = r.project_id AND e.name = r.environment;
ALTER TABLE access_requests ENABLE TRIGGER access_requests_touch;

-- For the requests that servers of the version before store.
CREATE FUNCTION sb_add_environment_type() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        NEW.environment_type := (SELECT e.type FROM environments e WHERE e.project_id = NEW.project_id AND e.name = NEW.environment);
        RETURN NEW;
    END $$;
CREATE TRIGGER access_requests_add_environment_type BEFORE INSERT ON access_requests
    FOR EACH ROW WHEN (NEW.environment IS NOT NULL AND NEW.environment_type IS NULL)
    EXECUTE FUNCTION sb_add_environment_type();
