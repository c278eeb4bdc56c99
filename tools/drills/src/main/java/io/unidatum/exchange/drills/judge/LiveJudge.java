package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.EncodingVersions;
import java.time.Duration;
import java.util.stream.IntStream;

/**
 * Checks that gateways return to the leader's live frames after a fault. The next fault then meets gateways whose
 * replays are suspended, and the checks of gateways and subscribers show that no switch lost or repeated an event.
 */
public final class LiveJudge {
    private final RunningExchange exchange;
    private final Duration timeout;
    private int returns;

    public LiveJudge(final RunningExchange exchange, final Duration timeout) {
        this.exchange = exchange;
        this.timeout = timeout;
    }

    /**
     * Waits until every gateway is live, unless a node runs a build that sends no live frames.
     *
     * @throws IllegalStateException on timeout.
     */
    public void awaitLive(final String after) {
        if (IntStream.range(0, RunningExchange.NODES.size()).allMatch(this::sendsLiveFrames)) {
            Await.until("every gateway receives live frames after " + after, timeout, () -> IntStream.range(
                            0, exchange.copies("GATEWAYS"))
                    .allMatch(this::isLiveOrOlder));
            returns++;
        }
    }

    /** Notes how often the check was made. */
    public void note(final Verdict verdict) {
        verdict.note(returns == 0 ? "" : "the gateways returned to live frames after " + returns + " faults");
    }

    private boolean sendsLiveFrames(final int member) {
        return exchange.nodeHealth(member).path("knownEncodingVersion").asInt() >= EncodingVersions.GROUPS;
    }

    private boolean isLiveOrOlder(final int gateway) {
        final JsonNode readModel = exchange.health(gateway).at("/components/gateway/read_model");
        return readModel.isObject() && readModel.path("live").asBoolean(true);
    }
}
