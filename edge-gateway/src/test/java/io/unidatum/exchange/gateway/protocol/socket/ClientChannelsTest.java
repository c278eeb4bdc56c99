package io.unidatum.exchange.gateway.protocol.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.settings.ConnectionLimits;
import io.unidatum.exchange.runtime.Metrics;
import io.vertx.core.Promise;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClientChannelsTest {
    private final Metrics metrics = new Metrics("test");
    private final ConnectionLimits limits = new ConnectionLimits();
    private ClientChannels channels;

    @BeforeEach
    void create() {
        limits.bufferBytes = 100_000;
        limits.maxWebSocketsPerAccount = 1;
        channels = new ClientChannels(limits, account -> account / 10, metrics);
    }

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void shouldCloseTheLargestBacklogRatherThanTheLastWriter() {
        final EmbeddedChannel slow = channel();
        final EmbeddedChannel quick = channel();
        final Promise<Void> unread = Promise.promise();
        final Promise<Void> read = Promise.promise();

        channels.register(slow).track(unread.future(), 90_000);
        channels.register(quick).track(read.future(), 20_000);
        slow.runPendingTasks();
        quick.runPendingTasks();

        assertThat(slow.isOpen()).isFalse();
        assertThat(quick.isOpen()).isTrue();
        unread.fail("closed");
        read.complete();
        assertThat(metrics.scrape()).contains("exchange_gateway_buffered_bytes{component=\"test\"} 0.0");
    }

    @Test
    void shouldCountAnIpv6NetworkAsOneAddress() {
        final SocketQuota quota = channels.quota("test", 10, 1);

        assertThat(Stream.of("2001:db8::1", "2001:db8:0:1::1", "::ffff:192.0.2.1", "::ffff:192.0.2.2"))
                .allSatisfy(address -> assertThat(channels.register(channel()).tryEnter(quota, address))
                        .isNull());
        assertThat(channels.register(channel()).tryEnter(quota, "2001:db8::2").status())
                .isEqualTo(429);
    }

    @Test
    void shouldLimitAFirmAcrossItsAccountsUntilASocketCloses() {
        final EmbeddedChannel first = channel();
        channels.register(first).webSocket().addAccount(11);
        channels.register(channel()).webSocket().addAccount(12);
        channels.register(channel()).webSocket().addAccount(13);
        final WebSocketQuota.Share fourth = channels.register(channel()).webSocket();

        assertThatThrownBy(() -> fourth.addAccount(14)).isInstanceOf(ApiException.class);
        first.close();
        assertThatCode(() -> fourth.addAccount(14)).doesNotThrowAnyException();
    }

    private static EmbeddedChannel channel() {
        return new EmbeddedChannel(new ChannelOutboundHandlerAdapter());
    }
}
