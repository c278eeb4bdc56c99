package io.unidatum.exchange.drills.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the judge with two subscribers that receive scripted messages for one book. */
class FeedJudgeTest {
    private static final String SNAPSHOT = "{\"snapshot\":true,\"sequence\":%d,\"bids\":[],\"asks\":[]}";
    private static final String UPDATE =
            "{\"snapshot\":false,\"previous_sequence\":%d,\"sequence\":%d,\"bids\":[],\"asks\":[]}";

    private final ReceivedUpdates first = new ReceivedUpdates("the first");
    private final ReceivedUpdates second = new ReceivedUpdates("the second");
    private final FeedJudge judge = new FeedJudge(List.of(first, second), Duration.ZERO);
    private final Verdict verdict = new Verdict();

    private static void snapshot(final ReceivedUpdates book, final long sequence) {
        book.take(SNAPSHOT.formatted(sequence));
    }

    private static void update(final ReceivedUpdates book, final long previous, final long sequence) {
        book.take(UPDATE.formatted(previous, sequence));
    }

    @Test
    void shouldPassWhenAllSubscribersReceiveAllUpdates() {
        for (final ReceivedUpdates book : List.of(first, second)) {
            snapshot(book, 5);
            update(book, 5, 7);
            book.cutOff();
            snapshot(book, 8);
            update(book, 8, 9);
        }

        judge.judge(9, verdict);

        assertThat(verdict.problems()).isEmpty();
    }

    @Test
    void shouldFindAFeedThatStoppedThoughItsConnectionIsThere() {
        snapshot(first, 5);
        update(first, 5, 9);
        snapshot(second, 5);
        update(second, 5, 7);

        judge.judge(9, verdict);

        assertThat(verdict.problems()).containsExactly("the second received the book up to 7, it is at 9");
    }

    @Test
    void shouldFindAFeedThatSentNothingAfterAFault() {
        snapshot(first, 5);
        update(first, 5, 7);
        snapshot(second, 5);
        update(second, 5, 7);

        assertThatThrownBy(() -> judge.awaitUpdates("a kill"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("the first is sent updates after a kill");
        update(first, 7, 8);
        snapshot(second, 8);
        judge.judge(8, verdict);

        assertThat(verdict.problems()).containsExactly("the second was sent no update after the last fault");
    }

    @Test
    void shouldFindASubscriberWithoutABook() {
        snapshot(first, 5);
        update(first, 5, 6);
        snapshot(second, 5);
        update(second, 5, 6);
        second.cutOff();

        judge.judge(6, verdict);

        assertThat(verdict.problems()).containsExactly("the second received the book up to -1, it is at 6");
    }

    @Test
    void shouldFindMissedAndDuplicatedUpdates() {
        snapshot(first, 5);
        update(first, 6, 7);
        snapshot(second, 5);
        update(second, 5, 7);
        update(second, 5, 7);

        judge.judge(7, verdict);

        assertThat(verdict.problems())
                .containsExactly(
                        "the first: an update follows 6, the last one ended at 5",
                        "the second: an update follows 5, the last one ended at 7");
    }
}
