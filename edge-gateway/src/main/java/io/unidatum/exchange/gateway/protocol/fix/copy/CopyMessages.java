package io.unidatum.exchange.gateway.protocol.fix.copy;

import io.unidatum.exchange.gateway.core.account.AccountChange;
import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.account.Funding;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.ReportWriter;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import quickfix.Message;
import quickfix.field.Account;
import quickfix.field.Currency;
import quickfix.field.ExecID;
import quickfix.field.Text;
import quickfix.field.TransactTime;

/** Encodes account changes as drop copy messages. Stateless. */
final class CopyMessages {
    private CopyMessages() {}

    /** Encodes a change. Execution reports include Account (1) only if {@code hasAccount} is set. */
    static Message of(final AccountChange change, final boolean hasAccount) {
        if (change instanceof Funding funding) {
            return funding(funding);
        }
        final Execution execution = (Execution) change;
        final Message report = ReportWriter.of(execution);
        if (hasAccount) {
            report.setString(
                    Account.FIELD, Long.toUnsignedString(execution.order().account()));
        }
        return report;
    }

    private static Message funding(final Funding funding) {
        final Message message = FixValues.message(Tags.FUNDING_REPORT);
        message.setString(Account.FIELD, Long.toUnsignedString(funding.account()));
        message.setString(ExecID.FIELD, Long.toString(funding.position()));
        message.setInt(Tags.FUNDING_TYPE, funding.kind().ordinal() + 1);
        message.setString(Tags.FUNDING_ID, funding.id());
        message.setString(Currency.FIELD, funding.asset());
        message.setString(Tags.FUNDING_AMOUNT, FixValues.decimal(funding.amount()));
        if (funding.kind() != Funding.Kind.DEPOSIT && !funding.isTransfer()) {
            message.setString(Tags.FUNDING_FEE, FixValues.decimal(funding.fee()));
        }
        if (!funding.transactionId().isEmpty()) {
            message.setString(Tags.CHAIN_TRANSACTION, funding.transactionId());
        }
        if (!funding.reason().isEmpty()) {
            message.setString(Text.FIELD, funding.reason());
        }
        FixValues.putTime(message, TransactTime.FIELD, funding.timeNs());
        return message;
    }
}
