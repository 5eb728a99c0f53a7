-- A new trust refuses the runs that outsiders can start at GitHub. One that exists keeps accepting them.
ALTER TABLE user_trusts ADD COLUMN refuses_outsiders boolean NOT NULL DEFAULT false;
