package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;

/** Throttles one node's network link, so that packets are queued and eventually dropped. */
public record SlowLink(NodeNetwork network, String node, String who) implements Fault {
    private static final int KILOBITS = 4_000;
    private static final int MOST_MS = 300;

    @Override
    public String description() {
        return "the cable of " + node + " (" + who + ") carries " + KILOBITS + " kbit/s, with up to " + MOST_MS
                + " ms of waiting";
    }

    @Override
    public void begin() {
        network.narrow(RunningExchange.NODES.indexOf(node), KILOBITS, MOST_MS);
    }

    @Override
    public void heal() {
        network.widen(RunningExchange.NODES.indexOf(node));
    }
}
