package io.unidatum.exchange.gateway.core.market;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.runtime.duty.AeronClients;
import io.unidatum.exchange.runtime.time.ProcessClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the publishers' feed for tickers and heartbeats, and passes on those of each poll as one batch. If the consumer
 * falls behind, polling pauses and later tickers repair the resulting loss, so buffering is bounded.
 */
public final class FeedSubscriber implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(FeedSubscriber.class);
    private static final int MAX_IN_FLIGHT = 64;

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final String aeronDirectoryName;
    private final List<PublisherSubscription> lines = new ArrayList<>();
    private final FeedDecoder decoder = new FeedDecoder();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final Consumer<List<FeedMessage>> sink;
    private List<FeedMessage> batch = new ArrayList<>();
    private Aeron aeron;
    private long nowNs = System.nanoTime();
    private long nextAttemptNs = nowNs;

    /**
     * Creates a subscriber, which connects in its first duty cycle.
     *
     * @param feeds host:port of each publisher instance.
     * @param sink receives each batch on the polling thread, and must call {@link #done} after processing it.
     */
    public FeedSubscriber(
            final String aeronDirectoryName,
            final List<String> feeds,
            final String localHost,
            final Consumer<List<FeedMessage>> sink) {
        this.sink = sink;
        this.aeronDirectoryName = aeronDirectoryName;
        final FragmentAssembler assembler = new FragmentAssembler(
                (buffer, offset, length, header) -> decoder.decode(buffer, offset, length, batch));
        for (final String feed : feeds) {
            final int colon = feed.lastIndexOf(':');
            final String channel = FeedLayout.subscriptionChannel(
                    feed.substring(0, colon), Integer.parseInt(feed.substring(colon + 1)), localHost);
            lines.add(new PublisherSubscription(channel, assembler));
        }
    }

    @Override
    public int doWork() {
        nowNs = System.nanoTime();
        if (!isConnected()) {
            return 0;
        }
        int work = AeronClients.conduct(aeron);
        if (!aeron.isClosed() && inFlight.get() < MAX_IN_FLIGHT) {
            for (int i = 0; i < lines.size(); i++) {
                work += lines.get(i).poll(aeron, nowNs);
            }
            if (!batch.isEmpty()) {
                inFlight.incrementAndGet();
                sink.accept(batch);
                batch = new ArrayList<>();
            }
        }
        return work;
    }

    /** Acknowledges a processed batch. May be called from any thread. */
    public void done() {
        inFlight.decrementAndGet();
    }

    @Override
    public void onClose() {
        CloseHelper.quietClose(aeron);
    }

    @Override
    public String roleName() {
        return "market-data-feed";
    }

    /** Connects if necessary. The media driver times out a client after a long pause, such as a suspended VM. */
    private boolean isConnected() {
        if (aeron != null && !aeron.isClosed()) {
            return true;
        }
        // An interrupt means that the gateway is closing, and would make the attempt fail.
        if (nowNs - nextAttemptNs < 0 || Thread.currentThread().isInterrupted()) {
            return false;
        }
        nextAttemptNs = nowNs + RETRY_NS;
        try {
            aeron = Aeron.connect(new Aeron.Context()
                    .epochClock(ProcessClock.INSTANCE)
                    .aeronDirectoryName(aeronDirectoryName)
                    .useConductorAgentInvoker(true)
                    .errorHandler(ex -> LOGGER.warn("event=feed_client_error reason={}", ex.toString())));
            lines.forEach(PublisherSubscription::reset);
            return true;
        } catch (final RuntimeException ex) {
            LOGGER.warn("event=feed_subscribe_failed reason={}", ex.toString());
            CloseHelper.quietClose(aeron);
            return false;
        }
    }
}
