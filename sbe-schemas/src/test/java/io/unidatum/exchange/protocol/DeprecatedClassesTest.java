package io.unidatum.exchange.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.junit.jupiter.api.Test;

/** Tests the classes that are kept for programs compiled against earlier releases. */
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
}
