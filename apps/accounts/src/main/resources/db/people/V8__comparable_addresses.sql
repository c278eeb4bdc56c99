-- One address can be written in several ways, and a withdrawal has it in the gateway's way, not in its owner's.

-- An address of Ethereum has a checksum in the case of its letters, and in the journal it may be followed by the network
-- that was chosen (0x...on42161). Bech32 is all in lower or all in upper case. In other addresses the case counts.
CREATE OR REPLACE FUNCTION comparable_address(address text) RETURNS text
LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE
    WHEN $1 ~ '^0[xX][0-9a-fA-F]{40}(on[1-9][0-9]{0,18})?$' THEN lower(left($1, 42) COLLATE "C")
    WHEN $1 COLLATE "C" ~* '^(bc|tb|bcrt|sb)1[02-9ac-hj-np-z]{11,}$' THEN lower($1 COLLATE "C")
    ELSE $1
  END $$;

CREATE OR REPLACE FUNCTION withdrawal_obstacle(account bigint, asset text, address text, requested_at timestamptz)
RETURNS text LANGUAGE sql STABLE AS $$
  SELECT CASE
    WHEN NOT EXISTS (SELECT FROM people.person p JOIN people.address_book b USING (person_id)
      WHERE p.account = $1 AND (b.ends_at IS NULL OR b.ends_at > $4)) THEN NULL
    ELSE (SELECT CASE WHEN min(a.good_from) IS NULL THEN 'the address is not in your address book'
        WHEN min(a.good_from) > $4 THEN 'the address is too new in your address book' END
      FROM people.person p JOIN people.withdrawal_address a USING (person_id)
      WHERE p.account = $1 AND a.asset = $2 AND people.comparable_address(a.address) = people.comparable_address($3))
  END $$;
