package io.unidatum.exchange.gateway.core.market;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.unidatum.exchange.protocol.FeedLayout;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subscription to one publisher.
 *
 * <p>A receiver that falls far behind gets no more data from Aeron, not even heartbeats, and later gets a new image
 * without the publisher noticing. This class therefore resubscribes after a long silence or a repeated image, because
 * publishers immediately send all tickers to a new receiver.
 *
 * <p>Subscribing fails while the publisher's name does not resolve. It is asynchronous and retried, so that the other
 * publishers are polled meanwhile. Not thread safe.
 */
final class PublisherSubscription {
    private static final Logger LOGGER = LoggerFactory.getLogger(PublisherSubscription.class);
    private static final int FRAGMENT_LIMIT = 64;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    /** The time without messages after which the subscription is renewed. */
    private static final long SILENCE_NS = 4 * FeedLayout.HEARTBEAT_INTERVAL_NS;

    private final String channel;
    private final FragmentAssembler assembler;
    private Subscription subscription;
    private long registrationId = Aeron.NULL_VALUE;
    private boolean hasFailed;
    private long failedNs;
    private boolean hasHadImage;
    private boolean mustRenew;
    private boolean hasReceived;
    private int session;
    private long lastPollNs;
    private long silentSinceNs;

    PublisherSubscription(final String channel, final FragmentAssembler assembler) {
        this.channel = channel;
        this.assembler = assembler;
    }

    /** Forgets a subscription that is closed, or whose client is. */
    void reset() {
        subscription = null;
        registrationId = Aeron.NULL_VALUE;
        hasHadImage = false;
        mustRenew = false;
    }

    private void unsubscribe(final Aeron aeron) {
        if (subscription == null && registrationId != Aeron.NULL_VALUE) {
            // Collect a response that has already arrived: a failed registration cannot be removed.
            subscribe(aeron, System.nanoTime());
        }
        if (subscription != null) {
            subscription.close();
        } else if (registrationId != Aeron.NULL_VALUE) {
            aeron.asyncRemoveSubscription(registrationId);
        }
        reset();
    }

    /** Polls for messages, or subscribes if necessary. Returns 0 unless another cycle is needed. */
    int poll(final Aeron aeron, final long nowNs) {
        if (subscription == null) {
            return subscribe(aeron, nowNs);
        }
        final int fragments = subscription.poll(assembler, FRAGMENT_LIMIT);
        if (fragments > 0 || nowNs - lastPollNs > FeedLayout.HEARTBEAT_INTERVAL_NS) {
            // A pause in polling must not be mistaken for silence of the publisher.
            silentSinceNs = nowNs;
        }
        lastPollNs = nowNs;
        // Silence counts only after the first message, because a starting publisher has nothing to send.
        hasReceived |= fragments > 0;
        final boolean isStalled = hasReceived && subscription.isConnected() && nowNs - silentSinceNs > SILENCE_NS;
        if (fragments == 0 && (mustRenew || isStalled)) {
            LOGGER.warn("event=feed_interrupted action=subscribe-again channel={}", channel);
            unsubscribe(aeron);
            return subscribe(aeron, nowNs);
        }
        // Heartbeats and repeated books arrive all the time, and must not keep the thread from resting.
        return fragments == FRAGMENT_LIMIT ? fragments : 0;
    }

    /** Advances the attempt to subscribe, and returns the work count. */
    private int subscribe(final Aeron aeron, final long nowNs) {
        if (hasFailed && nowNs - failedNs < RETRY_NS) {
            return 0;
        }
        try {
            if (registrationId == Aeron.NULL_VALUE) {
                registrationId =
                        aeron.asyncAddSubscription(channel, FeedLayout.STREAM_ID, this::onImage, this::onImageGone);
                return 1;
            }
            subscription = aeron.getSubscription(registrationId);
        } catch (final AeronException ex) {
            if (!hasFailed) {
                LOGGER.warn("event=feed_subscribe_failed channel={} reason={}", channel, ex.toString());
            }
            registrationId = Aeron.NULL_VALUE;
            hasFailed = true;
            failedNs = nowNs;
        }
        if (subscription == null) {
            return 0;
        }
        hasFailed = false;
        return 1;
    }

    private void onImage(final Image image) {
        mustRenew |= hasHadImage && image.sessionId() == session;
        hasHadImage = true;
        hasReceived = false;
        session = image.sessionId();
        silentSinceNs = System.nanoTime();
    }

    private void onImageGone(final Image image) {
        assembler.freeSessionBuffer(image.sessionId());
    }
}
