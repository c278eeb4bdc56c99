package io.unidatum.exchange.cli.operator.journal;

import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange journal follow}: prints events as they occur, or resumes after a stored sequence. */
@Command(
        name = "follow",
        description = {
            "Prints each new event as a line of JSON: orders, fills, cancels and everything else.",
            "Runs until Ctrl-C, and switches to another node if its own is lost. It exits with 1 rather than skip an "
                    + "event: see 'exchange manual trade-feed'."
        })
final class FollowCommand implements Callable<Integer>, UsesRunningSettings {
    @Mixin
    private BindSettings network;

    @Mixin
    private ClusterSettings cluster;

    @Option(
            names = "--after",
            paramLabel = "SEQUENCE",
            description = "Start after this event, which the journal must have; 0 for all; default: now")
    private Long after;

    @Option(names = "--status-port", paramLabel = "PORT", description = "Port for GET /health; default: none.")
    private Integer statusPort;

    @Override
    @SuppressWarnings("try") // The status server is never referenced in the try block.
    public Integer call() throws IOException {
        final AtomicBoolean stopped = new AtomicBoolean();
        final Thread main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(stopped, main), "stop"));
        final long start = after == null ? lastSequence() : after;
        final OutputStream out = new FileOutputStream(FileDescriptor.out);
        try (EventStream events = new EventStream(cluster.members(), network.ownHost(), start, out);
                StatusServer status = statusPort == null
                        ? null
                        : StatusServer.launch(network.bindHost, statusPort, "journal-follow", () -> health(events))) {
            final IdleStrategy idle = network.idleStrategy().create();
            while (!stopped.get()) {
                idle.idle(events.doWork());
            }
        }
        return 0;
    }

    private record FollowerHealth(HealthStatus status, long sequence, String problem) implements ComponentHealth {}

    private static FollowerHealth health(final EventStream events) {
        final JournalReaderStatus now = events.status();
        return new FollowerHealth(
                HealthStatus.upOrDown(now.connected()), now.point().sequence(), now.problem());
    }

    private static void stop(final AtomicBoolean stopped, final Thread main) {
        stopped.set(true);
        Unchecked.await(() -> main.join(1_000));
    }

    private long lastSequence() {
        return cluster.members().stream()
                .mapToLong(member -> Health.ofPatiently(member.status()).node().lastSequenceOr(0))
                .max()
                .orElse(0);
    }
}
