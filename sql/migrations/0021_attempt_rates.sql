-- What is counted before anybody is known. Unlogged, so that a wrong secret costs the database no flush of its log; after a crash counting
-- begins anew. The lock after wrong passwords (login_counters) outlives one.
ALTER TABLE failed_attempts SET UNLOGGED;
-- What the audit row of the minute says, for attempts that only the sweeper is left to tell of.
ALTER TABLE failed_attempts
    ADD COLUMN action   text NOT NULL DEFAULT 'auth.login',
    ADD COLUMN resource text NOT NULL DEFAULT 'auth:login';

-- How much of a minute's calls somebody has used up, over all servers: until full_at, when nothing is used any more.
CREATE UNLOGGED TABLE call_rates (
    subject text PRIMARY KEY,
    full_at timestamptz NOT NULL
);
CREATE INDEX call_rates_by_end ON call_rates (full_at);
