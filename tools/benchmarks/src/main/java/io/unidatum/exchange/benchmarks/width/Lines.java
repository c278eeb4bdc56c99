package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.drills.exchange.Ports;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestDriver;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;

/** Connects to the interfaces that begin the names of the steps. Every connection uses the same API key. */
record Lines(RunningExchange exchange, HttpClient http, ApiKey key) implements ScriptRun.Connector {
    @Override
    public Line open(final String name) throws IOException, InterruptedException {
        final Ports ports = exchange.ports();
        final String webSocket = "ws://" + exchange.host() + ":" + ports.webSocket(0);

        return switch (name) {
            case "rest" -> RestLine.signed(rest(), key);
            case "spot" -> RestLine.spot(rest(), key);
            case "people" -> new BrowserLine(rest());
            case "ws" -> new NativeSocketLine(http, URI.create(webSocket), key);
            case "spotws" -> SocketLine.spot(http, URI.create(webSocket + "/ws-api/v3"), key);
            case "fix" -> FixLine.logOn(exchange.host(), ports.fix(0), key);
            case "fixdata" -> FixLine.logOn(exchange.host(), ports.fix(0) + 1, key);
            case "binary" -> new BinaryLine(ports.binary(0), key);
            case "sdk" -> new SdkLine(exchange.restUrl(0), key);
            default -> throw new IllegalArgumentException("there is no interface " + name);
        };
    }

    private RestDriver rest() {
        return new RestDriver(http, exchange.host(), exchange.ports().rest(0), Line.TIMEOUT);
    }
}
