package io.unidatum.exchange.engine.model;

/** An account's risk limits. A value of 0 means unlimited. */
record ModelLimits(long quantity, long notional, long position) {
    static final ModelLimits NONE = new ModelLimits(0, 0, 0);
}
