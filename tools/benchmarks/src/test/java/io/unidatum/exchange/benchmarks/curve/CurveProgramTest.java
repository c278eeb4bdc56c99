package io.unidatum.exchange.benchmarks.curve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.benchmarks.Settings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CurveProgramTest {
    @Test
    void shouldSortLoadsAndRefuseInvalidOnes() {
        assertThat(loads("200, 50,50")).containsExactly(50, 200);
        for (final String invalid : List.of("0", "half", "1000", ",")) {
            assertThatThrownBy(() -> loads(invalid)).hasMessageStartingWith("LOADS must be percentages");
        }
    }

    private static List<Integer> loads(final String value) {
        return CurveProgram.loads(new Settings(Map.of("LOADS", value)));
    }
}
