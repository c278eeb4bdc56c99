package io.unidatum.exchange.client.journal;

import io.aeron.Aeron;
import io.aeron.ControlledFragmentAssembler;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.unidatum.exchange.protocol.LiveFrameLayout;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subscription to one member's live frames. A reader subscribes to every member, so that it receives a new leader's
 * first frame. Aeron restores the stream after a restart of the member or an overflow.
 * Single-threaded and non-blocking.
 */
final class LiveSubscription implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LiveSubscription.class);

    /** Subscribing fails while the member's name does not resolve, and a look-up can be slow. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);

    private final Aeron aeron;
    private final int memberId;
    private final String channel;
    private final ControlledFragmentAssembler assembler;
    private long registrationId = Aeron.NULL_VALUE;
    private Subscription subscription;
    private boolean hasFailed;
    private long failedNs;

    LiveSubscription(
            final Aeron aeron,
            final MemberEndpoints member,
            final String host,
            final ControlledFragmentHandler handler) {
        this.aeron = aeron;
        this.memberId = member.memberId();
        this.channel = LiveFrameLayout.subscriptionChannel(member, host);
        this.assembler = new ControlledFragmentAssembler(handler);
    }

    int memberId() {
        return memberId;
    }

    /** Passes messages to the handler, or advances the attempt to subscribe. */
    int poll(final int fragmentLimit, final long nowNs) {
        if (subscription != null) {
            return subscription.controlledPoll(assembler, fragmentLimit);
        }
        if (hasFailed && nowNs - failedNs < RETRY_NS) {
            return 0;
        }
        try {
            return subscribe();
        } catch (final AeronException ex) {
            if (!hasFailed) {
                LOG.warn("action=journal-live-subscribe member={} reason=\"{}\"", memberId, ex.getMessage());
            }
            registrationId = Aeron.NULL_VALUE;
            hasFailed = true;
            failedNs = nowNs;
            return 0;
        }
    }

    /** Unsubscribes. An attempt that is still pending ends with the Aeron client. */
    @Override
    public void close() {
        CloseHelper.quietClose(subscription);
    }

    private int subscribe() {
        if (registrationId == Aeron.NULL_VALUE) {
            registrationId = aeron.asyncAddSubscription(
                    channel, LiveFrameLayout.STREAM_ID, null, image -> assembler.freeSessionBuffer(image.sessionId()));
            return 1;
        }
        subscription = aeron.getSubscription(registrationId);
        return subscription == null ? 0 : 1;
    }
}
