package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.RiskLimits;
import io.unidatum.exchange.engine.state.WatchedConnection;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.AccountLimitsChangedEncoder;
import io.unidatum.exchange.sbe.event.ConnectionChangedEncoder;
import io.unidatum.exchange.sbe.event.DeadManTimerSetEncoder;

/** Writes events for account risk limits, logical connections and dead-man timers. */
public final class ProtectionEvents {
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AccountLimitsChangedEncoder limitsChanged = new AccountLimitsChangedEncoder();
    private final ConnectionChangedEncoder connectionChanged = new ConnectionChangedEncoder();
    private final DeadManTimerSetEncoder timerSet = new DeadManTimerSetEncoder();

    public ProtectionEvents(final JournalFramer framer, final OriginWriter origin) {
        this.framer = framer;
        this.origin = origin;
    }

    /** Writes a change of limits. Instrument id 0 means the account's defaults, and null means no limits. */
    public void limitsChanged(
            final Account account, final long instrumentId, final RiskLimits limits, final FixedText reason) {
        limitsChanged
                .wrapAndApplyHeader(
                        framer.buffer(),
                        framer.next(AccountLimitsChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1),
                        header)
                .account(account.id)
                .accountSequence(account.nextSequence())
                .instrumentId(instrumentId)
                .maxOrderQuantity(limits == null ? 0 : limits.maxOrderQuantity())
                .maxOrderNotional(limits == null ? 0 : limits.maxOrderNotional())
                .maxPosition(limits == null ? 0 : limits.maxPosition());
        origin.write(limitsChanged.origin());
        reason.write(
                limitsChanged.buffer(), limitsChanged.offset() + AccountLimitsChangedEncoder.reasonEncodingOffset());
    }

    public void connectionChanged(final WatchedConnection connection, final ConnectionState state) {
        connectionChanged
                .wrapAndApplyHeader(
                        framer.buffer(),
                        framer.next(ConnectionChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1),
                        header)
                .account(connection.account.id)
                .accountSequence(connection.account.nextSequence())
                .connectionId(connection.id)
                .sessionId(connection.sessionId)
                .gracePeriodNs(connection.gracePeriodNs)
                .deadline(connection.deadline)
                .state(state);
        origin.write(connectionChanged.origin());
    }

    public void deadManTimerSet(final Account account, final long timeoutNs, final long deadline) {
        final int offset = account.deadManCoversFirm
                ? framer.next(DeadManTimerSetEncoder.BLOCK_LENGTH, JournalFramer.VERSION_6)
                : framer.next(DeadManTimerSetEncoder.coversFirmEncodingOffset(), JournalFramer.VERSION_1);
        timerSet.wrapAndApplyHeader(framer.buffer(), offset, header)
                .account(account.id)
                .accountSequence(account.nextSequence())
                .timeoutNs(timeoutNs)
                .deadline(deadline);
        if (account.deadManCoversFirm) {
            timerSet.coversFirm(BooleanType.TRUE);
        }
        origin.write(timerSet.origin());
    }
}
