CREATE ROLE pings LOGIN PASSWORD 'stand-in';
CREATE DATABASE pings OWNER pings;
\connect pings
SET ROLE pings;
CREATE TABLE checks (id serial PRIMARY KEY, name text NOT NULL, seconds integer NOT NULL);
CREATE TABLE events (id serial PRIMARY KEY, job integer REFERENCES checks ON DELETE CASCADE);
INSERT INTO checks (name, seconds) SELECT 'Nightly job ' || n, (2 + n % 5) * 86400 FROM generate_series(1, 40) n;
INSERT INTO events (job) SELECT generate_series(1, 25);
