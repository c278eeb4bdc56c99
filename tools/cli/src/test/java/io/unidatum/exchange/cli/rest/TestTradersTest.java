package io.unidatum.exchange.cli.rest;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.driver.EventLoops;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.VertxRestDriver;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TestTradersTest {
    @Test
    void shouldGiveUpWhenCancelsKeepFailing() {
        final Vertx vertx = EventLoops.newVertx();
        final int port = vertx.createHttpServer()
                .requestHandler(TestTradersTest::respondWithoutLeader)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        try (VertxRestDriver rest = VertxRestDriver.pooled("127.0.0.1", port, 1, UserError::new)) {
            assertThatThrownBy(() -> TestTraders.cancelAll(rest, new long[] {1001}, null, Duration.ZERO))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("1001 still has open orders");
        } finally {
            EventLoops.close(vertx);
        }
    }

    private static void respondWithoutLeader(final HttpServerRequest request) {
        if (request.method() == HttpMethod.GET) {
            request.response().end("{\"orders\":[{\"order_id\":\"1\"}]}");
        } else {
            request.response().setStatusCode(RestResponse.UNAVAILABLE).end();
        }
    }
}
