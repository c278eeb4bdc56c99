package io.unidatum.exchange.gateway.protocol.fix.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.orders.AmendRequest;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.OrderDetails;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.ExitOptions;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.SpecialTerms;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangesTest {
    private static final long EXIT_ID = 2;

    @ParameterizedTest
    @CsvSource({"91, 3, 95", "90, 2, 95", "90, 3, 96"})
    void shouldNotTakeAResizedExitForTheAcknowledgementOfAReplacement(
            final long price, final long quantity, final long stopPrice) {
        final Changes changes = new Changes();
        final Changes.Change replacement = new Changes.Change(
                7,
                OrderRef.of(EXIT_ID),
                Execution.Kind.REPLACED,
                "moved",
                new AmendRequest(price, quantity, stopPrice));
        changes.add(replacement);

        assertThat(changes.take(amendedExit(90, 3, 95))).isNull();
        assertThat(changes.take(amendedExit(price, quantity, stopPrice))).isSameAs(replacement);
    }

    private static Execution amendedExit(final long price, final long quantity, final long stopPrice) {
        final SpecialTerms terms =
                new SpecialTerms(stopPrice, 0, 0, 0, 0, 0, 0, new OrderListing(1, ListType.BRACKET, 2, ""));
        final OrderDetails details = new OrderDetails(
                SelfTradePrevention.CANCEL_OLDEST, false, false, false, terms, true, 0, false, ExitOptions.NONE);
        final OrderRecord exit = new OrderRecord(
                EXIT_ID,
                1001,
                "stop",
                1,
                "DEC/USD",
                Side.SELL,
                OrderType.STOP_LIMIT,
                TimeInForce.GTC,
                details,
                price,
                quantity,
                quantity,
                0,
                0,
                0,
                OrderStatus.NEW,
                CancelReason.NULL_VAL,
                List.of(),
                1,
                1,
                1);
        return new Execution(Execution.Kind.REPLACED, exit, null, 1, 1);
    }
}
