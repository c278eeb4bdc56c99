package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.Ascii;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Utf8Field;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.assets.AssetDescription;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.order.CreateAssetDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Handles CreateAsset, which adds an asset to the registry. */
public final class CreateAssetHandler implements CommandHandler {
    private final CreateAssetDecoder decoder = new CreateAssetDecoder();
    private final ExchangeState state;
    private final AdminEvents events;

    public CreateAssetHandler(final ExchangeState state, final AdminEvents events) {
        this.state = state;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int id = decoder.assetId();
        if (id == 0 || id == CreateAssetDecoder.assetIdNullValue()) {
            return RejectReason.MALFORMED;
        }
        final int nameOffset = decoder.offset() + CreateAssetDecoder.nameEncodingOffset();
        if (Ascii.nameLength(decoder.buffer(), nameOffset, CreateAssetDecoder.nameLength()) == 0) {
            return RejectReason.INVALID_NAME;
        }
        final long name = Ascii.word(decoder.buffer(), nameOffset);
        if (state.assets.get(id) != null || state.assets.named(name) != null) {
            return RejectReason.ALREADY_EXISTS;
        }
        // Commands take an asset by its name or its id.
        if (state.refusesAmbiguousNames() && Ascii.name(name).chars().allMatch(c -> c <= '9')) {
            return RejectReason.AMBIGUOUS_NAME;
        }
        final AssetDescription description = description(command);
        final RejectReason reason = description.check();
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (state.assets.isFull()) {
            return RejectReason.OVERLOADED;
        }
        final Asset asset = state.assets.create(id, name);
        events.assetCreated(asset);
        if (!description.equals(asset.description())) {
            asset.description(description);
            events.assetChanged(asset, FixedText.EMPTY);
        }
        return RejectReason.NONE;
    }

    private AssetDescription description(final Command command) {
        final boolean isLong = state.describesAssets()
                && command.hasFieldsOf(CreateAssetDecoder.displayNameSinceVersion(), CreateAssetDecoder.BLOCK_LENGTH);
        // A program that predates these fields leaves zeros in them once it is linked with the present encoder.
        if (!isLong || decoder.scale() == 0) {
            return AssetDescription.DEFAULT;
        }
        final String displayName = Utf8Field.read(
                command.buffer(),
                decoder.offset() + CreateAssetDecoder.displayNameEncodingOffset(),
                CreateAssetDecoder.displayNameLength());
        return new AssetDescription(displayName, decoder.scale(), decoder.decimals());
    }
}
