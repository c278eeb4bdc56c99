package io.unidatum.exchange.devnet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** A minimal HTTP client of the development node. */
final class NodeClient {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;

    NodeClient(final String url) {
        this.url = url;
    }

    Response get(final String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(url + path)).GET());
    }

    Response post(final JsonNode body) throws IOException, InterruptedException {
        return post("/transaction", body.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    Response post(final String path, final byte[] body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(url + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    /** Returns the index of the last block. The node reports the number of blocks instead. */
    int height() throws IOException, InterruptedException {
        return get("/status").json().path("chain_height").intValue() - 1;
    }

    String status(final String id) throws IOException, InterruptedException {
        return get("/transaction/" + id).json().path("status").asText();
    }

    private Response send(final HttpRequest.Builder request) throws IOException, InterruptedException {
        final var response = http.send(request.timeout(Duration.ofSeconds(30)).build(), BodyHandlers.ofString());
        return new Response(response.statusCode(), MAPPER.readTree(response.body()));
    }

    record Response(int status, JsonNode json) {}
}
