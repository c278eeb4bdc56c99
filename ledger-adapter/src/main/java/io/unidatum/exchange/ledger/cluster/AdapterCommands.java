package io.unidatum.exchange.ledger.cluster;

import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.DepositEncoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalEncoder;
import java.util.regex.Pattern;

/** Makes the commands that an adapter may send. Stateless; amounts are in units of 10<sup>-8</sup>. */
public final class AdapterCommands {
    /** Stands in the journal for a reason that does not fit there. The ledger replaces it with the full text. */
    public static final String LONG_REASON = "refused: the list of withdrawals has the reason";

    private static final Pattern SHORT_REASON = Pattern.compile("[ -~]{0," + EndWithdrawalEncoder.reasonLength() + "}");
    private static final byte[] NO_HASH = new byte[Hash256.LENGTH];

    private AdapterCommands() {}

    /**
     * Credits an account.
     *
     * @param amount above 0.
     * @param depositId the chain transaction's id, 32 bytes. The cluster never credits an id twice.
     * @param checkedSequence from a {@link DepositLookup}, or 0 without one.
     */
    public static AdapterCommand deposit(
            final long account,
            final int assetId,
            final long amount,
            final byte[] depositId,
            final long checkedSequence) {
        return commands -> fill(commands.account(account).deposit(), assetId, amount, depositId, checkedSequence);
    }

    /**
     * Credits an account with an amount that may have been converted from coins.
     *
     * @param scale the one that was used. The cluster refuses another than its own, which the ledger may not have yet.
     * @param reference for people to read; may be empty.
     */
    public static AdapterCommand convertedDeposit(
            final long account,
            final int assetId,
            final long amount,
            final byte[] depositId,
            final long checkedSequence,
            final long scale,
            final String reference) {
        return commands -> {
            final DepositEncoder command = commands.account(account).depositWithReference();
            fill(command.scale(scale).reference(reference), assetId, amount, depositId, checkedSequence);
        };
    }

    /**
     * Ends a withdrawal that was paid.
     *
     * @param networkFee the part of the withdrawal's fee that was paid to the network.
     * @param transactionId on chain, 32 bytes.
     */
    public static AdapterCommand completeWithdrawal(
            final long account, final long withdrawalId, final long networkFee, final byte[] transactionId) {
        return end(account, withdrawalId, networkFee, WithdrawalState.COMPLETED, transactionId, "");
    }

    /** Ends a withdrawal that was paid, with a reference for people to read. */
    public static AdapterCommand completeWithdrawal(
            final long account, final long withdrawalId, final byte[] transactionId, final String reference) {
        if (reference.isEmpty()) {
            return completeWithdrawal(account, withdrawalId, 0, transactionId);
        }
        return commands -> {
            final EndWithdrawalEncoder command = commands.account(account).endWithdrawalWithReference();
            command.withdrawalId(withdrawalId).state(WithdrawalState.COMPLETED).reference(reference);
            Hash256.put(command.transactionId(), transactionId);
        };
    }

    /**
     * Fails a withdrawal that will never be paid, which releases its held funds.
     *
     * @param reason replaced with {@link #LONG_REASON} unless it has at most 64 printable ASCII characters.
     */
    public static AdapterCommand failWithdrawal(final long account, final long withdrawalId, final String reason) {
        final String fitting = SHORT_REASON.matcher(reason).matches() ? reason : LONG_REASON;
        return end(account, withdrawalId, 0, WithdrawalState.FAILED, NO_HASH, fitting);
    }

    /**
     * Acknowledges the position up to which a registered consumer has durably stored the journal.
     *
     * @param sequence the last stored event.
     * @param position the journal position at the end of that event's frame, in bytes.
     */
    public static AdapterCommand acknowledge(final String consumer, final long sequence, final long position) {
        return commands -> commands.acknowledgeJournal()
                .consumer(consumer)
                .sequence(sequence)
                .position(position);
    }

    /** Completes or fails a withdrawal. Operators give a reason in both cases. */
    public static AdapterCommand end(
            final long account,
            final long withdrawalId,
            final long networkFee,
            final WithdrawalState state,
            final byte[] transactionId,
            final String reason) {
        return commands -> {
            final EndWithdrawalEncoder command = commands.account(account).endWithdrawal();
            command.withdrawalId(withdrawalId)
                    .networkFee(networkFee)
                    .state(state)
                    .reason(reason);
            Hash256.put(command.transactionId(), transactionId);
        };
    }

    private static void fill(
            final DepositEncoder command,
            final int assetId,
            final long amount,
            final byte[] depositId,
            final long checkedSequence) {
        command.assetId(assetId).amount(amount).checkedSequence(checkedSequence);
        Hash256.put(command.depositId(), depositId);
    }
}
