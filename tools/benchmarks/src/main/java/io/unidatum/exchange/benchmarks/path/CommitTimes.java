package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderContext;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.AgentRunner;

/**
 * Learns when each order was committed, from the live frames that the leader stamps with that time. An order is
 * identified by its timestamp in microseconds, which is what subscribers see of it. Thread safe.
 */
final class CommitTimes implements JournalHandler, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The times are in the frames, so reading them in batches loses nothing, and takes less from the exchange. */
    private static final long READ_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Long2LongHashMap commitTimes = new Long2LongHashMap(FeedSamples.UNKNOWN);
    private final LongArrayList frameTimestamps = new LongArrayList();
    private final RunningExchange exchange;
    private final ClientDriver driver;
    private final JournalReader reader;
    private final AgentRunner runner;
    private boolean hasFrameEnded;
    private long lastTimestampNs;

    /** Starts reading at the end of the journal. */
    CommitTimes(final RunningExchange exchange) {
        this.exchange = exchange;
        final ClientDriverContext driverContext = new ClientDriverContext();
        driverContext.restNs = READ_PAUSE_NS;
        driver = ClientDriver.launch(driverContext);
        final JournalReaderContext ctx = new JournalReaderContext();
        ctx.members = exchange.members();
        ctx.aeronDirectoryName = driver.aeronDirectoryName();
        ctx.startAfter = JournalPoint.ofSequence(lastSequence());
        ctx.handler = this;
        ctx.live = true;
        ctx.commitListener = this::onLiveFrame;
        reader = new JournalReader(ctx);
        runner = new AgentRunner(driver.idle(), Throwable::printStackTrace, null, reader);
        AgentRunner.startOnThread(runner);
    }

    /** Waits until frames arrive live, and forgets the earlier ones. */
    void reset() {
        Await.until("the journal's frames arrive live", TIMEOUT, () -> reader.status()
                .live());
        synchronized (this) {
            commitTimes.clear();
        }
    }

    /** Returns the latencies from the commits since the last {@link #reset}. It omits frames that were replayed. */
    Sample join(final FeedSamples samples) {
        final long written = lastSequence();
        Await.until(
                "the journal is read", TIMEOUT, () -> reader.status().point().sequence() >= written);
        synchronized (this) {
            return samples.fromCommit(timestampNs -> commitTimes.get(TimeUnit.NANOSECONDS.toMicros(timestampNs)));
        }
    }

    @Override
    public void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        if (hasFrameEnded) {
            hasFrameEnded = false;
            frameTimestamps.clear();
        }
        if (time != lastTimestampNs) {
            lastTimestampNs = time;
            frameTimestamps.addLong(TimeUnit.NANOSECONDS.toMicros(time));
        }
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        hasFrameEnded = true;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(runner, driver);
    }

    private synchronized void onLiveFrame(final long lastSequence, final long commitTimeNs) {
        for (int i = 0; i < frameTimestamps.size(); i++) {
            commitTimes.put(frameTimestamps.getLong(i), commitTimeNs);
        }
    }

    private long lastSequence() {
        return new Lags(exchange).written();
    }
}
