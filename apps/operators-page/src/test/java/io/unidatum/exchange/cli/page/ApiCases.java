package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** The exchange and the steps that the cases of {@link PageApiTest} share. */
abstract class ApiCases {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    static PageExchange exchange;
    static RestDriver rest;
    static Path dataDir;

    static String inviteOnHost(final String... arguments) throws IOException {
        return exchange.inviteOnHost(dataDir, arguments).replaceFirst(".*#invitation=", "");
    }

    /** A logged-in operator's session cookie. */
    record Operator(String cookie) {
        static Operator enrol(final String name, final OperatorRole... roles) throws IOException, InterruptedException {
            return accept(exchange.invite(name, roles));
        }

        static Operator accept(final String token) throws IOException, InterruptedException {
            final String body = "{\"token\": \"%s\", \"password\": \"correct horse battery\", \"code\": \"%s\"}"
                    .formatted(token, OneTimeCodes.codeAt(exchange.secretOf(token), Instant.now()));
            final HttpResponse<String> response = rest.callRaw(request("POST", "invitation/accept", body));
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return new Operator(
                    response.headers().firstValue("Set-Cookie").orElseThrow().replaceAll(";.*", ""));
        }

        JsonNode get(final String path) {
            final RestResponse response = send("GET", path, null);
            assertThat(response.status()).as(response.body().toString()).isEqualTo(200);
            return response.body();
        }

        RestResponse post(final String path, final String body) {
            return send("POST", path, body);
        }

        /** Requests an action, whose values are JSON fields in single quotes. */
        RestResponse perform(final String action, final String values) {
            final String wish = "{'action': '" + action + "', 'values': {" + values + "}, 'reason': 'asked'}";
            return post("actions/perform", wish.replace('\'', '"'));
        }

        RestResponse approve(final String id) {
            return post("actions/approve", "{\"id\": " + id + "}");
        }

        String roles() {
            return get("session").get("roles").toString().replace("\"", "");
        }

        RestResponse send(final String method, final String path, final String body) {
            return rest.call(request(method, path, body).with("Cookie", cookie));
        }

        static RestRequest request(final String method, final String path, final String body) {
            return RestRequest.of(method, "/api/" + path, body).with("X-Operators-Page", "1");
        }
    }
}
