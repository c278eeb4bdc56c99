package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.MassCancellation;
import io.unidatum.exchange.engine.rules.OmittedSettings;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetAccountDecoder;

/** Handles SetAccount, which changes an account's status, fee tier and order limits. */
public final class SetAccountHandler implements CommandHandler {
    private final SetAccountDecoder decoder = new SetAccountDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final OmittedSettings omitted;
    private final AccountEvents events;
    private final MassCancellation cancellation;
    private final BackEndBlocks backEndBlocks;

    public SetAccountHandler(
            final ExchangeState state,
            final AccountEvents events,
            final MassCancellation cancellation,
            final BackEndBlocks backEndBlocks) {
        this.state = state;
        this.omitted = new OmittedSettings(state);
        this.events = events;
        this.cancellation = cancellation;
        this.backEndBlocks = backEndBlocks;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        final AccountStatus status =
                omitted.orPresent(decoder.status(), AccountStatus.NULL_VAL, state.accounts.status(account));
        final int feeTier = omitted.orPresent(
                decoder.feeTier(), SetAccountDecoder.feeTierNullValue(), state.accounts.feeTier(account));
        final long maxOpenOrders = omitted.orPresent(
                decoder.maxOpenOrders(),
                SetAccountDecoder.maxOpenOrdersNullValue(),
                state.accounts.maxOpenOrders(account));
        final long maxOrdersPerSecond = omitted.orPresent(
                decoder.maxOrdersPerSecond(),
                SetAccountDecoder.maxOrdersPerSecondNullValue(),
                state.accounts.maxOrdersPerSecond(account));
        final boolean staysClosed = status == AccountStatus.CLOSED && state.hasClosedAccounts();
        if (status != AccountStatus.ACTIVE && status != AccountStatus.BLOCKED && !staysClosed) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        if (staysClosed && !state.accounts.isClosed(account)) {
            return RejectReason.ACCOUNT_NOT_CLOSED;
        }
        if (!state.fees.exists(feeTier)) {
            return RejectReason.UNKNOWN_FEE_TIER;
        }
        if (state.accounts.isSubAccount(account) && feeTier != 0) {
            return RejectReason.MASTER_ACCOUNT_ONLY;
        }
        if (maxOpenOrders > EngineLimits.MAX_OPEN_ORDERS_PER_ACCOUNT || maxOrdersPerSecond > Integer.MAX_VALUE) {
            return RejectReason.INVALID_LIMIT;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + SetAccountDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        state.accounts.status(account, status);
        state.accounts.feeTier(account, feeTier);
        state.accounts.maxOpenOrders(account, (int) maxOpenOrders);
        state.accounts.maxOrdersPerSecond(account, (int) maxOrdersPerSecond);
        events.accountChanged(account, reasonText);
        if (decoder.status() == AccountStatus.ACTIVE) {
            backEndBlocks.end(account, reasonText);
            reopenSubAccounts(account);
        } else if (decoder.status() == AccountStatus.BLOCKED && state.cancelsOrdersOfBlockedAccounts()) {
            backEndBlocks.onOtherBlock(account);
            cancellation.cancelBlocked(account);
        }
        return RejectReason.NONE;
    }

    /** Sub-accounts are closed with their master, so they are also reopened with it. */
    private void reopenSubAccounts(final int master) {
        for (final int subAccount : state.details.subAccounts(master)) {
            if (state.accounts.isClosed(subAccount)) {
                state.accounts.status(state.barrier.preserveAccount(subAccount), AccountStatus.ACTIVE);
                events.accountChanged(subAccount, reasonText);
            }
        }
    }
}
