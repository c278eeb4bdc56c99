package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.Map;

/** Raises the default limits that a benchmark's load would exceed. */
final class Limits {
    /** Settings that lift the gateway's rate limits, and its limits for one address and one account. */
    static final Map<String, String> LIFTED = Map.of(
            "MAX_ORDERS_PER_SECOND", "10000000",
            "BINARY_MAX_COMMANDS_PER_SECOND", "1000000",
            "ADDRESS_SHARE_PERCENT", "100",
            "WS_MAX_CONNECTIONS_PER_ACCOUNT", "1000000");

    private Limits() {}

    /** The heaps have room for a higher limit, because the benchmarks have few open orders and accounts. */
    static void raiseRememberedRequests(final RunningExchange exchange) {
        exchange.run(0, "admin", "capacity", "--requests=1500000", "--force");
    }
}
