package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SpaceState;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.DepositEncoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalEncoder;
import io.unidatum.exchange.sbe.order.GenesisEncoder;
import io.unidatum.exchange.sbe.order.SetApiKeyEncoder;
import io.unidatum.exchange.sbe.order.SetPrincipalEncoder;

/** Adds operator and adapter commands to the trader commands. Every method returns a newly allocated message. */
public final class Commands extends TraderCommands {
    public byte[] genesis(final PrincipalKey operator, final String clusterName, final int makerRate, final int takerRate) {
        final GenesisEncoder encoder = next().genesis();
        key(encoder.operatorKey(), operator);
        encoder.clusterName(clusterName).makerRate(makerRate).takerRate(takerRate);
        return message();
    }

    public byte[] setSpendingLimit(final long key, final String asset, final long amount, final SpendingPeriod period) {
        new SpendingLimit(asset, amount, period).encode(next(), key);
        return message();
    }

    public byte[] timeQuery() {
        next().clusterTimeQuery();
        return message();
    }

    public byte[] createAsset(final int id, final String name) {
        next().createAsset().assetId(id).name(name);
        return message();
    }

    public byte[] createInstrument(
            final long id,
            final String symbol,
            final int base,
            final int quote,
            final long tick,
            final long lot,
            final long maxQuantity,
            final int band) {
        next().createInstrument()
                .instrumentId(id)
                .symbol(symbol)
                .baseAsset(base)
                .quoteAsset(quote)
                .tickSize(tick)
                .lotSize(lot)
                .maxOrderQuantity(maxQuantity)
                .protectionBand(band);
        return message();
    }

    public byte[] setInstrumentStatus(final long id, final InstrumentStatus status, final String reason) {
        return setInstrumentStatus(id, status, 0, reason);
    }

    public byte[] setInstrumentStatus(
            final long id, final InstrumentStatus status, final long durationNs, final String reason) {
        next().setInstrumentStatus()
                .instrumentId(id)
                .status(status)
                .reason(reason)
                .durationNs(durationNs);
        return message();
    }

    public byte[] setInstrumentRules(
            final long id,
            final long maxQuantity,
            final int band,
            final int collar,
            final long haltDurationNs,
            final long auctionDurationNs,
            final String reason) {
        next().setInstrumentRules()
                .instrumentId(id)
                .maxOrderQuantity(maxQuantity)
                .haltDurationNs(haltDurationNs)
                .auctionDurationNs(auctionDurationNs)
                .protectionBand(band)
                .collar(collar)
                .reason(reason);
        return message();
    }

    public byte[] createAccount(final int feeTier) {
        next().createAccount().feeTier((short) feeTier);
        return message();
    }

    public byte[] setAccount(
            final AccountStatus status,
            final int feeTier,
            final long maxOpenOrders,
            final long maxOrdersPerSecond,
            final String reason) {
        next().setAccount()
                .status(status)
                .feeTier((short) feeTier)
                .maxOpenOrders(maxOpenOrders)
                .maxOrdersPerSecond(maxOrdersPerSecond)
                .reason(reason);
        return message();
    }

    public byte[] setVolumeTier(final int tier, final int asset, final long minVolume) {
        next().setVolumeTier().feeTier((short) tier).assetId(asset).minVolume(minVolume);
        return message();
    }

