package io.unidatum.exchange.cli.bank.csv;

/** Whether a CSV file's balances are compared with its rows. The balances of a filtered export cannot agree. */
public enum Balances {
    CHECK,
    IGNORE
}
