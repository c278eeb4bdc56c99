package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.order.RaiseIdsDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles RaiseIds, which advances the id counters of a restored exchange past the ids issued before the loss, so that
 * none is reused. The change appears in the journal as a recorded state hash.
 */
public final class RaiseIdsHandler implements CommandHandler {
    /**
     * The maximum increase of an id counter, which is more than any exchange issues in a year. The limit keeps a typing
     * error from exhausting the id space.
     */
    private static final long MAX_GAP = 1L << 50;

    private final RaiseIdsDecoder decoder = new RaiseIdsDecoder();
    private final ExchangeState state;
    private final RecordStateHashHandler stateHash;

    public RaiseIdsHandler(final ExchangeState state, final RecordStateHashHandler stateHash) {
        this.state = state;
        this.stateHash = stateHash;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final long order = decoder.lastOrderId();
        final long trade = decoder.lastTradeId();
        final long withdrawal = decoder.lastWithdrawalId();
        if (isTooHigh(order, state.nextOrderId())
                || isTooHigh(trade, state.nextTradeId())
                || isTooHigh(withdrawal, state.withdrawals.nextId())) {
            return RejectReason.INVALID_LIMIT;
        }
        state.raiseNextIds(order + 1, trade + 1);
        state.withdrawals.raiseNextId(withdrawal + 1);
        return stateHash.onCommand(command, outcome);
    }

    private static boolean isTooHigh(final long last, final long next) {
        return last < 0 || last - next > MAX_GAP;
    }
}
