package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.cli.base.CommandGroup;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.ledger.held.HeldDecisions;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin held}: lists, releases or rejects the items that custody has put on hold. */
@Command(
        name = "held",
        description = {
            "Lists held deposits, withdrawals and blocks, and paused assets; releases or rejects them.",
            "A decision counts once two operators have made it within a day. Needs access to PostgreSQL, but no key."
        },
        footer = {"", "Example: exchange admin held release 7 --reason \"compared with the explorer\""},
        subcommands = {HeldActions.Listing.class, HeldActions.Release.class, HeldActions.Reject.class})
public final class HeldActions extends CommandGroup implements UsesRunningSettings {
    abstract static class HeldAction extends AdminAction implements UsesRunningSettings {
        @Mixin
        private PostgresSettings postgres;

        abstract void run(OperatorClient client, Connection connection) throws SQLException;

        @Override
        protected final boolean sendsCommands() {
            return false;
        }

        @Override
        public final void run(final OperatorClient client) {
            try (Connection connection =
                    postgres.connections(data, "exchange-held").getConnection()) {
                run(client, connection);
            } catch (final SQLException ex) {
                throw postgres.unusable(ex);
            }
        }
    }

    /** {@code exchange admin held list}. */
    @Command(name = "list", description = "Lists what is held, and why.")
    public static final class Listing extends HeldAction {

        @Override
        protected Declaration declaration() {
            return Declaration.commandLineOnly(Fate.UNAFFECTED);
        }

        @Override
        void run(final OperatorClient client, final Connection connection) throws SQLException {
            final List<HeldDecisions.Entry> entries = HeldDecisions.list(connection);
            if (entries.isEmpty()) {
                out().println("Nothing is held");
            }
            for (final HeldDecisions.Entry entry : entries) {
                out().println("Item " + entry.number() + ": " + entry.subject());
                out().println("  since     " + entry.since());
                out().println("  reason    " + entry.reason());
                out().println("  detail    " + entry.detail());
                if (entry.proposal() != null) {
                    out().println("  proposal  to be " + entry.proposal().text() + ", by " + entry.proposedBy());
                }
            }
        }
    }

    abstract static class Decision extends HeldAction {
        @Parameters(paramLabel = "ITEM", description = "Number of the item: see 'held list'")
        private long number;

        @Option(
                names = ActionForm.REASON,
                paramLabel = "TEXT",
                defaultValue = "",
                description = "Kept with the decision")
        private String reason;

        static Declaration titled(final String title) {
            return new Declaration(OperatorRole.TREASURY, Fate.LOST, Topic.NONE, title)
                    .needsApproval("it decides on a held item")
                    .field("ITEM", "Item");
        }

        abstract State decision();

        abstract String effect(HeldItem.Kind kind);

        @Override
        final void run(final OperatorClient client, final Connection connection) throws SQLException {
            final HeldDecisions.Entry entry =
                    HeldDecisions.find(connection, number).orElseThrow(this::notHeld);
            final String done = "Item " + number + " is " + decision().text() + ": " + entry.subject() + " ("
                    + entry.reason() + "). " + effect(entry.kind());
            propose(
                    client,
                    "Mark item " + number + " as " + decision().text() + ": " + entry.subject() + " (" + entry.reason()
                            + "). " + effect(entry.kind()));
            beforeChange(client, done);
            HeldDecisions.Outcome outcome = HeldDecisions.decide(connection, number, decision(), by(), reason(reason));
            if (outcome == HeldDecisions.Outcome.PROPOSED && second() != null) {
                outcome = HeldDecisions.decide(connection, number, decision(), second(), "");
            }
            switch (outcome) {
                case DECIDED -> out().println(done);
                case PROPOSED ->
                    out().println("Item " + number + " is waiting for another person: exchange admin held "
                            + spec.name() + " " + number);
                case NOT_HELD -> throw notHeld();
            }
        }

        private UserError notHeld() {
            return new UserError("item " + number + " is not held: see 'exchange admin held list'");
        }
    }

    @Command(
            name = "release",
            description = "Credits what the chain backs of a deposit, pays a withdrawal, or ends a pause.")
    static final class Release extends Decision {

        @Override
        protected Declaration declaration() {
            return titled("Release a held item");
        }

        @Override
        State decision() {
            return State.RELEASED;
        }

        @Override
        String effect(final HeldItem.Kind kind) {
            return switch (kind) {
                case DEPOSIT -> "It is credited as far as the chain backs it and it can be moved, or else held again";
                case WITHDRAWAL -> "Its payment is attempted";
                case BLOCK -> "It is read again";
                case PAUSE -> "The paused withdrawals resume";
            };
        }
    }

    @Command(name = "reject", description = "Gives up a held deposit or block, or refunds a held withdrawal.")
    static final class Reject extends Decision {

        @Override
        protected Declaration declaration() {
            return titled("Reject a held item");
        }

        @Override
        State decision() {
            return State.REJECTED;
        }

        @Override
        String effect(final HeldItem.Kind kind) {
            return switch (kind) {
                case DEPOSIT -> "It is not credited, and stays at its address";
                case WITHDRAWAL -> "It fails and is refunded, unless a payment that was already signed is mined first";
                case BLOCK -> "It is no longer retried";
                case PAUSE -> throw new UserError("a pause cannot be rejected: it lasts until it is released");
            };
        }
    }
}
