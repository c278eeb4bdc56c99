package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.base.Permissions;
import io.unidatum.exchange.engine.state.accounts.ApiKeys;
import io.unidatum.exchange.engine.state.accounts.Principals;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.trading.Deadlines;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.Lifecycle;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.KeyOwner;
import io.unidatum.exchange.sbe.snapshot.ApiKeyStateEncoder;
import io.unidatum.exchange.sbe.snapshot.AssetStateEncoder;
import io.unidatum.exchange.sbe.snapshot.FeeTierStateEncoder;
import io.unidatum.exchange.sbe.snapshot.InstrumentStateEncoder;
import io.unidatum.exchange.sbe.snapshot.PrincipalStateEncoder;

/** Writes fee tiers, assets, instruments, principals and API keys to a snapshot. */
final class RegistrySnapshotWriter {
    private final FeeTierStateEncoder feeTier = new FeeTierStateEncoder();
    private final AssetStateEncoder asset = new AssetStateEncoder();
    private final InstrumentStateEncoder instrument = new InstrumentStateEncoder();
    private final PrincipalStateEncoder principal = new PrincipalStateEncoder();
    private final ApiKeyStateEncoder apiKey = new ApiKeyStateEncoder();
    private final SnapshotOutput output;

    RegistrySnapshotWriter(final SnapshotOutput output) {
        this.output = output;
    }

    void feeTiers(final FeeSchedule tiers) {
        for (int tier = 0; tier < FeeSchedule.NONE; tier++) {
            if (tiers.exists(tier)) {
                feeTier.wrapAndApplyHeader(output.buffer(), 0, output.header())
                        .feeTier((short) tier)
                        .makerRate(tiers.rates(tier).maker())
                        .takerRate(tiers.rates(tier).taker());
                output.emit(FeeTierStateEncoder.BLOCK_LENGTH);
            }
        }
    }

    void asset(final Asset value) {
        asset.wrapAndApplyHeader(output.buffer(), 0, output.header()).assetId(value.id);
        output.buffer()
                .putLong(
                        asset.offset() + AssetStateEncoder.nameEncodingOffset(),
                        value.name,
                        AssetStateEncoder.BYTE_ORDER);
        asset.displayName(value.description().displayName())
                .scale(value.description().scale())
                .decimals((short) value.description().decimals());
        output.emit(
                output.version() >= SnapshotWriter.WITH_DEADLINES
                        ? AssetStateEncoder.BLOCK_LENGTH
                        : AssetStateEncoder.displayNameEncodingOffset());
    }

    /** Writes an instrument. {@code until} is the end of its timed status, or {@link Deadlines#NEVER}. */
    void instrument(final Instrument value, final long until) {
        instrument
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .instrumentId(value.id)
                .baseAsset(value.base.id)
                .quoteAsset(value.quote.id)
                .tickSize(value.tickSize())
                .lotSize(value.lotSize())
                .maxOrderQuantity(value.maxOrderQuantity())
                .protectionBand(value.protectionBand())
                .status(value.publishedStatus())
                .ownStatus(value.status())
                .instrumentSequence(value.sequence())
                .lastPrice(value.lastPrice())
                .statusUntil(until == Deadlines.NEVER ? 0 : until)
                .haltDurationNs(value.haltDurationNs())
                .auctionDurationNs(value.auctionDurationNs())
                .collar(value.collar())
                .minNotional(value.minNotional())
                .referencePrice(value.referencePrice());
        lifecycle(value.lifecycle);
        output.buffer()
                .putBytes(
                        instrument.offset() + InstrumentStateEncoder.symbolEncodingOffset(),
                        value.symbol,
                        0,
                        value.symbol.capacity());
        output.emit(InstrumentStateEncoder.statusUntilEncodingOffset(), instrumentLength());
    }

    void principal(final Principals.Grant value) {
        principal
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .role(value.role())
                .enabled(value.enabled() ? BooleanType.TRUE : BooleanType.FALSE)
                .publicKey()
                .w0(value.key().w0())
                .w1(value.key().w1())
                .w2(value.key().w2())
                .w3(value.key().w3());
        output.emit(PrincipalStateEncoder.BLOCK_LENGTH);
    }

    void apiKey(final ApiKeys.ApiKey value) {
        apiKey.wrapAndApplyHeader(output.buffer(), 0, output.header())
                .apiKeyId(value.id())
                .account(value.account())
                .generation(value.generation())
                .enabled(value.enabled() ? BooleanType.TRUE : BooleanType.FALSE)
                .expireTime(value.expireTime())
                .owner(value.owner() == null ? KeyOwner.NULL_VAL : value.owner());
        value.networks().write(apiKey.buffer(), apiKey.offset() + ApiKeyStateEncoder.networksEncodingOffset());
        apiKey.permissions()
                .clear()
                .read((value.permissions() & Permissions.READ) != 0)
                .trade((value.permissions() & Permissions.TRADE) != 0)
                .withdraw((value.permissions() & Permissions.WITHDRAW) != 0);
        output.emit(apiKeyLength());
    }

    private int apiKeyLength() {
        if (output.version() >= SnapshotWriter.WITH_KEY_OWNERS) {
            return ApiKeyStateEncoder.BLOCK_LENGTH;
        }
        return output.version() >= SnapshotWriter.WITH_KEY_TERMS
                ? ApiKeyStateEncoder.ownerEncodingOffset()
                : ApiKeyStateEncoder.expireTimeEncodingOffset();
    }

    private int instrumentLength() {
        if (output.version() >= SnapshotWriter.WITH_REFERENCE_PRICES) {
            return InstrumentStateEncoder.BLOCK_LENGTH;
        }
        return output.version() >= SnapshotWriter.WITH_DEADLINES
                ? InstrumentStateEncoder.referencePriceEncodingOffset()
                : InstrumentStateEncoder.ownStatusEncodingOffset();
    }

    private void lifecycle(final Lifecycle value) {
        instrument
                .listing(value.listing())
                .openingAuctionNs(value.openingAuctionNs())
                .statusAfterHalt(value.isInGeneralHalt() ? value.statusAfterHalt() : InstrumentStatus.NULL_VAL)
                .durationAfterHaltNs(value.durationAfterHaltNs())
                .keepsStatus(value.keepsStatus() ? BooleanType.TRUE : BooleanType.FALSE);
    }
}
