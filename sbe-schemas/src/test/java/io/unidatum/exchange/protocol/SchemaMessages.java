package io.unidatum.exchange.protocol;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The messages that a schema defines. */
final class SchemaMessages {
    private static final Pattern MESSAGE = Pattern.compile("<sbe:message name=\"(\\w+)\" id=\"(\\d+)\"");

    private SchemaMessages() {}

    /** Returns a schema's message names, keyed and sorted by template id. */
    static Map<Integer, String> of(final String schema) throws IOException {
        final Map<Integer, String> messages = new TreeMap<>();
        MESSAGE.matcher(Files.readString(Path.of("src/main/resources/sbe").resolve(schema)))
                .results()
                .forEach(message -> messages.put(Integer.parseInt(message.group(2)), message.group(1)));
        return messages;
    }
}
