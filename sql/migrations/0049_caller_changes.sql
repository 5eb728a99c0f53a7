-- The server remembers its callers and asks in each call whether they are still the same. It compares two versions: that of the user, which
-- changes with the account and its grants, and one for all roles. The versions are random, so that none comes back after a failover that
-- has lost changes.
ALTER TABLE users ADD COLUMN access_version uuid NOT NULL DEFAULT gen_random_uuid();

-- The functions have a fixed search_path, because a restored dump fires the triggers without one.
CREATE FUNCTION sb_touch_user() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        -- A grant changes only the version. That is no change of the account.
        IF NEW.access_version = OLD.access_version THEN
            NEW.updated_at = now();
        END IF;
        -- Also if the update sets one, which may be an old one from a backup.
        NEW.access_version = gen_random_uuid();
        RETURN NEW;
    END $$;
DROP TRIGGER users_touch ON users;
CREATE TRIGGER users_touch BEFORE UPDATE ON users FOR EACH ROW EXECUTE FUNCTION sb_touch_user();

CREATE FUNCTION sb_grant_has_changed() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        UPDATE users SET access_version = gen_random_uuid() WHERE id IN (OLD.user_id, NEW.user_id);
        RETURN NULL;
    END $$;
CREATE TRIGGER user_roles_new_version AFTER INSERT OR UPDATE OR DELETE ON user_roles FOR EACH ROW EXECUTE FUNCTION sb_grant_has_changed();

-- One row. A version for each holder of a role would lock and write as many users as the role has.
CREATE TABLE roles_version (
    is_only boolean PRIMARY KEY DEFAULT true CHECK (is_only),
    version uuid NOT NULL DEFAULT gen_random_uuid()
);
INSERT INTO roles_version DEFAULT VALUES;

CREATE FUNCTION sb_roles_have_changed() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        INSERT INTO roles_version DEFAULT VALUES ON CONFLICT (is_only) DO UPDATE SET version = gen_random_uuid();
        RETURN NULL;
    END $$;
CREATE TRIGGER roles_new_version AFTER UPDATE OF id, name, permissions ON roles FOR EACH STATEMENT EXECUTE FUNCTION sb_roles_have_changed();
CREATE TRIGGER user_roles_truncated AFTER TRUNCATE ON user_roles FOR EACH STATEMENT EXECUTE FUNCTION sb_roles_have_changed();
