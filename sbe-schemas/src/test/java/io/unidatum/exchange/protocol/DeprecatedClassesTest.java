package io.unidatum.exchange.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the classes and methods that are kept for programs compiled against earlier releases. */
@SuppressWarnings("deprecation")
class DeprecatedClassesTest {
    @Test
    void shouldValidateOrderTerms() {
        assertTrue(OrderTerms.Term.STOP_PRICE.isOf(OrderType.STOP));
        assertFalse(OrderTerms.Term.PRICE.isOf(OrderType.STOP));
        assertEquals(RejectReason.NONE, OrderTerms.check(OrderType.STOP, TimeInForce.GTC, 9, 20, 0, 0, 0, 0, 10, 3, 1));
        assertFalse(OrderTerms.isStopPriceValid(OrderType.STOP, 25, 10));
    }

    @Test
    void shouldDescribeTheStopLegOfAPair() {
        final SpecialTerms terms = new SpecialTerms(0, 0, 0, 0, 0, 250, 7);

        assertEquals(2, terms.trailingBips());
        assertTrue(terms.isSecondLeg(8));
        assertEquals(new OrderListing(7, ListType.OCO, 2, ""), terms.listOf(8));
        assertEquals(OrderListing.NONE, SpecialTerms.NONE.listOf(8));
    }

    @Test
    void shouldMakeOnlyTheStopLegPersistent() {
        final OrderSpec order = OrderSpec.builder().persistent(true).build();
        final ExitOptions options = ExitOptions.of(order.flags());

        assertEquals(new ExitOptions(true, false), options.forLeg(OrderType.STOP));
        assertEquals(ExitOptions.NONE, options.forLeg(OrderType.LIMIT));
    }

    @Test
    void shouldNameTheOrdersThatNeverRest() {
        assertEquals(Set.of(TimeInForce.IOC, TimeInForce.FOK), matching(TimeInForce.values(), OrderTerms::isAtOnce));
    }

    @Test
    void shouldNameTheMarketsThatTakeTriggeredOrders() {
        assertEquals(
                Set.of(InstrumentStatus.OPEN, InstrumentStatus.POST_ONLY),
                matching(InstrumentStatus.values(), OrderTypes::letsTriggeredIn));
    }

    @Test
    void shouldNameTheRejectsThatAreWorthARetry() {
        assertEquals(
                Set.of(
                        RejectReason.EXPIRED_COMMAND,
                        RejectReason.VALID_UNTIL_TOO_FAR,
                        RejectReason.RATE_LIMITED,
                        RejectReason.OVERLOADED,
                        RejectReason.NOT_INITIALISED),
                matching(RejectReason.values(), RejectMemory::passesSoon));
    }

    private static <T> Set<T> matching(final T[] values, final Predicate<T> predicate) {
        return Stream.of(values).filter(predicate).collect(Collectors.toSet());
    }
}
