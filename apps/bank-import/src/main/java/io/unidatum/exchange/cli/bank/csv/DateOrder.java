package io.unidatum.exchange.cli.bank.csv;

/** Which comes first in a date such as {@code 01/02/2027}. */
public enum DateOrder {
    DAY,
    MONTH
}
