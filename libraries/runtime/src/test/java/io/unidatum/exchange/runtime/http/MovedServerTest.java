package io.unidatum.exchange.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.runtime.http.BoundedVertxClient.Response;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a server that keeps its name but changes its address, as a restarted pod does. */
@Timeout(120)
class MovedServerTest {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final int port = vertx.createHttpServer()
            .requestHandler(
                    request -> request.response().end(request.localAddress().hostAddress()))
            .listen(0)
            .await()
            .actualPort();
    private final BoundedVertxClient client = new BoundedVertxClient(
            vertx, new HttpClientOptions(), new PoolOptions(), 100, new HostLookups(this::resolve));
    private final CompletableFuture<String> slowAddress = new CompletableFuture<>();
    private final AtomicInteger slowLookups = new AtomicInteger();
    private volatile String address = "127.0.0.1";

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void shouldFollowTheNameWhileCallsGoOn() {
        assertThat(call("ledger").await().body()).hasToString("127.0.0.1");

        address = null;
        assertThatThrownBy(call("ledger")::await)
                .isInstanceOf(NotSentException.class)
                .hasCauseInstanceOf(UnknownHostException.class);

        address = "127.0.0.2";
        assertThat(call("ledger").await().body()).hasToString("127.0.0.2");
    }

    @Test
    void shouldServeOtherNamesWhileALookupHangs() {
        final List<Future<Response>> waiting = List.of(call("slow"), call("slow"));

        assertThat(call("ledger").await().body()).hasToString("127.0.0.1");

        slowAddress.complete("127.0.0.2");
        assertThat(waiting).allSatisfy(call -> assertThat(call.await().body()).hasToString("127.0.0.2"));
        assertThat(slowLookups).hasValue(1);
    }

    private Future<Response> call(final String host) {
        return client.get("http://" + host + ":" + port, Duration.ofMinutes(1));
    }

    private InetAddress resolve(final String host) throws UnknownHostException {
        if (host.equals("slow")) {
            slowLookups.incrementAndGet();
            return InetAddress.getByName(slowAddress.join());
        }
        if (address == null) {
            throw new UnknownHostException(host);
        }
        return InetAddress.getByName(address);
    }
}
