package io.unidatum.exchange.backend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import io.unidatum.exchange.runtime.Hmac;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Sends a back end's signed requests, and holds every exchange to {@code docs/back-end.yaml}. Thread safe. */
record BackEndClient(int port, String secret) {
    static final ApiDescription DESCRIPTION = new ApiDescription("docs/back-end.yaml");

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** A response. Its summary is the status, followed by any error code. */
    record Reply(int status, JsonNode body) {
        String summary() {
            return (status + " " + body.at("/error/code").asText()).strip();
        }

        String text(final String field) {
            assertThat(status).as(body.toString()).isEqualTo(200);
            return body.path(field).asText();
        }
    }

    Reply call(final String method, final String resource) throws IOException, InterruptedException {
        return call(method, resource, "");
    }

    Reply call(final String method, final String resource, final String body) throws IOException, InterruptedException {
        final String uri = Operation.ROOT + resource;
        final String time = Long.toString(System.currentTimeMillis());
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + uri))
                .timeout(Duration.ofMinutes(3))
                .header("X-Timestamp", time)
                .header("X-Signature", Hmac.sign(secret, String.join("\n", time, method, uri, body)))
                .method(method, BodyPublishers.ofString(body))
                .build();
        final HttpResponse<String> response = HTTP.send(request, BodyHandlers.ofString());
        final Reply reply = new Reply(response.statusCode(), MAPPER.readTree(response.body()));
        for (final Operation operation : Operation.values()) {
            if (operation.match(method, uri.split("\\?")[0]).isPresent()) {
                assertDescribed(method, operation.route().split(" ")[1], body, reply);
            }
        }
        return reply;
    }

    private static void assertDescribed(final String method, final String path, final String body, final Reply reply)
            throws IOException {
        assertThat(DESCRIPTION.differences(method, path, reply.status(), reply.body()))
                .isEmpty();
        if (reply.status() == 200 && !body.isEmpty()) {
            assertThat(DESCRIPTION.differencesOfRequest(method, path, MAPPER.readTree(body)))
                    .isEmpty();
        }
    }
}
