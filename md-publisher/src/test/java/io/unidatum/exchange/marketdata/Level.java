package io.unidatum.exchange.marketdata;

/** The total of the orders at one price. */
record Level(long quantity, int orders) {
    Level plus(final Level other) {
        return new Level(quantity + other.quantity, orders + other.orders);
    }
}
