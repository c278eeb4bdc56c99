package io.unidatum.exchange.cli.operator.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.journal.StateImage;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.IdleStrategies;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;

/** Loads the current state of the exchange from the latest snapshot and the rest of the journal. */
final class ViewLoader {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private ViewLoader() {}

    /**
     * Loads the complete state.
     *
     * @throws UserError if the cluster does not respond.
     */
    static ExchangeView load(final List<MemberEndpoints> members, final String replayHost) {
        return load(members, replayHost, new ExchangeView());
    }

    /**
     * Loads the state into the given view.
     *
     * @throws UserError if the cluster does not respond.
     */
    static <T extends JournalHandler & SnapshotMessageHandler> T load(
            final List<MemberEndpoints> members, final String replayHost, final T view) {
        final long target = lastSequence(members);
        try (ClientDriver driver = ClientDriver.launch(new ClientDriverContext());
                JournalReader reader = open(members, driver.aeronDirectoryName(), replayHost, view)) {
            read(reader, target);
        } catch (final IllegalStateException ex) {
            throw new UserError(ex.getMessage());
        }
        return view;
    }

    /** Loads the latest snapshot into the view and returns a journal reader positioned after it. */
    static <T extends JournalHandler & SnapshotMessageHandler> JournalReader open(
            final List<MemberEndpoints> members,
            final String aeronDirectoryName,
            final String replayHost,
            final T view) {
        final JournalAccess journal = new JournalAccess(members, aeronDirectoryName, replayHost);
        final JournalPoint image = StateImage.load(journal.imageContext(), view).orElse(JournalPoint.START);
        return new JournalReader(journal.readerContext(image, view));
    }

    /** Replays the journal after the given sequence, at least up to the target sequence. */
    static void replayRange(
            final List<MemberEndpoints> members,
            final String replayHost,
            final long after,
            final long target,
            final JournalHandler handler) {
        final JournalPoint start = JournalPoint.ofSequence(after);
        try (ClientDriver driver = ClientDriver.launch(new ClientDriverContext());
                JournalReader reader =
                        new JournalReader(new JournalAccess(members, driver.aeronDirectoryName(), replayHost)
                                .readerContext(start, handler))) {
            read(reader, target);
        }
    }

    private static void read(final JournalReader reader, final long target) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        final IdleStrategy idle = IdleStrategies.BACKOFF.create();
        while (reader.status().point().sequence() < target) {
            idle.idle(reader.doWork());
            if (reader.status().fault() != null || System.nanoTime() > deadlineNs) {
                throw new UserError(
                        "the journal cannot be read: " + reader.status().problem());
            }
        }
    }

    static long lastSequence(final List<MemberEndpoints> members) {
        long last = -1;
        for (final MemberEndpoints member : members) {
            final JsonNode sequence = Health.of(member.status()).body().path("lastSequence");
            last = Math.max(last, sequence.asLong(-1));
        }
        if (last < 0) {
            throw new UserError(
                    "no node answers: is the cluster running, and are CLUSTER_HOSTS and CLUSTER_BASE_PORT right?");
        }
        return last;
    }
}
