package io.unidatum.exchange.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "120 | 120",
                "Thu, 01 Jan 1970 00:02:00 GMT | 60",
                "Thu, 01 Jan 1970 00:00:00 GMT | 0",
                "-5 | 0",
                "soon | 0",
                " | 0"
            })
    void shouldReadSecondsAndDates(final String header, final long seconds) {
        assertThat(RetryAfter.seconds(header, Instant.ofEpochMilli(60_500))).isEqualTo(seconds);
    }
}
