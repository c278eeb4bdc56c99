package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.ProtectionView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.QuoteSummary;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Commands that concern an account or a firm as a whole. Thread safe; never blocks.
 *
 * <p>An {@link io.unidatum.exchange.gateway.api.ApiException} is thrown, or fails the result.
 */
public final class AccountCommands {
    private static final int CHANGES_PER_SECOND = 200;
    private static final int CHANGES_PER_SECOND_PER_FIRM = 20;

    /**
     * Rate-limits changes to sub-accounts. Every node verifies the signature of such a command, which delays matching.
     */
    private final OrderRateLimit changes = new OrderRateLimit(
            CHANGES_PER_SECOND, CHANGES_PER_SECOND_PER_FIRM, LongUnaryOperator.identity(), SystemNanoClock.INSTANCE);

    private final CommandSender sender;
    private final ReadModel readModel;

    public AccountCommands(final CommandSender sender, final ReadModel readModel) {
        this.sender = sender;
        this.readModel = readModel;
    }

    /**
     * The response to a mass quote.
     *
     * @param orders the open quotes; empty and incomplete if the read model did not catch up in time.
     * @param results null unless the request asked for them.
     */
    public record Quotes(List<OrderRecord> orders, boolean complete, LevelResults results, Receipt receipt) {}

    /** Cancels open orders. Instrument id 0 matches all instruments, and side NULL_VAL matches both sides. */
    public CompletableFuture<Receipt> massCancel(
            final CommandOrigin origin, final int instrumentId, final Side side, final boolean withSubAccounts) {
        final EncodedCommand.Header header = sender.header(origin, Access.CANCEL, 0);
        return withSubAccounts
                ? send(EncodedCommand.firmMassCancel(header, instrumentId, side), RejectTable::ofFirm)
                : send(EncodedCommand.massCancel(header, instrumentId, side));
    }

    /** Returns the number of orders that a mass cancel removed, which equals its event count. */
    public static long cancelledBy(final Receipt receipt) {
        return receipt.events();
    }

    /** Returns the number of orders that a late mass cancel left open, because they are newer than its cut-off. */
    public static long sparedBy(final Receipt receipt) {
        return receipt.leaves();
    }

    /** Replaces all quotes in an instrument, and returns the resulting open quotes. */
    public CompletableFuture<Quotes> massQuote(final CommandOrigin origin, final QuoteRequest quote) {
        final EncodedCommand.Header header = quote.levels().isEmpty()
                ? sender.header(origin, Access.CANCEL, 0)
                : sender.header(origin, Access.TRADE, 1);
        return execute(EncodedCommand.massQuote(header, quote), reason -> quoteReject(reason, quote))
                .thenCompose(outcome ->
                        levelResults(quote, outcome).thenCompose(results -> withOpenQuotes(quote, outcome, results)));
    }

    private static ApiError quoteReject(final RejectReason reason, final QuoteRequest quote) {
        return reason == RejectReason.EXPIRED_COMMAND && quote.levels().isEmpty()
                ? RejectTable.SPARED
                : RejectTable.of(reason);
    }

    private CompletableFuture<LevelResults> levelResults(final QuoteRequest quote, final CommandResult outcome) {
        if (!quote.hasResults()) {
            return CompletableFuture.completedFuture(null);
        }
        final QuoteSummary summary = QuoteSummary.of(
                outcome.orderId(),
                outcome.filledQuantity(),
                outcome.leavesQuantity(),
                outcome.filledNotional(),
                outcome.fee());
        return LevelResults.of(
                readModel, outcome.account(), quote.instrument().instrumentId(), quote.levels(), summary);
    }

    private CompletableFuture<Quotes> withOpenQuotes(
            final QuoteRequest quote, final CommandResult outcome, final LevelResults results) {
        return readModel
                .quotes(
                        outcome.account(),
                        quote.instrument().instrumentId(),
                        outcome.lastSequence(),
                        OrderEntry.VIEW_WAIT)
                .handle((orders, failure) -> new Quotes(
                        failure == null ? orders : List.of(), failure == null, results, Receipt.of(outcome)));
    }

    /** Blocks the account and cancels all its orders. The reason is up to 64 characters of printable ASCII. */
    public CompletableFuture<Receipt> killSwitch(final CommandOrigin origin, final String reason) {
        return send(EncodedCommand.killSwitch(sender.header(origin, Access.CANCEL, 0), reason));
    }

    /**
     * Fixes a request's deadline in cluster time now. The deadline would otherwise move if this machine's clock fell
     * behind before the command is sent, as it can when a virtual machine is paused.
     */
    public CommandOrigin withFixedDeadline(final CommandOrigin origin) {
        return origin.notAfter(sender.deadlines().ofOrder(origin.time()));
    }

    /**
     * Requests a withdrawal. The amount and fee are held until it completes or fails. The receipt has the withdrawal
     * id.
     */
    public CompletableFuture<Receipt> withdraw(
            final CommandOrigin origin, final int assetId, final WithdrawalRequest withdrawal) {
        return send(
                EncodedCommand.withdrawal(sender.header(origin, Access.WITHDRAW, 1), assetId, withdrawal),
                RejectTable::ofWithdrawal);
    }

