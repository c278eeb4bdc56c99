package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.bank.ImportPreview;
import io.unidatum.exchange.cli.bank.statement.BankFile;
import io.unidatum.exchange.cli.base.ShellWord;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.DryRunClient;
import io.unidatum.exchange.cli.operator.admin.action.Movement;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.funds.ImportAction;
import io.unidatum.exchange.cli.operator.admin.funds.ImportProgress;
import io.unidatum.exchange.cli.operator.admin.withdrawals.ChecksAction;
import io.unidatum.exchange.cli.operator.admin.withdrawals.ScreeningStatus;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.client.ClusterClientStatus;
import io.unidatum.exchange.ledger.held.HeldDecisions;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javax.sql.DataSource;
import org.agrona.CloseHelper;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Runs {@code exchange admin} actions in a long-running process, sharing one cluster session and one source of the
 * state. It also has the pool for that process's queries. Thread safe.
 */
public final class AdminRunner implements AutoCloseable {
    /** The form value that carries the content of an action's file, compressed by gzip and in Base64. */
    public static final String UPLOAD = "upload";

    /** The form value that limits an action to the amount that its dry run has moved, in units of 10<sup>-8</sup>. */
    public static final String PLANNED_AMOUNT = "planned-amount";

    private static final String ADMIN = "admin";

    private final SettingSource source;
    private final List<ActionForm> forms;
    private final ChecksAction checks;
    private final OperatorClient client;
    private final StateSource state;
    private final PagePool database;
    private volatile ImportProgress importProgress = ImportProgress.IDLE;

    /** Creates the runner, which connects in the background once the cluster is reachable. */
    public AdminRunner(
            final SettingSource source,
            final Ed25519Key key,
            final List<MemberEndpoints> members,
            final String ownHost) {
        this.source = source;
        forms = readForms();
        checks = (ChecksAction)
                parse(words("checks", Map.of()), new StringWriter()).userObject();
        client = OperatorClient.open(key, members, ownHost);
        state = StateSource.forPage(members, key, () -> client.status().lastSequence());
        database = new PagePool(checks::database);
    }

    /**
     * The result of a dry run.
     *
     * @param effect the description shown before execution.
     * @param outcome the same description, phrased as a completed action.
     * @param movement the funds that it moves, or null.
     * @param review the table of an import, or null.
     */
    public record Plan(String command, String effect, String outcome, Movement movement, ImportPreview.Review review) {
        /** Creates the plan of an action that is not an import. */
        public Plan(final String command, final String effect, final String outcome, final Movement movement) {
            this(command, effect, outcome, movement, null);
        }
    }

    /** A form for each action, in the order of the help. */
    public List<ActionForm> forms() {
        return forms;
    }

    private List<ActionForm> readForms() {
        return commandLine(new AdminCommand()).getSubcommands().get(ADMIN).getSubcommands().values().stream()
                .flatMap(action -> Stream.concat(Stream.of(action), action.getSubcommands().values().stream()))
                .map(action -> ActionForm.of(action.getCommandSpec()))
                .filter(ActionForm::isOnPage)
                .toList();
    }

    /**
     * Performs a dry run of an action.
     *
     * @param values the form values by field name; a flag is set with {@code true}.
     * @throws UserError if the action or its arguments are invalid.
     */
    public Plan plan(final String name, final Map<String, String> values) {
        final List<String> words = words(name, values);
        final DryRunClient dryRun = new DryRunClient(client);
        final StringWriter out = new StringWriter();
        final CommandSpec spec = parse(words, out);
        final AdminAction action = prepare(spec, values);
        try {
            action.run(dryRun);
        } catch (final DryRunClient.Ended ex) {
            final String output = out.toString().strip();
            final String effect =
                    output.isEmpty() ? String.join(" ", spec.usageMessage().description()) : output;
            return new Plan(
                    toShellCommand(words),
                    dryRun.proposalOr(effect),
                    effect,
                    dryRun.command() == null ? action.movement() : movement(dryRun),
                    review(action));
        }
        final String shown = out.toString().strip();
        return new Plan(toShellCommand(words), shown, shown, null, review(action));
    }

    private static ImportPreview.Review review(final AdminAction action) {
        return action instanceof ImportAction importing ? importing.review() : null;
    }

    /** Returns the progress of the import that this process is running. */
    public ImportProgress importProgress() {
        return importProgress;
    }

    private Movement movement(final DryRunClient dryRun) {
        return Movement.of(dryRun.command(), state);
    }

    /**
     * Executes an action.
     *
     * @param second the approver, or null.
     * @return the action's output.
     * @throws UserError if it was rejected or its outcome is unknown.
     */
    public String perform(final String name, final Map<String, String> values, final String by, final String second) {
        final StringWriter out = new StringWriter();
        final CommandSpec spec = parse(words(name, values), out);
        prepare(spec, values).onBehalfOf(by, second).run(client);
        return out.toString().strip();
    }

