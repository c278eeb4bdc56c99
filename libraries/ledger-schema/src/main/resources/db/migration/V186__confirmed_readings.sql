-- An import credits a CSV file only by a confirmed reading, and reports missing camt.053 statements.
-- docs/operators/bank-money.md.

ALTER TABLE desk.column_meanings
  ADD COLUMN asset_id     integer,
  ADD COLUMN decimal_mark text CHECK (decimal_mark IN ('POINT', 'COMMA')),
  ADD COLUMN date_order   text CHECK (date_order IN ('DAY', 'MONTH')),
  ADD COLUMN balances     text NOT NULL DEFAULT 'CHECK' CHECK (balances IN ('CHECK', 'IGNORE'));
COMMENT ON TABLE desk.column_meanings IS 'The confirmed readings of CSV files. The newest row of a layout and an asset applies';
COMMENT ON COLUMN desk.column_meanings.meanings IS 'By column number, such as 3=amount;5=direction:k:t';
COMMENT ON COLUMN desk.column_meanings.asset_id IS 'Null if version 0.6.0 wrote the row, which is then only a proposal';

COMMENT ON COLUMN desk.imported_payments.reading IS
  'The parts of the reading on which ids depend, or camt.053; null if imported before version 0.6.0';

CREATE TABLE desk.imported_statements (
  page_id         bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  asset_id        integer     NOT NULL,
  bank_account    text        NOT NULL,
  statement_id    text        NOT NULL,
  sequence_number bigint,
  page            integer     NOT NULL,
  is_last_page    boolean     NOT NULL,
  closed_on       date,
  opening         numeric,
  closing         numeric,
  imported_at     timestamptz NOT NULL DEFAULT now()
);
CREATE UNIQUE INDEX imported_statements_page ON desk.imported_statements
  (asset_id, bank_account, statement_id, page, coalesce(closed_on, 'epoch'));
COMMENT ON TABLE desk.imported_statements IS 'The pages of the camt.053 statements that have been credited';
COMMENT ON COLUMN desk.imported_statements.opening IS 'In whole units of the asset, as is closing';
