package io.unidatum.exchange.book;

import static io.unidatum.exchange.book.BookSide.BUY;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Call auction tests that every order book implementation must pass. */
abstract class AuctionContract extends OrderBookFixture {
    @Test
    void shouldTradeAtOnePriceInAnAuction() {
        book.collect();
        buy(1, 103, 4);
        book.submit(terms.limit(2, BUY, 102, 6).display(1));
        buy(3, 100, 5);
        sell(4, 99, 3);
        sell(5, 101, 5);
        sell(6, 104, 2);
        events.take();
        book.submit(terms.limit(7, BUY, 104, 1).timeInForce(TimeInForce.IOC));
        book.uncross(102);
        buy(8, 101, 1);

        assertEvents(
                "rejected 7 COLLECTING",
                "uncrossed 8 @ 102 surplus 2",
                "auctionTraded 1/4 3 @ 102 leaves 1/0",
                "auctionTraded 1/5 1 @ 102 leaves 0/4",
                "auctionTraded 2/5 4 @ 102 leaves 2/0",
                "refilled 2 1",
                "accepted 8 BUY 1 @ 101",
                "rested 8 1 @ 101");
        assertBook(List.of("2 2 @ 102 shows 1", "8 1 @ 101", "3 5 @ 100"), List.of("6 2 @ 104"));
    }

    @Test
    void shouldBreakTiesOfAnAuctionBySurplusThenReferenceThenTheLowerPrice() {
        book.collect();
        buy(1, 110, 5);
        sell(2, 100, 5);
        events.take();
        book.uncross(109);
        assertEvents("uncrossed 5 @ 110 surplus 0", "auctionTraded 1/2 5 @ 110 leaves 0/0");

        buy(3, 1, 1);
        book.collect();
        buy(4, 110, 5);
        sell(5, 100, 5);
        events.take();
        book.uncross(0);
        assertEvents("uncrossed 5 @ 100 surplus 0", "auctionTraded 4/5 5 @ 100 leaves 0/0");

        book.collect();
        buy(6, 110, 5);
        buy(7, 105, 2);
        sell(8, 100, 5);
        events.take();
        book.uncross(100);
        assertEvents("uncrossed 5 @ 110 surplus 0", "auctionTraded 6/8 5 @ 110 leaves 0/0");
    }

    @Test
    void shouldRefillAnIcebergInAnAuctionOnceItsDisplayedPartIsUsedUp() {
        book.collect();
        book.submit(terms.limit(1, BUY, 100, 9).display(3));
        buy(2, 100, 2);
        sell(3, 100, 2);
        sell(4, 100, 4);
        sell(5, 100, 1);
        events.take();
        book.uncross(100);

        assertEvents(
                "uncrossed 7 @ 100 surplus 4",
                "auctionTraded 1/3 2 @ 100 leaves 7/0",
                "auctionTraded 1/4 4 @ 100 leaves 3/0",
                "refilled 1 3",
                "auctionTraded 2/5 1 @ 100 leaves 1/0");
        assertBook(List.of("2 1 @ 100", "1 3 @ 100"), List.of());
    }

    @Test
    void shouldEndAnAuctionInWhichNothingCrosses() {
        book.collect();
        buy(1, 100, 5);
        sell(2, 101, 5);
        events.take();
        book.uncross(100);
        sell(3, 100, 5);

        assertEvents("uncrossed 0 @ 0 surplus 0", "accepted 3 SELL 5 @ 100", "traded 1/3 5 @ 100 leaves 0/0");
    }
}
