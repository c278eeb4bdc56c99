-- The meanings of a statement's columns, and the payers of imported payments. docs/operators/bank-money.md.

CREATE TABLE desk.column_meanings (
  change_id bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  layout    text        NOT NULL,
  meanings  text        NOT NULL,
  author    text        NOT NULL,
  stated_at timestamptz NOT NULL DEFAULT clock_timestamp()
);
COMMENT ON TABLE desk.column_meanings IS
  'The newest row of a layout applies. The earlier rows are needed to recognise the payments that were credited with them';
COMMENT ON COLUMN desk.column_meanings.layout IS 'SHA-256 of the headings, in hex';
COMMENT ON COLUMN desk.column_meanings.meanings IS 'By column number, such as 3=amount;5=direction:k';

ALTER TABLE desk.imported_payments ADD COLUMN payer text, ADD COLUMN layout text, ADD COLUMN reading text;
COMMENT ON COLUMN desk.imported_payments.payer IS 'As the statement names the payer; null if it does not';
COMMENT ON COLUMN desk.imported_payments.layout IS 'As in column_meanings; null if imported before version 0.6.0';
COMMENT ON COLUMN desk.imported_payments.reading IS
  'The stated meanings, or camt.053; empty or null if the file was read by its headings alone';
CREATE INDEX imported_payments_period ON desk.imported_payments (layout, paid_on) WHERE layout IS NOT NULL;
