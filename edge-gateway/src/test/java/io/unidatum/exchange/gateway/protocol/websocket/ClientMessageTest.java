package io.unidatum.exchange.gateway.protocol.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.market.Channel;
import io.unidatum.exchange.testing.Slow;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ClientMessageTest {
    private static final String SUBSCRIBE =
            "{\"type\":\"subscribe\",\"channel\":\"orderbook\",\"symbol\":\"DEC/USD\",\"depth\":20,\"id\":\"1\"}";

    @Test
    void shouldReadASubscriptionInEachSpelling() {
        final ClientMessage one = parse(SUBSCRIBE);
        assertThat(one.kind()).isEqualTo(ClientMessage.Kind.SUBSCRIBE);
        assertThat(one.channels()).containsExactly(Channel.ORDERBOOK);
        assertThat(one.symbols()).containsExactly("DEC/USD");
        assertThat(one.depth()).isEqualTo(20);
        assertThat(one.id()).isEqualTo(TextNode.valueOf("1"));

        final ClientMessage many = parse("{\"action\":\"SUBSCRIBE\",\"channels\":[\"trades\",\"ticker\"],"
                + "\"symbols\":[\"DEC/USD\",\"BTC/USD\",\"DEC/USD\"]}");
        assertThat(many.channels()).containsExactly(Channel.TRADES, Channel.TICKER);
        assertThat(many.symbols()).containsExactly("DEC/USD", "BTC/USD");
        assertThat(many.depth()).isEqualTo(20);
    }

    @Test
    void shouldReadTheCancelOnDisconnectOptions() {
        final ClientMessage message =
                parse("{\"type\":\"auth\",\"cancel_on_disconnect\":true,\"connection_id\":\"4711\",\"grace_ms\":0}");
        assertThat(message.cancelOnDisconnect()).isEqualTo(new ClientMessage.CancelOnDisconnect(4711, 0));
        assertThat(parse("{\"type\":\"auth\",\"cancel_on_disconnect\":true}").cancelOnDisconnect())
                .isEqualTo(new ClientMessage.CancelOnDisconnect(0, 5_000));
        assertThat(parse("{\"type\":\"auth\",\"cancel_on_disconnect\":false}").cancelOnDisconnect())
                .isNull();
        for (final String wrong : new String[] {
            "\"cancel_on_disconnect\":1",
            "\"connection_id\":\"4711\"",
            "\"cancel_on_disconnect\":false,\"grace_ms\":1",
            "\"cancel_on_disconnect\":true,\"connection_id\":\"0\"",
            "\"cancel_on_disconnect\":true,\"connection_id\":\"-1\"",
            "\"cancel_on_disconnect\":true,\"connection_id\":\"9223372036854775808\"",
            "\"cancel_on_disconnect\":true,\"connection_id\":\"mine\"",
            "\"cancel_on_disconnect\":true,\"grace_ms\":-1",
            "\"cancel_on_disconnect\":true,\"grace_ms\":300001",
            "\"cancel_on_disconnect\":true,\"grace_ms\":\"5\""
        }) {
            assertThatThrownBy(() -> parse("{\"type\":\"auth\"," + wrong + "}"))
                    .as(wrong)
                    .hasMessageContaining("INVALID_FIELD");
        }
    }

    @Test
    void shouldNameFieldsThatTheMessageTypeDoesNotHave() {
        for (final String wrong : new String[] {
            "{\"type\":\"subscribe\",\"channel\":\"ticker\",\"symbol\":\"DEC/USD\",\"dept\":5}",
            "{\"type\":\"subscribe\",\"channel\":\"account\",\"api_key\":\"1\",\"dept\":5}",
            "{\"type\":\"auth\",\"cancel_on_disconect\":true}",
            "{\"type\":\"logout\",\"connection_id\":\"1\"}",
            "{\"type\":\"ping\",\"symbol\":\"DEC/USD\"}"
        }) {
            assertThatThrownBy(() -> parse(wrong)).as(wrong).hasMessageContaining("UNKNOWN_FIELD");
        }
        assertThatThrownBy(() -> parse("{\"type\":\"subscribe\",\"action\":\"unsubscribe\",\"channel\":\"account\"}"))
                .hasMessageContaining("INVALID_FIELD");
        // A client may echo the server's heartbeat.
        assertThat(parse("{\"type\":\"heartbeat\",\"time\":\"2026-01-31T12:00:00.123456Z\"}")
                        .kind())
                .isEqualTo(ClientMessage.Kind.HEARTBEAT);
    }

    @Test
    @Slow
    void shouldAnswerAnyInputWithAMessageOrAStableCode() {
        final Random random = new Random(8_765);
        final String alphabet = "{}[]\":,.0123456789eE-truefalsn \\/";
        int messages = 0;
        for (int i = 0; i < 15_000; i++) {
            final StringBuilder text = new StringBuilder(SUBSCRIBE);
            for (int edits = 1 + random.nextInt(4); edits > 0; edits--) {
                final int at = random.nextInt(text.length());
                switch (random.nextInt(3)) {
                    case 0 -> text.deleteCharAt(at);
                    case 1 -> text.insert(at, alphabet.charAt(random.nextInt(alphabet.length())));
                    default -> text.setCharAt(at, alphabet.charAt(random.nextInt(alphabet.length())));
                }
            }
            try {
                assertThat(parse(text.toString()).depth()).isBetween(1, ClientMessage.MAX_DEPTH);
                messages++;
            } catch (final ApiException ex) {
                assertThat(ex.error().code()).matches("[A-Z_]+");
            }
        }
        assertThat(messages).isPositive();
    }

    private static ClientMessage parse(final String text) {
        return ClientMessage.of(Json.parseObject(text.getBytes(StandardCharsets.UTF_8)));
    }
}
