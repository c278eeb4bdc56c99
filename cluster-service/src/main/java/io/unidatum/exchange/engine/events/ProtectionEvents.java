package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.accounts.RiskLimits;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;
import io.unidatum.exchange.engine.state.trading.DeadManTimers;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.AccountLimitsChangedEncoder;
import io.unidatum.exchange.sbe.event.ConnectionChangedEncoder;
import io.unidatum.exchange.sbe.event.DeadManTimerSetEncoder;

/** Writes events for account risk limits, logical connections and dead-man timers. */
public final class ProtectionEvents {
    private final AccountRegistry accounts;
    private final DeadManTimers timers;
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AccountLimitsChangedEncoder limitsChanged = new AccountLimitsChangedEncoder();
    private final ConnectionChangedEncoder connectionChanged = new ConnectionChangedEncoder();
    private final DeadManTimerSetEncoder timerSet = new DeadManTimerSetEncoder();

    public ProtectionEvents(final ExchangeState state, final JournalFramer framer, final OriginWriter origin) {
        this.accounts = state.accounts;
        this.timers = state.deadManTimers;
        this.framer = framer;
        this.origin = origin;
    }

    /** Writes a change of limits. Instrument id 0 means the account's defaults, and null means no limits. */
    public void limitsChanged(
            final int account, final long instrumentId, final RiskLimits limits, final FixedText reason) {
        limitsChanged
                .wrapAndApplyHeader(
                        framer.buffer(),
                        framer.next(AccountLimitsChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1),
                        header)
                .account(accounts.id(account))
                .accountSequence(accounts.nextSequence(account))
                .instrumentId(instrumentId)
                .maxOrderQuantity(limits == null ? 0 : limits.maxOrderQuantity())
                .maxOrderNotional(limits == null ? 0 : limits.maxOrderNotional())
                .maxPosition(limits == null ? 0 : limits.maxPosition());
        origin.write(limitsChanged.origin());
        reason.write(
                limitsChanged.buffer(), limitsChanged.offset() + AccountLimitsChangedEncoder.reasonEncodingOffset());
    }

    public void connectionChanged(final WatchedConnection connection, final ConnectionState newState) {
        connectionChanged
                .wrapAndApplyHeader(
                        framer.buffer(),
                        framer.next(ConnectionChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1),
                        header)
                .account(accounts.id(connection.account))
                .accountSequence(accounts.nextSequence(connection.account))
                .connectionId(connection.id)
                .sessionId(connection.sessionId())
                .gracePeriodNs(connection.gracePeriodNs())
                .deadline(connection.deadline())
                .state(newState);
        origin.write(connectionChanged.origin());
    }

    public void deadManTimerSet(final int account, final long timeoutNs, final long deadline) {
        final int offset = timers.coversFirm(account)
                ? framer.next(DeadManTimerSetEncoder.BLOCK_LENGTH, JournalFramer.VERSION_6)
                : framer.next(DeadManTimerSetEncoder.coversFirmEncodingOffset(), JournalFramer.VERSION_1);
        timerSet.wrapAndApplyHeader(framer.buffer(), offset, header)
                .account(accounts.id(account))
                .accountSequence(accounts.nextSequence(account))
                .timeoutNs(timeoutNs)
                .deadline(deadline);
        if (timers.coversFirm(account)) {
            timerSet.coversFirm(BooleanType.TRUE);
        }
        origin.write(timerSet.origin());
    }
}
