-- Who has said that a change outside was in order. The history of the secret shows it.
ALTER TABLE outside_changes
    ADD COLUMN acknowledged_by uuid REFERENCES users (id),
    ADD COLUMN acknowledged_at timestamptz;
