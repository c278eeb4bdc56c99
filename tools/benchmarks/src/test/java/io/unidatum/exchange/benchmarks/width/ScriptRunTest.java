package io.unidatum.exchange.benchmarks.width;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.driver.RestDriver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScriptRunTest {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final List<String> requests = new ArrayList<>();
    private HttpServer server;

    /** Answers each request with its body, and with the status that its path names. */
    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            final byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(
                    Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void shouldPassCapturedValuesToLaterSteps() throws InterruptedException {
        final ScriptRun run = run("""
                let post POST /201
                times 2
                rest.place   $post order=$fact  => order=(?<order>\\d+)
                rest.cancel  $post cancel=$order
                """);

        assertThat(requests).containsExactly("order=7", "cancel=7", "order=7", "cancel=7");
        assertThat(run.timings()).containsOnlyKeys("rest.place", "rest.cancel");
        assertThat(run.errors()).isEmpty();
    }

    @Test
    void shouldGiveNoFigureForAnythingButTheExpectedSuccess() throws InterruptedException {
        final ScriptRun run = run("""
                rest.refused  POST /503 {}
                rest.partial  POST /200 {"warning":"history is unavailable"}
                rest.entry    POST /200 {"results":[{"error":{}}]}
                rest.empty    POST /200 {"fills":[]}  => trade_id
                rest.good     POST /200 {}
                """);

        assertThat(run.errors()).containsOnlyKeys("rest.refused", "rest.partial", "rest.entry", "rest.empty");
        assertThat(run.timings()).containsOnlyKeys("rest.good");
    }

    private ScriptRun run(final String script) throws InterruptedException {
        final RestDriver rest = new RestDriver(
                RestDriver.newHttp1Client(Line.TIMEOUT),
                "127.0.0.1",
                server.getAddress().getPort(),
                Line.TIMEOUT);
        final ScriptRun run = new ScriptRun(
                Script.parse(script).get(0),
                name -> new RestLine(rest, request -> {
                    requests.add(request.text());
                    return request;
                }));
        run.run(Map.of("fact", "7"), HOUR_NS);

        return run;
    }
}
