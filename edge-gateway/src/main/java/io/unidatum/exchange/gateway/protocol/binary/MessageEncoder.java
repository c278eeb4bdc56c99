package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.client.view.ProtectionView;
import io.unidatum.exchange.client.view.TransferView;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.LevelResults;
import io.unidatum.exchange.gateway.core.view.AssetInfo;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.OrderSpecCodec;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.QuoteResultsEncoder;
import io.unidatum.exchange.sbe.session.AccountUpdateEncoder;
import io.unidatum.exchange.sbe.session.AssetDefinitionEncoder;
import io.unidatum.exchange.sbe.session.BalanceUpdateEncoder;
import io.unidatum.exchange.sbe.session.ChallengeEncoder;
import io.unidatum.exchange.sbe.session.DeadManUpdateEncoder;
import io.unidatum.exchange.sbe.session.EventsStartEncoder;
import io.unidatum.exchange.sbe.session.EventsThroughEncoder;
import io.unidatum.exchange.sbe.session.FillEncoder;
import io.unidatum.exchange.sbe.session.FillRole;
import io.unidatum.exchange.sbe.session.HeartbeatEncoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedEncoder;
import io.unidatum.exchange.sbe.session.LogoutEncoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.MarketDefinitionEncoder;
import io.unidatum.exchange.sbe.session.OrderUpdateEncoder;
import io.unidatum.exchange.sbe.session.ProtectionUpdateEncoder;
import io.unidatum.exchange.sbe.session.QueryResultEncoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.RejectEncoder;
import io.unidatum.exchange.sbe.session.StreamKind;
import io.unidatum.exchange.sbe.session.TransferUpdateEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes outbound frames into one reused buffer. Each encoding method returns the frame length. Not thread safe; does
 * not allocate.
 */
final class MessageEncoder {
    private static final int MESSAGE = SimpleOpenFraming.HEADER_LENGTH;
    private static final int BLOCK = MESSAGE + MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int MAX_TEXT = 64;

    /** Room for the results of as many levels as the longest command can have. */
    private static final int MAX_FRAME_LENGTH = CommandRules.MAX_LENGTH;

    private final byte[] frame = new byte[MAX_FRAME_LENGTH];
    private final UnsafeBuffer buffer = new UnsafeBuffer(frame);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ChallengeEncoder challenge = new ChallengeEncoder();
    private final LogonAcceptedEncoder accepted = new LogonAcceptedEncoder();
    private final HeartbeatEncoder heartbeat = new HeartbeatEncoder();
    private final LogoutEncoder logout = new LogoutEncoder();
    private final RejectEncoder reject = new RejectEncoder();
    private final OrderUpdateEncoder order = new OrderUpdateEncoder();
    private final FillEncoder fill = new FillEncoder();
    private final BalanceUpdateEncoder balance = new BalanceUpdateEncoder();
    private final AccountUpdateEncoder account = new AccountUpdateEncoder();
    private final TransferUpdateEncoder transfer = new TransferUpdateEncoder();
    private final ProtectionUpdateEncoder protection = new ProtectionUpdateEncoder();
    private final DeadManUpdateEncoder deadMan = new DeadManUpdateEncoder();
    private final QueryResultEncoder queryResult = new QueryResultEncoder();
    private final AssetDefinitionEncoder asset = new AssetDefinitionEncoder();
    private final MarketDefinitionEncoder market = new MarketDefinitionEncoder();
    private final QuoteResultsEncoder quoteResults = new QuoteResultsEncoder();
    private final EventsStartEncoder start = new EventsStartEncoder();
    private final EventsThroughEncoder through = new EventsThroughEncoder();

    /** Returns the buffer, which holds the last encoded frame at offset 0. */
    byte[] frame() {
        return frame;
    }

    int challenge(final byte[] serverNonce, final long time, final long logonTimeoutMs) {
        challenge
                .wrapAndApplyHeader(buffer, MESSAGE, header)
                .time(time)
                .logonTimeoutMs(logonTimeoutMs)
                .protocolVersion(ProtocolLimits.BINARY_PROTOCOL_VERSION);
        buffer.putBytes(BLOCK + ChallengeEncoder.serverNonceEncodingOffset(), serverNonce);
        return framed(challenge.encodedLength());
    }

    int accepted(
            final BinarySession session,
            final boolean isResumed,
            final byte[] proof,
            final long time,
            final long lastSequence,
            final int maxOrdersPerSecond,
            final int maxInFlight) {
        final Caller caller = session.caller;
        accepted.wrapAndApplyHeader(buffer, MESSAGE, header)
                .account(caller.account())
                .apiKeyId(caller.apiKeyId())
                .time(time)
                .lastSequence(lastSequence)
                .connectionId(session.connectionId)
                .maxOrdersPerSecond(maxOrdersPerSecond)
                .maxFrameLength(BinarySession.MAX_FRAME_LENGTH)
                .heartbeatIntervalMs(session.heartbeatMs)
                .maxInFlight(maxInFlight)
                .resumed(flag(isResumed))
                .fencingToken(session.hold == null ? 0 : session.hold.fencingToken());
        accepted.permissions()
                .clear()
                .read(caller.mayRead())
                .trade(caller.mayTrade())
                .withdraw(caller.mayWithdraw());
        buffer.putBytes(BLOCK + LogonAcceptedEncoder.proofEncodingOffset(), proof);
        return framed(accepted.encodedLength());
    }

