package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OmittedOptions;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.operator.journal.ResumingReader;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.client.view.RetentionView;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetRetentionEncoder;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions that manage journal retention and show the nodes' disk usage. */
public final class RetentionActions {
    /** The consumer name under which the journal is retained for the ledger. */
    static final String LEDGER = "ledger";

    private static final long MIB = 1024 * 1024;

    private RetentionActions() {}

    /** {@code exchange admin consumers}. */
    @Command(
            name = "consumers",
            description = {
                "Lists the consumers of the journal and how far each has acknowledged it.",
                "The journal is kept from the floor on: from the slowest consumer's position, or from the "
                        + "margin if that is older."
            })
    public static final class Consumers extends AdminAction {

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.VIEWER, Fate.UNAFFECTED, Topic.CLUSTER, "Show the journal’s consumers");
        }

        @Override
        public void run(final OperatorClient client) {
            final RetentionView view = retention();
            final Table table =
                    new Table(out(), "CONSUMER -16, SEQUENCE 16, POSITION 18, EVENTS BEHIND 14, MIB BEHIND 12");
            view.consumers().forEach((name, point) -> row(table, name, point, view.end()));
            row(table, "(floor)", view.floor(), view.end());
            row(table, "(journal's end)", view.end(), view.end());
            out().println("Kept for at least " + Durations.format(view.marginNs()) + "");
            if (view.consumers().isEmpty()) {
                out().println("No consumer is registered: the journal is not trimmed");
            }
        }

        private static void row(
                final Table table, final String name, final RetentionView.Point point, final RetentionView.Point end) {
            table.row(
                    name,
                    point.sequence(),
                    point.position(),
                    end.sequence() - point.sequence(),
                    String.format("%.1f", (end.position() - point.position()) / (double) MIB));
        }
    }

    /** {@code exchange admin consumer}. */
    @Command(
            name = "consumer",
            description = {
                "Registers a consumer of the journal, acknowledges what it has stored, or removes it.",
                "The journal is kept until every registered consumer has acknowledged it. A removed consumer "
                        + "must start again from a state image or a backup."
            },
            footer = {"", "Example: exchange admin consumer myfirm --acknowledge 4711"})
    public static final class Consumer extends AdminAction {
        public static final String REGISTER = "--register";
        public static final String FORGET = "--forget";
        private static final String ACKNOWLEDGE = "--acknowledge";

        @Parameters(paramLabel = "NAME", description = "Up to 16 lower-case letters, digits and hyphens")
        private String name;

        @ArgGroup(multiplicity = "1")
        private Choice choice;

        @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.OWNER, Fate.REPORTED, Topic.CLUSTER, "Register or remove a consumer")
                    .field(REGISTER, "The journal", "")
                    .hide(ACKNOWLEDGE);
        }

        @Override
        public void run(final OperatorClient client) {
            if (!name.matches("[a-z0-9-]{1,16}")) {
                throw new UserError(name + " is not a valid name: use 1 to 16 lower-case letters, digits and hyphens");
            }
            if (choice.acknowledged != null) {
                acknowledge(client, choice.acknowledged);
                return;
            }
            applyAndReport(
                    client,
                    AdminRequests.setConsumer(name, choice.register, reason(reason)),
                    "Consumer " + name + (choice.register ? " is registered" : " is removed"),
                    choice.register && !name.equals(LEDGER) ? List.of(reminder()) : List.of());
        }

        private String reminder() {
            return "The journal now grows until you run: exchange admin consumer " + name + " " + ACKNOWLEDGE
                    + " SEQUENCE";
        }

        /** A consumer may go back as far as the floor, for example after it was restored from a backup of its own. */
        private void acknowledge(final OperatorClient client, final long sequence) {
            if (name.equals(LEDGER)) {
                throw new UserError("only the ledger adapter acknowledges for " + LEDGER
                        + ": the journal could otherwise be trimmed before PostgreSQL has it");
            }
            if (sequence < 0) {
                throw new UserError(ACKNOWLEDGE + " must be 0 or more");
            }
            if (view().encodingVersion() < EncodingVersions.SAFEGUARDS) {
                throw Rejects.error(RejectReason.UNSUPPORTED);
            }
            final RetentionView retention = retention();
            final RetentionView.Point stored = retention.consumers().get(name);
            if (stored == null) {
                throw Rejects.error(RejectReason.UNKNOWN_CONSUMER);
            }
            if (sequence == stored.sequence()) {
                reportUnchanged(progress(sequence));
            } else if (sequence < retention.floor().sequence()) {
                reportUnchanged(progress(stored.sequence()) + ", and cannot go back before the floor, which is "
                        + retention.floor().sequence());
            } else {
                final long position = ResumingReader.positionOf(cluster.members(), network.ownHost(), sequence);
                applyAndReport(client, AdminRequests.acknowledgeJournal(name, sequence, position), progress(sequence));
            }
        }

        private String progress(final long sequence) {
            return "Consumer " + name + " has acknowledged the events up to " + sequence;
        }

        private static final class Choice {
            @Option(names = REGISTER, description = "Keep the journal for it from now on")
            private boolean register;

            @Option(
                    names = ACKNOWLEDGE,
                    paramLabel = "SEQUENCE",
                    description = "It has stored all events up to this one, so they may be trimmed")
            private Long acknowledged;

            @Option(names = FORGET, description = "No longer keep the journal for it")
            private boolean forget;
        }
    }

    /** {@code exchange admin retention}. */
    @Command(
            name = "retention",
            description = {
                "Changes the minimum time for which the journal is kept, and how many nodes with full disks suspend "
                        + "order entry.",
                "Without options it prints both."
            },
            footer = {
                "",
                "Example: exchange admin retention --margin 3d --reason \"nightly backups, kept for two days\""
            })
    public static final class Retention extends AdminAction {
        public static final String MARGIN = "--margin";
        public static final String SCARCE_MEMBERS = "--scarce-members";

        @Option(
                names = MARGIN,
                paramLabel = "TIME",
                description = "More than the age of the oldest backup that you would restore, such as 2d; up to 366d")
        private String margin;

        @Option(
                names = SCARCE_MEMBERS,
                paramLabel = "NUMBER",
                description = "Number of nodes with full disks that suspends order entry, 1 to 16")
        private Integer scarceMembers;

        @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        @Override
        protected Declaration declaration() {
            return new Declaration(
                            OperatorRole.OWNER, Fate.REPORTED, Topic.CLUSTER, "Change how long the journal is kept")
                    .about("What you leave empty stays as it is.")
                    .field(
                            MARGIN,
                            "Keep it for at least",
                            "Longer than the age of the oldest backup that you would restore; up to 366 days.")
                    .field(SCARCE_MEMBERS, "Full disks that stop new orders", "1 to 16.");
        }

        @Override
        public void run(final OperatorClient client) {
            final RetentionView now = retention();
            final long marginNs = margin == null ? now.marginNs() : Durations.parse(margin);
            final int members = scarceMembers == null ? now.scarceMembers() : scarceMembers;
            final String rule = "kept for " + Durations.format(marginNs) + "; order entry is suspended while " + members
                    + (members == 1 ? " node is" : " nodes are") + " short of disk";
            if (margin == null && scarceMembers == null) {
                out().println("The journal is " + rule);
                return;
            }
            if (members < 1 || members > 16) {
                throw new UserError("--scarce-members must be a number from 1 to 16");
            }
            final OmittedOptions omitted = OmittedOptions.of(view());
            applyAndReport(
                    client,
                    AdminRequests.setRetention(
                            omitted.field(margin, marginNs, SetRetentionEncoder.marginNsNullValue()),
                            omitted.field(scarceMembers, (short) members, SetRetentionEncoder.scarceMembersNullValue()),
                            reason(reason)),
                    "The journal is " + rule);
        }
    }

    /** {@code exchange admin space}. */
    @Command(name = "space", description = "Shows the nodes' disk usage, and where their logs and journals begin.")
    public static final class Space extends AdminAction {

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.VIEWER, Fate.UNAFFECTED, Topic.CLUSTER, "Show disk space");
        }

        @Override
        public void run(final OperatorClient client) {
            final RetentionView view = retention();
            final Table table = new Table(
                    out(),
                    "NODE -6, USED MIB 10, LIMIT MIB 10, FREE MIB 10, STATE 8, LOG BEGINS 18, JOURNAL BEGINS 18,"
                            + " SNAPSHOTS 10");
            final List<Integer> silent = new ArrayList<>();
            for (final MemberEndpoints member : cluster.members()) {
                final NodeHealth health = Health.of(member.status()).node();
                if (health.disk().diskUsedBytes() != null) {
                    row(table, member.memberId(), health, view.scarce().contains(member.memberId()));
                } else {
                    silent.add(member.memberId());
                }
            }
            silent.forEach(member -> out().printf("%-6d does not answer%n", member));
            if (view.isOrderEntrySuspended()) {
                out().println("Order entry is SUSPENDED: 'exchange admin consumers' shows who does not acknowledge");
            } else {
                out().printf("Order entry is open; it is suspended while %d nodes are scarce%n", view.scarceMembers());
            }
        }

        private static void row(
                final Table table, final int memberId, final NodeHealth health, final boolean isReported) {
            final long used = health.disk().diskUsedBytes();
            final long limit = health.disk().diskLimitBytes();
            table.row(
                    memberId,
                    used / MIB,
                    limit / MIB,
                    Math.max(0, limit - used) / MIB,
                    isReported ? "scarce" : "ample",
                    health.logStartOr(0),
                    health.disk().journalStart(),
                    health.disk().snapshotsKept());
        }
    }
}
