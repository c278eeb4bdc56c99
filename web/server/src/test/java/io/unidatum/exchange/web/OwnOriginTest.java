package io.unidatum.exchange.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.net.HostAndPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which origins may make requests with a user's session. */
class OwnOriginTest {
    @ParameterizedTest
    @CsvSource({
        "http://localhost:8000, localhost, 8000, true",
        "http://127.0.0.1:8000, 127.0.0.1, 8000, true",
        "http://[::1]:8000, [::1], 8000, true",
        "http://desk.lan:8000, desk.lan, 8000, true",
        "http://localhost:3000, localhost, 8000, false",
        "http://evil.example:8000, localhost, 8000, false",
        "null, localhost, 8000, false",
        // With DNS rebinding, an attacker can point this name at a local gateway.
        "http://evil.example:8000, evil.example, 8000, false",
    })
    void shouldTrustOnlyOwnPagesOfLocalNamesInDevelopmentMode(
            final String origin, final String host, final int port, final boolean isOwn) {
        assertThat(new OwnOrigin(true).isOwn(origin, HostAndPort.create(host, port)))
                .isEqualTo(isOwn);
    }

    @Test
    void shouldTrustTheExchangesNameWhereRequestsAreSigned() {
        final OwnOrigin own = new OwnOrigin(false);

        assertThat(own.isOwn("https://exchange.example", HostAndPort.create("exchange.example", -1)))
                .isTrue();
        assertThat(own.isOwn("https://evil.example", HostAndPort.create("exchange.example", -1)))
                .isFalse();
        assertThat(own.isOwn("https://exchange.example", null)).isFalse();
    }
}
