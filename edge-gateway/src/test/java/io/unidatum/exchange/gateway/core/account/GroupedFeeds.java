package io.unidatum.exchange.gateway.core.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.history.GroupedHistory;
import io.unidatum.exchange.history.RandomHistory;
import io.unidatum.exchange.protocol.ReservedAccounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Checks that a listener's output does not depend on whether commands have frames of their own. */
public final class GroupedFeeds {
    /** The accounts that trade. */
    public static final List<Long> ACCOUNTS = List.of(
            RandomHistory.FIRST_ACCOUNT,
            RandomHistory.FIRST_ACCOUNT + 1,
            RandomHistory.FIRST_ACCOUNT + 2,
            RandomHistory.FIRST_ACCOUNT + 3,
            ReservedAccounts.FIRST_SUB_ACCOUNT);

    private GroupedFeeds() {}

    /**
     * Feeds the same random commands to two listeners, singly and in groups.
     *
     * @param subscribe subscribes a listener that adds its output to the list.
     * @return the output.
     */
    public static <T> List<T> assertSameOutput(final long seed, final BiConsumer<AccountFeed, List<T>> subscribe) {
        final ExchangeView single = new ExchangeView();
        final ExchangeView grouped = new ExchangeView();
        final GroupedHistory history = new GroupedHistory(seed, into(single), into(grouped));
        final List<T> expected = listen(single, subscribe);
        final List<T> actual = listen(grouped, subscribe);

        history.run(30);

        assertThat(actual).hasSizeGreaterThan(100).isEqualTo(expected);
        return actual;
    }

    private static <T> List<T> listen(final ExchangeView view, final BiConsumer<AccountFeed, List<T>> subscribe) {
        final AccountFeed feed = new AccountFeed();
        final List<T> output = new ArrayList<>();
        subscribe.accept(feed, output);
        feed.onLoaded(view);
        view.listener(feed);
        return output;
    }

    private static JournalSink into(final ExchangeView view) {
        final FrameReader frame = new FrameReader();
        return (buffer, offset, length, first, count, hash, position) -> {
            frame.wrap(buffer, offset, length).deliver(0, view);
            view.onFrameEnd(frame.lastSequence(), position, hash);
        };
    }
}
