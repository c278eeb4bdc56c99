package io.unidatum.exchange.gateway.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.ledger.rows.OrderCopy;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderSpecCodec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTermRules.Term;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.OrderFlagsEncoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.event.OrderAcceptedEncoder;
import io.unidatum.exchange.sbe.event.OrderTermsDecoder;
import io.unidatum.exchange.sbe.event.OrderTermsEncoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateEncoder;
import io.unidatum.exchange.sbe.snapshot.OrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OrderStateEncoder;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Sends random terms and states through each of their mappings, and fails if one drops or confuses a field. A new field
 * is covered at once, because the tests name only the fields that a format leaves out on purpose.
 */
@Slow
class OrderRoundTripTest {
    private static final int TRIES = 200;
    private static final long ORDER_ID = 7;
    private static final InstrumentInfo INSTRUMENT = new InstrumentInfo(
            1,
            "DEC/USD",
            1,
            2,
            "DEC",
            "USD",
            Decimal8.parse("0.01"),
            Decimal8.parse("0.01"),
            Decimal8.parse("1000000"),
            100_000,
            InstrumentStatus.OPEN,
            0,
            new InstrumentInfo.CollarRules(0, 0, 0),
            ProtocolLimits.MIN_NOTIONAL,
            new InstrumentInfo.Listing(ListingState.LISTED, 0, 0),
            "DECUSD");
    private static final Set<String> LIST = Set.of("listId", "listType", "listSize", "clientListId");

    private final UnsafeBuffer first = new UnsafeBuffer(new byte[512]);
    private final UnsafeBuffer second = new UnsafeBuffer(new byte[512]);

    @Test
    void shouldKeepEveryFieldInTheBuilders() {
        Property.tries(TRIES).check(inputs -> {
            final OrderSpec spec = RandomOrders.spec(inputs);
            final OrderState state = RandomOrders.state(inputs);

            assertThat(spec.toBuilder().build()).isEqualTo(spec);
            assertThat(state.toBuilder().build()).isEqualTo(state);
        });
    }

    @Test
    void shouldKeepEveryTermInACommand() {
        Property.tries(TRIES).check(inputs -> {
            final OrderSpec spec = RandomOrders.spec(inputs);
            final Map<String, Object> expected = SbeFields.of(spec);
            // The exchange assigns these.
            expected.keySet().removeAll(LIST);
            expected.remove("linkedOrderId");

            OrderSpecCodec.encode(spec, new NewOrderEncoder().wrap(first, 0));

            final NewOrderDecoder command =
                    new NewOrderDecoder().wrap(first, 0, NewOrderDecoder.BLOCK_LENGTH, NewOrderDecoder.SCHEMA_VERSION);
            assertThat(SbeFields.read(command, expected.keySet())).isEqualTo(expected);
        });
    }

    @Test
    void shouldKeepEveryTermFromTheJournalToTheLedgerAndTheView() {
        Property.tries(TRIES).check(inputs -> {
            final OrderSpec spec = RandomOrders.spec(inputs);
            final Map<String, Object> special =
                    SbeFields.write(new OrderAcceptedEncoder().wrap(first, 0).orderId(ORDER_ID), SbeFields.of(spec));
            assertThat(SbeFields.write(new OrderTermsEncoder().wrap(second, 0).orderId(ORDER_ID), special))
                    .as("the terms that no event has")
                    .isEmpty();
            final int version = OrderAcceptedDecoder.SCHEMA_VERSION;

            final OrderSpec accepted = OrderSpecCodec.decode(
                    new OrderAcceptedDecoder().wrap(first, 0, OrderAcceptedDecoder.BLOCK_LENGTH, version));
            final OrderTermsDecoder terms =
                    new OrderTermsDecoder().wrap(second, 0, OrderTermsDecoder.BLOCK_LENGTH, version);
            final ExchangeView view = new ExchangeView();
            view.onEvent(1, 1, OrderAcceptedDecoder.TEMPLATE_ID, first, 0, OrderAcceptedDecoder.BLOCK_LENGTH, version);
            view.onEvent(2, 1, OrderTermsDecoder.TEMPLATE_ID, second, 0, OrderTermsDecoder.BLOCK_LENGTH, version);

            assertThat(OrderSpecCodec.withSpecialTerms(accepted, terms)).isEqualTo(spec);
            assertThat(view.order(ORDER_ID).spec()).isEqualTo(spec);
        });
    }

