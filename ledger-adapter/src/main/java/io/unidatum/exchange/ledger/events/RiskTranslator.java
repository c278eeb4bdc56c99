package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.AuditDetails;
import io.unidatum.exchange.ledger.rows.ReferenceRows;
import io.unidatum.exchange.sbe.event.AccountLimitsChangedDecoder;
import io.unidatum.exchange.sbe.event.AuctionUncrossedDecoder;
import io.unidatum.exchange.sbe.event.ConnectionChangedDecoder;
import io.unidatum.exchange.sbe.event.DeadManTimerSetDecoder;
import io.unidatum.exchange.sbe.event.InstrumentRulesChangedDecoder;
import io.unidatum.exchange.sbe.event.SpendingChangedDecoder;
import io.unidatum.exchange.sbe.event.SpendingLimitChangedDecoder;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;

/** Translates risk and market events into rows: limits, rules, timers, connections, auctions. Not thread safe. */
final class RiskTranslator extends Translator {
    private static final String RULES = """
        UPDATE instruments SET max_order_quantity = ?, protection_band = ?, collar = ?, halt_duration_ns = ?,
          auction_duration_ns = ?, sequence = ?, updated_at = ?
        WHERE instrument_id = ?
        """;
    private static final String LIMITS = """
        INSERT INTO account_limits (account_id, instrument_id, max_order_quantity, max_order_notional,
          max_position, sequence, updated_at)
        VALUES (?, ?, ?, ?, ?, ?, ?)
        ON CONFLICT (account_id, instrument_id) DO UPDATE SET
          max_order_quantity = excluded.max_order_quantity, max_order_notional = excluded.max_order_notional,
          max_position = excluded.max_position, sequence = excluded.sequence, updated_at = excluded.updated_at
        """;
    private static final String DEAD_MAN =
            "UPDATE accounts SET dead_man_timeout_ns = ?, dead_man_deadline = ? WHERE account_id = ?";

    /**
     * The timeouts of running timers, by account. Neither a renewal with the same timeout is audited, nor the
     * disabling of a timer that is off.
     */
    private final Map<Long, Long> deadManTimeouts;

    /** Creates a translator from the timeouts of the running dead-man timers, in ns by account. */
    RiskTranslator(final Map<Long, Long> deadManTimeouts) {
        this.deadManTimeouts = new HashMap<>(deadManTimeouts);
    }

    @Override
    public void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {
        batch.reference.add(
                RULES,
                event.maxOrderQuantity(),
                event.protectionBand(),
                event.collar(),
                event.haltDurationNs(),
                event.auctionDurationNs(),
                sequence,
                ReferenceRows.time(time),
                event.instrumentId());
        final AuditDetails details = new AuditDetails("InstrumentRulesChanged")
                .number("instrumentId", event.instrumentId())
                .amount("maxOrderQuantity", event.maxOrderQuantity())
                .amount("haltDurationNs", event.haltDurationNs())
                .amount("auctionDurationNs", event.auctionDurationNs())
                .number("protectionBand", event.protectionBand())
                .number("collar", event.collar())
                .text("reason", event.reason());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onAccountLimitsChanged(final AccountLimitsChangedDecoder event) {
        batch.reference.add(
                LIMITS,
                event.account(),
                event.instrumentId(),
                event.maxOrderQuantity(),
                event.maxOrderNotional(),
                event.maxPosition(),
                sequence,
                ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("AccountLimitsChanged")
                .number("instrumentId", event.instrumentId())
                .amount("maxOrderQuantity", event.maxOrderQuantity())
                .amount("maxOrderNotional", event.maxOrderNotional())
                .amount("maxPosition", event.maxPosition())
                .text("reason", event.reason());
        batch.audit(sequence, time, event.account(), event.origin(), details);
    }

    @Override
    public void onConnectionChanged(final ConnectionChangedDecoder event) {
        final AuditDetails details = new AuditDetails("ConnectionChanged")
                .amount("connectionId", event.connectionId())
                .amount("sessionId", event.sessionId())
                .text("state", event.state().name())
                .amount("gracePeriodNs", event.gracePeriodNs())
                .amount("deadline", event.deadline());
        batch.audit(sequence, time, event.account(), event.origin(), details);
    }

    @Override
    public void onDeadManTimerSet(final DeadManTimerSetDecoder event) {
        final long account = event.account();
        final boolean runs = event.deadline() != 0;
        final long timeout = runs ? event.timeoutNs() : 0;
        final OffsetDateTime deadline = runs ? ReferenceRows.time(event.deadline()) : null;
        batch.reference.add(DEAD_MAN, timeout, deadline, account);
        final Long before = runs ? deadManTimeouts.put(account, timeout) : deadManTimeouts.remove(account);
        if (before == null ? runs : before != timeout) {
            final AuditDetails details = new AuditDetails("DeadManTimerSet")
                    .amount("timeoutNs", event.timeoutNs())
                    .amount("deadline", event.deadline());
            batch.audit(sequence, time, account, event.origin(), details);
        }
    }

    @Override
    public void onAuctionUncrossed(final AuctionUncrossedDecoder event) {
        batch.auctions
                .row()
                .putLong(sequence)
                .putLong(event.instrumentId())
                .putLong(event.instrumentSequence())
                .putLong(event.price())
                .putLong(event.volume())
                .putLong(event.surplus())
                .putTime(time);
    }

    @Override
    public void onSpendingChanged(final SpendingChangedDecoder event) {
        // Nothing to record: the trades and withdrawals that count against a spending limit have their own rows.
    }

    @Override
    public void onSpendingLimitChanged(final SpendingLimitChangedDecoder event) {
        final AuditDetails details = new AuditDetails("SpendingLimitChanged").amount("apiKeyId", event.apiKeyId());
        if (event.assetId() == 0) {
            details.flag("lifted", true);
        } else {
            details.number("assetId", event.assetId())
                    .amount("amount", event.amount())
                    .text("period", event.period().name());
        }
        batch.audit(sequence, time, event.account(), event.origin(), details);
    }
}
