package io.unidatum.exchange.decoin.recovery;

import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.decoin.recovery.ChainTransfer.Kind;

/**
 * One of the exchange's on-chain transfers that is missing from the records or marked there as failed.
 *
 * @param signed the reconstructed transfer; null if it is recorded as failed.
 * @param withdrawal the withdrawal that it paid; null if it is not a payout or the ledger lacks the withdrawal.
 */
record FoundTransfer(ChainTransfer transfer, Transfer signed, RecordedWithdrawal withdrawal) {
    Kind kind() {
        return transfer.kind();
    }

    /** Returns false for a payout whose withdrawal is not in the ledger, so that the account was never debited. */
    boolean isBooked() {
        return kind() != Kind.PAYOUT || withdrawal != null;
    }

    /** Returns the account of a sweep or payout; null for other kinds, or if it is unknown. */
    Long account() {
        return switch (kind()) {
            case SETTLEMENT, BLOCK -> null;
            case SWEEP -> transfer.subject();
            case PAYOUT -> withdrawal == null ? null : withdrawal.account();
        };
    }

    /**
     * A withdrawal as recorded in the ledger.
     *
     * @param amount the amount to be received, in base units.
     * @param fee the maximum network fee, in base units.
     */
    record RecordedWithdrawal(long id, long account, String address, long amount, long fee) {
        /**
         * Whether a transfer pays this withdrawal. The id alone is not enough, since a restored exchange may reuse ids.
         */
        boolean isPaidBy(final ChainTransfer payout) {
            return payout.subject() == id
                    && address.equals(payout.recipient())
                    && amount == payout.amount()
                    && payout.fee() <= fee;
        }
    }
}
