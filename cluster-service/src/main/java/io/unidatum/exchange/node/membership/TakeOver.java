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
 * Where the first site's log ended when the second took over. A file in the folder of each node there keeps it.
 *
 * @param term the last one of that log.
 * @param sequence of the last event that the log gives; {@link #UNKNOWN} until a node has executed all of it.
 * @param timeNs cluster time of its last command: every order that was acknowledged before is in it.
 * @param lastGrantMs when the witness last heard of the first site, ms since 1970; 0 if it was not asked.
 */
public record TakeOver(long term, long logPosition, long sequence, long timeNs, long lastGrantMs) {
    public static final long UNKNOWN = -1;

    /** The file in a node's folder that says that it is still a standby's. */
    public static final String STANDBY_FILE = "standby";

    /** Where a node that has taken over says so, below its status address. */
    public static final String PATH = "/internal/take-over";

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String FILE = "take-over.json";

    /** Empty if the node was never a standby. */
    public static Optional<TakeOver> read(final Path dataDir) throws IOException {
        final Path file = dataDir.resolve(FILE);
        return Files.exists(file) ? Optional.of(MAPPER.readValue(file.toFile(), TakeOver.class)) : Optional.empty();
    }

    /** What a member says; empty unless it answers, as a node that has taken over. */
    public static Optional<TakeOver> ask(final JsonClient client, final MemberEndpoints member) {
        try {
            return Optional.of(MAPPER.treeToValue(client.get(member.status(), PATH), TakeOver.class));
        } catch (final IOException ex) {
            return Optional.empty();
        }
    }

    /** The same of any member that knows the sequence. */
    public static Optional<TakeOver> askForComplete(final JsonClient client, final List<MemberEndpoints> members) {
        return members.stream()
                .flatMap(member -> ask(client, member).stream())
                .filter(takeOver -> takeOver.sequence != UNKNOWN)
                .findFirst();
    }

    public void write(final Path dataDir) throws IOException {
        DurableFiles.replace(dataDir.resolve(FILE), MAPPER.writeValueAsBytes(this));
    }

    /** Until when the first site is known to have run. */
    public Instant firstSiteEnd() {
        return Collections.max(List.of(Instant.EPOCH.plusNanos(timeNs), Instant.ofEpochMilli(lastGrantMs)));
    }

    /**
     * Completes a node's file, if this is the second site's first term. That begins earlier than planned if the member
     * with the longest log has died meanwhile.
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
