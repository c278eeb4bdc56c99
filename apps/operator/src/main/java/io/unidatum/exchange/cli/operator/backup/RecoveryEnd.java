package io.unidatum.exchange.cli.operator.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** The place in the WAL at which PostgreSQL's recovery stopped and a new timeline began. */
record RecoveryEnd(long timeline, String lsn) {
    private static final int HEX = 16;

    /** Reads the last line of the newest timeline history in a recovered data folder. */
    static RecoveryEnd read(final Path data) throws IOException {
        final Path history = PrivateFolder.entries(data.resolve("pg_wal")).stream()
                .filter(file -> file.toString().endsWith(".history"))
                .max(Comparator.naturalOrder())
                .orElseThrow(() -> new IOException(data + " has no timeline history"));
        final List<String> lines = Files.readString(history).strip().lines().toList();
        final String[] fields = lines.get(lines.size() - 1).split("\t");
        return new RecoveryEnd(Long.parseLong(fields[0]), fields[1]);
    }

    long position() {
        final String[] halves = lsn.split("/");
        return (Long.parseLong(halves[0], HEX) << Integer.SIZE) + Long.parseLong(halves[1], HEX);
    }
}
