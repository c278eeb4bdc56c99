package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.view.ProtectionView;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderSpecCodec;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.NewOrderListEncoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderEncoder;
import io.unidatum.exchange.sbe.order.RequestWithdrawalEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An encoded command that occupies the first {@code length} bytes of the buffer. */
record EncodedCommand(MutableDirectBuffer buffer, int length, Header header) {
    private static final int CAPACITY = CommandRules.MAX_FIXED_LENGTH;
    private static final int GROUP_CAPACITY = CommandRules.MAX_LENGTH;

    /**
     * The header of every command. Cancels have a validUntil of their own, because they may be late.
     *
     * @param orders the number of orders that its admission charges to the rate limit.
     */
    record Header(
            CommandOrigin origin,
            Access access,
            int orders,
            long validUntil,
            long cancelValidUntil,
            CommandIdentity identity) {
        /** Returns the header of a batch entry, with a deterministically derived request id. */
        Header part(final int index) {
            final GatewayRequestId id = origin.requestId().part(index);
            return new Header(
                    new CommandOrigin(
                            origin.caller(), id, origin.connectionId(), origin.source(), origin.turn(), origin.time()),
                    access,
                    orders,
                    validUntil,
                    cancelValidUntil,
                    identity);
        }

        private CommandEncoder encoder(final int capacity) {
            return new CommandEncoder(new UnsafeBuffer(new byte[capacity]), 0)
                    .requestId(origin.requestId().high(), origin.requestId().low())
                    .account(origin.caller().account())
                    .actor(origin.caller().apiKeyId())
                    .connectionId(origin.connectionId())
                    .validUntil(validUntil);
        }

        private CommandEncoder cancelEncoder(final int capacity) {
            return encoder(capacity).validUntil(cancelValidUntil);
        }
    }

    static EncodedCommand newOrder(final Header header, final OrderSpec order) {
        final CommandEncoder command = header.encoder(CAPACITY);
        OrderSpecCodec.encode(order, command.newOrder());
        return of(header, command);
    }

    static EncodedCommand list(final Header header, final OrderListRequest list) {
        final CommandEncoder command = header.encoder(GROUP_CAPACITY);
        final NewOrderListEncoder encoder =
                command.newOrderList().listType(list.type()).clientListId(list.clientListId());
        final NewOrderListEncoder.OrdersEncoder orders =
                encoder.ordersCount(list.orders().size());
        for (final OrderSpec order : list.orders()) {
            putEntry(command, encoder.limit(), order);
            orders.next();
        }
        return of(header, command);
    }

    static EncodedCommand replace(final Header header, final Cancellation old, final OrderSpec order) {
        final CommandEncoder command = header.encoder(GROUP_CAPACITY);
        final ReplaceOrderEncoder encoder = command.replaceOrder()
                .orderId(old.order().orderId())
                .clientOrderId(old.order().clientOrderId())
                .requiredStatus(old.requiredStatus());
        final ReplaceOrderEncoder.OrdersEncoder orders = encoder.ordersCount(1);
        putEntry(command, encoder.limit(), order);
        orders.next();
        return of(header, command);
    }

    static EncodedCommand test(final Header header, final EncodedCommand tested) {
        final CommandEncoder envelope = header.encoder(CAPACITY + tested.length());
        envelope.testOrder();
        envelope.buffer().putBytes(envelope.length(), tested.buffer(), 0, tested.length());
        return new EncodedCommand(envelope.buffer(), envelope.length() + tested.length(), header);
    }

    /** An entry of a repeating group of orders has the layout of a NewOrder without its command header. */
    private static void putEntry(final CommandEncoder command, final int offset, final OrderSpec order) {
        OrderSpecCodec.encode(
                order, new NewOrderEncoder().wrap(command.buffer(), offset - CommandHeaderEncoder.ENCODED_LENGTH));
    }

    /** Encodes a {@linkplain OrderListRequest#isPlainPair plain pair}. */
    static EncodedCommand oco(final Header header, final OrderListRequest pair) {
        final CommandEncoder command = header.encoder(CAPACITY);
        OrderSpecCodec.encode(pair.first(), pair.last(), command.newOco());
        return of(header, command);
    }

    static EncodedCommand cancel(final Header header, final OrderRef target) {
        final CommandEncoder command = header.cancelEncoder(CAPACITY);
        command.cancelOrder().orderId(target.orderId()).clientOrderId(target.clientOrderId());
        return of(header, command);
    }

    static EncodedCommand amend(final Header header, final OrderRef target, final AmendRequest terms) {
        final CommandEncoder command = header.encoder(CAPACITY);
        command.amendOrder()
                .orderId(target.orderId())
                .clientOrderId(target.clientOrderId())
                .newPrice(terms.price())
                .newQuantity(terms.quantity())
                .newStopPrice(terms.stopPrice());
        return of(header, command);
    }

