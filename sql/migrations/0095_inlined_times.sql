-- PostgreSQL inlines an immutable function only if its body is immutable too, which a sum with a timestamptz is not. Otherwise it
-- plans the body again for each use in each statement.
CREATE OR REPLACE FUNCTION sb_ts(us bigint) RETURNS timestamptz LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT ('epoch'::timestamp + us * interval '1 microsecond') AT TIME ZONE interval '0' $$;
