package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Utf8Field;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.SelectedOrderIds;
import io.unidatum.exchange.engine.rules.OmittedSettings;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.assets.AssetDescription;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetAssetDecoder;

/** Handles SetAsset, which changes an asset's description. Balances and open withdrawals are not affected. */
public final class SetAssetHandler implements CommandHandler {
    private final SetAssetDecoder decoder = new SetAssetDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final OmittedSettings omitted;
    private final AdminEvents events;

    public SetAssetHandler(final ExchangeState state, final AdminEvents events) {
        this.state = state;
        this.omitted = new OmittedSettings(state);
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Asset asset = state.assets.get(decoder.assetId());
        if (asset == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + SetAssetDecoder.reasonEncodingOffset());
        final AssetDescription description = changed(asset.description());
        final RejectReason reason = reasonText.isPrintable() ? description.check() : RejectReason.INVALID_NAME;
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (description.scale() != asset.description().scale() && isInUse(asset)) {
            return RejectReason.ASSET_IN_USE;
        }
        if (!description.equals(asset.description())) {
            asset.description(description);
            events.assetChanged(asset, reasonText);
        }
        return RejectReason.NONE;
    }

    private AssetDescription changed(final AssetDescription present) {
        final boolean keepsName =
                state.keepsOmittedSettings() && decoder.displayName().equals(ReadableTexts.OMITTED);
        final String displayName = keepsName
                ? present.displayName()
                : Utf8Field.read(
                        decoder.buffer(),
                        decoder.offset() + SetAssetDecoder.displayNameEncodingOffset(),
                        SetAssetDecoder.displayNameLength());
        return new AssetDescription(
                displayName,
                omitted.orPresent(decoder.scale(), SetAssetDecoder.scaleNullValue(), present.scale()),
                omitted.orPresent(decoder.decimals(), SetAssetDecoder.decimalsNullValue(), present.decimals()));
    }

    /** Whether another scale would change how many coins a balance, an order or a past price stands for. */
    private boolean isInUse(final Asset asset) {
        if (asset.supply() != 0) {
            return true;
        }
        for (final Instrument instrument : state.instruments.sorted()) {
            if (trades(instrument, asset) && instrument.lastPrice() != 0) {
                return true;
            }
        }
        return new SelectedOrderIds(state, order -> trades(state.orders.instrument(order), asset)).size() != 0;
    }

    private static boolean trades(final Instrument instrument, final Asset asset) {
        return instrument.base == asset || instrument.quote == asset;
    }
}
