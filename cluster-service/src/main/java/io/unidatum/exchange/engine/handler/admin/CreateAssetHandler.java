package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.Ascii;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Outcome;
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
        if (state.assets.isFull()) {
            return RejectReason.OVERLOADED;
        }
        events.assetCreated(state.assets.create(id, name));
        return RejectReason.NONE;
    }
}
