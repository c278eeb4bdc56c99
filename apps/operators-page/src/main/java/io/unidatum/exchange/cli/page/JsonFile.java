package io.unidatum.exchange.cli.page;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.SecretFile;
import java.nio.file.Path;
import java.util.Optional;

/** Persists a value as JSON in a file that only its owner can read. */
record JsonFile<T>(Path file, Class<T> type) {
    private static final String NAME = "the operators' page";
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Returns the stored value, or empty if the file does not exist. */
    Optional<T> read() {
        return SecretFile.read(file, NAME).map(text -> {
            try {
                return MAPPER.readValue(text, type);
            } catch (final JsonProcessingException ex) {
                throw new UserError(NAME + ": the file " + file + " is damaged: " + ex.getOriginalMessage());
            }
        });
    }

    void write(final T value) {
        try {
            SecretFile.write(file, NAME, MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value));
        } catch (final JsonProcessingException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
