package io.unidatum.exchange.drills.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.history.Kind;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RestLineTest {
    @Test
    void shouldDistinguishCertainOutcomesFromDoubtfulOnes() {
        assertThat(result(
                        201,
                        "{\"order_id\":\"17\",\"status\":\"new\",\"filled_quantity\":\"0\","
                                + "\"remaining_quantity\":\"5\",\"sequence\":9}"))
                .isEqualTo(AttemptResult.Result.ACCEPTED);
        assertThat(result(503, "{}")).isEqualTo(AttemptResult.Result.REFUSED);
        assertThat(result(422, "{}")).isEqualTo(AttemptResult.Result.REJECTED);
        assertThat(result(504, "{}")).isEqualTo(AttemptResult.Result.IN_DOUBT);
        assertThat(result(500, "{}")).isEqualTo(AttemptResult.Result.IN_DOUBT);
    }

    private static AttemptResult.Result result(final int status, final String body) {
        return RestLine.reply(Kind.NEW, status, body.getBytes(StandardCharsets.US_ASCII))
                .result();
    }
}
