package io.unidatum.exchange.gateway.protocol.fix.session;

import io.github.bucket4j.Bucket;
import io.unidatum.exchange.gateway.core.share.TokenBuckets;
import org.agrona.concurrent.NanoClock;
import quickfix.field.MsgType;

/**
 * The rate limit of a connection. Cancels have an allowance of their own. A client that exceeds the limit is logged
 * out, but what it has sent by then is still read in sequence, because a gap would keep its cancels from executing.
 * Confined to the connection's event loop.
 */
final class MessageLimit {
    static final int PER_SECOND = 10_000;

    private final Bucket messages;
    private final Bucket cancels;
    private int excessLeft = PER_SECOND;
    private boolean isExceeded;

    /** The result of checking a message against the limit. */
    enum Verdict {
        PROCESS,
        /** Count its sequence number, but reject it if it is a new request. */
        REFUSE,
        DROP
    }

    MessageLimit(final NanoClock clock) {
        this.messages = TokenBuckets.of(PER_SECOND, PER_SECOND, clock);
        this.cancels = TokenBuckets.of(PER_SECOND, PER_SECOND, clock);
    }

    static boolean reducesRisk(final String type) {
        return type.equals(MsgType.ORDER_CANCEL_REQUEST) || type.equals(MsgType.ORDER_MASS_CANCEL_REQUEST);
    }

    Verdict count(final String type) {
        if (reducesRisk(type) && cancels.tryConsume(1) || !isExceeded && messages.tryConsume(1)) {
            return Verdict.PROCESS;
        }
        isExceeded = true;
        if (excessLeft == 0) {
            return Verdict.DROP;
        }
        excessLeft--;
        return reducesRisk(type) ? Verdict.PROCESS : Verdict.REFUSE;
    }

    boolean isExceeded() {
        return isExceeded;
    }
}
