package io.unidatum.exchange.cli.operator.admin.withdrawals;

import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.client.view.WithdrawalRulesView;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.EndWithdrawalEncoder;

/** Builds the withdrawal commands. Stateless; amounts are in units of 10<sup>-8</sup>. */
public final class WithdrawalRequests {

    private WithdrawalRequests() {}

    public static AdminRequest rules(final WithdrawalRulesView rules, final String reason) {
        return commands -> commands.setWithdrawalRules()
                .assetId(rules.assetId())
                .fee(rules.fee())
                .minimum(rules.minimum())
                .dailyLimit(rules.dailyLimit())
                .enabled(rules.enabled() ? BooleanType.TRUE : BooleanType.FALSE)
                .reason(reason);
    }

    static AdminRequest complete(final WithdrawalView withdrawal, final PaymentId payment, final long networkFee) {
        return commands -> {
            final EndWithdrawalEncoder command =
                    commands.account(withdrawal.account()).endWithdrawalWithReference();
            command.withdrawalId(withdrawal.withdrawalId())
                    .networkFee(networkFee)
                    .state(WithdrawalState.COMPLETED)
                    .reason("")
                    .reference(payment.readable());
            Hash256.put(command.transactionId(), payment.bytes());
        };
    }

    static AdminRequest fail(final WithdrawalView withdrawal, final String reason) {
        return AdapterCommands.failWithdrawal(withdrawal.account(), withdrawal.withdrawalId(), reason)::encode;
    }
}