    @Test
    void shouldKeepEverySpecialTermOfASnapshot() {
        Property.tries(TRIES).check(inputs -> {
            final Map<String, Object> special =
                    SbeFields.write(new OrderAcceptedEncoder().wrap(first, 0), SbeFields.of(RandomOrders.spec(inputs)));
            // A list has a message of its own, and an order by amount never stays open.
            special.keySet().removeAll(LIST);
            special.remove("quoteAmount");
            SbeFields.write(new OrderStateEncoder().wrap(second, 0), special);

            final OrderSpec decoded = OrderSpecCodec.decodeSpecialTerms(new OrderStateDecoder()
                    .wrap(second, 0, OrderStateDecoder.BLOCK_LENGTH, OrderStateDecoder.SCHEMA_VERSION));

            assertThat(SbeFields.of(decoded)).containsAllEntriesOf(special);
        });
    }

    @Test
    void shouldKeepEveryFieldInAnUpdateOfTheBinaryPort() {
        Property.tries(TRIES).check(inputs -> {
            final OrderSpec spec = RandomOrders.spec(inputs);
            final OrderState state = RandomOrders.state(inputs);
            final Map<String, Object> expected =
                    SbeFields.of(spec.toBuilder().list(spec.listOf(ORDER_ID)).build());
            expected.putAll(SbeFields.of(state));
            expected.keySet().removeAll(Set.of("listSize", "pending", "waiting"));
            expected.put("flags", (long) OrderFlagsEncoder.pending(spec.flags(), state.pending()));
            expected.put("waitingForTrigger", state.waiting() && state.isOpen() ? BooleanType.TRUE : BooleanType.FALSE);

            OrderSpecCodec.encode(ORDER_ID, spec, state, new OrderUpdateEncoder().wrap(first, 0));

            final OrderUpdateDecoder update = new OrderUpdateDecoder()
                    .wrap(first, 0, OrderUpdateDecoder.BLOCK_LENGTH, OrderUpdateDecoder.SCHEMA_VERSION);
            assertThat(SbeFields.read(update, expected.keySet())).isEqualTo(expected);
        });
    }

