package io.unidatum.exchange.cli.rest;

/** The best level of both sides; {@link BookLevel#NONE} for an empty one. */
public record TopOfBook(BookLevel bid, BookLevel ask) {
    @Override
    public String toString() {
        return "bid " + bid + " ask " + ask;
    }
}
