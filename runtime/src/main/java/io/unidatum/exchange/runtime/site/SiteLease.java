package io.unidatum.exchange.runtime.site;

import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process's right to act for the exchange while another site stands by. It lasts while either the witness or a
 * majority of the standbys renews it, so the loss of one place stops nothing. Who takes over has both revoke it, and
 * waits until it has run out. Thread safe.
 */
public final class SiteLease implements AutoCloseable {
    public static final Duration LENGTH = Duration.ofSeconds(10);

    private static final Logger LOGGER = LoggerFactory.getLogger(SiteLease.class);
    private static final int RENEWALS = 10;

    private final long lengthNs;
    private final JsonClient client;
    private final Grantor witness;
    private final List<Grantor> standbys;
    private final ScheduledExecutorService threads;

    /**
     * Begins to ask for it.
     *
     * @param witness as host:port, like the standbys.
     */
    public SiteLease(final String witness, final List<String> standbys, final Duration length) {
        lengthNs = length.toNanos();
        client = new JsonClient(length.dividedBy(4));
        // One for each, so that one who does not answer holds up nobody, and one that watches.
        threads = Executors.newScheduledThreadPool(standbys.size() + 2, Daemons.named("site-lease"));
        this.witness = new Grantor(witness);
        this.standbys = standbys.stream().map(Grantor::new).toList();
        Stream.concat(Stream.of(this.witness), this.standbys.stream())
                .forEach(each ->
                        threads.scheduleWithFixedDelay(each::ask, 0, lengthNs / RENEWALS, TimeUnit.NANOSECONDS));
    }

    /** Waits until it is held, for however long that takes. */
    public synchronized void await() throws InterruptedException {
        while (leftNs() <= 0) {
            wait();
        }
    }

    /** Has a task run the moment that it is no longer held. */
    public void onEnd(final Runnable task) {
        final long leftNs = leftNs();
        if (leftNs <= 0) {
            task.run();
        } else {
            threads.schedule(() -> onEnd(task), leftNs, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private synchronized long leftNs() {
        final long nowNs = System.nanoTime();
        final long[] left = standbys.stream()
                .mapToLong(standby -> standby.endNs - nowNs)
                .sorted()
                .toArray();
        return Math.max(witness.endNs - nowNs, left[(left.length - 1) / 2]);
    }

    private final class Grantor {
        private final String endpoint;
        private long endNs = System.nanoTime();
        private String problem = "";

        private Grantor(final String endpoint) {
            this.endpoint = endpoint;
        }

        private void ask() {
            // From before the question: the grantor counts from when it answers, which is later.
            final long askedNs = System.nanoTime();
            try {
                client.get(endpoint, LeaseGrantor.GRANT);
                synchronized (SiteLease.this) {
                    endNs = askedNs + lengthNs;
                    SiteLease.this.notifyAll();
                }
                problem = "";
            } catch (final IOException ex) {
                if (!problem.equals(ex.getMessage()) && !threads.isShutdown()) {
                    problem = String.valueOf(ex.getMessage());
                    LOGGER.warn("event=lease_not_renewed reason=\"{}\"", problem);
                }
            }
        }
    }
}
