package io.unidatum.exchange.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Short runs of {@code exchange drill years}. If one fails, the nodes' log stays in the temporary folder. */
@Slow
class YearsTest {
    private static final YearsDrill DRILL = new YearsDrill();

    @Test
    void shouldAgreeWithTheModelAndRepeatARunExactly(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder)
            throws Exception {
        final Map<String, Object> first = DRILL.run(3, 2, false, folder.resolve("first.log"));
        assertThat(first).doesNotContainKey("violation").containsEntry("days", 2L);
        assertThat((long) first.get("terms")).isGreaterThan(1);

        assertThat(DRILL.run(3, 2, false, folder.resolve("second.log"))).isEqualTo(first);
    }
}