    int heartbeat(final long time, final long eventsThrough, final boolean isStale) {
        heartbeat
                .wrapAndApplyHeader(buffer, MESSAGE, header)
                .time(time)
                .eventsThrough(eventsThrough)
                .stale(flag(isStale));
        return framed(heartbeat.encodedLength());
    }

    int logout(final LogoutReason reason, final String text) {
        logout.wrapAndApplyHeader(buffer, MESSAGE, header).reason(reason).text(fitting(text));
        return framed(logout.encodedLength());
    }

    int reject(
            final RejectCode code,
            final int templateId,
            final long requestIdHigh,
            final long requestIdLow,
            final String text) {
        reject.wrapAndApplyHeader(buffer, MESSAGE, header)
                .requestIdHigh(requestIdHigh)
                .requestIdLow(requestIdLow)
                .code(code)
                .templateId(templateId)
                .text(fitting(text));
        return framed(reject.encodedLength());
    }

    int order(final OrderView view, final long sequence) {
        order.wrapAndApplyHeader(buffer, MESSAGE, header)
                .sequence(sequence)
                .time(view.updatedTime())
                .orderId(view.orderId())
                .acceptedTime(view.acceptedTime())
                .price(view.price())
                .quantity(view.quantity())
                .leavesQuantity(view.leaves())
                .filledQuantity(view.filledQuantity())
                .filledNotional(view.filledNotional())
                .fee(view.fee())
                .instrumentId(view.instrumentId())
                .side(view.side())
                .orderType(view.orderType())
                .timeInForce(view.timeInForce())
                .status(view.status())
                .cancelReason(view.cancelReason())
                .publicId(view.publicId())
                .triggeredTime(view.triggeredTime())
                .selfTradePrevention(view.selfTradePrevention())
                .waitingForTrigger(flag(view.isWaiting() && view.isOpen()));
        order.flags()
                .clear()
                .postOnly(view.postOnly())
                .reduceOnly(view.reduceOnly())
                .massQuote(view.massQuote())
                .rejectIfTriggered(view.rejectIfTriggered())
                .persistent(view.persistent())
                .shrinks(view.shrinks())
                .keepOnDisconnect(view.keepOnDisconnect())
                .pending(view.isPending());
        OrderSpecCodec.encodeIdAndSpecialTerms(view.orderId(), view.clientOrderId(), view.specialTerms(), order);
        return framed(order.encodedLength());
    }

    /** Encodes an order from the ledger, which does not store public ids. */
    int order(final OrderRecord record) {
        order.wrapAndApplyHeader(buffer, MESSAGE, header)
                .acceptedTime(record.createdNs())
                .publicId(0);
        OrderSpecCodec.encode(record.orderId(), record.spec(), record.state(), order);
        return framed(order.encodedLength());
    }

    int fill(final OrderView view, final FillView of) {
        fill.wrapAndApplyHeader(buffer, MESSAGE, header)
                .sequence(of.sequence())
                .time(of.time())
                .tradeId(of.tradeId())
                .orderId(of.orderId())
                .price(of.price())
                .quantity(of.quantity())
                .notional(of.notional())
                .fee(of.fee())
                .instrumentId(of.instrumentId())
                .side(of.side())
                .role(of.maker() ? FillRole.MAKER : FillRole.TAKER)
                .clientOrderId(view.clientOrderId())
                .publicId(view.publicId());
        return framed(fill.encodedLength());
    }

    /** Encodes a fill from the ledger, which does not store public ids. */
    int fill(final OrderRecord record, final Fill of) {
        fill.wrapAndApplyHeader(buffer, MESSAGE, header)
                .sequence(of.sequence())
                .time(of.timeNs())
                .tradeId(of.tradeId())
                .orderId(of.orderId())
                .price(of.price())
                .quantity(of.quantity())
                .notional(of.notional())
                .fee(of.fee())
                .instrumentId(of.instrumentId())
                .side(of.side())
                .role(of.maker() ? FillRole.MAKER : FillRole.TAKER)
                .clientOrderId(record.clientOrderId())
                .publicId(0);
        return framed(fill.encodedLength());
    }

    int balance(final BalanceView view, final long sequence) {
        balance.wrapAndApplyHeader(buffer, MESSAGE, header)
                .sequence(sequence)
                .available(view.available())
                .held(view.held())
                .assetId(view.assetId());
        return framed(balance.encodedLength());
    }

