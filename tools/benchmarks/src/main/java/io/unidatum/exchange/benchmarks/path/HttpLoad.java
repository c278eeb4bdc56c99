package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.benchmarks.Sample;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Generates HTTP load on a local port over several connections. Runs one measurement at a time. */
final class HttpLoad implements AutoCloseable {
    private final Poller poller = new Poller();
    private final List<HttpLine> lines = new ArrayList<>();

    HttpLoad(final int port, final int connections, final IntFunction<Supplier<ByteBuffer>> requests)
            throws IOException {
        for (int i = 0; i < connections; i++) {
            lines.add(new HttpLine(poller, port, requests.apply(i), response -> {}));
        }
        poller.start();
    }

    /** Sends requests back to back on the given number of connections. */
    Sample closed(final int connections, final long durationNs) throws InterruptedException {
        return Load.start(lines.subList(0, connections), durationNs).await();
    }

    /** Sends {@code times} requests, pausing before each. */
    Sample paused(final long pauseMs, final int times) throws InterruptedException {
        return Load.paused(lines.get(0), pauseMs, times);
    }

    /** Sends requests at a fixed rate. */
    Sample open(final long intervalNs, final long durationNs) throws InterruptedException {
        return Load.open(lines, intervalNs, durationNs);
    }

    @Override
    public void close() throws IOException {
        poller.close();
    }
}
