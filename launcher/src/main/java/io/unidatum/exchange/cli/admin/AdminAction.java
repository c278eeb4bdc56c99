package io.unidatum.exchange.cli.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.RetentionView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Mixin;

/** What the actions of {@code exchange admin} share: the settings, the session, and how an outcome is told. */
abstract class AdminAction extends ClusterCommand {
    @Mixin
    private OperatorSettings operator;

    /** Of a process that carries out many actions; null: the state is read anew. */
    private LiveView liveView;

    /** Whoever acts; on a command line, whoever typed it. */
    private String by = System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name"));

    private String second;

    /** Carries the action out. Prints to {@link #out()}. */
    abstract void run(OperatorClient client);

    /** Whether it sends commands; what only asks PostgreSQL needs no operator's key. */
    boolean sendsCommands() {
        return true;
    }

    /** Money that it moves without a command for the cluster; null if none. */
    Movement movement() {
        return null;
    }

    @Override
    public final Integer call() {
        try (OperatorClient client =
                sendsCommands() ? OperatorClient.connect(data, operator, cluster, network) : null) {
            run(client);
        }
        out().flush();
        return 0;
    }

    /** Has the action read a state that is kept up to date. */
    final AdminAction lookAt(final LiveView view) {
        liveView = view;
        return this;
    }

    /** Has the action act for somebody, and says who has approved it; null: nobody. */
    final AdminAction onBehalfOf(final String person, final String approver) {
        by = person;
        second = approver;
        return this;
    }

    final String by() {
        return by;
    }

    final String second() {
        return second;
    }

    /** Words the action as an instruction, so that a request that awaits approval does not read as if it were done. */
    static void propose(final OperatorClient client, final String instruction) {
        if (client instanceof Rehearsal rehearsal) {
            rehearsal.propose(instruction);
        }
    }

    /** Ends a rehearsal before a change that the cluster does not know of, or that takes several commands. */
    final void beforeChange(final OperatorClient client, final String effect) {
        if (client instanceof Rehearsal) {
            out().println(effect);
            throw new Rehearsal.Ended();
        }
    }

    /**
     * Sends a command and waits.
     *
     * @throws UserError if it is rejected, or there is no outcome.
     */
    static CommandResult apply(final OperatorClient client, final Request request) {
        final CommandResult result;
        try {
            result = client.send(request).join();
        } catch (final CompletionException ex) {
            throw new UserError(String.valueOf(ex.getCause().getMessage()));
        }
        if (result.rejectReason() != RejectReason.NONE) {
            throw new UserError("rejected, " + Rejects.explain(result.rejectReason()));
        }
        return result;
    }

    /** Sends a command, waits, and tells what was done and at which sequence. */
    final void applyAndTell(final OperatorClient client, final Request request, final String done) {
        final CommandResult result;
        try {
            result = apply(client, request);
        } catch (final Rehearsal.Ended ex) {
            out().println(done);
            throw ex;
        }
        out().println(done + " (sequence " + result.lastSequence() + ")");
    }

    final ExchangeView view() {
        return liveView == null ? ViewLoader.load(cluster.members(), network.ownHost()) : liveView.hold();
    }

    final RetentionView retention() {
        return ViewLoader.load(cluster.members(), network.ownHost(), new RetentionView());
    }

    /** An asset by its number or name. */
    final AssetView asset(final ExchangeView view, final String text) {
        final AssetView asset = text.matches("[0-9]{1,5}")
                ? view.asset(Integer.parseInt(text))
                : view.asset(text.toUpperCase(Locale.ROOT));
        if (asset == null) {
            throw new UserError("there is no asset " + text + ": see 'exchange admin show assets'");
        }
        return asset;
    }

    /** An instrument by its number or symbol. */
    final InstrumentView instrument(final ExchangeView view, final String text) {
        final InstrumentView instrument = text.matches("[0-9]{1,9}")
                ? view.instrument(Integer.parseInt(text))
                : view.instrument(text.toUpperCase(Locale.ROOT).replace('-', '/'));
        if (instrument == null) {
            throw new UserError("there is no instrument " + text + ": see 'exchange admin show instruments'");
        }
        return instrument;
    }

    /** An amount, price or quantity as people write it. */
    static long decimal(final String text) {
        try {
            return Decimal8.parse(text);
        } catch (final ArithmeticException | NumberFormatException ex) {
            throw new UserError(text + " is not a number with at most 8 decimals");
        }
    }

    /** A reason as the journal can carry it. */
    static String reason(final String text) {
        if (!text.matches("[ -~]{0,64}")) {
            throw new UserError("a reason is at most 64 printable ASCII characters");
        }
        return text;
    }
}
