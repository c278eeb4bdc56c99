package io.unidatum.exchange.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@Slow
class GatewayClientTest {
    @Test
    void shouldKeepReportingThroughAnOutageAndTryEveryAddress() throws Exception {
        final Vertx vertx = Vertx.vertx();
        try {
            final AtomicInteger requests = new AtomicInteger();
            final int port = vertx.createHttpServer()
                    .requestHandler(
                            request -> request.response().setStatusCode(503).end())
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            vertx.createHttpServer()
                    .requestHandler(request -> request.response()
                            .setStatusCode(requests.incrementAndGet() == 1 ? 503 : 200)
                            .end(requests.get() == 1 ? "" : "{\"leased\":true}"))
                    .listen(port, "127.0.0.2")
                    .await();
            final SenderContext ctx = new SenderContext();
            ctx.gatewayUrl = URI.create("http://localhost:" + port);
            // A real resolver's addresses carry the name, which must not be resolved again.
            ctx.resolver = host -> new InetAddress[] {
                InetAddress.getByAddress(host, new byte[] {127, 0, 0, 1}),
                InetAddress.getByAddress(host, new byte[] {127, 0, 0, 2})
            };

            final boolean isLeased = new GatewayClient(ctx, () -> false)
                    .report(JsonObject.of("webhook_id", 1, "lease", 1), new JsonObject());

            assertThat(isLeased).isTrue();
            assertThat(requests).hasValue(2);
        } finally {
            vertx.close().await();
        }
    }
}
