package io.unidatum.exchange.gateway.protocol.people;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.gateway.api.Json;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class AccountsClientTest {
    @Test
    void shouldAvoidAnInstanceThatFailsItsHealthCheckThoughItsConnectionIsOpen() throws IOException {
        final Vertx vertx = Vertx.vertx();
        final AtomicBoolean isFirstUp = new AtomicBoolean(true);
        try (CutLine first = new CutLine(serve(vertx, "first"))) {
            final AccountsClient client = new AccountsClient(
                    vertx,
                    List.of("127.0.0.1:" + first.port(), "127.0.0.1:" + serve(vertx, "second")),
                    instance -> instance == 1 || isFirstUp.get(),
                    () -> false);
            assertThat(client.call(Json.object()).await().path("body").asText()).isEqualTo("first");

            first.silence();
            isFirstUp.set(false);

            assertThat(client.call(Json.object()).await().path("body").asText()).isEqualTo("second");
        } finally {
            vertx.close().await();
        }
    }

    private static int serve(final Vertx vertx, final String name) {
        return vertx.createHttpServer()
                .requestHandler(request -> request.response().end("{\"status\":200,\"body\":\"" + name + "\"}"))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }
}
