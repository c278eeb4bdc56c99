package io.unidatum.exchange.settlement;

/**
 * Where tests make the process die. In production nothing happens here.
 *
 * @param <S> the steps of one part, between which a crash leaves different traces.
 */
@FunctionalInterface
public interface CrashPoints<S extends Enum<S>> {
    /** Called at each step; may throw to simulate a crash. */
    void at(S step);

    /** Does nothing. */
    static <S extends Enum<S>> CrashPoints<S> none() {
        return step -> {};
    }

    /** Steps of settlement, which posts the transfers of sweeps and payouts, too. */
    enum SettlementStep {
        /** A batch is planned, nothing is written. */
        BEFORE_BATCH_COMMIT,
        /** The batch and its transfers are in PostgreSQL, nothing is posted. */
        AFTER_BATCH_COMMIT,
        /** A transfer is about to be posted. */
        BEFORE_POST,
        /** A transfer is on its way to the node, which has not answered. */
        POST_SENT,
        /** The node answered a post, which is not written yet. */
        AFTER_POST,
        /** All that was found about transfers is in a transaction that is not committed. */
        BEFORE_FINDINGS_COMMIT,
        /** The acceptance is in PostgreSQL. */
        AFTER_ACCEPTANCE_COMMIT,
        /** The node says that transfers are confirmed, which is not written yet. */
        BEFORE_CONFIRMATION_COMMIT,
        /** The confirmations are in PostgreSQL. */
        AFTER_CONFIRMATION_COMMIT,
        /** What others paid into a wallet is found on chain, not written. */
        BEFORE_FLOW_COMMIT,
        /** What others paid is in PostgreSQL. */
        AFTER_FLOW_COMMIT,
        /** The transfer of a sweep or payout is made, not committed. */
        BEFORE_FUNDS_COMMIT,
        /** The transfer of a sweep or payout is in PostgreSQL, not posted. */
        AFTER_FUNDS_COMMIT
    }

    /** Steps of deposits and withdrawals. */
    enum FundsStep {
        /** Blocks were read, what was found is not committed. */
        BEFORE_SCAN_COMMIT,
        /** What was found is in PostgreSQL. */
        AFTER_SCAN_COMMIT,
        /** A deposit is about to be commanded. */
        BEFORE_DEPOSIT,
        /** The cluster has answered, nothing is written. */
        AFTER_DEPOSIT,
        /** The end of a withdrawal is about to be commanded. */
        BEFORE_END,
        /** The cluster has answered, nothing is written. */
        AFTER_END
    }

    /** Steps of one post at the gate, in their order. */
    enum GateStep {
        /** Nothing of the transfer is on disk. */
        BEFORE_RECORD,
        /** The id is on disk, nothing was sent. */
        RECORDED,
        /** The node has answered, which is not recorded yet. */
        ANSWERED,
        /** The answer is recorded; who posted does not know it yet. */
        OUTCOME_RECORDED
    }
}