    /** Tells an action that it now waits for a second operator's approval. */
    public void awaitApproval(final String name, final Map<String, String> values, final String by) {
        action(name, values).onBehalfOf(by, null).onAwaitingApproval();
    }

    /** Tells an action that its approval has been refused. */
    public void refuseApproval(final String name, final Map<String, String> values) {
        action(name, values).onApprovalRefused();
    }

    private AdminAction action(final String name, final Map<String, String> values) {
        return (AdminAction) parse(words(name, values), new StringWriter()).userObject();
    }

    /** Returns the source of the exchange's current state. */
    public StateSource state() {
        return state;
    }

    /** Returns a pool of PostgreSQL connections, whose statements time out after 15 s. */
    public DataSource database() {
        return database;
    }

    /** Returns the customers and deposits awaiting a screening decision, and all open withdrawals. */
    public List<ScreeningStatus> checks() {
        return checks.checks(database);
    }

    /** Returns the items that custody is holding for an operator's decision. */
    public List<HeldDecisions.Entry> held() {
        return checks.held(database);
    }

    /** Returns the status of the cluster session. */
    public ClusterClientStatus status() {
        return client.status();
    }

    /** An import always gets its file from the values, because users of the page must not read this host's files. */
    private AdminAction prepare(final CommandSpec spec, final Map<String, String> values) {
        if (spec.userObject() instanceof ImportAction action) {
            action.upload(
                    unpack(values.getOrDefault(UPLOAD, "")),
                    Long.parseLong(values.getOrDefault(PLANNED_AMOUNT, Long.toString(Long.MAX_VALUE))),
                    progress -> importProgress = progress);
        }
        return ((AdminAction) spec.userObject()).withState(state);
    }

    private static byte[] unpack(final String upload) {
        try (InputStream in =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(upload)))) {
            return in.readNBytes(BankFile.MAX_BYTES + 1);
        } catch (final IOException | IllegalArgumentException ex) {
            throw new UserError("the uploaded file cannot be unpacked: reload the page, and choose the file again");
        }
    }

    private List<String> words(final String name, final Map<String, String> values) {
        final ActionForm form = forms.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new UserError("there is no action " + name));
        final List<String> words = new ArrayList<>(List.of((ADMIN + " " + name).split(" ")));
        final List<String> parameters = new ArrayList<>();
        for (final ActionForm.Field field : form.fields()) {
            final String value = values.getOrDefault(field.name(), "").strip();
            if (value.isEmpty()) {
                if (field.required()) {
                    throw new UserError(field.name() + " is missing: " + field.description());
                }
            } else if (!field.name().startsWith("--")) {
                parameters.add(value);
            } else if (!field.flag()) {
                words.add(field.name() + "=" + value);
            } else if (value.equals("true")) {
                words.add(field.name());
            }
        }
        // End the options, so that a negative amount is not parsed as one.
        words.add("--");
        words.addAll(parameters);
        return words;
    }

    private CommandSpec parse(final List<String> words, final StringWriter out) {
        final CommandLine commandLine = commandLine(adminWithOnly(words.get(1)));
        commandLine.setOut(new PrintWriter(out, true));
        try {
            ParseResult action = commandLine.parseArgs(words.toArray(String[]::new));
            while (action.hasSubcommand()) {
                action = action.subcommand();
            }
            return action.commandSpec();
        } catch (final ParameterException ex) {
            throw new UserError(ex.getMessage());
        }
    }

    /** Builds only the requested action, because building all of them costs more than executing one. */
    private static CommandLine adminWithOnly(final String action) {
        final CommandLine admin = new CommandLine(
                CommandSpec.wrapWithoutInspection(new AdminCommand()).name(ADMIN));
        Stream.of(AdminCommand.class.getAnnotation(Command.class).subcommands())
                .filter(type -> type.getAnnotation(Command.class).name().equals(action))
                .forEach(admin::addSubcommand);
        return admin;
    }

    private CommandLine commandLine(final Object admin) {
        return new CommandLine(CommandSpec.create().name("exchange"))
                .addSubcommand(ADMIN, admin)
                .setDefaultValueProvider(source)
                .setCaseInsensitiveEnumValuesAllowed(true)
                // Disable @file expansion: user input must not be able to read local files.
                .setExpandAtFiles(false);
    }

    private static String toShellCommand(final List<String> words) {
        final StringBuilder text = new StringBuilder("exchange");
        for (final String word : words) {
            text.append(' ').append(ShellWord.of(word));
        }
        return text.toString();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(database, client);
    }
}
