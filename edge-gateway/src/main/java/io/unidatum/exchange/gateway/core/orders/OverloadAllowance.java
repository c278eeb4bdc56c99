package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.share.SlotReserve;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.NanoClock;

/**
 * The few order requests a second that a gateway admits although its {@link OrderBacklog} is full. They are shared out
 * as a {@link SlotReserve}, so a firm that floods the gateway cannot get the others' occasional orders refused.
 * Thread safe.
 */
final class OverloadAllowance {
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    private final int requestsPerSecond;
    private final LongUnaryOperator firmOf;
    private final NanoClock clock;
    private SlotReserve reserve;
    private long periodStartNs;

    OverloadAllowance(final int requestsPerSecond, final LongUnaryOperator firmOf, final NanoClock clock) {
        this.requestsPerSecond = requestsPerSecond;
        this.firmOf = firmOf;
        this.clock = clock;
        this.reserve = new SlotReserve(requestsPerSecond, firmOf);
        this.periodStartNs = clock.nanoTime();
    }

    /** Does not charge the firm, because a request is checked at several stages before it is admitted. */
    boolean hasRoom(final long account) {
        return current().hasRoom(account, 1);
    }

    /** Charges an admitted request to its firm, if the firm has a share left. */
    void charge(final long account) {
        current().tryTake(account, 1);
    }

    private synchronized SlotReserve current() {
        final long nowNs = clock.nanoTime();
        if (nowNs - periodStartNs >= PERIOD_NS) {
            reserve = new SlotReserve(requestsPerSecond, firmOf);
            periodStartNs = nowNs;
        }
        return reserve;
    }
}