    @Test
    void shouldKeepEveryFieldInPostgres() throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        try (Connection connection = postgres.connect(postgres.createDatabase());
                Statement statement = connection.createStatement()) {
            final OrderCopy copy = new OrderCopy(connection);
            Property.tries(TRIES).check(inputs -> {
                final OrderSpec spec = RandomOrders.spec(inputs);
                final OrderState drawn = RandomOrders.state(inputs);
                // These two are not stored, because they follow from the others.
                final OrderState state = drawn.toBuilder()
                        .leaves(drawn.isOpen() ? spec.quantity() - drawn.filledQuantity() : 0)
                        .waiting(OrderTypes.isConditional(spec.type()) && drawn.triggeredNs() == 0)
                        .build();

                copy.write(spec, state);

                try (ResultSet row =
                        statement.executeQuery("SELECT " + OrderColumnReader.NAMES + " FROM " + OrderCopy.TABLE)) {
                    assertThat(row.next()).isTrue();
                    assertThat(OrderColumnReader.spec(row)).isEqualTo(spec);
                    assertThat(OrderColumnReader.state(row, spec)).isEqualTo(state);
                }
            });
        }
    }

    @Test
    void shouldParseTheTermsThatItRendersAsJson() {
        final InstrumentDirectory instruments = new InstrumentDirectory();
        instruments.replace(List.of(INSTRUMENT));
        final OrderParser parser = new OrderParser(instruments);
        Property.tries(5 * TRIES).check(inputs -> {
            final OrderSpec spec = asRequested(RandomOrders.spec(inputs));

            final ObjectNode json = json(spec, OrderState.builder().build());

            // Responses do not repeat this flag.
            json.retain(OrderParser.ORDER_FIELDS.all()).put("reject_if_triggered", spec.rejectIfTriggered());
            if (spec.quoteAmount() != 0) {
                json.remove("quantity");
            }
            assertThat(parser.parseOrder(json)).isEqualTo(spec);
        });
    }

    @Test
    void shouldRenderTheStateAndWhatTheExchangeAssignsAsJson() {
        Property.tries(TRIES).check(inputs -> {
            final OrderSpec spec = RandomOrders.spec(inputs);
            final OrderState state = RandomOrders.state(inputs);

            final ObjectNode json = json(spec, state);

            assertThat(json.path("mass_quote").asBoolean()).isEqualTo(spec.massQuote());
            assertThat(json.path("linked_order_id").asLong()).isEqualTo(spec.linkedOrderId());
            assertThat(json.path("list_id").asLong()).isEqualTo(spec.list().id());
            assertThat(constant(json, "list_type", ListType.class))
                    .isEqualTo(spec.list().type());
            assertThat(json.get("average_price").textValue())
                    .isEqualTo(Amounts.averagePrice(state.filledNotional(), state.filledQuantity()));
            // The value of the fills is shown as their average price, and a closed order waits for nothing.
            assertThat(state(json))
                    .isEqualTo(state.toBuilder()
                            .filledNotional(0)
                            .waiting(state.waiting() && state.isOpen())
                            .pending(state.pending() && state.isOpen())
                            .build());
        });
    }

    /** Adjusts random terms to the parser's rules, and removes those that only the exchange sets. */
    private static OrderSpec asRequested(final OrderSpec spec) {
        final OrderType type = spec.type();
        final TimeInForce timeInForce = OrderTermRules.timeInForce(type, spec.timeInForce());
        final long quoteAmount = OrderTermRules.mayBeByAmount(type, spec.side()) ? spec.quoteAmount() : 0;
        final boolean trails = Term.TRAILING_DISTANCE.isOf(type);
        return spec.toBuilder()
                .instrumentId(INSTRUMENT.instrumentId())
                .timeInForce(timeInForce)
                .flags(0)
                .postOnly(spec.postOnly())
                .reduceOnly(spec.reduceOnly())
                .persistent(spec.persistent())
                .keepOnDisconnect(spec.keepOnDisconnect())
                .price(required(Term.PRICE.isOf(type), spec.price()))
                .quantity(required(quoteAmount == 0, spec.quantity()))
                .quoteAmount(quoteAmount)
                .stopPrice(required(Term.STOP_PRICE.isOf(type), spec.stopPrice()))
                .displayQuantity(Term.DISPLAY_QUANTITY.isOf(type) ? spec.displayQuantity() : 0)
                .expireTime(required(timeInForce == TimeInForce.GTD, spec.expireTime()))
                .trailingOffset(required(trails && spec.trailingRate() % 2 == 0, spec.trailingOffset()))
                .trailingRate(trails && spec.trailingRate() % 2 != 0 ? spec.trailingRate() : 0)
                .linkedOrderId(0)
                .list(OrderListing.NONE)
                .build()
                .rejectingIfTriggered(spec.rejectIfTriggered());
    }

    /** Returns a positive number of whole microseconds if the term applies, and 0 otherwise. */
    private static long required(final boolean applies, final long value) {
        return applies ? Math.max(1_000, value) : 0;
    }

    private static ObjectNode json(final OrderSpec spec, final OrderState state) {
        return new OrderRecord(
                        ORDER_ID, 1001, INSTRUMENT.symbol(), INSTRUMENT.compactSymbol(), spec, state, List.of(), 0)
                .toJson();
    }

    private static OrderState state(final ObjectNode json) {
        return OrderState.builder()
                .status(constant(json, "status", OrderStatus.class))
                .cancelReason(constant(json, "cancel_reason", CancelReason.class))
                .leaves(Decimal8.parse(json.get("remaining_quantity").asText()))
                .filledQuantity(Decimal8.parse(json.get("filled_quantity").asText()))
                .fee(Decimal8.parse(json.get("fee").asText()))
                .waiting(json.path("waiting_for_trigger").asBoolean())
                .triggeredNs(Times.parse(json.path("triggered_at").asText("0")))
                .pending(json.path("waiting_for_entry").asBoolean())
                .sequence(json.get("sequence").asLong())
                .updatedNs(Times.parse(json.get("updated_at").asText()))
                .build();
    }

    private static <E extends Enum<E>> E constant(final ObjectNode json, final String field, final Class<E> type) {
        return Enum.valueOf(type, json.path(field).asText("NULL_VAL").toUpperCase(Locale.ROOT));
    }
}