    /** Encodes a mass cancel. Instrument 0 matches all instruments, and NULL_VAL both sides. */
    static EncodedCommand massCancel(final Header header, final int instrumentId, final Side side) {
        final CommandEncoder command = header.cancelEncoder(CAPACITY);
        command.massCancel().instrumentId(instrumentId).side(side);
        return of(header, command);
    }

    static EncodedCommand firmMassCancel(final Header header, final int instrumentId, final Side side) {
        final CommandEncoder command = header.cancelEncoder(CAPACITY);
        command.firmMassCancel().instrumentId(instrumentId).side(side);
        return of(header, command);
    }

    static EncodedCommand massQuote(final Header header, final QuoteRequest quote) {
        final CommandEncoder command =
                quote.levels().isEmpty() ? header.cancelEncoder(GROUP_CAPACITY) : header.encoder(GROUP_CAPACITY);
        final MassQuoteEncoder encoder = command.massQuote();
        encoder.instrumentId(quote.instrument().instrumentId()).selfTradePrevention(quote.prevention());
        encoder.flags()
                .postOnly(quote.postOnly())
                .reportLevels(quote.reportLevels())
                .skipCrossing(quote.skipCrossing());
        final MassQuoteEncoder.QuotesEncoder levels =
                encoder.quotesCount(quote.levels().size());
        for (final QuoteRequest.Level level : quote.levels()) {
            levels.next().price(level.price()).quantity(level.quantity()).side(level.side());
        }
        return of(header, command);
    }

    static EncodedCommand killSwitch(final Header header, final String reason) {
        final CommandEncoder command = header.cancelEncoder(CAPACITY);
        command.killSwitch().reason(reason);
        return of(header, command);
    }

    static EncodedCommand withdrawal(final Header header, final int assetId, final WithdrawalRequest withdrawal) {
        final boolean isNamed = !withdrawal.beneficiary().isEmpty();
        final CommandEncoder command = header.encoder(isNamed ? CommandRules.MAX_LENGTH : CAPACITY);
        // The short form keeps a retry the same command, whichever release of the gateway has sent the first attempt.
        final RequestWithdrawalEncoder request = isNamed
                ? command.requestWithdrawalWithBeneficiary().beneficiary(withdrawal.beneficiary())
                : command.requestWithdrawal();
        request.assetId(assetId)
                .amount(withdrawal.amount())
                .maxFee(withdrawal.maxFee())
                .address(withdrawal.address());
        return of(header, command);
    }

    static EncodedCommand cancelWithdrawal(final Header header, final long withdrawalId) {
        final CommandEncoder command = header.encoder(CAPACITY);
        command.cancelWithdrawal().withdrawalId(withdrawalId);
        return of(header, command);
    }

    static EncodedCommand protection(final Header header, final ProtectionView protection) {
        final CommandEncoder command = header.encoder(CAPACITY);
        command.setMakerProtection()
                .instrumentId(protection.instrumentId())
                .quantity(protection.quantity())
                .windowNs(protection.windowNs())
                .freezeNs(protection.freezeNs());
        return of(header, command);
    }

    static EncodedCommand subAccount(final Header header, final long subAccount, final String name) {
        final CommandEncoder command = header.encoder(CAPACITY);
        command.setSubAccount().subAccount(subAccount).name(name);
        return of(header, command);
    }

    static EncodedCommand limits(final Header header, final FirmRequestParser.Limits request) {
        final CommandEncoder command = header.encoder(CAPACITY);
        command.setAccountLimits()
                .instrumentId(request.instrumentId())
                .maxOrderQuantity(request.limits().maxOrderQuantity())
                .maxOrderNotional(request.limits().maxOrderNotional())
                .maxPosition(request.limits().maxPosition())
                .reason("set by the master account");
        return of(header, command);
    }

    static EncodedCommand transfer(final Header header, final int assetId, final FirmRequestParser.Transfer transfer) {
        final CommandEncoder command = header.encoder(CAPACITY);
        command.transfer()
                .fromAccount(transfer.from())
                .toAccount(transfer.to())
                .assetId(assetId)
                .amount(transfer.amount());
        return of(header, command);
    }

    static EncodedCommand deadManTimer(final Header header, final long timeoutNs) {
        final CommandEncoder command = header.encoder(CAPACITY);
        command.setDeadManTimer().timeoutNs(timeoutNs);
        return of(header, command);
    }

    static EncodedCommand firmDeadManTimer(final Header header, final long timeoutNs) {
        final CommandEncoder command = header.encoder(CAPACITY);
        command.setFirmDeadManTimer().timeoutNs(timeoutNs);
        return of(header, command);
    }

    static EncodedCommand connection(
            final Header header, final long sessionId, final long gracePeriodNs, final ConnectionState state) {
        final CommandEncoder command = header.encoder(CAPACITY);
        command.setConnection()
                .sessionId(sessionId)
                .gracePeriodNs(gracePeriodNs)
                .state(state);
        return of(header, command);
    }

    private static EncodedCommand of(final Header header, final CommandEncoder command) {
        return new EncodedCommand(command.buffer(), command.length(), header);
    }
}
