package io.unidatum.exchange.marketdata;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.market.RestingOrder;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.history.RandomHistory;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** Compares the publisher's books with the state machine's, over random histories that use all features. */
class BookHistoryTest implements JournalHandler, PublishedMarketListener {
    private static final int COMMANDS = 400;

    final List<JournalFrame> journal = new ArrayList<>();
    private final Map<Integer, Integer> eventsByTemplate = new HashMap<>();
    private PublishedMarkets markets = new PublishedMarkets(this);

    @Test
    @Slow
    void booksAreTheStateMachinesAfterEveryCommand() {
        Property.tries(30).check(seeds(), seed -> {
            final BookHistoryTest follower = new BookHistoryTest();
            final RandomHistory history = new RandomHistory(seed, EncodingVersions.LASTING_STOPS, follower.sink());
            follower.deliverFrom(0);
            for (int i = 0; i < COMMANDS; i++) {
                final int known = follower.journal.size();
                history.step();
                follower.deliverFrom(known);
                follower.assertSameBooks(history);
            }
        });
    }

    @Test
    void booksFromAnImageAreThoseOfTheWholeJournalInTwoHistories() {
        checkBooksFromAnImage(Property.tries(2));
    }

    @Test
    @Slow
    void booksFromAnImageInTheMiddleAreThoseOfTheWholeJournal() {
        checkBooksFromAnImage(Property.tries(20));
    }

    private static void checkBooksFromAnImage(final Property property) {
        property.check(seeds(), seed -> {
            final BookHistoryTest follower = new BookHistoryTest();
            final RandomHistory history = new RandomHistory(seed, EncodingVersions.LASTING_STOPS, follower.sink());
            history.run(new Random(seed).nextInt(COMMANDS));
            final ImageLoader loader = new ImageLoader(() -> new PublishedMarkets(follower));
            EngineMarkets.image(history.machine(), loader);
            follower.markets = loader.markets();
            follower.assertSameBooks(history);

            history.run(COMMANDS);
            follower.deliverFrom(0);

            follower.assertSameBooks(history);
        });
    }

    @Test
    void booksOfEncodingVersionOneAreReadAsEver() {
        Property.tries(5).check(seeds(), seed -> {
            final BookHistoryTest follower = new BookHistoryTest();
            final RandomHistory history = new RandomHistory(seed, 1, follower.sink());
            history.run(COMMANDS);
            follower.deliverFrom(0);
            follower.assertSameBooks(history);
        });
    }

    @Override
    public void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        eventsByTemplate.merge(templateId, 1, Integer::sum);
        markets.onEvent(sequence, time, templateId, buffer, offset, blockLength, version);
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        markets.onCommandEnd();
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        markets.onFrameEnd();
    }

    @Override
    public void onTrade(final PublishedMarket market, final LastTrade trade) {}

    @Override
    public boolean onBookChange(final PublishedMarket market) {
        return true;
    }

    private JournalSink sink() {
        return JournalFrame.copyingTo(journal::add);
    }

    void deliverFrom(final int first) {
        for (int i = first; i < journal.size(); i++) {
            journal.get(i).deliver(this);
        }
    }

    void assertSameBooks(final RandomHistory history) {
        final DisplayedBooks displayed = DisplayedBooks.of(history.machine());
        assertThat(markets.all()).hasSize(RandomHistory.INSTRUMENTS);
        for (final PublishedMarket market : markets.all()) {
            final DisplayedBooks.Book book = displayed.book(market.instrumentId());
            assertThat(MarketsPropertyTest.levels(market.bids())).containsExactlyEntriesOf(book.bids());
            assertThat(MarketsPropertyTest.levels(market.asks())).containsExactlyEntriesOf(book.asks());
            assertThat(ordersOf(market)).isEqualTo(book.orders());
            assertThat(market.status()).isEqualTo(book.status());
            assertThat(market.statusUntil()).isEqualTo(book.statusUntil());
            assertThat(market.sequence()).isEqualTo(book.sequence());
            assertThat(market.lastPrice()).isIn(0L, book.lastPrice());
        }
    }

    /** Returns a market's orders, and checks that their public ids are unique and ascend within each price level. */
    private static List<DisplayedBooks.Order> ordersOf(final PublishedMarket market) {
        final List<DisplayedBooks.Order> orders = new ArrayList<>();
        final Set<Long> ids = new HashSet<>();
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            RestingOrder ahead = new RestingOrder();
            for (RestingOrder order = market.orders(side).first(); order != null; order = order.behind()) {
                orders.add(new DisplayedBooks.Order(side, order.price(), order.displayed()));
                assertThat(ids.add(order.publicId())).isTrue();
                assertThat(ahead.price() != order.price() || ahead.publicId() < order.publicId())
                        .isTrue();
                ahead = order;
            }
        }
        return orders;
    }
}
