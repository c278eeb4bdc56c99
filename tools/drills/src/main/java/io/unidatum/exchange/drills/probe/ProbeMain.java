package io.unidatum.exchange.drills.probe;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;

/** Runs the probe, and executes the commands that {@code deploy/probe} posts to a loopback port. */
public final class ProbeMain {
    /** The load ends by itself if the test that started it has died. */
    private static final Duration MAX_LIFETIME = Duration.ofHours(2);

    private static final int OK = 200;
    private static final int FAILED = 500;

    private ProbeMain() {}

    public static void main(final String[] arguments) {
        try {
            final ProbeOptions options = ProbeOptions.parse(arguments);
            final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
            final Probe probe = new Probe(new Clients(vertx, options));
            probe.start();

            final HttpServer control = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
            control.createContext("/", request -> serve(probe, request));
            control.start();
            Files.writeString(
                    options.portFile, Integer.toString(control.getAddress().getPort()));
            Thread.sleep(MAX_LIFETIME.toMillis());
        } catch (final Throwable ex) {
            ex.printStackTrace();
        }
        System.exit(1);
    }

    private static void serve(final Probe probe, final HttpExchange request) throws IOException {
        final String command = new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        System.out.println(LocalTime.now() + " " + command);
        try {
            respond(request, OK, execute(probe, List.of(command.split(" "))));
        } catch (final Exception ex) {
            respond(request, FAILED, ex + "\n");
        }
    }

    private static String execute(final Probe probe, final List<String> words) throws Exception {
        return switch (words.get(0)) {
            case "begin" -> {
                probe.begin(words.get(1));
                yield "";
            }
            case "end" -> probe.end(words.subList(1, words.size()));
            case "finish" -> probe.finish();
            default -> throw new IllegalArgumentException("unknown command " + words.get(0));
        };
    }

    private static void respond(final HttpExchange request, final int status, final String text) throws IOException {
        try (request) {
            request.sendResponseHeaders(status, 0);
            request.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
