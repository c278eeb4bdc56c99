package io.unidatum.exchange.cli.operator.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A backup in pgBackRest's repository.
 *
 * @param prior the label of the backup that this one is an increment of; null for a full one.
 * @param archiveId the folder of its WAL, which changes with PostgreSQL's major version.
 * @param systemId the identifier of the database cluster.
 * @param hasPageErrors whether pgBackRest found pages with wrong checksums, also in files of earlier backups
 *     that this one still uses.
 */
record BaseBackup(
        String label,
        String prior,
        Instant started,
        Instant stopped,
        String firstWal,
        String lastWal,
        String archiveId,
        String systemId,
        boolean hasPageErrors) {
    /** Reads the backups of a stanza in the output of {@code pgbackrest info}, oldest first. */
    static List<BaseBackup> listOf(final JsonNode stanza) {
        final Map<Integer, JsonNode> databases = new HashMap<>();
        stanza.path("db").forEach(database -> databases.put(database.path("id").asInt(), database));
        final List<BaseBackup> backups = new ArrayList<>();
        for (final JsonNode backup : stanza.path("backup")) {
            final int id = backup.at("/database/id").asInt();
            backups.add(new BaseBackup(
                    backup.path("label").asText(),
                    backup.path("prior").textValue(),
                    Instant.ofEpochSecond(backup.at("/timestamp/start").asLong()),
                    Instant.ofEpochSecond(backup.at("/timestamp/stop").asLong()),
                    backup.at("/archive/start").asText(),
                    backup.at("/archive/stop").asText(),
                    databases.get(id).path("version").asText() + "-" + id,
                    databases.get(id).path("system-id").asText(),
                    backup.path("error").asBoolean()));
        }
        return backups;
    }

    /** Returns the labelled backup, followed by those that it depends on. Empty if there is no such backup. */
    static List<BaseBackup> chain(final List<BaseBackup> all, final String label) {
        final List<BaseBackup> chain = new ArrayList<>();
        String wanted = label;
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).label().equals(wanted)) {
                chain.add(all.get(i));
                wanted = all.get(i).prior();
            }
        }
        return chain;
    }

    /** Returns the last of the backups, given oldest first, that has no damaged pages. */
    static Optional<BaseBackup> newestIntact(final List<BaseBackup> backups) {
        return backups.stream().filter(backup -> !backup.hasPageErrors()).reduce((older, newer) -> newer);
    }

    boolean isFull() {
        return prior == null;
    }
}
