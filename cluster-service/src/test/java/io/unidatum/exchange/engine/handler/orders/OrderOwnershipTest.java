package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stop;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that an order belongs to the connection that last placed, quoted or amended it. */
class OrderOwnershipTest {
    private static final long NONE = 0;
    private static final long OLD = 7;
    private static final long NEW = 8;

    private MarketFixture market = MarketFixture.newest();

    @BeforeEach
    void connect() {
        accept(send(OLD, c -> c.setConnection(1, 0, ConnectionState.OPEN)));
        accept(send(NEW, c -> c.setConnection(1, 0, ConnectionState.OPEN)));
    }

    @Test
    void shouldCancelAKeptQuoteWithTheConnectionThatQuotedItLast() {
        accept(send(NONE, quote("1")));
        accept(send(NEW, quote("50")));

        assertThat(cancelledBy(NEW)).containsExactly("cancelled 1 50 DISCONNECT");
    }

    @Test
    void shouldKeepUnchangedQuotesWhenTheConnectionBeforeEnds() {
        accept(send(OLD, quote("1")));
        accept(send(NEW, quote("1")));

        assertThat(cancelledBy(OLD)).isEmpty();
        assertThat(cancelledBy(NEW)).containsExactly("cancelled 1 1 DISCONNECT");
    }

    @Test
    void shouldMoveAnOrderByAnAmendmentThatIsNoReduction() {
        accept(send(NONE, limit(BUY, "2", "99")));
        accept(send(OLD, limit(BUY, "2", "98")));
        accept(send(OLD, limit(BUY, "2", "97")));
        accept(send(OLD, limit(BUY, "2", "96")));

        accept(send(NEW, c -> c.amend(1, "", 0, d("50"))));
        accept(send(NEW, c -> c.amend(2, "", d("95"), 0)));
        accept(send(NEW, c -> c.amend(3, "", 0, d("1"))));
        accept(send(NONE, c -> c.amend(4, "", d("94"), 0)));

        assertThat(cancelledBy(OLD)).containsExactly("cancelled 3 1 DISCONNECT", "cancelled 4 2 DISCONNECT");
        assertThat(cancelledBy(NEW)).containsExactly("cancelled 1 50 DISCONNECT", "cancelled 2 2 DISCONNECT");
    }

    @Test
    void shouldNotTieAStopLossOrAnExemptOrderToTheConnectionThatMovesIt() {
        accept(send(NONE, stop(SELL, "1", "90")));
        accept(send(OLD, limit(BUY, "1", "80").flags(OrderFlag.KEEP_ON_DISCONNECT)));

        accept(send(NEW, c -> c.amendStop(1, 0, 0, d("91"))));
        accept(send(NEW, c -> c.amend(2, "", d("81"), 0)));

        assertThat(cancelledBy(NEW)).isEmpty();
    }

    @Test
    void shouldPlaceNothingForAConnectionThatHasEnded() {
        accept(send(NONE, quote("1")));
        assertThat(cancelledBy(OLD)).isEmpty();

        market.assertRejected(RejectReason.UNKNOWN_CONNECTION, send(OLD, quote("2")));
        market.assertRejected(RejectReason.UNKNOWN_CONNECTION, send(OLD, limit(BUY, "1", "98")));
        accept(send(OLD, c -> c.massQuote(DEC_USD, 0, SelfTradePrevention.NULL_VAL)));
        market.assertEvents("cancelled 1 1 MASS_QUOTE");
    }

    private List<String> cancelledBy(final long connection) {
        market.take();
        accept(send(connection, c -> c.setConnection(1, 0, ConnectionState.CLOSED)));
        return market.take().stream()
                .filter(event -> event.startsWith("cancelled"))
                .toList();
    }

    private Response send(final long connection, final Function<Commands, byte[]> command) {
        market.exchange.commands.connectionId = connection;
        return market.exchange.trade(MAKER, command);
    }

    private static Function<Commands, byte[]> quote(final String quantity) {
        return c -> c.massQuote(DEC_USD, 0, SelfTradePrevention.NULL_VAL, new Level(BUY, d("99"), d(quantity)));
    }
}
