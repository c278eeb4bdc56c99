package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.RetentionView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetInstrumentStatusEncoder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import picocli.CommandLine.Mixin;

/**
 * Base class of the {@code exchange admin} actions. It provides the settings, the cluster session and result reporting.
 */
public abstract class AdminAction extends ClusterCommand {
    /** Room for the 300 characters that the operators' page accepts. */
    private static final int MAX_CUSTOMER_REASON_BYTES = 900;

    @Mixin
    private OperatorSettings operator;

    private StateSource state;

    /** The acting operator, by default the operating system user. */
    private String by = System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name"));

    private String second;

    /** Returns the action's role, approval rule and words on the operators' page, and its fate after a restore. */
    protected abstract Declaration declaration();

    /** Executes the action, printing its result to {@link #out()}. */
    public abstract void run(OperatorClient client);

    /** Returns whether the action sends cluster commands. Actions that only use PostgreSQL need no operator key. */
    protected boolean sendsCommands() {
        return true;
    }

    /** Returns the funds that the action moves without a cluster command, or null if there are none. */
    public Movement movement() {
        return null;
    }

    /** Called when the operators' page holds the action back for a second operator. It must be safe to repeat. */
    public void onAwaitingApproval() {}

    /** Called when an operator has rejected an action that was awaiting approval. */
    public void onApprovalRefused() {}

    @Override
    public final Integer call() {
        try (OperatorClient client =
                sendsCommands() ? OperatorClient.connect(data, operator, cluster, network) : null) {
            final LongSupplier sequence =
                    () -> client == null ? 0 : client.status().lastSequence();
            state = new StateSource(cluster.members(), network.ownHost(), () -> operator.optionalKey(data), sequence);
            run(client);
        }
        out().flush();
        return 0;
    }

    /** Makes the action read the state through the source of a long-running process. */
    public final AdminAction withState(final StateSource source) {
        state = source;
        return this;
    }

    /** Sets the acting operator and the approver, which may be null. */
    public final AdminAction onBehalfOf(final String person, final String approver) {
        by = person;
        second = approver;
        return this;
    }

    public final String by() {
        return by;
    }

    public final String second() {
        return second;
    }

    /** Describes the action in the imperative, so that a request awaiting approval does not read as completed. */
    public static void propose(final OperatorClient client, final String instruction) {
        if (client instanceof DryRunClient dryRun) {
            dryRun.propose(instruction);
        }
    }

    /** Ends a dry run. Call this before a change that bypasses the cluster or takes several commands. */
    public final void beforeChange(final OperatorClient client, final String effect) {
        // An action that sends no commands has no client on the command line.
        if (client != null && client.isDryRun()) {
            out().println(effect);
            throw new DryRunClient.Ended();
        }
    }

    /**
     * Sends a command and waits for its result.
     *
     * @throws UserError if it is rejected or no result arrives.
     */
    public static CommandResult apply(final OperatorClient client, final AdminRequest request) {
        return accepted(client.send(request));
    }

    /** Waits for the result of a command that has been sent, and fails as {@link #apply} does. */
    public static CommandResult accepted(final CompletableFuture<CommandResult> sent) {
        final CommandResult result;
        try {
            result = sent.join();
        } catch (final CompletionException ex) {
            throw new UserError(String.valueOf(ex.getCause().getMessage()));
        }
        if (result.rejectReason() != RejectReason.NONE) {
            throw Rejects.error(result.rejectReason());
        }
        return result;
    }

    /** Sends a command, waits for its result, and prints the success message with the journal sequence. */
    public final CommandResult applyAndReport(
            final OperatorClient client, final AdminRequest request, final String done) {
        return applyAndReport(client, request, done, List.of());
    }

    /** Also prints notes, such as warnings, on lines of their own after the success message. A dry run shows them. */
    public final CommandResult applyAndReport(
            final OperatorClient client, final AdminRequest request, final String done, final List<String> notes) {
        final CommandResult result;
        try {
            result = apply(client, request);
        } catch (final DryRunClient.Ended ex) {
            out().println(done);
            notes.forEach(out()::println);
            throw ex;
        }
        out().println(done + Echo.sequence(result));
        notes.forEach(out()::println);
        return result;
    }

    /** Tells that an action has had its effect before. This is a success, so that scripts can be run again. */
    public final void reportUnchanged(final String facts) {
        out().println(facts + ". Nothing is changed");
    }

    public final StateSource state() {
        return state;
    }

    /** Returns the reference data. Accounts and their contents must be read from {@link #state()}. */
    public final ExchangeView view() {
        return state.reference();
    }

    public final RetentionView retention() {
        return state.reference(RetentionView::new);
    }

    /** Looks up an asset by id or name. */
    public final AssetView asset(final ExchangeView view, final String text) {
        return Names.asset(view, text);
    }

    /** Looks up an instrument by id or symbol. */
    public final InstrumentView instrument(final ExchangeView view, final String text) {
        return Names.instrument(view, text);
    }

    /** Parses a decimal amount, price or quantity into base units. */
    public static long decimal(final String text) {
        try {
            return Decimal8.parse(text);
        } catch (final ArithmeticException | NumberFormatException ex) {
            throw new UserError(text + " is not a number with at most 8 decimals, without separators of thousands, and "
                    + "up to " + Decimal8.format(Long.MAX_VALUE));
        }
    }

    /** Checks a reason that a customer will see, and returns it. PostgreSQL stores it, so any language will do. */
    public static String reasonForCustomer(final String text) {
        return FieldText.utf8("a reason", text, MAX_CUSTOMER_REASON_BYTES);
    }

    /** Checks that a reason fits the journal's field, and returns it. */
    public static String reason(final String text) {
        return FieldText.ascii("a reason", text, SetInstrumentStatusEncoder.reasonLength());
    }
}
