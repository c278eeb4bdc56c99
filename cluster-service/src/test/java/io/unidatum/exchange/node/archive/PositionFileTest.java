package io.unidatum.exchange.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PositionFileTest {
    private static final long EXECUTED = (1L << 45) + 4_128;
    private static final long REPORTED = EXECUTED + 960;

    @TempDir
    Path folder;

    @BeforeEach
    void create() throws IOException {
        final PositionFile positions = PositionFile.create(folder);
        positions.onReported(REPORTED);
        positions.onExecuted(EXECUTED);
    }

    @Test
    void shouldRefuseToTruncateWhatAnEarlierRunHasExecuted() throws IOException {
        final PositionFile positions = PositionFile.open(folder).orElseThrow();
        positions.onExecuted(96);

        assertThatThrownBy(() -> positions.beforeTruncation(EXECUTED - 32))
                .isInstanceOf(AgentTerminationException.class)
                .hasCauseInstanceOf(ExecutedHistoryException.class);
        assertThat(positions.minLogEnd()).isEqualTo(REPORTED);
    }

    @Test
    void shouldExpectAShorterLogAfterATruncation() throws IOException {
        PositionFile.open(folder).orElseThrow().beforeTruncation(EXECUTED);

        assertThat(PositionFile.open(folder).orElseThrow().minLogEnd()).isEqualTo(EXECUTED);
    }

    @Test
    void shouldFindEveryFlippedBitThatChangesAPosition() throws IOException {
        final Path file = folder.resolve(PositionFile.NAME);
        final byte[] intact = Files.readAllBytes(file);
        for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
            final byte[] flipped = intact.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            Files.write(file, flipped, StandardOpenOption.WRITE);

            PositionFile.open(folder).ifPresent(positions -> assertThat(positions)
                    .returns(EXECUTED, PositionFile::executed)
                    .returns(REPORTED, PositionFile::minLogEnd)
                    .returns(false, PositionFile::hasDiverged));
        }
    }
}
