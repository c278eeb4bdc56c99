package io.unidatum.exchange.node.service;

import io.unidatum.exchange.engine.ExchangeStateMachine;

/**
 * Counts orders and trades from the moment the journal goes live. Replayed commands are excluded, so that rates reflect
 * actual trading. Confined to the service's thread.
 */
final class TradingCount {
    private long ordersBefore;
    private long tradesBefore;
    private boolean wasLive;

    /** Returns the counts since the journal went live, and the current number of open orders. */
    TradingFacts sample(final ExchangeStateMachine machine, final boolean isLive) {
        if (!wasLive) {
            ordersBefore = machine.acceptedOrderCount();
            tradesBefore = machine.tradeCount();
            wasLive = isLive;
        }
        return new TradingFacts(
                machine.acceptedOrderCount() - ordersBefore,
                machine.tradeCount() - tradesBefore,
                machine.openOrderCount(),
                CapacityFacts.of(machine));
    }
}
