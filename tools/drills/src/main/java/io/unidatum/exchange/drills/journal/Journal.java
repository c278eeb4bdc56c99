package io.unidatum.exchange.drills.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A journal, starting at its first event.
 *
 * @param chainHash the chain hash of the whole journal in hex, or empty if unknown.
 */
public record Journal(List<JournaledCommand> commands, String chainHash) {
    /** Reads the output of {@code exchange journal dump}, which has one line per event and one after each frame. */
    public static Journal read(final Path file) throws IOException {
        final ObjectReader json = new ObjectMapper().readerFor(JsonNode.class);
        final List<JournaledCommand> commands = new ArrayList<>();
        final List<JournalEvent> events = new ArrayList<>();
        String chainHash = "";
        long last = 0;
        try (BufferedReader in = Files.newBufferedReader(file)) {
            for (String text = in.readLine(); text != null; text = in.readLine()) {
                final JsonNode line = json.readValue(text);
                if (line.has("frame")) {
                    chainHash = line.path("chainHash").asText();
                } else {
                    events.add(EventLines.parse(line));
                }
                if (line.path("lastOfCommand").asBoolean()) {
                    commands.add(JournaledCommand.of(events));
                    if (last != 0
                            && events.get(0).sequence() != last + 1
                            && !line.path("afterGap").asBoolean()) {
                        throw new IOException(file + " has a gap after sequence " + last);
                    }
                    last = events.get(events.size() - 1).sequence();
                    events.clear();
                }
            }
        }
        return new Journal(commands, chainHash);
    }

    /** The sequence of the first event; 0 if there is none. */
    public long firstSequence() {
        return commands.isEmpty() ? 0 : commands.get(0).firstSequence();
    }

    /** The sequence of the last event; 0 if there is none. */
    public long lastSequence() {
        return commands.isEmpty() ? 0 : commands.get(commands.size() - 1).lastSequence();
    }

    /** The events of one type, in the journal's order. */
    public <T extends JournalEvent> List<T> events(final Class<T> type) {
        return commands.stream()
                .flatMap(command -> command.events().stream())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }
}
