package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.payments.DateOrder;
import io.unidatum.exchange.cli.operator.payments.DecimalMark;
import io.unidatum.exchange.cli.operator.payments.Meanings;
import io.unidatum.exchange.cli.operator.payments.PaymentFile;
import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import io.unidatum.exchange.cli.operator.payments.PaymentSource;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin import}: credits the payments of a CSV or camt.053 file, each with a deposit of its own. */
@Command(
        name = "import",
        description = {
            "Credits a bank's statement or an airdrop, from a camt.053 or CSV file. Without --credit it previews.",
            "Rows are matched by the customer's reference or by a column named account. Each is credited only once, "
                    + "so you can repeat an import, and statements may overlap. At most 10,000 rows and 2 MiB."
        },
        footer = {
            "",
            "Example: exchange admin import USD statement.xml",
            "Example: exchange admin import USD statement.csv --column \"Fee=fee\" --column \"D/K=direction:K\"",
            "Example: exchange admin import DEC airdrop.csv --label \"Spring airdrop\" --credit"
        })
final class ImportAction extends AdminAction implements UsesRunningSettings {
    private static final String DEFAULT_LABEL = "Bank transfer";

    @Mixin
    private PostgresSettings postgres;

    @Parameters(index = "0", paramLabel = "ASSET", description = "Name or number of the asset")
    private String asset;

    @Parameters(index = "1", paramLabel = "FILE", description = "The camt.053 or CSV file")
    private String file;

    @Option(
            names = "--label",
            paramLabel = "TEXT",
            description = "Shown to customers with each payment. Default: Bank transfer. A file without dates or "
                    + "references needs one, and is credited once per label")
    private String label;

    @Option(
            names = "--decimal-mark",
            paramLabel = "MARK",
            description = "point or comma; needed only if the amounts do not show it")
    private DecimalMark mark;

    @Option(
            names = "--date-order",
            paramLabel = "FIRST",
            description = "day or month, whichever comes first; needed only if the dates do not show it")
    private DateOrder order;

    @Option(
            names = "--column",
            paramLabel = "COLUMN=MEANING",
            split = Meanings.SEPARATOR,
            hideParamSyntax = true,
            description = "The meaning of a column, given by its heading or number: amount, credit, debit, fee, "
                    + "balance, direction, status, type, currency, date, reference, text, account, payer or ignore. "
                    + "List the marks of credits as in direction:K, and the statuses of booked payments as in "
                    + "status:Sent,Done. Can be repeated. With --credit, it is kept for all files with this header")
    private List<String> columns = new ArrayList<>();

    @Option(names = "--credit", description = "Credit the payments")
    private boolean credit;

    private byte[] uploaded;
    private long maxTotal = Long.MAX_VALUE;
    private Movement movement;
    private ImportReview review;
    private Consumer<ImportProgress> progress;

    /**
     * Supplies the file's content, so that no local file is read.
     *
     * @param total the most that may be credited, because no more has passed the operators' page's rules.
     * @param listener receives the progress, which is then not printed.
     */
    void upload(final byte[] content, final long total, final Consumer<ImportProgress> listener) {
        progress = listener;
        uploaded = content.clone();
        maxTotal = total;
    }

    @Override
    boolean sendsCommands() {
        return credit;
    }

    @Override
    Movement movement() {
        return movement;
    }

    /** Returns the preview of a dry run, or null if the file could not be read. */
    ImportReview review() {
        return review;
    }

