package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.OrderVerdict;
import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.TestInstruments;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderSpecCodec;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.OrderTestedDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The real state machine with one market, and the view that a gateway has of it. */
public final class PreviewMarket {
    public static final long ONE = 100_000_000L;
    public static final long FIRST_ACCOUNT = 1_001;
    public static final InstrumentInfo INSTRUMENT = TestInstruments.listed(
            1, "DEC/USD", 1, 2, "DEC", "USD", ONE / 100, ONE / 100, 1_000_000 * ONE, 100_000, InstrumentStatus.OPEN, 0);

    public final ExchangeView view = new ExchangeView();
    private final FrameReader frame = new FrameReader();
    private final ExchangeStateMachine machine =
            new ExchangeStateMachine((buffer, offset, length, first, count, hash, position) -> {
                frame.wrap(buffer, offset, length);
                frame.deliver(0, view);
                view.onFrameEnd(frame.lastSequence(), position, hash);
            });
    private final PrincipalKey operator = key();
    private final PrincipalKey gateway = key();
    private long timeNs = System.currentTimeMillis() * 1_000_000;

    public PreviewMarket(final int accounts) {
        this(accounts, EncodingVersions.MIN_SERVED);
    }

    PreviewMarket(final int accounts, final int encodingVersion) {
        send(operator, TestCommands.genesis(operator.toBytes(), 1_000, 2_000));
        send(operator, TestCommands.setPrincipal(gateway.toBytes(), Role.GATEWAY, true));
        send(operator, TestCommands.createAsset(1, "DEC"));
        send(operator, TestCommands.createAsset(2, "USD"));
        send(operator, TestCommands.createInstrument(1, "DEC/USD", 1, 2, ONE / 100, ONE / 100, 1_000_000 * ONE));
        for (long account = FIRST_ACCOUNT; account < FIRST_ACCOUNT + accounts; account++) {
            send(operator, TestCommands.createAccount(account));
            send(operator, TestCommands.deposit(account, 1, 1_000 * ONE));
            send(operator, TestCommands.deposit(account, 2, 100_000 * ONE));
        }
        send(operator, TestCommands.setEncodingVersion(encodingVersion));
    }

    /** Sends a test order as a gateway does, and throws if it is rejected. */
    OrderVerdict test(final long account, final OrderSpec order) {
        final EncodedCommand.Header header = new EncodedCommand.Header(
                new CommandOrigin(Caller.ofTestAccount(account), GatewayRequestId.random(), 0),
                Access.TRADE,
                1,
                timeNs,
                timeNs,
                CommandIdentity.REQUEST_ID);
        final EncodedCommand test = EncodedCommand.test(header, EncodedCommand.newOrder(header, order));
        machine.onCommand(timeNs, gateway, test.buffer(), 0, test.length());
        final MessageHeaderDecoder response = new MessageHeaderDecoder().wrap(machine.response(), 0);
        if (response.templateId() == CommandOutcomeDecoder.TEMPLATE_ID) {
            throw RejectTable.of(new CommandOutcomeDecoder()
                            .wrapAndApplyHeader(machine.response(), 0, response)
                            .rejectReason())
                    .exception();
        }
        return OrderVerdict.of(new OrderTestedDecoder().wrapAndApplyHeader(machine.response(), 0, response));
    }

    /** Sets the instrument's status. */
    void become(final InstrumentStatus status) {
        send(operator, TestCommands.setInstrumentStatus(1, status));
    }

    /** Sets the price collar: the distance from the last price, in parts per million, beyond which trading halts. */
    void collar(final int collar) {
        final CommandEncoder command = new CommandEncoder().newRequestId().validUntil(timeNs);
        command.setInstrumentRules()
                .instrumentId(1)
                .maxOrderQuantity(1_000_000 * ONE)
                .protectionBand(100_000)
                .collar(collar);
        machine.onCommand(timeNs, operator, command.buffer(), 0, command.length());
    }

    /** Limits an account in all markets; 0 is no limit. */
    void limit(final long account, final long maxQuantity, final long maxNotional, final long maxPosition) {
        send(operator, TestCommands.accountLimits(account, maxQuantity, maxNotional, maxPosition));
    }

    /** The cluster's time in ns. */
    long now() {
        return timeNs;
    }

    /** Places an order, and returns its status, quantity, average price and fee, or why it was refused. */
    List<String> place(final long account, final OrderSpec order) {
        final CommandOutcomeDecoder outcome = submit(account, order);
        if (outcome.rejectReason() != RejectReason.NONE) {
            return List.of(RejectTable.of(outcome.rejectReason()).code());
        }
        final OrderView placed = view.order(outcome.orderId());
        final BigInteger filled = BigInteger.valueOf(placed.filledQuantity());
        final List<String> fate = List.of(
                placed.status().name().toLowerCase(Locale.ROOT),
                Amounts.text(placed.filledQuantity()),
                filled.signum() == 0 ? "null" : Amounts.average(BigInteger.valueOf(placed.filledNotional()), filled),
                Amounts.text(placed.fee()));
        if (placed.isWaiting() || placed.isOpen() && order.displayQuantity() != 0) {
            // Cancel the order, because previews cannot account for triggered orders or hidden iceberg quantity.
            send(gateway, TestCommands.cancelOrder(account, outcome.orderId()));
        }
        return fate;
    }

    /** Cancels the triggered stops that wait outside the book for liquidity, which previews do not reveal. */
    void cancelStopsOnStandby() {
        final Set<OrderView> resting = new HashSet<>();
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            view.instrument(INSTRUMENT.instrumentId()).resting().visit(side, resting::add);
        }
        for (final long orderId : view.openOrderIds()) {
            final OrderView order = view.order(orderId);
            if (OrderTypes.stopsLoss(order.orderType()) && !order.isWaiting() && !resting.contains(order)) {
                send(gateway, TestCommands.cancelOrder(order.account(), orderId));
            }
        }
    }

    /** Places an order and leaves it open, even if previews cannot account for it. */
    public CommandOutcomeDecoder submit(final long account, final OrderSpec order) {
        final TestCommands.Command command = TestCommands.order(
                account, 1, order.side(), order.type(), order.timeInForce(), order.price(), order.quantity());
        OrderSpecCodec.encode(order, new NewOrderEncoder().wrap(command.buffer(), MessageHeaderEncoder.ENCODED_LENGTH));
        return send(gateway, command);
    }

    private CommandOutcomeDecoder send(final PrincipalKey sender, final TestCommands.Command command) {
        timeNs += 1_000;
        machine.onCommand(timeNs, sender, command.buffer(), 0, command.buffer().capacity());
        return new CommandOutcomeDecoder().wrapAndApplyHeader(machine.response(), 0, new MessageHeaderDecoder());
    }

    private static PrincipalKey key() {
        return PrincipalKey.fromBytes(Ed25519Key.generate().publicKey());
    }
}
