package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.rows.AuditDetails;
import io.unidatum.exchange.ledger.rows.DoubleEntryRows;
import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.ledger.rows.LedgerKind;
import io.unidatum.exchange.ledger.rows.ReferenceRows;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.OriginDecoder;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.event.WithdrawalCancelRequestedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalEndedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalRequestedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalRulesChangedDecoder;
import java.time.OffsetDateTime;
import java.util.UUID;

/** Turns withdrawals and their rules into rows. Not thread safe. */
final class FundsTranslator extends Translator {
    private static final String RULES = """
        INSERT INTO withdrawal_rules (asset_id, fee, minimum, daily_limit, enabled, sequence, updated_at)
        VALUES (?, ?, ?, ?, ?, ?, ?)
        ON CONFLICT (asset_id) DO UPDATE SET
          fee = excluded.fee, minimum = excluded.minimum, daily_limit = excluded.daily_limit,
          enabled = excluded.enabled, sequence = excluded.sequence, updated_at = excluded.updated_at
        """;
    private static final String REQUESTED = """
        INSERT INTO withdrawals (withdrawal_id, account_id, asset_id, amount, fee, address, requested_sequence,
          requested_at, request_id, actor, beneficiary, max_fee)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, nullif(?, ''), ?)
        """;
    private static final String CANCEL_REQUESTED = """
        UPDATE withdrawals SET cancel_requested_at = coalesce(cancel_requested_at, ?)
        WHERE withdrawal_id = ? AND state = 1
        """;
    private static final String ENDED = """
        UPDATE withdrawals SET state = ?, network_fee = ?, transaction_id = ?, reason = coalesce(reason, ?),
          ended_sequence = ?, ended_at = ?, reference = nullif(?, '')
        WHERE withdrawal_id = ? AND state = 1
        """;

    private static final String FULL_REASON = """
        UPDATE withdrawals w SET reason = o.stop_reason FROM open_withdrawals o
        WHERE w.withdrawal_id = ? AND o.withdrawal_id = w.withdrawal_id
        """;

    private final DecMovements dec;

    FundsTranslator(final DecMovements dec) {
        this.dec = dec;
    }

    @Override
    public void onWithdrawalRulesChanged(final WithdrawalRulesChangedDecoder event) {
        final boolean enabled = event.enabled() == BooleanType.TRUE;
        batch.reference.add(
                RULES,
                event.assetId(),
                event.fee(),
                event.minimum(),
                event.dailyLimit(),
                enabled,
                sequence,
                ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("WithdrawalRulesChanged")
                .number("assetId", event.assetId())
                .amount("fee", event.fee())
                .amount("minimum", event.minimum())
                .amount("dailyLimit", event.dailyLimit())
                .flag("enabled", enabled)
                .text("reason", event.reason());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onWithdrawalRequested(final WithdrawalRequestedDecoder event) {
        final OriginDecoder origin = event.origin();
        batch.balances.set(event.account(), event.assetId(), event.available(), event.held(), sequence);
        batch.reference.add(
                REQUESTED,
                event.withdrawalId(),
                event.account(),
                event.assetId(),
                event.amount(),
                event.fee(),
                event.address(),
                sequence,
                ReferenceRows.time(time),
                new UUID(origin.requestIdHigh(), origin.requestIdLow()),
                origin.actor(),
                event.beneficiary(),
                event.maxFee() == WithdrawalRequestedDecoder.maxFeeNullValue() ? null : event.maxFee());
    }

    @Override
    public void onWithdrawalCancelRequested(final WithdrawalCancelRequestedDecoder event) {
        batch.reference.add(CANCEL_REQUESTED, ReferenceRows.time(time), event.withdrawalId());
        final AuditDetails details = new AuditDetails("WithdrawalCancelRequested")
                .text("withdrawalId", Long.toUnsignedString(event.withdrawalId()));
        batch.audit(sequence, time, event.account(), event.origin(), details);
    }

    @Override
    public void onWithdrawalEnded(final WithdrawalEndedDecoder event) {
        final long account = event.account();
        final int asset = event.assetId();
        final long networkFee = event.networkFee();
        final OffsetDateTime at = ReferenceRows.time(time);
        batch.balances.set(account, asset, event.available(), event.held(), sequence);
        if (event.state() == WithdrawalState.COMPLETED) {
            final long income = event.fee() - networkFee;
            if (income > 0) {
                batch.balances.set(ReservedAccounts.HOUSE, asset, event.houseAvailable(), event.houseHeld(), sequence);
            }
            final DoubleEntryRows ledger = batch.ledger;
            ledger.move(
                    sequence, time, LedgerKind.WITHDRAWAL, asset, account, CounterAccounts.WITHDRAWALS, event.amount());
            // The customer pays the quoted fee to the house, which pays the network fee out of it.
            ledger.move(sequence, time, LedgerKind.FEE, asset, account, ReservedAccounts.HOUSE, event.fee());
            ledger.move(
                    sequence,
                    time,
                    LedgerKind.FEE,
                    asset,
                    ReservedAccounts.HOUSE,
                    CounterAccounts.WITHDRAWALS,
                    networkFee);
            batch.reference.add(
                    ENDED,
                    event.stateRaw(),
                    networkFee,
                    Hash256.bytes(event.transactionId()),
                    null,
                    sequence,
                    at,
                    event.reference(),
                    event.withdrawalId());
        } else if (event.state() == WithdrawalState.FAILED) {
            if (AdapterCommands.LONG_REASON.equals(event.reason())) {
                batch.reference.add(FULL_REASON, event.withdrawalId());
            }
            batch.reference.add(
                    ENDED,
                    event.stateRaw(),
                    null,
                    null,
                    event.reason(),
                    sequence,
                    at,
                    event.reference(),
                    event.withdrawalId());
        } else {
            throw new LedgerFault("Event " + sequence + " ends a withdrawal in a state (" + event.stateRaw()
                    + ") that this ledger adapter does not know. Nothing of it was written: start a newer "
                    + "version of the adapter, which continues from there.");
        }
        dec.onWithdrawalEnded(sequence, event);
    }
}
