package io.unidatum.exchange.node.membership;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Records where the first site's log ended when the second site took over. Each node of the second site stores it in
 * its data folder.
 *
 * @param term the last term of that log.
 * @param sequence the sequence of the log's last event; {@link #UNKNOWN} until a node has replayed the whole log.
 * @param timeNs the cluster time of the log's last command. The log contains every order acknowledged before then.
 * @param lastGrantMs the time of the witness's last grant to the first site, in epoch ms; 0 if no witness was queried.
 */
public record TakeOver(long term, long logPosition, long sequence, long timeNs, long lastGrantMs) {
    public static final long UNKNOWN = -1;

    /** The marker file that identifies a data folder as a standby's. */
    public static final String STANDBY_FILE = "standby";

    /** The path at which a promoted node's status server serves this record. */
    public static final String PATH = "/internal/take-over";

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String FILE = "take-over.json";

    /** Reads the record from a data folder; empty if the node was never a standby. */
    public static Optional<TakeOver> read(final Path dataDir) throws IOException {
        final Path file = dataDir.resolve(FILE);
        return Files.exists(file) ? Optional.of(MAPPER.readValue(file.toFile(), TakeOver.class)) : Optional.empty();
    }

    /** Fetches the record from a member; empty if the member does not respond or has not been promoted. */
    public static Optional<TakeOver> fetch(final JsonClient client, final MemberEndpoints member) {
        try {
            return Optional.of(MAPPER.treeToValue(client.get(member.status(), PATH), TakeOver.class));
        } catch (final IOException ex) {
            return Optional.empty();
        }
    }

    /** Fetches the record from the first member that knows the final sequence. */
    public static Optional<TakeOver> fetchComplete(final JsonClient client, final List<MemberEndpoints> members) {
        return members.stream()
                .flatMap(member -> fetch(client, member).stream())
                .filter(takeOver -> takeOver.sequence != UNKNOWN)
                .findFirst();
    }

    public void write(final Path dataDir) throws IOException {
        DurableFiles.replace(dataDir.resolve(FILE), MAPPER.writeValueAsBytes(this));
    }

    /** The latest time at which the first site is known to have been running. */
    public Instant firstSiteEnd() {
        return Collections.max(List.of(Instant.EPOCH.plusNanos(timeNs), Instant.ofEpochMilli(lastGrantMs)));
    }

    /**
     * Completes the stored record if this is the second site's first term. That term starts at an earlier position than
     * planned if the member with the longest log has failed in the meantime.
     */
    public static void onNewTerm(
            final Path dataDir, final long term, final long base, final long lastSequence, final long lastTimeNs) {
        try {
            final TakeOver planned = read(dataDir).orElseThrow();
            if (planned.sequence == UNKNOWN && term > planned.term && base <= planned.logPosition) {
                new TakeOver(planned.term, base, lastSequence, lastTimeNs, planned.lastGrantMs).write(dataDir);
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
