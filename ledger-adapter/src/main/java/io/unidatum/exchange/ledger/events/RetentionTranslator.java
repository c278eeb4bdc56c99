package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.AuditDetails;
import io.unidatum.exchange.ledger.rows.ReferenceRows;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.event.ConsumerChangedDecoder;
import io.unidatum.exchange.sbe.event.JournalAcknowledgedDecoder;
import io.unidatum.exchange.sbe.event.JournalSpaceChangedDecoder;
import io.unidatum.exchange.sbe.event.RetentionChangedDecoder;

/** Translates events about journal consumers, retention and disk space into rows. Not thread safe. */
final class RetentionTranslator extends Translator {
    private static final String CONSUMER = """
        INSERT INTO journal_consumers (consumer, enabled, sequence, position, changed_sequence, updated_at)
        VALUES (?, ?, ?, ?, ?, ?)
        ON CONFLICT (consumer) DO UPDATE SET
          enabled = excluded.enabled, sequence = excluded.sequence, position = excluded.position,
          changed_sequence = excluded.changed_sequence, updated_at = excluded.updated_at
        """;
    private static final String ACKNOWLEDGED = """
        UPDATE journal_consumers SET sequence = ?, position = ?, changed_sequence = ?, updated_at = ?
        WHERE consumer = ?
        """;
    private static final String FLOOR = """
        UPDATE journal_retention SET floor_sequence = ?, floor_position = ?, sequence = ?, updated_at = ?
        """;
    private static final String RETENTION = """
        UPDATE journal_retention SET margin_ns = ?, scarce_members = ?, order_entry_suspended = ?, sequence = ?,
          updated_at = ?
        """;
    private static final String SPACE = """
        INSERT INTO journal_space (member_id, state, free_bytes, sequence, updated_at) VALUES (?, ?, ?, ?, ?)
        ON CONFLICT (member_id) DO UPDATE SET
          state = excluded.state, free_bytes = excluded.free_bytes, sequence = excluded.sequence,
          updated_at = excluded.updated_at
        """;
    private static final String SUSPENDED =
            "UPDATE journal_retention SET order_entry_suspended = ?, sequence = ?, updated_at = ?";

    @Override
    public void onConsumerChanged(final ConsumerChangedDecoder event) {
        final boolean enabled = event.enabled() == BooleanType.TRUE;
        batch.reference.add(
                CONSUMER,
                event.consumer(),
                enabled,
                event.sequence(),
                event.position(),
                sequence,
                ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("ConsumerChanged")
                .text("consumer", event.consumer())
                .flag("enabled", enabled)
                .amount("sequence", event.sequence())
                .amount("position", event.position())
                .text("reason", event.reason());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    /** Acknowledgements are routine, so they get no audit row. */
    @Override
    public void onJournalAcknowledged(final JournalAcknowledgedDecoder event) {
        batch.reference.add(
                ACKNOWLEDGED, event.sequence(), event.position(), sequence, ReferenceRows.time(time), event.consumer());
        batch.reference.add(FLOOR, event.floorSequence(), event.floorPosition(), sequence, ReferenceRows.time(time));
    }

    @Override
    public void onJournalSpaceChanged(final JournalSpaceChangedDecoder event) {
        final boolean suspended = event.orderEntrySuspended() == BooleanType.TRUE;
        batch.reference.add(
                SPACE, event.memberId(), event.stateRaw(), event.freeBytes(), sequence, ReferenceRows.time(time));
        batch.reference.add(SUSPENDED, suspended, sequence, ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("JournalSpaceChanged")
                .number("memberId", event.memberId())
                .text("state", event.state().name())
                .flag("orderEntrySuspended", suspended)
                .amount("freeBytes", event.freeBytes());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onRetentionChanged(final RetentionChangedDecoder event) {
        final boolean suspended = event.orderEntrySuspended() == BooleanType.TRUE;
        batch.reference.add(
                RETENTION, event.marginNs(), event.scarceMembers(), suspended, sequence, ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("RetentionChanged")
                .amount("marginNs", event.marginNs())
                .number("scarceMembers", event.scarceMembers())
                .flag("orderEntrySuspended", suspended)
                .text("reason", event.reason());
        batch.audit(sequence, time, null, event.origin(), details);
    }
}