    @Override
    void run(final OperatorClient client) {
        final ExchangeView view = view();
        requireVersion(view, EncodingVersions.LIFECYCLES, "an import");
        final AssetView target = asset(view, asset);
        final long sequence = view.sequence();
        final byte[] content = uploaded == null ? readFile() : uploaded;
        final PaymentSource source =
                PaymentSource.open(content, new PaymentFile.Format(target.name(), target.decimals(), mark, order));
        try (Connection connection =
                postgres.connections(data, "exchange-import").getConnection()) {
            final List<Meanings> kept = new KeptMeanings(connection).versions(source.layout());
            final Meanings meanings = source.state(kept.get(0), columns);
            final PaymentFile payments = source.read(meanings);
            final ImportOrigin origin = new ImportOrigin(
                    HexFormat.of().formatHex(Sha256.of(content)), source.layout(), payments.reading(), label());
            final Map<Long, AccountStatus> accounts = accounts(payments.rows());
            final LedgerPayments ledger = new LedgerPayments(connection);
            final long checkedSequence = ledger.await(sequence);
            final ImportPlan plan = new ImportPlanner(ledger, target, origin, accounts)
                    .plan(payments.rows(), formerReadings(source, kept, meanings));
            final ImportPreview preview = new ImportPreview(payments, origin, plan, target);
            if (preview.stops().isEmpty()) {
                requireIdentity(payments.rows());
            }
            final Meanings changed = meanings.equals(kept.get(0)) ? null : meanings;
            if (client != null && client.isDryRun()) {
                propose(client, preview, connection);
            } else if (!preview.stops().isEmpty()) {
                throw new UserError(preview.stopMessage());
            } else if (credit) {
                credit(client, preview, changed, ledger, checkedSequence);
            } else {
                print(preview, changed != null, connection);
            }
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }

    /** A stop is part of the page's preview rather than an error, because the operator resolves it there. */
    private void propose(final OperatorClient client, final ImportPreview preview, final Connection connection)
            throws SQLException {
        review = preview.review(preview.comparison(connection));
        final ImportPlan plan = preview.plan();
        if (!preview.stops().isEmpty()) {
            out().println("Nothing can be credited yet, because the file may be misread");
        } else if (credit && !plan.credits().isEmpty()) {
            movement = new Movement(preview.asset().name(), plan.total());
            beforeChange(client, "Credit " + preview.summary() + "\n" + preview.details());
        } else {
            out().println(preview.text());
        }
    }

    private void print(final ImportPreview preview, final boolean hasNewMeanings, final Connection connection)
            throws SQLException {
        out().println(preview.text());
        out().println(preview.columns());
        preview.comparison(connection).ifPresent(out()::println);
        if (hasNewMeanings) {
            out().println("The stated meanings are kept for this header once you repeat the command with --credit");
        }
        if (!preview.plan().credits().isEmpty()) {
            out().println("Add --credit to credit them");
        }
    }

    /** {@code changed} are the meanings to keep, or null if they are kept already. */
    private void credit(
            final OperatorClient client,
            final ImportPreview preview,
            final Meanings changed,
            final LedgerPayments ledger,
            final long checkedSequence)
            throws SQLException {
        final ImportPlan plan = preview.plan();
        if (plan.total() > maxTotal) {
            throw new UserError("rejected, because more rows match than in the preview: review it again");
        }
        // The meanings are kept first, so that an interrupted import is repeated with the same ids.
        if (changed != null) {
            new KeptMeanings(ledger.connection()).keep(preview.origin().layout(), changed, by());
        }
        if (plan.credits().isEmpty()) {
            out().println(preview.text());
            return;
        }
        ledger.record(plan.credits(), preview.origin(), by());
        final Consumer<ImportProgress> listener =
                progress == null ? ImportProgress.printer(spec.commandLine().getErr()) : progress;
        try {
            final long last = ImportSender.send(
                    client, plan.credits(), preview.asset(), preview.origin().label(), checkedSequence, listener);
            out().println("Credited " + preview.summary() + " (sequence " + last + ")\n" + preview.details());
        } finally {
            listener.accept(ImportProgress.IDLE);
        }
    }

    private static List<PaymentFile> formerReadings(
            final PaymentSource source, final List<Meanings> kept, final Meanings current) {
        final List<PaymentFile> readings = new ArrayList<>();
        final Set<Meanings> versions = new LinkedHashSet<>(kept);
        versions.add(current.amountsOnly());
        for (final Meanings former : versions) {
            try {
                if (!former.equals(current)) {
                    readings.add(source.read(former));
                }
            } catch (final UserError ex) {
                // A former reading that fails on this file has no ids. Overlaps still finds its payments by their
                // dates.
                continue;
            }
        }
        return readings;
    }

    private byte[] readFile() {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return in.readNBytes(PaymentFile.MAX_BYTES + 1);
        } catch (final NoSuchFileException ex) {
            throw new UserError("there is no file " + file);
        } catch (final IOException | InvalidPathException ex) {
            throw new UserError(file + " cannot be read: " + ex);
        }
    }

    private boolean hasLabel() {
        return label != null && !label.isBlank();
    }

    private String label() {
        return hasLabel() ? FieldText.utf8("a label", label.strip(), ReadableTexts.MAX_LABEL_LENGTH) : DEFAULT_LABEL;
    }

    private void requireIdentity(final List<PaymentRow> rows) {
        if (!hasLabel()
                && rows.stream()
                        .anyMatch(row -> row.amount() > 0
                                && row.date() == null
                                && row.reference().isEmpty())) {
            throw new UserError("these payments have neither dates nor references, so only a label tells them from"
                    + " those of another file: give one with --label, and the same one if you repeat the import");
        }
    }

    /** Returns the status of those accounts that the rows name and that exist. */
    private Map<Long, AccountStatus> accounts(final List<PaymentRow> rows) {
        final List<Long> numbers = rows.stream()
                .map(PaymentRow::account)
                .filter(number -> number != 0)
                .distinct()
                .toList();
        final Map<Long, AccountStatus> statuses = new HashMap<>();
        for (int first = 0; first < numbers.size(); first += StateQuery.MAX_LIMIT) {
            final List<Long> some = numbers.subList(first, Math.min(numbers.size(), first + StateQuery.MAX_LIMIT));
            state().read(StateQuery.accounts(some))
                    .accounts()
                    .forEach(account -> statuses.put(account.account(), account.effectiveStatus()));
        }
        return statuses;
    }
}
