package io.unidatum.exchange.gateway.ops.health;

import io.unidatum.exchange.runtime.health.UpgradeWindow;

/**
 * The reasons why a gateway is not fully ready. Only conditions that another gateway might not share take it out of
 * service: when all markets are halted, for example, it still serves cancels and reads.
 */
enum NotReadyReason {
    NONE(true, true, ""),
    STOPPING(false, false, "this gateway is about to stop: use another one"),
    HISTORY_LOST(false, false, "this gateway has stopped because it has seen events that the cluster does not have"),
    NO_LEADER(false, false, "no leader of the cluster answers"),
    AWAITS_UPGRADE(false, false, UpgradeWindow.AWAITS_UPGRADE),
    NO_INSTRUMENTS(false, false, "the exchange has no instruments yet"),
    STARTING(true, false, "this gateway does not know all orders and balances yet: use another one"),
    KEY_WITHOUT_ROLE(
            false,
            false,
            "the cluster does not accept this gateway's key: use another one; its operator must register it"),
    DISKS_FULL(false, true, "the exchange is short of disk space: it accepts cancels only"),
    NO_MARKET_LISTED(false, true, "every market is delisted or has yet to open"),
    MARKETS_HALTED(false, true, "all markets are halted: cancels are accepted");

    private final boolean acceptingOrders;
    private final boolean serving;
    private final String reason;

    NotReadyReason(final boolean acceptingOrders, final boolean serving, final String reason) {
        this.acceptingOrders = acceptingOrders;
        this.serving = serving;
        this.reason = reason;
    }

    boolean isAcceptingOrders() {
        return acceptingOrders;
    }

    boolean isServing() {
        return serving;
    }

    String reason() {
        return reason;
    }
}
