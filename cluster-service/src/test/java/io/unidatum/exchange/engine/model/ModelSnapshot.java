package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.SpaceState;
import io.unidatum.exchange.sbe.snapshot.AccountStateEncoder;
import io.unidatum.exchange.sbe.snapshot.AssetStateEncoder;
import io.unidatum.exchange.sbe.snapshot.BalanceStateEncoder;
import io.unidatum.exchange.sbe.snapshot.ChargedOrderStateEncoder;
import io.unidatum.exchange.sbe.snapshot.ConsumerStateEncoder;
import io.unidatum.exchange.sbe.snapshot.FeeTierStateEncoder;
import io.unidatum.exchange.sbe.snapshot.InstrumentStateEncoder;
import io.unidatum.exchange.sbe.snapshot.JournalCheckpointStateEncoder;
import io.unidatum.exchange.sbe.snapshot.JournalSpaceStateEncoder;
import io.unidatum.exchange.sbe.snapshot.ListedOrderStateEncoder;
import io.unidatum.exchange.sbe.snapshot.OpenConnectionStateEncoder;
import io.unidatum.exchange.sbe.snapshot.OpenWithdrawalStateEncoder;
import io.unidatum.exchange.sbe.snapshot.OrderStateEncoder;
import io.unidatum.exchange.sbe.snapshot.PositionStateEncoder;
import io.unidatum.exchange.sbe.snapshot.RetentionStateEncoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderEncoder;
import io.unidatum.exchange.sbe.snapshot.SpendingLimitStateEncoder;
import io.unidatum.exchange.sbe.snapshot.WithdrawalCounterStateEncoder;
import io.unidatum.exchange.sbe.snapshot.WithdrawalDayStateEncoder;
import io.unidatum.exchange.sbe.snapshot.WithdrawalRulesStateEncoder;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Encodes the model's state as snapshot messages. Keys, deposits, requests and the journal's hash and position are
 * omitted.
 */
final class ModelSnapshot {
    private final ModelState state;
    /** Today's requested withdrawal totals, by account and asset. */
    private final Map<Long, Map<Integer, BigInteger>> sumsOfToday;

    private final ModelRetention retention;
    private final ModelSpending spending;
    private final List<ModelMessage> messages = new ArrayList<>();

    ModelSnapshot(
            final ModelState state,
            final Map<Long, Map<Integer, BigInteger>> sumsOfToday,
            final ModelRetention retention,
            final ModelSpending spending) {
        this.spending = spending;
        this.state = state;
        this.sumsOfToday = sumsOfToday;
        this.retention = retention;
    }

    /** Encodes the state and appends the given messages. */
    List<ModelMessage> write(final MessageEncoderFlyweight capacity, final Stream<MessageEncoderFlyweight> last) {
        header();
        add(capacity);
        state.feeTiers.forEach((tier, rates) -> add(next(new FeeTierStateEncoder())
                .feeTier(tier.shortValue())
                .makerRate(rates[0])
                .takerRate(rates[1])));
        state.descriptions.forEach(this::asset);
        state.instruments.values().forEach(this::instrument);
        state.accounts.values().forEach(this::account);
        state.accounts.values().forEach(this::balances);
        state.instruments.values().forEach(this::orders);
        state.accounts.values().forEach(this::positions);
        state.accounts.values().forEach(this::connections);
        withdrawals();
        retention();
        spending();
        state.orders(o -> o.listType != null)
                .sorted(Comparator.comparingLong(o -> o.account.id))
                .forEach(o -> add(next(new ListedOrderStateEncoder())
                        .orderId(o.id)
                        .listId(o.listId)
                        .promisedQuantity(o.promised)
                        .listType(o.listType)
                        .listSize((short) o.listSize)
                        .clientListId(o.clientListId)
                        .exemptKey(o.exemptKey)));
        last.forEach(this::add);
        return messages;
    }

    private void spending() {
        spending.limits.values().forEach(own -> own.values()
                .forEach(limit -> add(next(new SpendingLimitStateEncoder())
                        .apiKeyId(limit.key)
                        .amount(limit.amount)
                        .spent(limit.spent.longValueExact())
                        .reserved(spending.reserved(limit).longValueExact())
                        .resetTime(limit.resetTime)
                        .assetId(limit.asset)
                        .period(limit.period))));
        state.orders(o -> o.key != 0)
                .sorted(Comparator.comparingLong(o -> o.account.id))
                .forEach(o ->
                        add(next(new ChargedOrderStateEncoder()).orderId(o.id).apiKeyId(o.key)));
    }

