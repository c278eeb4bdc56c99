package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.Timed;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.ProtectionEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.MassCancellation;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.accounts.DeadManTimer;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.DeadManTimers;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;

/** Handles SetDeadManTimer and SetFirmDeadManTimer, which have the same layout, and the expiry of their timers. */
public final class SetDeadManTimerHandler implements CommandHandler {
    private final SetDeadManTimerDecoder decoder = new SetDeadManTimerDecoder();
    private final ExchangeState state;
    private final DeadManTimers timers;
    private final ProtectionEvents events;
    private final MassCancellation cancellation;

    public SetDeadManTimerHandler(
            final ExchangeState state, final ProtectionEvents events, final MassCancellation cancellation) {
        this.state = state;
        this.timers = state.deadManTimers;
        this.events = events;
        this.cancellation = cancellation;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        final long timeoutNs = decoder.timeoutNs();
        if (timeoutNs != 0
                && (timeoutNs < EngineLimits.MIN_DEAD_MAN_TIMEOUT_NS
                        || timeoutNs > EngineLimits.MAX_DEAD_MAN_TIMEOUT_NS)) {
            return RejectReason.INVALID_DURATION;
        }
        if (timeoutNs == 0) {
            timers.stop(account);
            events.deadManTimerSet(account, 0, 0);
        } else {
            final long deadline = Money.addSaturating(command.now(), timeoutNs);
            timers.start(account, timeoutNs, command.templateId() == SetFirmDeadManTimerDecoder.TEMPLATE_ID, deadline);
            events.deadManTimerSet(account, timeoutNs, deadline);
        }
        return RejectReason.NONE;
    }

    /** Extends all timers by the time that the cluster had no leader. */
    public void prolong(final long gapNs) {
        for (final Timed timed : state.deadlines.deadManTimers.byId()) {
            final int account = ((DeadManTimer) timed).account;
            if (timers.deadline(account) <= state.time() - gapNs) {
                // The timer ran out before the gap, so its orders are already overdue.
                continue;
            }
            state.barrier.preserveAccount(account);
            final long deadline = Money.addSaturating(timers.deadline(account), gapNs);
            timers.start(account, timers.timeoutNs(account), timers.coversFirm(account), deadline);
            events.deadManTimerSet(account, timers.timeoutNs(account), deadline);
        }
    }

    /** Disarms an expired timer and cancels the orders that it covers. */
    public void onDue(final DeadManTimer timer, final long now) {
        final int account = timer.account;
        final boolean coversFirm = timers.coversFirm(account);
        timers.stop(account);
        events.deadManTimerSet(account, 0, 0);
        cancellation.cancel(account, CancelReason.DEAD_MAN);
        if (coversFirm) {
            for (final int subAccount : state.details.subAccounts(account)) {
                cancellation.cancel(subAccount, CancelReason.DEAD_MAN);
            }
        }
    }
}
