package io.unidatum.exchange.gateway.protocol.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccountBatchTest {
    private final List<String> serialised = new ArrayList<>();

    @Test
    void shouldEncodeEachMessageOnceAndAsAFrameOfItsOwn() {
        final AccountBatch batch = batch(message(8, "first"), message(9, "second"));

        assertThat(new String(batch.frames(), StandardCharsets.ISO_8859_1))
                .isEqualTo("\u0081\u0005first\u0081\u0006second");
        assertThat(batch.frames()).isSameAs(batch.frames());
        assertThat(serialised).containsExactly("first", "second");
    }

    @Test
    void shouldDivideABurstWithoutLosingOrReorderingMessages() {
        final List<AccountStreams.Message> burst = LongStream.rangeClosed(1, 2 * AccountBatch.MAX_MESSAGES + 1)
                .mapToObj(sequence -> message(sequence, "event"))
                .toList();

        final List<AccountBatch> batches = AccountBatch.of(burst);

        assertThat(batches)
                .extracting(batch -> batch.messages().size())
                .containsExactly(AccountBatch.MAX_MESSAGES, AccountBatch.MAX_MESSAGES, 1);
        assertThat(batches).flatExtracting(AccountBatch::messages).isEqualTo(burst);
    }

    @Test
    void shouldNotBeSentWholeWithADuplicateAGapOrALargeSnapshot() {
        assertThat(batch(message(8, "a"), message(8, "b")).follows(7)).isTrue();
        assertThat(batch(message(7, "duplicate"), message(8, "b")).follows(7)).isFalse();
        assertThat(batch(message(8, "a"), message(9)).follows(7)).isFalse();
        assertThat(batch(message(8, "snapshot", "more of it")).follows(7)).isFalse();
    }

    private static AccountBatch batch(final AccountStreams.Message... messages) {
        return AccountBatch.of(List.of(messages)).get(0);
    }

    private AccountStreams.Message message(final long sequence, final String... texts) {
        return new AccountStreams.Message(
                1, sequence, Stream.of(texts).map(this::text).toList());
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

            @Override
            public int rows() {
                return 1;
            }
        };
    }
}
