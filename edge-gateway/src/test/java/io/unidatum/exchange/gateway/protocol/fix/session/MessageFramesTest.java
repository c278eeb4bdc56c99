package io.unidatum.exchange.gateway.protocol.fix.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageFramesTest {
    private static final String ONE = "8=FIX.4.4|9=5|35=0|10=163|";
    private static final String OTHER = "8=FIX.4.4|9=11|35=1|112=x|10=000|";

    private final MessageFrames frames = new MessageFrames();
    private final List<String> messages = new ArrayList<>();

    private boolean take(final String text) {
        return frames.onBytes(
                Buffer.buffer(text.replace('|', '\u0001')), message -> messages.add(message.replace('\u0001', '|')));
    }

    @Test
    void shouldFindMessagesHoweverTheyAreCut() {
        final String all = ONE + OTHER + ONE;
        for (int i = 0; i < all.length(); i++) {
            assertThat(take(all.substring(i, i + 1))).isTrue();
        }
        assertThat(take(all)).isTrue();
        assertThat(messages).containsExactly(ONE, OTHER, ONE, ONE, OTHER, ONE);
    }

    @Test
    void shouldSkipGarbledMessages() {
        assertThat(take("noise" + ONE)).isTrue();
        assertThat(take("8=FIX.4.4|9=4|35=0|10=163|" + OTHER)).isTrue();
        assertThat(take("8=FIX.4.4|9=x|35=0|10=163|" + ONE)).isTrue();
        assertThat(messages).containsExactly(ONE, OTHER, ONE);
    }

    @Test
    void shouldGiveUpOnInputThatIsNotFix() {
        assertThat(take("GET / HTTP/1.1\r\n".repeat(2_000))).isFalse();
        assertThat(messages).isEmpty();
    }
}
