package io.unidatum.exchange.drills.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DamagedTermTest {
    @ParameterizedTest
    @CsvSource({"0, 4", "3, 7", "5, 13"})
    void shouldRaiseTheLastTermByFlippingOneBit(final long term, final long raised, @TempDir final Path folder)
            throws IOException {
        try (RecordingLog log = new RecordingLog(folder.toFile(), true)) {
            for (long each = 0; each <= term; each++) {
                log.appendTerm(0, each, each * 1_024, 1);
            }
            log.appendSnapshot(1, term, term * 1_024, term * 1_024 + 512, 2, 0);
        }
        final Path file = folder.resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        final BigInteger before = new BigInteger(1, Files.readAllBytes(file));

        DamagedTerm.raiseLastTerm(file);

        assertThat(new BigInteger(1, Files.readAllBytes(file)).xor(before).bitCount())
                .isOne();
        try (RecordingLog log = new RecordingLog(folder.toFile(), false)) {
            assertThat(log.findLastTerm().leadershipTermId).isEqualTo(raised);
        }
    }
}
