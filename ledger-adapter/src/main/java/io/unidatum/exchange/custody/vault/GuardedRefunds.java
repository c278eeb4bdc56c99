package io.unidatum.exchange.custody.vault;

import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.client.CommandFailure;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.ledger.cluster.AdapterCommand;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.EndWithdrawalDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.LoggerFactory;

/**
 * A gateway that clears each refund with the vault, for callers that rely on PostgreSQL alone. Otherwise, changing a
 * row's asset could get a withdrawal refunded that the vault has already paid. Thread safe.
 */
public record GuardedRefunds(CommandGateway cluster, VaultClient vault) implements CommandGateway {
    @Override
    public CommandResult execute(final AdapterCommand command, final RequestId id, final long timeoutNs) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandRules.MAX_LENGTH]);
        command.encode(buffer, id, 0);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        if (header.templateId() == EndWithdrawalDecoder.TEMPLATE_ID) {
            final EndWithdrawalDecoder end = new EndWithdrawalDecoder().wrapAndApplyHeader(buffer, 0, header);
            if (end.state() == WithdrawalState.FAILED) {
                release(end.withdrawalId());
            }
        }
        return cluster.execute(command, id, timeoutNs);
    }

    @Override
    public BalancesPage balances(final long cursor, final long timeoutNs) {
        return cluster.balances(cursor, timeoutNs);
    }

    @Override
    public long journalEnd(final long timeoutNs) {
        return cluster.journalEnd(timeoutNs);
    }

    @Override
    public long clusterTimeNs() {
        return cluster.clusterTimeNs();
    }

    @Override
    public boolean isConnected() {
        return cluster.isConnected();
    }

    private void release(final long withdrawal) {
        final PaymentRequest request = new PaymentRequest();
        request.number = withdrawal;
        String doubt;
        try {
            final VaultClient.Response<Payment> response = vault.send("release", request, Payment.class);
            if (vault.isExpected(response.record())) {
                doubt = response.results().isEmpty() ? null : "the vault has signed its payment";
            } else {
                doubt = "it is not known yet whether the vault that answers is the active one";
            }
        } catch (final NodeException ex) {
            doubt = ex.getMessage();
        }
        if (doubt != null) {
            LoggerFactory.getLogger(GuardedRefunds.class)
                    .warn("event=refund_waits withdrawal={} message=\"{}\"", withdrawal, doubt);
            throw new CommandFailedException(CommandFailure.UNAVAILABLE);
        }
    }
}
