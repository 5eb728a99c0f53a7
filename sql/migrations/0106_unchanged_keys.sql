-- The keys to which an executed patch has given the value that they had. Without a row, its agent has not compared them. The names would
-- tell a requester that a guess was right. So they are no column of the request or its job, and only the report of known values reads them.
CREATE TABLE unchanged_keys (
    request_id uuid PRIMARY KEY REFERENCES access_requests (id) ON DELETE CASCADE,
    key_names jsonb NOT NULL CHECK (jsonb_typeof(key_names) = 'array'));

-- Finds the values that a user has entered for colleagues.
CREATE INDEX access_requests_with_asks ON access_requests (secret_id) WHERE asked_values <> '[]';
