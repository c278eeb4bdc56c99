package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Checks that subscribers received every book update. This also detects a gateway that silently stops sending. */
final class FeedJudge {
    private final List<ReceivedUpdates> books;
    private final Duration timeout;

    /** Creates a check that waits up to {@code timeout} for an update to arrive. */
    FeedJudge(final List<ReceivedUpdates> books, final Duration timeout) {
        this.books = List.copyOf(books);
        this.timeout = timeout;
    }

    /**
     * Waits until every subscriber receives a new update. The load must be running.
     *
     * @throws IllegalStateException on timeout; the message names the subscriber.
     */
    void awaitUpdates(final String after) {
        books.forEach(ReceivedUpdates::resetUpdateCount);
        for (final ReceivedUpdates book : books) {
            Await.until(book.subscriber() + " is sent updates after " + after, timeout, () -> book.laterUpdates() > 0);
        }
    }

    /** Checks that every subscriber reaches sequence {@code last} without gaps. The load must have stopped. */
    void judge(final long last, final Verdict verdict) {
        final List<String> wrong = new ArrayList<>();
        for (final ReceivedUpdates book : books) {
            try {
                Await.until("it comes to " + last, timeout, () -> book.sequence() >= last);
            } catch (final IllegalStateException ex) {
                wrong.add(book.subscriber() + " received the book up to " + book.sequence() + ", it is at " + last);
            }
            if (book.laterUpdates() == 0) {
                wrong.add(book.subscriber() + " was sent no update after the last fault");
            }
            wrong.addAll(book.wrong());
        }
        verdict.check(
                "WebSocket subscribers received every book update up to " + last + ", and nothing twice ("
                        + books.stream().map(ReceivedUpdates::toString).collect(Collectors.joining("; ")) + ")",
                wrong);
    }
}
