package io.unidatum.exchange.apitests.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.awaitility.core.ConditionTimeoutException;

/** Interprets the manual's {@code curl} and {@code wscat} sessions, so that the tests need neither program. */
final class TranscriptConsole implements Transcript.Peer, AutoCloseable {
    private static final String WSCAT = "npx wscat -c ws://127.0.0.1:8765";
    private static final String HOST = "localhost:8000";
    private static final String RECEIVER = "http://localhost:3000/in";
    private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|\\S+");
    private static final Pattern SIGN = Pattern.compile("\\$\\(sign '([^']*)'\\)");
    private static final Pattern TOKEN = Pattern.compile("#choose-password=([\\w-]+)");

    private final EdgeGateway gateway;
    private final long apiKeyId;
    private final String receiverUrl;
    private final Runnable awaitReaders;
    private final List<JsonNode> unread = new ArrayList<>();
    private WsClient socket;
    private RestClient.Response response;
    private String cookie = "";
    private String token = "";

    TranscriptConsole(
            final EdgeGateway gateway, final long apiKeyId, final String receiverUrl, final Runnable awaitReaders) {
        this.gateway = gateway;
        this.apiKeyId = apiKeyId;
        this.receiverUrl = receiverUrl;
        this.awaitReaders = awaitReaders;
    }

    @Override
    public void send(final String request) {
        awaitReaders.run();
        response = null;
        if (request.startsWith("curl ")) {
            curl(expand(request.substring("curl ".length())));
        } else if (request.equals(WSCAT)) {
            close();
            socket = WsClient.connect(gateway.webSocketPort());
        } else {
            socket.send(request);
        }
    }

    @Override
    public String receive(final String shown) {
        if (response == null) {
            return nextMessage(shown);
        }
        final URI uri = response.http().uri();
        if (uri.getPath().startsWith("/api/v1/market/")) {
            awaitMarketData(uri.getRawPath() + "?" + Objects.toString(uri.getRawQuery(), ""), shown);
        }
        return body();
    }

    @Override
    public void close() {
        CloseHelper.close(socket);
        unread.clear();
    }

    private String expand(final String arguments) {
        return SIGN.matcher(arguments)
                .replaceAll(call -> {
                    final String text = call.group(1) + "&timestamp=" + System.currentTimeMillis();
                    return text + "&signature=" + SpotApiClient.signature(apiKeyId, text);
                })
                .replace("$KEY", Long.toString(apiKeyId))
                .replace("TOKEN", token)
                .replace(RECEIVER, receiverUrl);
    }

    private void curl(final String arguments) {
        final Iterator<String> words = WORD.matcher(arguments)
                .results()
                .map(word -> word.group().replaceAll("^['\"]|['\"]$", ""))
                .iterator();
        final Map<String, String> options = new HashMap<>();
        RestClient client = new RestClient(gateway.restPort());
        String path = null;
        while (words.hasNext()) {
            final String word = words.next();
            if (word.equals("-H")) {
                final String[] header = words.next().split(": ", 2);
                client = client.with(header[0], header[1]);
            } else if (word.matches("-[Xdbco]")) {
                options.put(word, words.next());
            } else if (!word.equals("-s")) {
                assertThat(word).startsWith(HOST + "/");
                path = word.substring(HOST.length());
            }
        }
        if (options.containsKey("-b")) {
            client = client.with("Cookie", cookie);
        }
        final String body = options.get("-d");
        if (body != null) {
            client = client.with("Content-Type", "application/x-www-form-urlencoded");
        }

        response = client.send(options.getOrDefault("-X", body == null ? "GET" : "POST"), path, body);

        if (options.containsKey("-o") || options.containsKey("-c")) {
            assertThat(response.status()).as("%s: %s", arguments, body()).isBetween(200, 299);
        }
        if (options.containsKey("-c")) {
            cookie = response.header("Set-Cookie").replaceFirst(";.*", "");
        }
        TOKEN.matcher(body()).results().forEach(link -> token = link.group(1));
        if (options.containsKey("-o")) {
            response = null;
        }
    }

    private String body() {
        return response.http().body().strip().replace(receiverUrl, RECEIVER);
    }

    /** Market data comes through the publisher, so it can lag behind the response to an order. */
    private void awaitMarketData(final String path, final String shown) {
        try {
            (Transcript.UPDATE ? await().atMost(Duration.ofSeconds(1)) : await())
                    .pollInSameThread()
                    .until(() -> {
                        response = new RestClient(gateway.restPort()).get(path);
                        return comparable(body()).equals(comparable(shown));
                    });
        } catch (final ConditionTimeoutException ex) {
            // The caller compares the last response, and reports the difference.
        }
    }

    /** Returns the next message of the shown kind. Responses and channels are not ordered relative to each other. */
    private String nextMessage(final String shown) {
        final List<JsonNode> kind;
        try {
            kind = kindOf(RestClient.JSON.readTree(shown));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        for (int i = 0; ; i++) {
            if (i == unread.size()) {
                unread.add(socket.next());
            }
            if (kindOf(unread.get(i)).equals(kind)
                    || unread.get(i).path("type").asText().equals("error")) {
                return unread.remove(i).toString();
            }
        }
    }

    private static List<JsonNode> kindOf(final JsonNode message) {
        return List.of(message.path("type"), message.path("snapshot"), message.path("event"));
    }
}
