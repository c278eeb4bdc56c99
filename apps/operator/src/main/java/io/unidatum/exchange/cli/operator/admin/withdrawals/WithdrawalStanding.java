package io.unidatum.exchange.cli.operator.admin.withdrawals;

import java.util.Set;

/**
 * What an operator may do with an open withdrawal.
 *
 * @param obstacles the reasons not to pay it by hand; empty if it is payable.
 */
public record WithdrawalStanding(Ending ending, Set<PaymentObstacle> obstacles) {
    /** The way in which the withdrawal can end. */
    public enum Ending {
        /** The ledger cannot tell who pays it, so it must stay open. */
        UNKNOWN,
        /** The ledger adapter pays it, or refunds it on request. */
        BY_ADAPTER,
        /** The ledger adapter has signed its payment, which goes on. */
        SIGNED,
        /** It is for a clerk or the custodian, but has never been payable. A request suffices to refund it. */
        NEVER_PAYABLE,
        /** Only a person or the custodian can know whether it was paid, and a refund needs their statement. */
        MAY_BE_PAID
    }

    public boolean isPayable() {
        return obstacles.isEmpty();
    }

    public boolean mayBePaid() {
        return ending == Ending.MAY_BE_PAID;
    }
}
