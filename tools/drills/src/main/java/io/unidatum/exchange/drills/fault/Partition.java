package io.unidatum.exchange.drills.fault;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/**
 * Partitions one node from the others in one or both directions. Gateways and adapters can still reach it. An isolated
 * leader must not commit anything.
 */
public final class Partition implements Fault {
    /** The direction in which packets are dropped. */
    public enum Lost {
        BOTH_WAYS,
        OUTBOUND,
        INBOUND
    }

    private static final long ARRIVED_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private final RunningExchange exchange;
    private final NodeNetwork network;
    private final int member;
    private final Lost lost;
    private final boolean isLeader;
    private long committed;

    public Partition(
            final RunningExchange exchange,
            final NodeNetwork network,
            final String node,
            final boolean isLeader,
            final Lost lost) {
        this.exchange = exchange;
        this.network = network;
        this.member = RunningExchange.NODES.indexOf(node);
        this.isLeader = isLeader;
        this.lost = lost;
    }

    @Override
    public String description() {
        final String role = RunningExchange.NODES.get(member) + (isLeader ? " (leader)" : " (follower)");
        return switch (lost) {
            case BOTH_WAYS -> role + " is cut off from the others";
            case OUTBOUND -> "what " + role + " sends the others is lost";
            case INBOUND -> "what the others send " + role + " is lost";
        };
    }

    @Override
    public void begin() {
        eachLostLink(network::cut);
        // Allow entries acknowledged before the partition to commit.
        LockSupport.parkNanos(ARRIVED_NS);
        committed = commitPosition();
    }

    @Override
    public void check(final Verdict verdict) {
        if (!isLeader || lost != Lost.BOTH_WAYS) {
            return;
        }
        final long now = commitPosition();
        verdict.check(
                "a leader that is cut off commits nothing",
                committed >= 0 && now == committed,
                description() + ": it advanced from " + committed + " to " + now);
    }

    @Override
    public void heal() {
        eachLostLink(network::join);
    }

    private void eachLostLink(final BiConsumer<Integer, Integer> fromTo) {
        for (int other = 0; other < RunningExchange.NODES.size(); other++) {
            if (other != member && lost != Lost.INBOUND) {
                fromTo.accept(member, other);
            }
            if (other != member && lost != Lost.OUTBOUND) {
                fromTo.accept(other, member);
            }
        }
    }

    private long commitPosition() {
        final JsonNode health = exchange.nodeHealth(member);
        return health.path("commitPosition").asLong(-1);
    }
}
