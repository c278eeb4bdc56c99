package io.unidatum.exchange.cli.operator.admin.markets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import org.junit.jupiter.api.Test;

/** Tests the parsing of times and statuses in operators' commands. */
class OperatorWordsTest {
    @Test
    void shouldReadAndWriteTimes() {
        assertThat(Durations.parse("0")).isZero();
        for (final String text : new String[] {"500ms", "30s", "5m", "1h", "2d"}) {
            assertThat(Durations.format(Durations.parse(text))).isEqualTo(text);
        }
        assertThat(Durations.format(0)).isEqualTo("0");
        assertThat(Durations.format(1)).isEqualTo("1ns");
        for (final String text : new String[] {"", "5", "-1s", "1.5s", "1w", "10000000000s", "106752d", "213504d"}) {
            assertThatThrownBy(() -> Durations.parse(text)).isInstanceOf(UserError.class);
        }
    }

    @Test
    void shouldReadAndWriteStatuses() {
        for (final InstrumentStatus status : InstrumentStatus.values()) {
            if (status != InstrumentStatus.NULL_VAL && status != InstrumentStatus.SBE_UNKNOWN) {
                assertThat(StatusActions.parseStatus(StatusActions.describe(status)))
                        .isEqualTo(status);
            }
        }
        assertThatThrownBy(() -> StatusActions.parseStatus("closed")).isInstanceOf(UserError.class);
    }
}
