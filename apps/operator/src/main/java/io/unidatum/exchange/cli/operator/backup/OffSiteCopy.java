package io.unidatum.exchange.cli.operator.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.stream.StreamSupport;

/** A snapshot in restic's repository. Its tag says which parts of a backup it has. */
record OffSiteCopy(String id, Instant time, boolean hasNodes, boolean hasDatabase, boolean isRehearsed)
        implements Generations.Member {
    static final String PAIR = "exchange";
    static final String NODES = "exchange-nodes";
    static final String DATABASE = "exchange-postgres";

    static String tagOf(final StoredBackup backup) {
        if (backup.isPair()) {
            return PAIR;
        }
        return backup.hasNodes() ? NODES : DATABASE;
    }

    /** Reads an element of the output of {@code restic snapshots --json}. */
    static OffSiteCopy of(final JsonNode snapshot) {
        final List<String> tags = texts(snapshot.path("tags"));
        return new OffSiteCopy(
                snapshot.path("id").asText(),
                OffsetDateTime.parse(snapshot.path("time").asText()).toInstant(),
                !tags.contains(DATABASE),
                !tags.contains(NODES),
                texts(snapshot.path("paths")).stream().anyMatch(path -> new StoredBackup(Path.of(path)).isRehearsed()));
    }

    private static List<String> texts(final JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }
}
