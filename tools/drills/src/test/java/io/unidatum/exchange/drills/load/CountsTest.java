package io.unidatum.exchange.drills.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CountsTest {
    private final Counts counts = new Counts();

    @Test
    void shouldReportOnlyTheErrorsSinceTheyWereCleared() {
        complete(AttemptResult.Result.REFUSED, "503 NO_LEADER");
        counts.clearErrors();
        complete(AttemptResult.Result.REFUSED, "503 NO_LEADER");
        complete(AttemptResult.Result.REJECTED, "409 ORDER_CLOSED");
        counts.retried("504 IN_DOUBT");
        complete(AttemptResult.Result.IN_DOUBT, "504 IN_DOUBT");

        assertThat(counts.errors())
                .containsExactly(
                        "1 requests had to be sent again after 504 IN_DOUBT",
                        "1 requests have no certain answer",
                        "1 requests were refused with 503 NO_LEADER");
        assertThat(counts.refusals()).containsEntry("503 NO_LEADER", 2);
    }

    private void complete(final AttemptResult.Result result, final String code) {
        counts.sent();
        counts.completed(AttemptResult.without(result, code), result == AttemptResult.Result.IN_DOUBT);
    }
}
