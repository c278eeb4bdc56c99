-- An account number without an IBAN exists at many banks, so the address book must compare the bank's code too.

-- The code is everything from its first label on, as in the gateway's BankAccounts.
CREATE OR REPLACE FUNCTION bank_code(beneficiary text) RETURNS text
LANGUAGE sql IMMUTABLE AS $$
  SELECT regexp_replace(
    substring(lower($1 COLLATE "C") FROM '(?:\msort code|\mrouting number|\mbank code|, ?bic)(?![a-z]).*'),
    '[^a-z0-9]', '', 'g')
$$;
COMMENT ON FUNCTION bank_code IS 'The label and code of the bank that a beneficiary names, in comparable form; null if none';

-- The function with four arguments stays as it is, because ledger adapters of 0.6.0 call it.
CREATE OR REPLACE FUNCTION withdrawal_obstacle(
  account bigint, asset text, address text, requested_at timestamptz, beneficiary text)
RETURNS text LANGUAGE sql STABLE AS $$
  SELECT coalesce(people.withdrawal_obstacle($1, $2, $3, $4), (
    SELECT CASE
      WHEN people.bank_code(a.beneficiary) IS NOT NULL THEN
        CASE WHEN people.bank_code(a.beneficiary) IS DISTINCT FROM people.bank_code($5)
          THEN 'the bank''s code is not the one in your address book' END
      -- Any other text could name a bank too. Only a bank's account is all digits.
      WHEN people.bank_code($5) IS NOT NULL
          OR $3 ~ '^[0-9]+$' AND coalesce($5, '') NOT IN ('', coalesce(a.beneficiary, ''))
        THEN 'add the account to your address book again, with its bank''s code'
    END
    FROM people.person p JOIN people.address_book b USING (person_id) JOIN people.withdrawal_address a USING (person_id)
    WHERE p.account = $1 AND (b.ends_at IS NULL OR b.ends_at > $4) AND a.asset = $2 AND a.address = $3
      -- An IBAN names its bank itself, and a longer address is a coin's.
      AND length($3) <= 34 AND $3 COLLATE "C" !~* '^[a-z]{2}[0-9]{2}[a-z0-9]{11,30}$'))
$$;
COMMENT ON FUNCTION withdrawal_obstacle(bigint, text, text, timestamptz, text) IS
  'Why a withdrawal must not be paid, by its owner''s address book and the bank''s code; null if it may be';
