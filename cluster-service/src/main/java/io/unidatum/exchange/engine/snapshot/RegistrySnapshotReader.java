package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.Ascii;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Keys;
import io.unidatum.exchange.engine.matching.TradeSettlement;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.ApiKeys;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.assets.AssetDescription;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.InstrumentTerms;
import io.unidatum.exchange.engine.state.trading.Lifecycle;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.KeyOwner;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.snapshot.ApiKeyStateDecoder;
import io.unidatum.exchange.sbe.snapshot.AssetStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FeeTierStateDecoder;
import io.unidatum.exchange.sbe.snapshot.InstrumentStateDecoder;
import io.unidatum.exchange.sbe.snapshot.PrincipalStateDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/** Restores fee tiers, assets, instruments, principals and API keys. */
final class RegistrySnapshotReader {
    private final ExchangeState state;
    private final TradeSettlement settlement;

    RegistrySnapshotReader(final ExchangeState state, final TradeSettlement settlement) {
        this.state = state;
        this.settlement = settlement;
    }

    void readFeeTier(final FeeTierStateDecoder feeTier) {
        SnapshotReader.check(feeTier.feeTier() < FeeSchedule.NONE, "a fee tier is out of range");
        state.fees.set(feeTier.feeTier(), new FeeSchedule.Rates(feeTier.makerRate(), feeTier.takerRate()));
    }

    void readAsset(final AssetStateDecoder asset) {
        final Asset restored = state.assets.create(
                asset.assetId(), Ascii.word(asset.buffer(), asset.offset() + AssetStateDecoder.nameEncodingOffset()));
        if (asset.encodedLength() >= AssetStateDecoder.BLOCK_LENGTH) {
            restored.description(new AssetDescription(asset.displayName(), asset.scale(), asset.decimals()));
            SnapshotReader.check(restored.description().check() == RejectReason.NONE, "an asset's units are invalid");
        }
    }

    void readPrincipal(final PrincipalStateDecoder principal) {
        state.principals.set(
                Keys.read(principal.publicKey()), principal.role(), principal.enabled() == BooleanType.TRUE);
    }

    void readInstrument(final InstrumentStateDecoder instrument) {
        final int blockLength = instrument.encodedLength();
        final Asset base = state.assets.get(instrument.baseAsset());
        final Asset quote = state.assets.get(instrument.quoteAsset());
        SnapshotReader.check(base != null && quote != null, "an instrument refers to an unknown asset");
        final UnsafeBuffer symbol = new UnsafeBuffer(new byte[InstrumentStateDecoder.symbolLength()]);
        symbol.putBytes(
                0,
                instrument.buffer(),
                instrument.offset() + InstrumentStateDecoder.symbolEncodingOffset(),
                symbol.capacity());
        final Instrument restored = state.instruments.create(
                new InstrumentTerms(
                        instrument.instrumentId(),
                        symbol,
                        base,
                        quote,
                        instrument.tickSize(),
                        instrument.lotSize(),
                        instrument.maxOrderQuantity(),
                        instrument.protectionBand()),
                state.orders,
                settlement);
        restored.publishedStatus(known(instrument.status()));
        restored.status(
                blockLength >= InstrumentStateDecoder.minNotionalEncodingOffset()
                        ? known(instrument.ownStatus())
                        : restored.publishedStatus());
        if (instrument.actingVersion() > 0) {
            SnapshotReader.check(
                    blockLength >= InstrumentStateDecoder.ownStatusEncodingOffset(),
                    "an instrument's message is cut short");
            readRules(instrument, restored);
        }
        if (blockLength >= InstrumentStateDecoder.referencePriceEncodingOffset()) {
            restored.minNotional(instrument.minNotional());
            readLifecycle(instrument, restored.lifecycle);
        }
        if (blockLength >= InstrumentStateDecoder.BLOCK_LENGTH) {
            restored.referencePrice(instrument.referencePrice());
        }
        restored.restoreHistory(instrument.instrumentSequence(), instrument.lastPrice());
    }

    private void readLifecycle(final InstrumentStateDecoder instrument, final Lifecycle lifecycle) {
        final ListingState listing = instrument.listing();
        SnapshotReader.check(
                listing != ListingState.SBE_UNKNOWN && listing != ListingState.NULL_VAL,
                "an instrument's listing is unknown");
        lifecycle.listing(listing, instrument.openingAuctionNs());
        if (instrument.statusAfterHalt() != InstrumentStatus.NULL_VAL) {
            lifecycle.afterHalt(known(instrument.statusAfterHalt()), instrument.durationAfterHaltNs());
        }
        if (instrument.keepsStatus() == BooleanType.TRUE) {
            lifecycle.keepStatus();
        }
    }

    private static InstrumentStatus known(final InstrumentStatus status) {
        SnapshotReader.check(
                status != InstrumentStatus.SBE_UNKNOWN && status != InstrumentStatus.NULL_VAL,
                "an instrument's status is unknown");
        return status;
    }

    private void readRules(final InstrumentStateDecoder instrument, final Instrument restored) {
        restored.rules(
                restored.maxOrderQuantity(),
                restored.protectionBand(),
                instrument.collar(),
                instrument.haltDurationNs(),
                instrument.auctionDurationNs());
        if (instrument.statusUntil() != 0) {
            state.deadlines.instruments.set(restored, instrument.statusUntil());
        }
    }

    void readApiKey(final ApiKeyStateDecoder apiKey) {
        final int blockLength = apiKey.encodedLength();
        final boolean hasTerms = blockLength >= ApiKeyStateDecoder.ownerEncodingOffset();
        final boolean hasOwner = blockLength >= ApiKeyStateDecoder.BLOCK_LENGTH && apiKey.owner() != KeyOwner.NULL_VAL;
        final int owner = state.accounts.get(apiKey.account());
        SnapshotReader.check(owner != NO_ACCOUNT, "an API key belongs to an unknown account");
        state.apiKeys.set(
                owner,
                new ApiKeys.ApiKey(
                        apiKey.apiKeyId(),
                        apiKey.account(),
                        apiKey.generation(),
                        apiKey.permissions().getRaw(),
                        apiKey.enabled() == BooleanType.TRUE,
                        hasTerms ? apiKey.expireTime() : 0,
                        hasTerms
                                ? new FixedText()
                                        .read(
                                                apiKey.buffer(),
                                                apiKey.offset() + ApiKeyStateDecoder.networksEncodingOffset())
                                : FixedText.EMPTY,
                        hasOwner ? apiKey.owner() : null));
    }
}
