package io.unidatum.exchange.gateway.protocol.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedJsonTest {
    private final List<String> serialised = new ArrayList<>();

    @Test
    void shouldSerialiseEachTextOnceForAllItsSubscribers() {
        final AccountText first = text("first");
        final AccountText second = text("second");

        assertThat(Stream.of(first, first, second, second).map(new SharedJson()::of))
                .containsExactly("first", "first", "second", "second");
        assertThat(serialised).containsExactly("first", "second");
    }

    private AccountText text(final String json) {
        return new AccountText() {
            @Override
            public String json() {
                serialised.add(json);
                return json;
            }

            @Override
            public int size() {
                return json.length();
            }
        };
    }
}
