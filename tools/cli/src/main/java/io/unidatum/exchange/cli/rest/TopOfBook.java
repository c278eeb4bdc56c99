package io.unidatum.exchange.cli.rest;

/** The best bid and the best ask. An empty side is represented by {@link BookLevel#NONE}. */
public record TopOfBook(BookLevel bid, BookLevel ask) {
    @Override
    public String toString() {
        return "bid " + bid + " ask " + ask;
    }
}
