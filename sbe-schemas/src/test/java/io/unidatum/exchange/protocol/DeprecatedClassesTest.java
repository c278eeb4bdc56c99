package io.unidatum.exchange.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.event.SubAccountChangedDecoder;
import io.unidatum.exchange.sbe.event.SubAccountChangedEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetSubAccountDecoder;
import io.unidatum.exchange.sbe.order.SetSubAccountEncoder;
import io.unidatum.exchange.sbe.snapshot.AccountStateDecoder;
import io.unidatum.exchange.sbe.snapshot.AccountStateEncoder;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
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

    @Test
    void shouldWriteAndReadAccountNamesInAscii() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);

        final SetSubAccountDecoder command = new SetSubAccountDecoder();
        command.wrap(buffer, 0, command.sbeBlockLength(), command.sbeSchemaVersion());
        assertAsciiName(new SetSubAccountEncoder().wrap(buffer, 0)::name, command::getName);

        final SubAccountChangedDecoder event = new SubAccountChangedDecoder();
        event.wrap(buffer, 0, event.sbeBlockLength(), event.sbeSchemaVersion());
        assertAsciiName(new SubAccountChangedEncoder().wrap(buffer, 0)::name, event::getName);

        final AccountStateDecoder state = new AccountStateDecoder();
        state.wrap(buffer, 0, state.sbeBlockLength(), state.sbeSchemaVersion());
        assertAsciiName(new AccountStateEncoder().wrap(buffer, 0)::name, state::getName);
    }

    @Test
    void shouldReadEachByteOfAnotherScriptAsAQuestionMark() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        new SetSubAccountEncoder().wrap(buffer, 0).name("Zürich");
        final SetSubAccountDecoder command = new SetSubAccountDecoder();
        command.wrap(buffer, 0, command.sbeBlockLength(), command.sbeSchemaVersion());

        assertName("Z??rich", command::getName);
    }

    private static void assertAsciiName(final Consumer<CharSequence> writer, final ToIntFunction<Appendable> reader) {
        writer.accept("x".repeat(64));
        assertName("x".repeat(64), reader);
        writer.accept(new StringBuilder("Zürich"));
        assertName("Z?rich", reader);
        writer.accept(null);
        assertName("", reader);
        assertThrows(IndexOutOfBoundsException.class, () -> writer.accept("x".repeat(65)));
    }

    private static void assertName(final String expected, final ToIntFunction<Appendable> reader) {
        final StringBuilder name = new StringBuilder();
        assertEquals(expected.length(), reader.applyAsInt(name));
        assertEquals(expected, name.toString());
    }

    private static <T> Set<T> matching(final T[] values, final Predicate<T> predicate) {
        return Stream.of(values).filter(predicate).collect(Collectors.toSet());
    }
}
