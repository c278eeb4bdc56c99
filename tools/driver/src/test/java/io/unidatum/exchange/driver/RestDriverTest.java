package io.unidatum.exchange.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RestDriverTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EchoServer server = new EchoServer();
    private final RestDriver rest =
            new RestDriver(RestDriver.newHttp1Client(TIMEOUT), EchoServer.HOST, server.port(), TIMEOUT);

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void shouldSendMethodPathHeadersAndBodyUnchanged() {
        final RestResponse response =
                rest.call(RestRequest.of("PUT", "/echo?a=1", "{broken").as(1001));

        assertThat(response.text("request")).isEqualTo("PUT /echo?a=1 {broken");
        assertThat(response.text("account")).isEqualTo("1001");
        assertThat(response.text("version")).isEqualTo("HTTP_1_1");
    }

    @Test
    void shouldReturnARefusalWithoutRetrying() {
        final RestResponse response = rest.send(RestRequest.get("/busy", 0)).join();

        assertThat(response.isTransient()).isTrue();
        assertThat(response.retryAfterSeconds()).isEqualTo(2);
        assertThat(response.errorCode()).isEmpty();
        assertThat(server.paths()).containsExactly("/busy");
    }

    @Test
    void shouldReturnOtherContentOnlyAsARawResponse() throws IOException, InterruptedException {
        final RestRequest page = RestRequest.get("/page", 0);

        assertThat(rest.callRaw(page).body()).isEqualTo("<html>");
        assertThat(rest.sendRaw(page).join().statusCode()).isEqualTo(200);
        assertThatThrownBy(() -> rest.call(page))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessage("not JSON: <html>");
    }

    @Test
    void shouldNotRepeatAWriteWhoseResponseIsLost() {
        assertThatThrownBy(() -> rest.call(RestRequest.of("POST", "/closed", "{}")))
                .isInstanceOf(UncheckedIOException.class);
        assertThat(server.paths()).containsExactly("/closed");
    }
}