    private void retention() {
        add(next(new RetentionStateEncoder())
                .floorSequence(retention.floor.sequence())
                .floorPosition(retention.floor.position())
                .marginNs(retention.margin)
                .scarceMembers((short) retention.scarceMembers));
        retention.consumers.forEach((name, point) -> add(next(new ConsumerStateEncoder())
                .consumer(name)
                .sequence(point.sequence())
                .position(point.position())));
        retention.checkpoints.forEach(c -> add(next(new JournalCheckpointStateEncoder())
                .time(c.time())
                .sequence(c.sequence())
                .position(c.position())));
        retention.scarce.forEach(member -> add(next(new JournalSpaceStateEncoder())
                .memberId(member.shortValue())
                .state(SpaceState.SCARCE)));
    }

    private void header() {
        add(next(new SnapshotHeaderEncoder())
                .snapshotVersion(snapshotVersion())
                .encodingVersion(state.encodingVersion)
                .initialised(state.initialised ? BooleanType.TRUE : BooleanType.FALSE)
                .lastSequence(state.lastSequence)
                .time(state.time)
                .nextOrderId(state.nextOrderId)
                .nextTradeId(state.nextTradeId)
                .clusterName(state.clusterName));
    }

    private void asset(final int id, final ModelAssets.Description description) {
        add(next(new AssetStateEncoder())
                .assetId(id)
                .name(state.assets.get(id))
                .displayName(description.displayName())
                .scale(description.scale())
                .decimals((short) description.decimals()));
    }

    private void instrument(final ModelInstrument i) {
        add(next(new InstrumentStateEncoder())
                .instrumentId(i.id)
                .symbol(i.symbol)
                .baseAsset(i.base)
                .quoteAsset(i.quote)
                .tickSize(i.tick)
                .lotSize(i.lot)
                .maxOrderQuantity(i.maxQuantity)
                .protectionBand(i.band)
                .status(i.publishedStatus)
                .ownStatus(i.status)
                .instrumentSequence(i.sequence)
                .lastPrice(i.lastPrice)
                .referencePrice(i.reference)
                .statusUntil(i.until)
                .haltDurationNs(i.haltDuration)
                .auctionDurationNs(i.auctionDuration)
                .collar(i.collar)
                .minNotional(i.minNotional)
                .listing(i.listing)
                .openingAuctionNs(i.openingAuction)
                .statusAfterHalt(i.statusAfterHalt == null ? InstrumentStatus.NULL_VAL : i.statusAfterHalt)
                .durationAfterHaltNs(i.durationAfterHalt)
                .keepsStatus(i.keepsStatus ? BooleanType.TRUE : BooleanType.FALSE));
    }

    private void account(final ModelAccount a) {
        add(next(new AccountStateEncoder())
                .account(a.id)
                .accountSequence(a.sequence)
                .status(a.status())
                .feeTier((short) a.feeTier)
                .maxOpenOrders(a.maxOpenOrders)
                .maxOrdersPerSecond(a.maxOrdersPerSecond)
                .rateWindowStart(a.windowStart)
                .rateWindowCount(a.windowCount)
                .maxOrderQuantity(a.limits.quantity())
                .maxOrderNotional(a.limits.notional())
                .maxPosition(a.limits.position())
                .deadManTimeout(a.deadManTimeout)
                .deadManDeadline(a.deadManDeadline)
                .masterAccount(a.master == a ? 0 : a.master.id)
                .name(a.name));
    }

    private void balances(final ModelAccount account) {
        for (final int asset : state.assets.keySet()) {
            final BigInteger held = state.held(account, asset);
            final BigInteger available = account.total(asset).subtract(held);
            if (available.signum() != 0 || held.signum() != 0) {
                add(next(new BalanceStateEncoder())
                        .account(account.id)
                        .assetId(asset)
                        .available(available.longValueExact())
                        .held(held.longValueExact()));
            }
        }
    }

    private void orders(final ModelInstrument instrument) {
        state.book(instrument, Side.BUY).forEach(this::order);
        state.book(instrument, Side.SELL).forEach(this::order);
        state.orders(o -> o.instrument == instrument && o.place == OrderPlace.WAITING)
                .forEach(this::order);
        state.triggered(instrument).forEach(this::order);
        state.standby(instrument).forEach(this::order);
        state.orders(o -> o.instrument == instrument && o.isPending()).forEach(this::order);
    }

