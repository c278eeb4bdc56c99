package io.unidatum.exchange.ledger.cluster;

import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.DepositEncoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalEncoder;

/** Makes the commands that an adapter may send. Stateless; amounts are in units of 10<sup>-8</sup>. */
public final class AdapterCommands {
    private static final byte[] NO_HASH = new byte[Hash256.LENGTH];

    private AdapterCommands() {}

    /**
     * Credits an account.
     *
     * @param amount above 0.
     * @param depositId the chain transaction's id, 32 bytes; credited once, for ever.
     */
    public static AdapterCommand deposit(
            final long account, final int assetId, final long amount, final byte[] depositId) {
        return commands -> {
            final DepositEncoder command = commands.account(account).deposit();
            command.assetId(assetId).amount(amount);
            Hash256.put(command.depositId(), depositId);
        };
    }

    /**
     * Ends a withdrawal that was paid.
     *
     * @param networkFee what the chain took of its fee, 0 to fee.
     * @param transactionId on chain, 32 bytes.
     */
    public static AdapterCommand completeWithdrawal(
            final long account, final long withdrawalId, final long networkFee, final byte[] transactionId) {
        return end(account, withdrawalId, networkFee, WithdrawalState.COMPLETED, transactionId, "");
    }

    /**
     * Ends a withdrawal that will never be paid: what it holds becomes available again.
     *
     * @param reason why, printable ASCII of up to 64 characters.
     */
    public static AdapterCommand failWithdrawal(final long account, final long withdrawalId, final String reason) {
        return end(account, withdrawalId, 0, WithdrawalState.FAILED, NO_HASH, reason);
    }

    /**
     * Says how far a registered consumer has the journal, flushed.
     *
     * @param sequence last event it has.
     * @param position journal position just behind that event's frame, bytes.
     */
    public static AdapterCommand acknowledge(final String consumer, final long sequence, final long position) {
        return commands -> commands.acknowledgeJournal()
                .consumer(consumer)
                .sequence(sequence)
                .position(position);
    }

    /** Ends a withdrawal either way; operators give a reason for both. */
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
}
