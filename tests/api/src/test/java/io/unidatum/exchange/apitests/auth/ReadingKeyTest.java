package io.unidatum.exchange.apitests.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.io.IOException;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that every protocol rejects writes from a read-only key with its own error code. */
class ReadingKeyTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(19);

    private static final String ORDER =
            "{\"symbol\":\"DEC19/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":1}";
    private static final String[][] CHANGES = {
        {"POST", "/api/v1/orders", ORDER},
        {"POST", "/api/v1/orders/test", ORDER},
        {"POST", "/api/v1/orders/batch", "{\"orders\":[" + ORDER + "]}"},
        {"PUT", "/api/v1/orders/1", "{\"price\":2}"},
        {"DELETE", "/api/v1/orders/1", null},
        {"DELETE", "/api/v1/orders?all=true", null},
        {"PUT", "/api/v1/quotes/DEC19-USD", "{\"bids\":[[1,1]],\"asks\":[]}"},
        {"DELETE", "/api/v1/quotes/DEC19-USD", null},
        {"POST", "/api/v1/account/cancel-all-after", "{\"timeout_ms\":0}"},
        {"POST", "/api/v1/account/kill-switch", "{}"},
        {"DELETE", "/api/v1/account/withdrawals/1", null},
        {
            "POST",
            "/api/v1/account/withdrawals",
            "{\"asset\":\"USD\",\"amount\":1,\"address\":\"DEC4dc74d361ff245706ca27106e0e28e8ef3da2dbd\"}"
        }
    };

    @Test
    void shouldBeRefusedTradingInEveryProtocol() throws IOException {
        final long key = SANDBOX.exchange().createApiKey(19011, false, true);
        final EdgeGateway gateway = SANDBOX.sharedGateway();
        final RestClient rest = SANDBOX.rest();
        for (final String[] change : CHANGES) {
            final Response refused = rest.signed(key, change[0], change[1], change[2], null);
            assertThat(refused.status()).as(change[0] + " " + change[1]).isEqualTo(403);
            assertThat(refused.code()).isEqualTo("NOT_PERMITTED");
            assertThat(refused.json().at("/error/message").asText())
                    .isEqualTo("this API key cannot " + (change[1].contains("withdrawals") ? "withdraw" : "trade")
                            + ": use one that can");
            if (change[2] != null) {
                assertThat(rest.signed(key, change[0], change[1], "{\"wrong\":", null)
                                .code())
                        .as("malformed " + change[0] + " " + change[1])
                        .isEqualTo("NOT_PERMITTED");
            }
        }

        final SpotApiClient other = new SpotApiClient(gateway.restPort(), key);
        for (final Response refused : new Response[] {
            other.send("POST", "order", SpotApiClient.limit("DEC19USD", "BUY", "1", "1", "")),
            other.send("DELETE", "openOrders", "symbol=DEC19USD")
        }) {
            assertThat(SpotApiClient.code(refused)).isEqualTo(-2015);
            assertThat(refused.text("msg")).isEqualTo("this API key does not have the permission for this");
        }

        try (RawBinaryClient client = new RawBinaryClient(gateway.binaryPort())) {
            final byte[] secret = new ApiSecrets(Exchange.MASTER_SECRET).secretOf(key, 1);
            assertThat(client.write(client.logon(key, secret, 0)).next().templateId())
                    .isEqualTo(LogonAcceptedDecoder.TEMPLATE_ID);
            final UnsafeBuffer cancel = BinaryTrader.cancel(1);
            assertThat(client.write(RawBinaryClient.framed(cancel, cancel.capacity()))
                            .reject())
                    .isEqualTo(RejectCode.TRADE_NOT_PERMITTED);
        }
    }
}