    int account(final AccountView view, final long sequence) {
        account.wrapAndApplyHeader(buffer, MESSAGE, header)
                .sequence(sequence)
                .maxOpenOrders(view.maxOpenOrders())
                .maxOrdersPerSecond(view.maxOrdersPerSecond())
                .status(view.effectiveStatus())
                .feeTier((short) view.feeTier());
        return framed(account.encodedLength());
    }

    int transfer(final TransferView view) {
        transfer.wrapAndApplyHeader(buffer, MESSAGE, header)
                .sequence(view.sequence())
                .transferId(view.transferId())
                .amount(view.amount())
                .assetId(view.assetId());
        return framed(transfer.encodedLength());
    }

    int protection(final ProtectionView view, final long sequence) {
        protection
                .wrapAndApplyHeader(buffer, MESSAGE, header)
                .sequence(sequence)
                .quantity(view.quantity())
                .windowNs(view.windowNs())
                .freezeNs(view.freezeNs())
                .frozenUntil(view.frozenUntil())
                .instrumentId(view.instrumentId());
        return framed(protection.encodedLength());
    }

    int deadMan(final AccountView view, final long sequence) {
        deadMan.wrapAndApplyHeader(buffer, MESSAGE, header)
                .sequence(sequence)
                .timeoutNs(view.deadManTimeout())
                .deadline(view.deadManDeadline())
                .fired(flag(view.deadManHasFired()))
                .firm(flag(view.deadManCoversFirm()));
        return framed(deadMan.encodedLength());
    }

    int queryResult(final long requestIdHigh, final long requestIdLow, final long sequence, final int count) {
        queryResult
                .wrapAndApplyHeader(buffer, MESSAGE, header)
                .requestIdHigh(requestIdHigh)
                .requestIdLow(requestIdLow)
                .sequence(sequence)
                .count(count);
        return framed(queryResult.encodedLength());
    }

    int asset(final AssetInfo described) {
        asset.wrapAndApplyHeader(buffer, MESSAGE, header)
                .assetId(described.assetId())
                .name(described.name())
                .displayName(described.displayName())
                .scale(described.scale())
                .decimals((short) described.decimals());
        return framed(asset.encodedLength());
    }

    int market(final InstrumentInfo instrument) {
        market.wrapAndApplyHeader(buffer, MESSAGE, header)
                .tickSize(instrument.tickSize())
                .lotSize(instrument.lotSize())
                .maxOrderQuantity(instrument.maxOrderQuantity())
                .minNotional(instrument.minNotional())
                .statusUntil(instrument.statusUntilNs())
                .haltDurationNs(instrument.rules().haltDurationNs())
                .auctionDurationNs(instrument.rules().auctionDurationNs())
                .instrumentId(instrument.instrumentId())
                .protectionBand(instrument.protectionBand())
                .collar(instrument.rules().collar())
                .baseAssetId(instrument.baseAsset())
                .quoteAssetId(instrument.quoteAsset())
                .status(instrument.status())
                .symbol(instrument.symbol())
                .listing(instrument.listing().state())
                .openTime(instrument.listing().opensAtNs())
                .openingAuctionNs(instrument.listing().auctionDurationNs());
        return framed(market.encodedLength());
    }

    int quoteResults(
            final long requestIdHigh, final long requestIdLow, final int instrumentId, final LevelResults results) {
        final QuoteResultsEncoder.LevelsEncoder levels = quoteResults
                .wrapAndApplyHeader(buffer, MESSAGE, header)
                .requestIdHigh(requestIdHigh)
                .requestIdLow(requestIdLow)
                .instrumentId(instrumentId)
                .refusal(results.refusal())
                .levelsCount(results.size());
        for (int i = 0; i < results.size(); i++) {
            levels.next().orderId(results.orderId(i)).result(results.result(i));
        }
        return framed(quoteResults.encodedLength());
    }

    /** Encodes the start of a private event stream. */
    int start(final StreamKind kind, final long sequence, final long fillsMissingAfter) {
        start.wrapAndApplyHeader(buffer, MESSAGE, header)
                .sequence(sequence)
                .kind(kind)
                .fillsMissingAfter(fillsMissingAfter);
        return framed(start.encodedLength());
    }

    /** Encodes a marker confirming that all private events up to a sequence have been sent. */
    int through(final long sequence, final long time) {
        through.wrapAndApplyHeader(buffer, MESSAGE, header).sequence(sequence).time(time);
        return framed(through.encodedLength());
    }

    private int framed(final int encodedLength) {
        final int length = BLOCK + encodedLength;
        SimpleOpenFraming.put(buffer, 0, length);
        return length;
    }

    private static BooleanType flag(final boolean value) {
        return value ? BooleanType.TRUE : BooleanType.FALSE;
    }

    private static String fitting(final String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT);
    }
}
