package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.cli.bank.ImportPlan;
import io.unidatum.exchange.cli.bank.ImportPreview;
import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.BankFile;
import io.unidatum.exchange.cli.bank.statement.Corrections;
import io.unidatum.exchange.cli.bank.statement.KeptReading;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.FieldText;
import io.unidatum.exchange.cli.operator.admin.action.Movement;
import io.unidatum.exchange.cli.operator.admin.action.OneTimeCommand;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.ReadableTexts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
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
                    + "so you can repeat an import, and statements may overlap. At most 10,000 rows.",
            "For a new CSV header, the preview proposes a reading. Correct it with the options, and confirm it once."
        },
        footer = {
            "",
            "Example: exchange admin import USD statement.xml",
            "Example: exchange admin import USD statement.csv --column \"D/K=direction:K:T\" --confirm --credit",
            "Example: exchange admin import DEC airdrop.csv --label \"Spring airdrop\" --confirm --credit"
        })
public final class ImportAction extends AdminAction implements UsesRunningSettings {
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
    private String label = "";

    @Mixin
    private Corrections corrections;

    @Option(names = "--confirm", description = "Confirm the reading, for all CSV files with this header and asset")
    private boolean confirm;

    @Option(names = "--credit", description = "Credit the payments")
    private boolean credit;

    private byte[] uploaded;
    private long maxTotal = Long.MAX_VALUE;
    private Movement movement;
    private ImportPreview.Review review;
    private Consumer<ImportProgress> progress;

    /**
     * Supplies the file's content, so that no local file is read.
     *
     * @param total the most that may be credited, because no more has passed the operators' page's rules.
     * @param listener receives the progress, which is then not printed.
     */
    public void upload(final byte[] content, final long total, final Consumer<ImportProgress> listener) {
        progress = listener;
        uploaded = content;
        maxTotal = total;
    }

    @Override
    protected Declaration declaration() {
        return new Declaration(OperatorRole.TREASURY, Fate.REPORTED, Topic.MONEY, "Import payments")
                .about("Credits a bank’s statement or an airdrop. You see every row first, and none is credited twice.")
                .field(
                        "FILE",
                        "File",
                        "camt.053 or CSV, with at most 10,000 rows. Rows are matched by the customer’s "
                                + "reference, or by a column named “account”.")
                .field(
                        "--label",
                        "Label",
                        "Customers see it. Empty: “Bank transfer”. A file without dates or references "
                                + "needs one, and is credited once per label.")
                .hide("--decimal-mark", "--date-order", "--balances", "--column", "--confirm", "--credit");
    }

    @Override
    protected boolean sendsCommands() {
        return credit;
    }

    @Override
    public Movement movement() {
        return movement;
    }

    /** Returns the preview of a dry run, or null if the file could not be read. */
    public ImportPreview.Review review() {
        return review;
    }

    @Override
    public void run(final OperatorClient client) {
        final ExchangeView view = view();
        final AssetView found = asset(view, asset);
        final Asset target = new Asset(found.assetId(), found.name(), found.decimals());
        try (Connection connection =
                postgres.connections(data, "exchange-import").getConnection()) {
            final byte[] content = uploaded == null ? readFile() : uploaded;
            final BankFile payments = BankFile.read(connection, content, target, corrections);
            final long checkedSequence = OneTimeCommand.awaitLedger(connection, view.sequence());
            final ImportPreview preview = ImportPreview.of(connection, payments, label());
            final List<String> stops = stops(payments);
            if (client != null && client.isDryRun()) {
                propose(client, preview, stops);
                return;
            } else if (!stops.isEmpty()) {
                throw new UserError("nothing is credited: " + String.join("\nAlso, ", stops) + reading(payments));
            } else if (preview.plan().total() > maxTotal) {
                throw new UserError("rejected, because more rows match than in the preview: review it again");
            }
            // The reading is kept first, so that an interrupted import is repeated with the same ids.
            if (confirm && !payments.isConfirmed()) {
                KeptReading.keep(connection, payments, by());
            }
            if (credit) {
                credit(client, preview, checkedSequence);
            } else {
                print(preview);
            }
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }

    private List<String> stops(final BankFile payments) {
        final List<String> stops = new ArrayList<>(payments.statement().stops());
        final boolean needsLabel =
                payments.statement().rows().stream().anyMatch(row -> row.isCredit() && row.needsLabel());
        if (needsLabel && label.isBlank()) {
            stops.add("these payments have neither dates nor references, so only a label tells them from"
                    + " those of another file: give one with --label, and the same one if you repeat the import");
        }
        if (credit && !confirm && !payments.isConfirmed()) {
            stops.add("the reading below is not confirmed for this header: check it, correct it with --column, and add"
                    + " --confirm");
        }
        return stops;
    }

    /** A stop is part of the page's preview rather than an error, because the operator resolves it there. */
    private void propose(final OperatorClient client, final ImportPreview preview, final List<String> stops)
            throws SQLException {
        review = preview.review(stops);
        final ImportPlan plan = preview.plan();
        if (!stops.isEmpty()) {
            out().println("Nothing can be credited yet");
        } else if (credit && !plan.credits().isEmpty()) {
            movement = new Movement(preview.file().asset().name(), plan.total());
            beforeChange(client, "Credit " + preview.summary() + "\n" + preview.details());
        } else {
            out().println(preview.text());
        }
    }

    private void print(final ImportPreview preview) throws SQLException {
        out().println(preview.text() + reading(preview.file()));
        preview.comparison().ifPresent(out()::println);
        if (!preview.file().isConfirmed()) {
            final String advice = "Check the reading, and correct it with --column. Then add --confirm --credit";
            out().println(confirm ? "The reading is now confirmed for this header" : advice);
        } else if (!preview.plan().credits().isEmpty()) {
            out().println("Add --credit to credit them");
        }
    }

    private static String reading(final BankFile payments) {
        return payments.csv() == null ? "" : "\n" + payments.csv().report().text();
    }

    private void credit(final OperatorClient client, final ImportPreview preview, final long checkedSequence)
            throws SQLException {
        preview.record(by());
        if (preview.plan().credits().isEmpty()) {
            out().println(preview.text());
            return;
        }
        final Consumer<ImportProgress> listener =
                progress == null ? ImportProgress.printer(spec.commandLine().getErr()) : progress;
        try {
            final long last = ImportSender.send(client, preview, checkedSequence, listener);
            out().println("Credited " + preview.summary() + " (sequence " + last + ")\n" + preview.details());
        } finally {
            listener.accept(ImportProgress.IDLE);
        }
    }

    private byte[] readFile() {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return in.readNBytes(BankFile.MAX_BYTES + 1);
        } catch (final NoSuchFileException ex) {
            throw new UserError("there is no file " + file);
        } catch (final IOException | InvalidPathException ex) {
            throw new UserError(file + " cannot be read: " + ex);
        }
    }

    private String label() {
        return label.isBlank()
                ? DEFAULT_LABEL
                : FieldText.utf8("a label", label.strip(), ReadableTexts.MAX_LABEL_LENGTH);
    }
}
