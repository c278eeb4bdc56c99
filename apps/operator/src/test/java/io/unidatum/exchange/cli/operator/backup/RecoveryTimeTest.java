package io.unidatum.exchange.cli.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryTimeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-11-23T14:05:00Z",
                "2026-11-23 14:05:00.000000+00",
                "2026-11-23 14:05:00.000 UTC",
                "2026-11-23 15:05+01",
                "2026-11-23T19:35:00+0530",
                "2026-11-23 09:05:00 -05:00"
            })
    void shouldReadTimesAsOtherProgramsPrintThem(final String text) {
        assertThat(RecoveryTime.parse(text)).isEqualTo("2026-11-23T14:05:00Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "14:05", "2026-11-23", "2026-11-23 14:05", "2026-11-23 14:05 CST", "2026-11-31 14:05Z"})
    void shouldRefuseAnAmbiguousOrImpossibleTime(final String text) {
        assertThatThrownBy(() -> RecoveryTime.parse(text))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("offset");
    }
}
