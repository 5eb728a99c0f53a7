-- The page of this server to which a browser returns after its login. Empty: a program has asked for the login.
ALTER TABLE provider_logins ADD COLUMN return_to text NOT NULL DEFAULT '';
