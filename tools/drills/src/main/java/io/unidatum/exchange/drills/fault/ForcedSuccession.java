package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;
import java.util.List;

/**
 * Kills the leader so that only a chosen node can succeed it. The third node is killed first and misses some orders,
 * so it cannot win when it returns. While the former leader is down, every commit needs both the successor and that
 * follower. There is no majority until the follower has restarted.
 */
public final class ForcedSuccession implements Fault {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final RunningExchange exchange;
    private final String successor;
    private final String promise;
    private final Runnable awaitOrders;
    private final Kill leader;
    private final Kill follower;

    /**
     * Creates the fault.
     *
     * @param successor a node that is currently a follower.
     * @param promise the verdict's name for the check that the successor commits.
     * @param awaitOrders returns once new orders have been acknowledged, and throws if none are.
     */
    public ForcedSuccession(
            final RunningExchange exchange, final String successor, final String promise, final Runnable awaitOrders) {
        this.exchange = exchange;
        this.successor = successor;
        this.promise = promise;
        this.awaitOrders = awaitOrders;
        final String leading = exchange.cluster().leader(TIMEOUT);
        if (leading.equals(successor)) {
            throw new IllegalStateException(successor + " cannot succeed the leader, because it leads already");
        }
        final List<String> third = RunningExchange.NODES.stream()
                .filter(node -> !node.equals(leading) && !node.equals(successor))
                .toList();
        leader = new Kill(exchange, "leader", List.of(leading));
        follower = new Kill(exchange, "follower", third);
    }

    @Override
    public String description() {
        return follower.description() + ", then " + leader.description() + ", so that " + successor + " leads";
    }

    @Override
    public void begin() {
        follower.begin();
        try {
            awaitOrders.run();
            leader.begin();
        } finally {
            follower.heal();
        }
    }

    @Override
    public void check(final Verdict verdict) {
        awaitOrders.run();
        checkSuccessorLeads(verdict, promise);
    }

    @Override
    public void heal() {
        leader.heal();
    }

    @Override
    public void checkHealed(final Verdict verdict) {
        checkSuccessorLeads(verdict, "the former leader catches up with " + successor);
    }

    @Override
    public boolean endsSessions() {
        return true;
    }

    private void checkSuccessorLeads(final Verdict verdict, final String name) {
        final String leading = exchange.cluster().leader(TIMEOUT);
        verdict.check(name, leading.equals(successor), leading + " leads instead of " + successor);
    }
}
