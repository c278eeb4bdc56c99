package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.AdjustBalanceDecoder;
import io.unidatum.exchange.sbe.order.DepositDecoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.MoveFundsDecoder;
import org.agrona.DirectBuffer;

/** The absolute amount of an asset that a command moves, in units of 10<sup>-8</sup>. */
public record Movement(String asset, long amount) {
    /** Reads the movement from an encoded command; null if it moves no money. */
    public static Movement of(final DirectBuffer command, final StateSource state) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(command, 0);
        switch (header.templateId()) {
            case AdjustBalanceDecoder.TEMPLATE_ID -> {
                final AdjustBalanceDecoder adjustment =
                        new AdjustBalanceDecoder().wrapAndApplyHeader(command, 0, header);
                return of(state.reference(), adjustment.assetId(), adjustment.amount());
            }
            case DepositDecoder.TEMPLATE_ID -> {
                final DepositDecoder deposit = new DepositDecoder().wrapAndApplyHeader(command, 0, header);
                return of(state.reference(), deposit.assetId(), deposit.amount());
            }
            case EndWithdrawalDecoder.TEMPLATE_ID -> {
                final EndWithdrawalDecoder end = new EndWithdrawalDecoder().wrapAndApplyHeader(command, 0, header);
                return ofWithdrawal(end.withdrawalId(), state);
            }
            case MoveFundsDecoder.TEMPLATE_ID -> {
                final MoveFundsDecoder move = new MoveFundsDecoder().wrapAndApplyHeader(command, 0, header);
                return of(state.reference(), move.assetId(), move.amount());
            }
            default -> {
                return null;
            }
        }
    }

    /** Returns the total that a withdrawal debits, including its fee. */
    public static Movement ofWithdrawal(final long withdrawalId, final StateSource state) {
        final WithdrawalView withdrawal = state.withdrawal(withdrawalId)
                .orElseThrow(() -> new UserError("there is no open withdrawal " + withdrawalId));
        return of(state.reference(), withdrawal.assetId(), withdrawal.amount() + withdrawal.fee());
    }

    private static Movement of(final ExchangeView view, final int assetId, final long amount) {
        final long size = amount == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(amount);
        return new Movement(view.asset(assetId).name(), size);
    }
}
