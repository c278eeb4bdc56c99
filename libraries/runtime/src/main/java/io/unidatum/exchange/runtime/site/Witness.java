package io.unidatum.exchange.runtime.site;

import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

/** The lease grantor at a third location, which arbitrates when the two sites are partitioned. Thread safe. */
public final class Witness implements AutoCloseable {
    public static final String NAME = "witness";

    private final LeaseGrantor leases;
    private final Metrics metrics;
    private final StatusServer server;

    /** Opens the state file, which need not exist, and starts the server. */
    public Witness(final String host, final int port, final Path file, final String secret, final NanoClock clock)
            throws IOException {
        leases = LeaseGrantor.ofWitness(file, clock);
        metrics = new Metrics(NAME)
                .gauge(
                        "exchange_witness_enrolled",
                        "0 while the witness is new, and grants no leases",
                        () -> leases.state() == LeaseGrantor.State.UNUSED ? 0 : 1);
        server = StatusServer.launch(host, port, NAME, this::health, metrics);
        leases.serveAt(server, secret);
    }

    public int port() {
        return server.port();
    }

    public WitnessHealth health() {
        return new WitnessHealth(leases.health(), HealthStatus.UP);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(server, metrics);
    }
}