    private void order(final ModelOrder o) {
        final OrderStateEncoder e = next(new OrderStateEncoder());
        e.orderId(o.id)
                .account(o.account.id)
                .instrumentId(o.instrument.id)
                .side(o.side)
                .orderType(o.type)
                .timeInForce(o.timeInForce)
                .selfTradePrevention(o.prevention)
                .price(o.price)
                .quantity(o.quantity)
                .leaves(o.leaves)
                .makerRate(o.makerRate)
                .takerRate(o.takerRate)
                .makerNotional(o.makerNotional.longValueExact())
                .takerNotional(o.takerNotional.longValueExact())
                .fee(o.netFee())
                .hold(o.hold().longValueExact())
                .acceptedTime(o.acceptedTime)
                .clientOrderId(o.clientOrderId)
                .place(o.place)
                .visible(o.rests() ? o.visible : o.leaves)
                .displayQuantity(o.display)
                .stopPrice(o.stop)
                .trailingOffset(o.trailingOffset)
                .trailingPeak(o.peak)
                .expireTime(o.expireTime)
                .linkedOrderId(o.partner == null ? 0 : o.partner.id)
                .connectionId(o.connectionId)
                .trailingRate(o.trailingRate)
                .publicId(o.rests() ? o.publicId : 0)
                .flags()
                .clear()
                .postOnly(o.postOnly)
                .reduceOnly(o.reduceOnly)
                .massQuote(o.massQuote)
                .rejectIfTriggered(o.rejectIfTriggered)
                .pending(o.isPending())
                .persistent(o.persistent)
                .shrinks(o.shrinks)
                .keepOnDisconnect(o.keepOnDisconnect)
                .interrupted(o.interrupted)
                .standby(o.standby);
        add(e);
    }

    private void positions(final ModelAccount account) {
        final Set<Long> instruments = new TreeSet<>(account.ownLimits.keySet());
        account.positions.forEach((id, position) -> {
            if (position.quantity.signum() != 0 || position.realised.signum() != 0) {
                instruments.add(id);
            }
        });
        for (final long id : instruments) {
            final ModelPosition position = account.positions.getOrDefault(id, new ModelPosition());
            final ModelLimits limits = account.ownLimits.getOrDefault(id, ModelLimits.NONE);
            add(next(new PositionStateEncoder())
                    .account(account.id)
                    .instrumentId(id)
                    .quantity(position.quantity.longValueExact())
                    .cost(position.cost.longValueExact())
                    .realised(position.realised.longValueExact())
                    .hasLimits(account.ownLimits.containsKey(id) ? BooleanType.TRUE : BooleanType.FALSE)
                    .maxOrderQuantity(limits.quantity())
                    .maxOrderNotional(limits.notional())
                    .maxPosition(limits.position()));
        }
    }

    private void connections(final ModelAccount account) {
        account.connections
                .values()
                .forEach(c -> add(next(new OpenConnectionStateEncoder())
                        .account(account.id)
                        .connectionId(c.id)
                        .sessionId(c.sessionId)
                        .gracePeriodNs(c.gracePeriod)
                        .deadline(c.deadline)
                        .clusterSessionId(c.clusterSessionId)));
    }

    private void withdrawals() {
        state.withdrawalRules.forEach((asset, rules) -> add(next(new WithdrawalRulesStateEncoder())
                .assetId(asset)
                .fee(rules.fee())
                .minimum(rules.minimum())
                .dailyLimit(rules.dailyLimit())
                .enabled(rules.enabled() ? BooleanType.TRUE : BooleanType.FALSE)));
        add(next(new WithdrawalCounterStateEncoder()).nextWithdrawalId(state.nextWithdrawalId));
        state.withdrawals.stream()
                .filter(w -> w.isOpen)
                .forEach(w -> add(next(new OpenWithdrawalStateEncoder())
                        .withdrawalId(w.id)
                        .account(w.account.id)
                        .assetId(w.asset)
                        .amount(w.amount)
                        .fee(w.fee)
                        .time(w.time)
                        .address(w.address)
                        .beneficiary(w.beneficiary)));
        sumsOfToday.forEach((account, sums) -> sums.forEach((asset, sum) -> add(next(new WithdrawalDayStateEncoder())
                .account(account)
                .assetId(asset)
                .day(state.time / ModelState.DAY)
                .amount(sum.longValueExact()))));
    }

    static <T extends MessageEncoderFlyweight> T next(final T encoder) {
        encoder.wrap(new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + encoder.sbeBlockLength()]), 8);
        return encoder;
    }

    private int snapshotVersion() {
        return state.encodingVersion >= 14 ? 11 : 10;
    }

    private void add(final MessageEncoderFlyweight encoder) {
        final int length = encoder instanceof InstrumentStateEncoder && state.encodingVersion < 14
                ? InstrumentStateEncoder.referencePriceEncodingOffset()
                : encoder.sbeBlockLength();
        final byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + length];
        encoder.buffer().getBytes(0, bytes);
        new MessageHeaderEncoder()
                .wrap(new UnsafeBuffer(bytes), 0)
                .blockLength(length)
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(snapshotVersion() - 1);
        messages.add(new ModelMessage(bytes));
    }
}
