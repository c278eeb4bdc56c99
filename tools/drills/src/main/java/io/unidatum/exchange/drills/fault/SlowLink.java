package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;

/** Throttles one node's network link, so that packets are queued and eventually dropped. */
public record SlowLink(NodeNetwork network, String node, String role) implements Fault {
    private static final int KILOBITS = 4_000;
    private static final int MAX_DELAY_MS = 300;

    @Override
    public String description() {
        return "the cable of " + node + " (" + role + ") carries " + KILOBITS + " kbit/s, with up to " + MAX_DELAY_MS
                + " ms of waiting";
    }

    @Override
    public void begin() {
        network.narrow(RunningExchange.NODES.indexOf(node), KILOBITS, MAX_DELAY_MS);
    }

    @Override
    public void heal() {
        network.widen(RunningExchange.NODES.indexOf(node));
    }
}
