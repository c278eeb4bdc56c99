package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;
import java.util.List;

/** Kills enough nodes to lose the majority. Orders must then be rejected with status 503 and an error code. */
public final class NoMajority extends Kill {
    /** An account reserved for this fault's probe orders. */
    private static final long ACCOUNT = 1_100;

    private static final int REFUSED = 503;
    private static final Duration DETECTION_TIMEOUT = Duration.ofSeconds(30);

    private final RunningExchange exchange;

    /** Creates the fault for two or three nodes. */
    public NoMajority(final RunningExchange exchange, final String role, final List<String> victims) {
        super(exchange, role, victims);
        this.exchange = exchange;
    }

    @Override
    public void check(final Verdict verdict) {
        final String[] last = {"nothing"};
        String wrong = null;
        try {
            Await.until("an order is refused", DETECTION_TIMEOUT, () -> {
                final RestResponse response = exchange.trader(ACCOUNT).place(Trader.limit("DEC/USD", "buy", "1", "90"));
                last[0] = response.status() + " " + response.errorCode();
                return response.status() == REFUSED && !response.errorCode().isEmpty();
            });
        } catch (final RuntimeException ex) {
            wrong = "the last answer was " + last[0];
        }
        verdict.check(
                "without a majority an order is refused with 503 and a reason (" + last[0] + ")", wrong == null, wrong);
    }
}
