package io.unidatum.exchange.cli.admin;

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

/** Reads the state of the exchange as it is now: the newest snapshot, then the journal up to its end. */
final class ViewLoader {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private ViewLoader() {}

    /**
     * Loads everything.
     *
     * @throws UserError if the cluster does not answer.
     */
    static ExchangeView load(final List<MemberEndpoints> members, final String replayHost) {
        return load(members, replayHost, new ExchangeView());
    }

    /**
     * Fills a view of one's own.
     *
     * @throws UserError if the cluster does not answer.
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

    /** Fills a view from the newest snapshot, and opens the journal behind that. */
    static <T extends JournalHandler & SnapshotMessageHandler> JournalReader open(
            final List<MemberEndpoints> members,
            final String aeronDirectoryName,
            final String replayHost,
            final T view) {
        final JournalAccess journal = new JournalAccess(members, aeronDirectoryName, replayHost);
        final JournalPoint image = StateImage.load(journal.imageContext(), view).orElse(JournalPoint.START);
        return new JournalReader(journal.readerContext(image, view));
    }

    /** Reads a stretch of the journal that reaches at least to the target. */
    static void stretch(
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