    public byte[] setMarketFees(
            final long instrument, final int tier, final int makerRate, final int takerRate, final boolean enabled) {
        next().setMarketFees()
                .instrumentId(instrument)
                .feeTier((short) tier)
                .makerRate(makerRate)
                .takerRate(takerRate)
                .enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE);
        return message();
    }

    public byte[] setFeeTier(final int tier, final int makerRate, final int takerRate) {
        next().setFeeTier().feeTier((short) tier).makerRate(makerRate).takerRate(takerRate);
        return message();
    }

    public byte[] setApiKey(final long id, final long generation, final boolean enabled) {
        return setApiKey(id, generation, enabled, Permissions.READ | Permissions.TRADE);
    }

    public byte[] setApiKey(final long id, final long generation, final boolean enabled, final int permissions) {
        final SetApiKeyEncoder encoder = next().setApiKey();
        encoder.apiKeyId(id)
                .generation(generation)
                .enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE)
                .expireTime(0)
                .networks("");
        encoder.permissions()
                .clear()
                .read((permissions & Permissions.READ) != 0)
                .trade((permissions & Permissions.TRADE) != 0)
                .withdraw((permissions & Permissions.WITHDRAW) != 0);
        return message();
    }

    public byte[] setApiKey(final long id, final long generation, final long expireTime, final String networks) {
        final SetApiKeyEncoder encoder = next().setApiKey();
        encoder.apiKeyId(id)
                .generation(generation)
                .enabled(BooleanType.TRUE)
                .expireTime(expireTime)
                .networks(networks);
        encoder.permissions().clear().read(true).trade(true);
        return message();
    }

    public byte[] setPrincipal(final PrincipalKey key, final Role role, final boolean enabled) {
        final SetPrincipalEncoder encoder = next().setPrincipal();
        key(encoder.publicKey(), key);
        encoder.role(role).enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE);
        return message();
    }

    public byte[] deposit(final int asset, final long amount, final long depositId) {
        return deposit(asset, amount, depositId, 0);
    }

    public byte[] deposit(final int asset, final long amount, final long depositId, final long checkedSequence) {
        final DepositEncoder encoder = next().deposit().checkedSequence(checkedSequence);
        encoder.assetId(asset).amount(amount);
        encoder.depositId().w0(depositId).w1(0).w2(0).w3(0);
        return message();
    }

    public byte[] adjust(final int asset, final long amount, final String reason) {
        next().adjustBalance().assetId(asset).amount(amount).reason(reason);
        return message();
    }

    public byte[] recordStateHash() {
        next().recordStateHash();
        return message();
    }

    public byte[] raiseIds(final long lastOrder, final long lastTrade, final long lastWithdrawal) {
        next().raiseIds().lastOrderId(lastOrder).lastTradeId(lastTrade).lastWithdrawalId(lastWithdrawal);
        return message();
    }

    public byte[] setEncodingVersion(final int version) {
        next().setEncodingVersion().encodingVersion(version);
        return message();
    }

    public byte[] setConsumer(final String consumer, final boolean enabled, final String reason) {
        next().setConsumer()
                .consumer(consumer)
                .enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE)
                .reason(reason);
        return message();
    }

    public byte[] acknowledge(final String consumer, final long sequence, final long position) {
        next().acknowledgeJournal().consumer(consumer).sequence(sequence).position(position);
        return message();
    }

    public byte[] setCapacity(final Capacity limits) {
        limits.encode(next().setCapacity().reason("why").limits());
        return message();
    }

    public byte[] setRetention(final long marginNs, final int scarceMembers) {
        next().setRetention()
                .marginNs(marginNs)
                .scarceMembers((short) scarceMembers)
                .reason("why");
        return message();
    }

    public byte[] reportSpace(final int memberId, final boolean scarce) {
        next().reportJournalSpace()
                .memberId((short) memberId)
                .state(scarce ? SpaceState.SCARCE : SpaceState.AMPLE)
                .freeBytes(1000);
        return message();
    }

    public byte[] balancesQuery(final long cursor) {
        next().balancesQuery().cursor(cursor);
        return message();
    }

    public byte[] setAccountLimits(
            final long instrument, final long maxQuantity, final long maxNotional, final long maxPosition) {
        next().setAccountLimits()
                .instrumentId(instrument)
                .maxOrderQuantity(maxQuantity)
                .maxOrderNotional(maxNotional)
                .maxPosition(maxPosition)
                .reason("why");
        return message();
    }

    public byte[] setWithdrawalRules(
            final int asset,
            final long fee,
            final long minimum,
            final long dailyLimit,
            final boolean enabled,
            final String reason) {
        next().setWithdrawalRules()
                .assetId(asset)
                .fee(fee)
                .minimum(minimum)
                .dailyLimit(dailyLimit)
                .enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE)
                .reason(reason);
        return message();
    }

    public byte[] endWithdrawal(
            final long id,
            final WithdrawalState state,
            final long networkFee,
            final long transaction,
            final String reason) {
        final EndWithdrawalEncoder encoder = next().endWithdrawal();
        encoder.withdrawalId(id).networkFee(networkFee).state(state).reason(reason);
        key(encoder.transactionId(), new PrincipalKey(transaction, 0, 0, 0));
        return message();
    }
}
