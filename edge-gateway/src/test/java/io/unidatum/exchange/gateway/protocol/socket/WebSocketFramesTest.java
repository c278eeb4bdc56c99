package io.unidatum.exchange.gateway.protocol.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebSocketFramesTest {
    private static final int MAX = WebSocketFrames.MAX_PAYLOAD;

    @ParameterizedTest
    @ValueSource(ints = {0, 125, 126, MAX, MAX + 1, 2 * MAX, 5 * MAX + 126})
    void shouldBeReadByNettyAsOneMessage(final int length) {
        final byte[] payload = new byte[length];
        new Random(length).nextBytes(payload);
        final EmbeddedChannel client = new EmbeddedChannel(
                new WebSocket13FrameDecoder(false, false, MAX), new WebSocketFrameAggregator(10 * MAX));

        client.writeInbound(Unpooled.wrappedBuffer(WebSocketFrames.binary(payload), WebSocketFrames.text("é")));

        final BinaryWebSocketFrame binary = client.readInbound();
        final TextWebSocketFrame text = client.readInbound();
        assertThat(ByteBufUtil.getBytes(binary.content())).isEqualTo(payload);
        assertThat(text.text()).isEqualTo("é");
        binary.release();
        text.release();
        assertThat(client.finish()).isFalse();
    }
}
