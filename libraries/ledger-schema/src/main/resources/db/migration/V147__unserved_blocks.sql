-- The DeCoin node mines transfers that it then cannot show. Earlier versions stop at such a block, and ignore the column.

ALTER TABLE chain_scan ADD COLUMN unserved_height bigint;
COMMENT ON COLUMN chain_scan.unserved_height IS
  'The newest block that the node did not serve, until all deposit addresses have been searched for what it paid them';
