-- The type that an agent reported for a value that it read, such as `number`. NULL if it reported none, and for the values of a change.
ALTER TABLE secret_wraps ADD COLUMN value_type text;

-- For a change: maps each key that was submitted with a type to that type.
ALTER TABLE access_requests ADD COLUMN value_types jsonb NOT NULL DEFAULT '{}';