    /** Asks the payer of an open withdrawal to refund it. The cluster must support that. */
    public CompletableFuture<Receipt> cancelWithdrawal(final CommandOrigin origin, final long withdrawalId) {
        // A cancel is safe to repeat, and must work even under the key of the withdrawal that it cancels.
        final CommandOrigin own = new CommandOrigin(origin.caller(), GatewayRequestId.random(), 0)
                .inTurn(origin.turn())
                .at(origin.time());
        return send(EncodedCommand.cancelWithdrawal(sender.header(own, Access.CANCEL_WITHDRAWAL, 0), withdrawalId));
    }

    /**
     * Restarts the dead-man timer.
     *
     * @param timeoutNs the time after which all of the account's orders are cancelled; 0 disables the timer.
     */
    public CompletableFuture<Receipt> deadManTimer(
            final CommandOrigin origin, final long timeoutNs, final boolean withSubAccounts) {
        final EncodedCommand.Header header = sender.header(origin, Access.CANCEL, 0);
        return withSubAccounts
                ? send(EncodedCommand.firmDeadManTimer(header, timeoutNs), RejectTable::ofFirm)
                : send(EncodedCommand.deadManTimer(header, timeoutNs));
    }

    /** The outcome of setting a market-maker protection, with the terms that now apply. */
    public record Protection(ObjectNode terms, Receipt receipt) {}

    /** Sets or disables market-maker protection in one instrument, and lifts any freeze. */
    public CompletableFuture<Protection> protect(
            final CommandOrigin origin, final InstrumentInfo instrument, final ObjectNode terms) {
        final ProtectionView protection = AccountRequests.protection(origin.account(), instrument, terms);
        return send(EncodedCommand.protection(sender.header(origin, Access.TRADE, 1), protection), RejectTable::ofFirm)
                .thenApply(receipt -> new Protection(
                        AccountFacts.protection(protection, instrument.symbol(), receipt.timeNs()), receipt));
    }

    /** Renames a sub-account, or creates one if the id is 0. The receipt has its id. */
    public CompletableFuture<Receipt> subAccount(final CommandOrigin origin, final long subAccount, final String name) {
        return send(
                EncodedCommand.subAccount(change(origin.account(), origin), subAccount, name),
                RejectTable::ofManagement);
    }

    /**
     * Changes a sub-account's limits. The caller must have verified that the origin is its master; this is not checked
     * again.
     */
    public CompletableFuture<Receipt> limits(
            final CommandOrigin origin, final long subAccount, final FirmRequestParser.Limits limits) {
        final CommandOrigin forSubAccount = new CommandOrigin(
                        origin.caller().actingFor(subAccount), origin.requestId(), 0)
                .inTurn(origin.turn())
                .at(origin.time());
        return send(EncodedCommand.limits(change(origin.account(), forSubAccount), limits), RejectTable::ofManagement);
    }

    private EncodedCommand.Header change(final long master, final CommandOrigin origin) {
        if (changes.tryAdmit(master, 1) != AdmissionResult.ADMITTED) {
            throw ApiError.rateLimited("too many changes of sub-accounts a second: slow down", 1);
        }
        return sender.header(origin, Access.TRADE, 1);
    }

    /** Transfers funds within the origin's firm. Later reads of either account on this gateway reflect the transfer. */
    public CompletableFuture<Receipt> transfer(
            final CommandOrigin origin, final int assetId, final FirmRequestParser.Transfer transfer) {
        return send(
                        EncodedCommand.transfer(sender.header(origin, Access.TRADE, 1), assetId, transfer),
                        RejectTable::ofFirm)
                .thenApply(receipt -> {
                    readModel.expect(transfer.from(), receipt.sequence());
                    readModel.expect(transfer.to(), receipt.sequence());
                    return receipt;
                });
    }

    /** Reports the state of a logical connection to the cluster. */
    public CompletableFuture<Receipt> connection(
            final CommandOrigin origin, final long sessionId, final long gracePeriodNs, final ConnectionState state) {
        final EncodedCommand.Header header = sender.header(origin, Access.PUBLIC, 0);
        return Failures.attempt(() -> send(EncodedCommand.connection(header, sessionId, gracePeriodNs, state)));
    }

    /** Sends a command. Later reads of the account on this gateway reflect its effects. */
    private CompletableFuture<Receipt> send(final EncodedCommand command) {
        return send(command, RejectTable::of);
    }

    private CompletableFuture<Receipt> send(
            final EncodedCommand command, final Function<RejectReason, ApiError> rejects) {
        return execute(command, rejects).thenApply(Receipt::of);
    }

    private CompletableFuture<CommandResult> execute(
            final EncodedCommand command, final Function<RejectReason, ApiError> rejects) {
        return sender.send(command, null).thenApply(result -> {
            if (!result.accepted()) {
                throw rejects.apply(result.rejectReason()).exception();
            }
            readModel.expect(result.account(), result.lastSequence());
            return result;
        });
    }
}
