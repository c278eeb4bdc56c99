package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientContext;
import io.unidatum.exchange.client.CommandFailure;
import io.unidatum.exchange.client.CommandListener;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * A minimal substitute for the gateway. For each request it sends one command to the echo cluster and returns a
 * response of the same size as the exchange's. Exits when its standard input closes.
 */
public final class BareHandler {
    static final String PORT = "BENCH_HTTP_PORT";
    static final String CLUSTER_HOSTS = "BENCH_CLUSTER_HOSTS";
    static final String CLUSTER_PORT = "BENCH_CLUSTER_PORT";
    static final int CREATED = 201;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(8);
    private static final int RESPONSE_LENGTH = 440;

    private final MakerOrders orders = new MakerOrders();
    private final Buffer body = Buffer.buffer("{\"answer\":\"" + "x".repeat(RESPONSE_LENGTH - 13) + "\"}");
    private final ClusterClient client;

    private BareHandler(final ClusterClient client) {
        this.client = client;
    }

    public static void main(final String[] arguments) throws IOException {
        final Settings settings = Settings.ofEnvironment();
        final IdleStrategies idle = IdleStrategies.of(settings.word("IDLE_STRATEGY", IdleStrategies.ADAPTIVE.name()));
        final ClientDriverContext ctx = new ClientDriverContext();
        ctx.idle = idle;
        final ClientDriver driver = ClientDriver.launch(ctx);
        final ClusterClientContext clientContext = new ClusterClientContext();
        clientContext.members =
                MemberEndpoints.parse(settings.word(CLUSTER_HOSTS, ""), settings.count(CLUSTER_PORT, 1, 1));
        clientContext.key = Ed25519Key.generate();
        clientContext.driver = driver;
        final ClusterClient client = ClusterClient.launch(clientContext);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            client.close();
            driver.close();
        }));
        Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1))
                .createHttpServer()
                .requestHandler(new BareHandler(client)::handle)
                .listen(settings.count(PORT, 0, 1), "127.0.0.1");
        while (System.in.read() >= 0) {
            continue;
        }
        System.exit(0);
    }

    /** Runs on the single event loop thread. */
    private void handle(final HttpServerRequest request) {
        request.body().onSuccess(ignored -> {
            final HttpServerResponse response = request.response().putHeader("content-type", "application/json");
            final Context context = Vertx.currentContext();
            final int order = orders.next(1);
            final int offset = orders.offset(order);
            final PendingResponse pending = new PendingResponse(context, response);
            if (!client.submit(orders.buffer(), offset, orders.offset(order + 1) - offset, TIMEOUT_NS, pending)) {
                pending.onFailure(CommandFailure.BACK_PRESSURED);
            }
        });
    }

    private final class PendingResponse implements CommandListener {
        private final Context context;
        private final HttpServerResponse response;

        private PendingResponse(final Context context, final HttpServerResponse response) {
            this.context = context;
            this.response = response;
        }

        @Override
        public void onOutcome(final CommandOutcomeDecoder outcome) {
            context.runOnContext(ignored -> response.setStatusCode(CREATED).end(body));
        }

        @Override
        public void onFailure(final CommandFailure failure) {
            context.runOnContext(ignored -> response.setStatusCode(503).end());
        }
    }
}
