package io.unidatum.exchange.cli.base;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class JsonLogEncoderTest {
    private final JsonLogEncoder encoder = new JsonLogEncoder();

    @Test
    void shouldLogNamedValuesAsFields() throws IOException {
        final JsonNode line =
                encode("event=request_failed request_id=5f0c6e1d advice=\"ask, then wait\" level=9", null);

        assertThat(line.path("time").asText()).isEqualTo("2026-12-18T02:00:00.123Z");
        assertThat(line.path("level").asText()).isEqualTo("ERROR");
        assertThat(line.path("event").asText()).isEqualTo("request_failed");
        assertThat(line.path("request_id").asText()).isEqualTo("5f0c6e1d");
        assertThat(line.path("advice").asText()).isEqualTo("ask, then wait");
        assertThat(line.path("message").asText()).startsWith("event=request_failed request_id=5f0c6e1d");
        assertThat(line.has("exception")).isFalse();
    }

    @Test
    void shouldKeepAnExceptionOnTheSameLine() throws IOException {
        final JsonNode line = encode("an\nawkward \"message\"", new IllegalStateException("why"));

        assertThat(line.path("message").asText()).isEqualTo("an\nawkward \"message\"");
        assertThat(line.path("exception").asText()).contains("IllegalStateException: why", "JsonLogEncoderTest");
    }

    private JsonNode encode(final String message, final Throwable thrown) throws IOException {
        encoder.start();
        final LoggingEvent event = new LoggingEvent(
                "test", new LoggerContext().getLogger("exchange"), Level.ERROR, message, thrown, new Object[0]);
        event.setInstant(Instant.parse("2026-12-18T02:00:00.123Z"));
        final String text = new String(encoder.encode(event), StandardCharsets.UTF_8);
        assertThat(text.indexOf('\n')).isEqualTo(text.length() - 1);
        return new ObjectMapper().readTree(text);
    }
}
