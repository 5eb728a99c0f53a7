-- What people see of their sessions. Sessions of older versions have none of this.
ALTER TABLE sessions
    ADD COLUMN method       text CHECK (method IN ('password', 'identity_provider')),
    -- The client's address at the login.
    ADD COLUMN address      text NOT NULL DEFAULT '',
    ADD COLUMN program      text NOT NULL DEFAULT '',
    ADD COLUMN host         text NOT NULL DEFAULT '',
    -- Written at most once in 5 minutes.
    ADD COLUMN last_used_at timestamptz;
