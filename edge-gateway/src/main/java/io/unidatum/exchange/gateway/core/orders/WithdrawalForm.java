package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.destination.DestinationRules;
import io.unidatum.exchange.gateway.core.destination.Payee;

/**
 * A withdrawal request whose payee is still as the customer typed it.
 *
 * @param network null if none is named.
 */
public record WithdrawalForm(String asset, long amount, long maxFee, Payee payee, String network) {
    /** Returns the terms that the cluster records. Whether they can be paid is not checked yet. */
    public WithdrawalRequest normalise(final DestinationRules rules) {
        final Payee normal = rules.normalise(payee, network);
        return new WithdrawalRequest(asset, amount, maxFee, normal.address(), normal.beneficiary());
    }
}
