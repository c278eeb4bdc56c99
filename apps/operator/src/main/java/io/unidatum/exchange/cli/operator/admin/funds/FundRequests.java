package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.sbe.order.AdjustBalanceEncoder;
import io.unidatum.exchange.sbe.order.DepositEncoder;

/** Builds the deposits and adjustments that have a reference. Stateless; amounts are in units of 10<sup>-8</sup>. */
final class FundRequests {
    private FundRequests() {}

    /**
     * An id that may be used only once.
     *
     * @param checkedSequence the journal sequence up to which the ledger is known not to have it, or 0.
     * @param reference the id as people read it.
     */
    record Id(byte[] bytes, long checkedSequence, String reference) {}

    static AdminRequest deposit(
            final long account, final int assetId, final long amount, final Id id, final String label) {
        return commands -> {
            final DepositEncoder command = commands.account(account).depositWithReference();
            command.assetId(assetId)
                    .amount(amount)
                    .checkedSequence(id.checkedSequence())
                    .reference(id.reference())
                    .label(label);
            Hash256.put(command.depositId(), id.bytes());
        };
    }

    static AdminRequest adjust(
            final long account, final int assetId, final long amount, final Id id, final String reason) {
        return commands -> {
            final AdjustBalanceEncoder command = commands.account(account).adjustBalanceWithReference();
            command.assetId(assetId)
                    .amount(amount)
                    .reason(reason)
                    .checkedSequence(id.checkedSequence())
                    .reference(id.reference());
            Hash256.put(command.adjustmentId(), id.bytes());
        };
    }
}
