package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.AuditDetails;
import io.unidatum.exchange.ledger.rows.CopyRows;
import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.ledger.rows.LedgerKind;
import io.unidatum.exchange.ledger.rows.ReferenceRows;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.BalanceChangeKind;
import io.unidatum.exchange.sbe.common.OriginDecoder;
import io.unidatum.exchange.sbe.event.BalanceChangedDecoder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;

/** Turns deposits, adjustments, transfers and moves of funds into rows. Not thread safe. */
final class BalanceTranslator extends Translator {
    private static final String TRANSFER = """
        INSERT INTO transfers (master_account, transfer_id, from_account, to_account, asset_id, amount, actor,
          transferred_at, request_id)
        SELECT coalesce(master_account, account_id), ?, ?, ?, ?, ?, ?, ?, ? FROM accounts WHERE account_id = ?
        """;
    private static final String MOVEMENT = """
        INSERT INTO movements (sequence, kind, from_account, to_account, asset_id, amount, moved_at, movement_id,
          reference)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, nullif(?, ''))
        """;
    private static final byte[] NO_ID = new byte[Hash256.LENGTH];

    private final DecMovements dec;

    BalanceTranslator(final DecMovements dec) {
        this.dec = dec;
    }

    @Override
    public void onBalanceChanged(final BalanceChangedDecoder event) {
        batch.balances.set(event.account(), event.assetId(), event.available(), event.held(), sequence);
        switch (event.kind()) {
            case DEPOSIT -> onDeposit(event);
            case ADJUSTMENT -> onAdjustment(event);
            case WITHDRAWAL -> book(sequence, LedgerKind.WITHDRAWAL, CounterAccounts.WITHDRAWALS, event);
            case TRANSFER -> onTransfer(event);
            default ->
                throw new LedgerFault("Event " + sequence + " changes a balance for a reason ("
                        + event.kindRaw()
                        + ") that this ledger adapter does not know. Nothing of it was written: start a newer "
                        + "version of the adapter, which continues from there.");
        }
        dec.onBalance(sequence, event);
    }

    private void onDeposit(final BalanceChangedDecoder event) {
        book(sequence, LedgerKind.DEPOSIT, CounterAccounts.DEPOSITS, event);
        batch.deposits
                .row()
                .putBytes(Hash256.bytes(event.depositId()))
                .putLong(event.account())
                .putInt(event.assetId())
                .putLong(event.amount())
                .putLong(sequence)
                .putLong(event.origin().actor())
                .putTime(time)
                .putUuid(event.origin().requestIdHigh(), event.origin().requestIdLow());
        putOptional(batch.deposits, event.reference());
        putOptional(batch.deposits, event.label());
    }

    private void onAdjustment(final BalanceChangedDecoder event) {
        book(sequence, LedgerKind.ADJUSTMENT, CounterAccounts.ADJUSTMENTS, event);
        if (id(event) != null || !event.reference().isEmpty()) {
            addMovement(sequence, LedgerKind.ADJUSTMENT, CounterAccounts.ADJUSTMENTS, event);
        }
        final AuditDetails details = details(BalanceChangeKind.ADJUSTMENT.name(), event.amount(), event);
        batch.audit(sequence, time, event.account(), event.origin(), details);
    }

    /**
     * Records a transfer at its credit event, because only that event has the id of a move of funds. All rows get the
     * sequence of the debit, so that the entries of one sequence sum to zero. The debit is in the same batch.
     */
    private void onTransfer(final BalanceChangedDecoder event) {
        final long debit = event.transferId();
        if (sequence == debit) {
            return;
        }
        final long from = event.counterAccount();
        final long to = event.account();
        final long customer = isReserved(from) ? to : from;
        final OriginDecoder origin = event.origin();
        book(debit, LedgerKind.TRANSFER, from, event);
        batch.reference.add(
                TRANSFER,
                debit,
                from,
                to,
                event.assetId(),
                event.amount(),
                origin.actor(),
                ReferenceRows.time(time),
                new UUID(origin.requestIdHigh(), origin.requestIdLow()),
                customer);
        if (isReserved(from) || isReserved(to)) {
            addMovement(debit, LedgerKind.TRANSFER, from, event);
            final AuditDetails details = details("MOVE", customer == to ? event.amount() : -event.amount(), event)
                    .amount("counterAccount", customer == to ? from : to);
            batch.audit(debit, time, customer, origin, details);
        }
    }

    private void book(
            final long rowSequence, final LedgerKind kind, final long from, final BalanceChangedDecoder event) {
        batch.ledger.move(rowSequence, time, kind, event.assetId(), from, event.account(), event.amount());
    }

    private void addMovement(
            final long rowSequence, final LedgerKind kind, final long from, final BalanceChangedDecoder event) {
        batch.reference.add(
                MOVEMENT,
                rowSequence,
                kind.code(),
                from,
                event.account(),
                event.assetId(),
                event.amount(),
                ReferenceRows.time(time),
                id(event),
                event.reference());
    }

    /** Describes an operator's change of a customer's balance by a signed amount. */
    private static AuditDetails details(final String kind, final long amount, final BalanceChangedDecoder event) {
        final AuditDetails details = new AuditDetails("BalanceChanged")
                .text("kind", kind)
                .number("assetId", event.assetId())
                .amount("amount", amount)
                .text("reason", event.reason());
        final byte[] id = id(event);
        if (id != null) {
            details.text("id", HexFormat.of().formatHex(id));
        }
        if (!event.reference().isEmpty()) {
            details.text("reference", event.reference());
        }
        return details;
    }

    /** Returns the id of an adjustment or a move of funds; null if it has none. */
    private static byte[] id(final BalanceChangedDecoder event) {
        final byte[] id = Hash256.bytes(event.depositId());
        return Arrays.equals(id, NO_ID) ? null : id;
    }

    /** Account ids are unsigned. */
    private static boolean isReserved(final long account) {
        return Long.compareUnsigned(account, ReservedAccounts.FIRST_CUSTOMER) < 0;
    }

    private static void putOptional(final CopyRows rows, final String text) {
        if (text.isEmpty()) {
            rows.putNull();
        } else {
            rows.putText(text);
        }
    }
}
