package io.unidatum.exchange.gateway.protocol.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.unidatum.exchange.gateway.protocol.socket.TestChannels;
import io.vertx.core.Future;
import io.vertx.core.http.ServerWebSocket;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a slow client misses no account events, and that its queue stays bounded. */
class AccountQueueTest {
    private static final String MEGABYTE = "x".repeat(1 << 20);

    private final List<String> sent = new ArrayList<>();
    private boolean full;
    private final WebSocketConnection connection = new WebSocketConnection(
            "1", "127.0.0.1", socket(), TestChannels.register(new EmbeddedChannel()), null, null);
    private final AccountQueue queue = connection.account();

    @Test
    void shouldSendAllInOrderOnceAClientReadsOn() {
        queue.open();
        queue.take(message(7, "before the snapshot"));
        queue.take(message(8, "behind it"));
        full = true;
        queue.begin(List.of(text("snapshot"), text("more of it"), text("subscribed")), 7, null);
        queue.take(message(9, "last"));
        assertThat(sent).isEmpty();

        full = false;
        connection.onWritable();
        assertThat(sent).containsExactly("snapshot", "more of it", "subscribed", "behind it", "last");
        assertThat(queue.size()).isZero();
    }

    @Test
    void shouldDropASlowConsumerButNotBecauseOfItsSnapshot() {
        queue.open();
        full = true;
        queue.begin(Collections.nCopies(10, text(MEGABYTE)), 7, null);
        for (int i = 0; i < 4; i++) {
            queue.take(message(8, MEGABYTE));
        }
        assertThat(sent).isEmpty();
        queue.take(message(8, "one too many"));
        assertThat(sent).containsExactly("SLOW_CONSUMER");
        assertThat(queue.size()).isZero();
    }

    private ServerWebSocket socket() {
        final Class<?>[] types = {ServerWebSocket.class};
        return (ServerWebSocket) Proxy.newProxyInstance(getClass().getClassLoader(), types, (proxy, method, values) -> {
            switch (method.getName()) {
                case "writeTextMessage", "close" -> sent.add(values[values.length - 1].toString());
                case "writeQueueFull" -> {
                    return full;
                }
                default -> {
                    return false;
                }
            }
            return Future.succeededFuture();
        });
    }

    private static AccountText text(final String json) {
        return new AccountText.Written(json);
    }

    private static AccountBatch message(final long sequence, final String json) {
        return AccountBatch.of(List.of(new AccountStreams.Message(1, sequence, List.of(text(json)))))
                .get(0);
    }
}
