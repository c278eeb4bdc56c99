-- A recovery treats customers' API keys differently from those that operators have created.
-- docs/operators/backup.md.

ALTER TABLE api_keys ADD COLUMN owner text CHECK (owner IN ('OPERATOR', 'CUSTOMER'));
COMMENT ON COLUMN api_keys.owner IS
  'Who has created the key. Null if that is not recorded, which is possible only below encoding version 14';

-- The accounts service lists a key before it creates it, so every working key that its list lacks is an operator's.
DO $$
BEGIN
  IF to_regclass('people.market_key') IS NOT NULL THEN
    UPDATE api_keys a SET owner = CASE WHEN EXISTS (SELECT FROM people.market_key k WHERE k.key_id = a.api_key_id)
      THEN 'CUSTOMER' ELSE 'OPERATOR' END
    WHERE enabled;
  END IF;
END $$;
