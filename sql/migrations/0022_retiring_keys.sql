-- What lets a key of the KMS be taken away for good, once `sbctl kms rewrap` has moved everything from it.

-- The key for fingerprints stays the same when it moves: from then on it lies sealed under the data key wrapped_key, which until then is
-- that key itself.
ALTER TABLE fingerprint_keys
    ADD COLUMN sealed_key bytea,
    ADD COLUMN nonce      bytea CHECK (length(nonce) = 12),
    ADD CONSTRAINT fingerprint_keys_sealed_with_nonce CHECK ((sealed_key IS NULL) = (nonce IS NULL));

-- By which servers know that key again. Written once: moving the key must not be a way to exchange it.
CREATE TABLE fingerprint_key_proofs (
    id    integer PRIMARY KEY CHECK (id = 1),
    proof bytea NOT NULL CHECK (length(proof) = 32)
);

-- Which key of the KMS wrapped a data key that an agent was given, and the beginning that all of its version have. NULL for those that were
-- given out before.
ALTER TABLE issued_deks
    ADD COLUMN kms_key_id text,
    ADD COLUMN kms_mark   bytea;
