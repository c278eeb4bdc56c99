package io.unidatum.exchange.drills.history;

import com.fasterxml.jackson.databind.ObjectReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads back what a {@link HistoryRecorder} has written. */
public final class HistoryFile {
    private HistoryFile() {}

    /**
     * Reads a history file, ignoring a truncated last line.
     *
     * @return the operations in send order; those without a recorded outcome are {@link Outcome#UNKNOWN}.
     */
    public static List<Operation> read(final Path file) throws IOException {
        final ObjectReader json = HistoryJson.MAPPER.readerFor(HistoryLine.class);
        final Map<Long, Operation> operations = new LinkedHashMap<>();
        try (BufferedReader in = Files.newBufferedReader(file)) {
            String text = in.readLine();
            while (text != null) {
                final String next = in.readLine();
                final HistoryLine line;
                try {
                    line = json.readValue(text);
                } catch (final IOException ex) {
                    if (next == null) {
                        break;
                    }
                    throw ex;
                }
                if (line.client() != null) {
                    operations.put(line.id(), sent(line));
                } else {
                    operations.computeIfPresent(line.id(), (id, operation) -> ended(operation, line));
                }
                text = next;
            }
        }
        return new ArrayList<>(operations.values());
    }

    private static Operation sent(final HistoryLine line) {
        return new Operation(
                line.id(),
                line.client(),
                line.gateway(),
                line.account(),
                line.request(),
                line.ns(),
                Long.MAX_VALUE,
                line.sentAtMs(),
                Outcome.UNKNOWN,
                "in flight at the end",
                null);
    }

    private static Operation ended(final Operation operation, final HistoryLine line) {
        return new Operation(
                operation.id(),
                operation.client(),
                operation.gateway(),
                operation.account(),
                operation.request(),
                operation.invokedNs(),
                line.outcome() == Outcome.UNKNOWN ? Long.MAX_VALUE : line.ns(),
                operation.sentAtMs(),
                line.outcome(),
                line.code() == null ? "" : line.code(),
                line.answer());
    }
}
