package io.unidatum.exchange.drills.exchange;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Determines the cluster's leader and each member's progress from their health endpoints. Thread safe. */
public final class Cluster {
    private static final int MEMBERS = RunningExchange.NODES.size();

    private final RunningExchange exchange;

    Cluster(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    /** Returns the member that claims leadership in the highest term, or empty if none does. */
    public OptionalInt leaderNow() {
        int leader = -1;
        long latest = -1;
        for (int member = 0; member < MEMBERS; member++) {
            final JsonNode health = exchange.nodeHealth(member);
            final long term = health.path("term").asLong(-1);
            if ("LEADER".equals(health.path("role").asText()) && term > latest) {
                leader = member;
                latest = term;
            }
        }
        return leader < 0 ? OptionalInt.empty() : OptionalInt.of(leader);
    }

    /** Waits for a leader and returns its process name. */
    public String leader(final Duration atMost) {
        Await.until("there is a leader", atMost, () -> leaderNow().isPresent());
        final OptionalInt leader = leaderNow();
        return leader.isPresent() ? name(leader.getAsInt()) : leader(atMost);
    }

    /** Waits for a leader and returns the process names of the other nodes. */
    public List<String> followers(final Duration atMost) {
        final List<String> names = new ArrayList<>(RunningExchange.NODES);
        names.remove(leader(atMost));
        return names;
    }

    /**
     * Returns the sum of the members' election counts since they started. This includes elections that kept the leader,
     * such as those started by a single follower that missed a heartbeat.
     *
     * @throws IllegalStateException if a member does not report its count.
     */
    public long elections() {
        long sum = 0;
        for (int member = 0; member < MEMBERS; member++) {
            final JsonNode elections = exchange.nodeHealth(member).path("elections");
            if (!elections.isNumber()) {
                throw new IllegalStateException(name(member) + " does not report its election count");
            }
            sum += elections.asLong();
        }
        return sum;
    }

    /** Waits until every member responds and has reached the highest sequence seen at the start of the call. */
    public void awaitWhole(final Duration atMost) {
        long sequence = 0;
        for (int member = 0; member < MEMBERS; member++) {
            sequence = Math.max(sequence, lastSequence(member));
        }
        final long goal = sequence;
        for (int member = 0; member < MEMBERS; member++) {
            final int asked = member;
            Await.until(name(member) + " has event " + goal, atMost, () -> lastSequence(asked) >= goal);
        }
    }

    private long lastSequence(final int member) {
        return exchange.nodeHealth(member).path("lastSequence").asLong(-1);
    }

    private static String name(final int member) {
        return RunningExchange.NODES.get(member);
    }
}
