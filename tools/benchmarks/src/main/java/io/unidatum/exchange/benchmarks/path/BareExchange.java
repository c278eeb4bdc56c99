package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.LaunchedProcess;
import io.unidatum.exchange.benchmarks.cluster.BenchmarkNode;
import io.unidatum.exchange.benchmarks.cluster.NodeCluster;
import io.unidatum.exchange.driver.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;

/** The baseline for the exchange: a {@link BareHandler} in front of an echo cluster, in separate processes. */
final class BareExchange implements AutoCloseable {
    /** The number of journal bytes per order. */
    private static final int FRAME_LENGTH = 224;

    private static final long RETRY_MS = 50;

    private final int port = FreePorts.contiguous(1);
    private final NodeCluster cluster;
    private final LaunchedProcess handler;

    /** Starts the processes and waits until the handler serves requests. */
    BareExchange(final int members, final Path folder) throws IOException, InterruptedException {
        cluster = new NodeCluster(BenchmarkNode.ECHO, members, FRAME_LENGTH, folder, Map.of());
        final Map<String, String> settings = Map.of(
                BareHandler.PORT, Integer.toString(port),
                BareHandler.CLUSTER_PORT,
                        Integer.toString(cluster.members().get(0).firstPort()),
                BareHandler.CLUSTER_HOSTS, String.join(",", Collections.nCopies(members, "127.0.0.1")));
        handler = new LaunchedProcess("gateway", BareHandler.class, settings, folder.resolve("handler.txt"));
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        while (!isResponding(request)) {
            handler.check();
            Thread.sleep(RETRY_MS);
        }
    }

    /** Returns the handler's HTTP port. */
    int port() {
        return port;
    }

    @Override
    public void close() {
        handler.close();
        cluster.close();
    }

    private static boolean isResponding(final HttpRequest request) throws IOException, InterruptedException {
        try {
            return HttpClient.newHttpClient()
                            .send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    == BareHandler.CREATED;
        } catch (final ConnectException ex) {
            // The handler is not listening yet.
            return false;
        }
    }
}
