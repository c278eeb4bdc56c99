-- Where people allow their withdrawals to go, and what the operator says of new customers. docs/people.md.

CREATE TABLE address_book (
  person_id bigint PRIMARY KEY REFERENCES person,
  ends_at timestamptz,
  stop_hash bytea UNIQUE
);
COMMENT ON TABLE address_book IS 'Whoever is here withdraws to the addresses of the book only, until it ends';
COMMENT ON COLUMN address_book.stop_hash IS 'Of the token by which whoever reads the e-mail keeps the book on';

CREATE TABLE withdrawal_address (
  address_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  person_id bigint NOT NULL REFERENCES person,
  label text NOT NULL,
  asset text NOT NULL,
  address text NOT NULL,
  good_from timestamptz NOT NULL,
  stop_hash bytea NOT NULL UNIQUE,
  UNIQUE (person_id, asset, address)
);
COMMENT ON COLUMN withdrawal_address.stop_hash IS 'Of the token by which whoever reads the e-mail takes the address out again';

-- The one place of the rule. Whoever pays withdrawals asks it.
CREATE FUNCTION withdrawal_obstacle(account bigint, asset text, address text, requested_at timestamptz) RETURNS text
LANGUAGE sql STABLE AS $$
  SELECT CASE
    WHEN NOT EXISTS (SELECT FROM people.person p JOIN people.address_book b USING (person_id)
      WHERE p.account = $1 AND (b.ends_at IS NULL OR b.ends_at > $4)) THEN NULL
    ELSE (SELECT CASE WHEN min(a.good_from) IS NULL THEN 'the address is not in your address book'
        WHEN min(a.good_from) > $4 THEN 'the address is too new in your address book' END
      FROM people.person p JOIN people.withdrawal_address a USING (person_id)
      WHERE p.account = $1 AND a.asset = $2 AND a.address = $3)
  END $$;
COMMENT ON FUNCTION withdrawal_obstacle IS 'Why a withdrawal must not be paid, by its owner''s address book; null if it may be';

CREATE TABLE customer_check (
  person_id bigint PRIMARY KEY REFERENCES person,
  state text NOT NULL CHECK (state IN ('accepted', 'waiting', 'refused')),
  reason text NOT NULL DEFAULT '',
  decided_by text NOT NULL,
  decided_at timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE customer_check IS 'What the operator said of who wants an account; nobody is here where nothing is checked';
