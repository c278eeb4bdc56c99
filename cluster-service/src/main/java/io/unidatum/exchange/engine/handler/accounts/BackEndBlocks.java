package io.unidatum.exchange.engine.handler.accounts;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.events.BackEndEvents;
import io.unidatum.exchange.engine.matching.MassCancellation;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.BackEndAccount;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.event.BackEndChange;

/**
 * Keeps the block of a firm's back end apart from all other blocks, although an account has only one status. The back
 * end can thus lift its own block, and never another, in whichever order the blocks came.
 */
public record BackEndBlocks(
        ExchangeState state, AccountEvents accountEvents, BackEndEvents events, MassCancellation cancellation) {
    /** Places the back end's block, unless one is in force. */
    void place(final int account, final FixedText reason) {
        if (state.details.backEnd(account).hasBlock()) {
            return;
        }
        final boolean isOnlyBlock = !state.accounts.isBlockedItself(account);
        if (isOnlyBlock) {
            state.accounts.status(account, AccountStatus.BLOCKED);
            accountEvents.accountChanged(account, reason);
        }
        final long blockId = events.changed(account, BackEndChange.BLOCKED, 0, reason);
        state.details.backEnd(account, new BackEndAccount(blockId, isOnlyBlock));
        cancellation.cancelBlocked(account);
    }

    /** Lifts one block of the back end. A late copy of the command therefore cannot lift a later block. */
    void lift(final int account, final long blockId, final FixedText reason) {
        final BackEndAccount backEnd = state.details.backEnd(account);
        if (backEnd.blockId() != blockId) {
            return;
        }
        if (backEnd.isOnlyBlock()) {
            state.accounts.status(account, AccountStatus.ACTIVE);
            accountEvents.accountChanged(account, reason);
        }
        end(account, reason);
    }

    /** Notes a block by an operator or the customer. Returns whether only the back end had blocked the account. */
    boolean onOtherBlock(final int account) {
        final BackEndAccount backEnd = state.details.backEnd(account);
        if (backEnd == null || !backEnd.isOnlyBlock()) {
            return false;
        }
        state.details.backEnd(account, new BackEndAccount(backEnd.blockId(), false));
        return true;
    }

    /** Ends the back end's block, if there is one, without changing the account's status. */
    void end(final int account, final FixedText reason) {
        final BackEndAccount backEnd = state.details.backEnd(account);
        if (backEnd != null && backEnd.hasBlock()) {
            state.details.backEnd(account, BackEndAccount.UNBLOCKED);
            events.changed(account, BackEndChange.UNBLOCKED, 0, reason);
        }
    }
}
