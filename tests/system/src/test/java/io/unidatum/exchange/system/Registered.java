package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.runtime.Unchecked;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A customer who has signed up, and uses the session's cookie as the trading page does. */
final class Registered {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String PEOPLE = "/api/v1/people";
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final RunningExchange exchange;
    private final String email;
    private String account;
    private String cookie;

    Registered(final RunningExchange exchange, final String email, final String password) {
        this.exchange = exchange;
        this.email = email;
        choosePassword(password);
    }

    /** Follows the link that the development exchange shows instead of sending it, which also begins a session. */
    void choosePassword(final String password) {
        final String message = send(request("POST", "", Map.of("email", email, "reset", account != null)))
                .text("message");
        final String token = message.replaceFirst("(?s).*choose-password=([\\w-]+).*", "$1");
        final RestResponse chosen = send(request("PUT", "/password", Map.of("token", token, "password", password)));
        assertThat(chosen.isOk()).as(chosen.error()).isTrue();
        account = chosen.text("account");
        await().atMost(TIMEOUT).until(this::isLoggedIn);
    }

    boolean isLoggedIn() {
        return call("GET", "/profile", null).isOk();
    }

    /** Keeps the earlier session, because a later restore loses the one that this log-in begins. */
    boolean acceptsPassword(final String password) {
        final String earlier = cookie;
        final RestResponse login = send(request("POST", "/session", Map.of("email", email, "password", password)));
        cookie = earlier;
        return login.isOk();
    }

    ApiKey createKey() {
        final RestResponse key =
                call("POST", "/keys", Map.of("label", "bot", "trade", true, "withdraw", true, "days", "30"));
        assertThat(key.isOk()).as(key.error()).isTrue();
        return new ApiKey(key.text("api_key"), key.text("secret"));
    }

    void revoke(final ApiKey key) {
        assertThat(call("DELETE", "/keys/" + key.id(), null).isOk()).isTrue();
    }

    private RestResponse call(final String method, final String path, final Map<String, Object> body) {
        return send(
                request(method, path, body).with("X-Session-Account", account).with("Cookie", cookie));
    }

    private static RestRequest request(final String method, final String path, final Map<String, Object> body) {
        return RestRequest.of(
                        method,
                        PEOPLE + path,
                        body == null ? null : MAPPER.valueToTree(body).toString())
                .withJsonType();
    }

    private RestResponse send(final RestRequest request) {
        final RestDriver rest = new RestDriver(
                exchange.http(), exchange.host(), exchange.ports().rest(0), TIMEOUT);
        final HttpResponse<String> response = Unchecked.get(() -> rest.callRaw(request));
        final List<String> cookies = response.headers().allValues("Set-Cookie");
        if (response.statusCode() == 200 && !cookies.isEmpty()) {
            cookie = cookies.stream().map(set -> set.replaceFirst(";.*", "")).collect(Collectors.joining("; "));
        }
        return new RestResponse(response.statusCode(), Unchecked.get(() -> MAPPER.readTree(response.body())), 0);
    }
}
