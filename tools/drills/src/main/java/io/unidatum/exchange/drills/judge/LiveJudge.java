package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.verdict.Verdict;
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
     * Waits until every gateway is live.
     *
     * @throws IllegalStateException on timeout.
     */
    public void awaitLive(final String after) {
        Await.until("every gateway receives live frames after " + after, timeout, () -> IntStream.range(
                        0, exchange.copies("GATEWAYS"))
                .allMatch(this::isLive));
        returns++;
    }

    /** Notes how often the check was made. */
    public void note(final Verdict verdict) {
        verdict.note(returns == 0 ? "" : "the gateways returned to live frames after " + returns + " faults");
    }

    private boolean isLive(final int gateway) {
        return exchange.health(gateway)
                .at("/components/gateway/read_model/live")
                .asBoolean();
    }
}
