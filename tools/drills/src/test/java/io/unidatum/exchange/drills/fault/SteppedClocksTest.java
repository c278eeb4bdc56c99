package io.unidatum.exchange.drills.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Tool.CC)
@Slow
class SteppedClocksTest {
    private static final String NODE = "node-1";
    private static final long TOLERANCE_S = 60;

    @TempDir
    private Path folder;

    @Test
    void shouldSetTheClockOfOneProcessOnly() throws IOException {
        final SteppedClocks clocks = SteppedClocks.create(folder);

        assertThat(aheadSeconds(clocks)).isBetween(-TOLERANCE_S, TOLERANCE_S);
        clocks.set(NODE, Duration.ofHours(1));
        assertThat(aheadSeconds(clocks)).isBetween(3_600 - TOLERANCE_S, 3_600 + TOLERANCE_S);
        clocks.set(NODE, Duration.ofHours(-1));
        assertThat(aheadSeconds(clocks)).isBetween(-3_600 - TOLERANCE_S, -3_600 + TOLERANCE_S);
    }

    private static long aheadSeconds(final SteppedClocks clocks) throws IOException {
        final ProcessBuilder date = new ProcessBuilder("date", "+%s");
        date.environment().putAll(clocks.settings(NODE));
        final byte[] response = date.start().getInputStream().readAllBytes();
        return Long.parseLong(new String(response, StandardCharsets.UTF_8).strip())
                - System.currentTimeMillis() / 1_000;
    }
}
