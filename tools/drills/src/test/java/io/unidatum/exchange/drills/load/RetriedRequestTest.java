package io.unidatum.exchange.drills.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.unidatum.exchange.driver.RestResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RetriedRequestTest {
    private static final int MEMORY_S = 25;
    private static final int LIMIT_S = 60;

    private int nowS;
    private int executions;
    private int executedS;

    @Test
    void shouldExecuteARequestOnceHoweverLongTheOutage() {
        for (int outageS = 1; outageS < LIMIT_S - 1; outageS++) {
            assertThat(executionsAfter(outageS, true))
                    .as("the response was lost, %d s", outageS)
                    .isOne();
            assertThat(executionsAfter(outageS, false))
                    .as("the request was lost, %d s", outageS)
                    .isOne();
        }
    }

    private int executionsAfter(final int outageS, final boolean doesFirstAttemptArrive) {
        nowS = 0;
        executions = 0;
        final RetriedRequest request = new RetriedRequest(
                () -> {
                    if (nowS >= outageS || nowS == 0 && doesFirstAttemptArrive) {
                        execute();
                    }
                    return respond(outageS);
                },
                () -> respond(outageS),
                list -> executions > 0,
                () -> TimeUnit.SECONDS.toNanos(nowS));
        while (!request.advance()) {
            assertThat(++nowS).isLessThan(LIMIT_S);
        }
        return executions;
    }

    private void execute() {
        if (executions == 0 || nowS - executedS > MEMORY_S) {
            executions++;
            executedS = nowS;
        }
    }

    private RestResponse respond(final int outageS) {
        if (nowS < outageS) {
            throw new UncheckedIOException(new IOException("connection reset"));
        }
        return new RestResponse(200, JsonNodeFactory.instance.objectNode(), 0);
    }
}
