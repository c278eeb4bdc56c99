package io.unidatum.exchange.gateway.protocol.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a reconnecting client gets either all the messages it missed or none. */
class RecentMessagesTest {
    private final RecentMessages recent = new RecentMessages(40);

    @Test
    void shouldReturnAllMessagesFromASequenceOrNone() {
        recent.begin(message(1, 100));
        recent.begin(message(2, 100));
        recent.add(message(1, 101));
        recent.add(message(1, 102));

        assertThat(sequences(1, 101)).containsExactly(101L, 102L);
        assertThat(sequences(1, 100)).as("with the snapshot").containsExactly(100L, 101L, 102L);
        assertThat(recent.from(1, 99)).isNull();
        assertThat(recent.from(3, 100)).isNull();

        // Each message has ten characters, so the fifth evicts the first.
        recent.add(message(2, 103));
        assertThat(recent.from(1, 100)).isNull();
        assertThat(sequences(1, 101)).containsExactly(101L, 102L);
        assertThat(sequences(2, 100)).containsExactly(100L, 103L);
    }

    @Test
    void shouldStartOverForAnEvictedAccount() {
        recent.begin(message(1, 100));
        recent.forget(1);
        recent.add(message(1, 101));
        recent.begin(message(1, 102));

        assertThat(recent.from(1, 101)).isNull();
        assertThat(sequences(1, 102)).containsExactly(102L);
    }

    @Test
    void shouldLetABusyAccountMakeRoomForQuietOnes() {
        recent.begin(message(1, 100));
        recent.begin(message(2, 100));
        for (int sequence = 101; sequence < 200; sequence++) {
            recent.add(message(2, sequence));
        }
        assertThat(sequences(1, 100)).containsExactly(100L);
        assertThat(sequences(2, 199)).containsExactly(199L);
        assertThat(recent.from(2, 101)).isNull();
    }

    @Test
    void shouldKeepTheRestOfALaterSnapshotOnceAndOnlyForClientsThatResumeFromIt() {
        final AccountText rest = new AccountText.Written("rest");
        final AccountStreams.Message later =
                new AccountStreams.Message(1, 105, List.of(new AccountText.Written("first"), rest));
        recent.begin(message(1, 100));
        recent.add(message(1, 101));
        recent.begin(later);
        recent.begin(later);

        assertThat(recent.from(1, 105)).containsExactly(new AccountStreams.Message(1, 105, List.of(rest)));
        assertThat(sequences(1, 101)).containsExactly(101L);
    }

    private List<Long> sequences(final long account, final long sequence) {
        return recent.from(account, sequence).stream()
                .map(AccountStreams.Message::sequence)
                .toList();
    }

    private static AccountStreams.Message message(final long account, final long sequence) {
        return new AccountStreams.Message(account, sequence, List.of(new AccountText.Written("0123456789")));
    }
}
