package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.payments.DateOrder;
import io.unidatum.exchange.cli.operator.payments.DecimalMark;
import io.unidatum.exchange.cli.operator.payments.PaymentFile;
import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin import}: credits the payments of a CSV file, each with a deposit of its own. */
@Command(
        name = "import",
        description = {
            "Credits a CSV file of payments, such as a bank's statement or an airdrop. Without --credit it previews.",
            "Rows are matched by the customer's reference or by a column named account. Each is credited only once, "
                    + "so you can repeat an import, and statements may overlap. At most 10,000 rows and 2 MiB."
        },
        footer = {
            "",
            "Example: exchange admin import USD statement.csv",
            "Example: exchange admin import DEC airdrop.csv --label \"Spring airdrop\" --credit"
        })
final class ImportAction extends AdminAction implements UsesRunningSettings {
    private static final String DEFAULT_LABEL = "Bank transfer";
    private static final int BATCH_SIZE = 32;
    private static final int SHOWN_HASH_LENGTH = 16;

    @Mixin
    private PostgresSettings postgres;

    @Parameters(index = "0", paramLabel = "ASSET", description = "Name or number of the asset")
    private String asset;

    @Parameters(index = "1", paramLabel = "FILE", description = "The CSV file")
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

    @Option(names = "--credit", description = "Credit the payments")
    private boolean credit;

    private byte[] uploaded;
    private long maxTotal = Long.MAX_VALUE;
    private Movement movement;

    /**
     * Supplies the file's content, so that no local file is read.
     *
     * @param total the most that may be credited, because no more has passed the operators' page's rules.
     */
    void upload(final byte[] content, final long total) {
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

    @Override
    void run(final OperatorClient client) {
        final ExchangeView view = view();
        requireVersion(view, EncodingVersions.LIFECYCLES, "an import");
        final AssetView target = asset(view, asset);
        final long sequence = view.sequence();
        final byte[] content = uploaded == null ? readFile() : uploaded;
        final String hash = HexFormat.of().formatHex(Sha256.of(content));
        final PaymentFile payments =
                PaymentFile.read(content, new PaymentFile.Format(target.name(), target.decimals(), mark, order));
        final String name = label(payments.rows());
        final Map<Long, AccountStatus> accounts = accounts(payments.rows());
        try (Connection connection =
                postgres.connections(data, "exchange-import").getConnection()) {
            final LedgerPayments ledger = new LedgerPayments(connection);
            final long checkedSequence = ledger.await(sequence);
            final ImportPlan plan = new ImportPlanner(ledger, target, name, accounts).plan(payments.rows());
            final String summary = Plural.of(plan.credits().size(), "payment") + ", "
                    + Echo.amount(plan.total(), target) + " in all, labelled \"" + name + "\"; " + plan.others();
            final String details = Stream.concat(
                            Stream.of("File: SHA-256 " + hash.substring(0, SHOWN_HASH_LENGTH) + ", with the columns "
                                    + payments.columns()),
                            plan.details(target).stream())
                    .collect(Collectors.joining("\n"));
            if (plan.credits().isEmpty()) {
                out().println("Nothing to credit; " + plan.others() + "\n" + details);
            } else if (!credit) {
                out().println("Would credit " + summary + "\n" + details + "\nAdd --credit to credit them");
            } else {
                movement = new Movement(target.name(), plan.total());
                beforeChange(client, "Credit " + summary + "\n" + details);
                if (plan.total() > maxTotal) {
                    throw new UserError("rejected, because more rows match than in the preview: review it again");
                }
                ledger.record(plan.credits(), name, hash, by());
                final long last = send(client, plan.credits(), target, name, checkedSequence);
                out().println("Credited " + summary + " (sequence " + last + ")\n" + details);
            }
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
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

    private String label(final List<PaymentRow> rows) {
        if (label != null && !label.isBlank()) {
            return FieldText.utf8("a label", label.strip(), ReadableTexts.MAX_LABEL_LENGTH);
        }
        if (rows.stream()
                .anyMatch(row -> row.amount() > 0
                        && row.date() == null
                        && row.reference().isEmpty())) {
            throw new UserError("these payments have neither dates nor references, so only a label tells them from"
                    + " those of another file: give one with --label, and the same one if you repeat the import");
        }
        return DEFAULT_LABEL;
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

    /** Sends the deposits, and returns the last sequence. A rejected row does not stop the others. */
    private static long send(
            final OperatorClient client,
            final List<ImportPlan.Credit> credits,
            final AssetView asset,
            final String label,
            final long checkedSequence) {
        // Statements list the payments in the order of their deposits, which should be that of the file.
        client.requireProofs();
        final List<String> rejects = new ArrayList<>();
        long lastSequence = 0;
        for (int first = 0; first < credits.size(); first += BATCH_SIZE) {
            final List<ImportPlan.Credit> batch = credits.subList(first, Math.min(credits.size(), first + BATCH_SIZE));
            final List<CompletableFuture<CommandResult>> results = batch.stream()
                    .map(each -> client.send(FundRequests.deposit(
                            each.row().account(),
                            asset.assetId(),
                            each.row().amount(),
                            new FundRequests.Id(HexFormat.of().parseHex(each.id()), checkedSequence, each.reference()),
                            label)))
                    .toList();
            for (int i = 0; i < batch.size(); i++) {
                final long line = batch.get(i).row().line();
                final CommandResult result = await(results.get(i), line);
                lastSequence = Math.max(lastSequence, result.lastSequence());
                if (result.rejectReason() != RejectReason.NONE) {
                    rejects.add("line " + line + " was rejected, " + Rejects.explain(result.rejectReason()));
                }
            }
        }
        if (!rejects.isEmpty()) {
            throw new UserError("only " + (credits.size() - rejects.size()) + " of " + credits.size()
                    + " payments are credited; " + rejects.get(0) + ". Preview the file again to see what is left");
        }
        return lastSequence;
    }

    private static CommandResult await(final CompletableFuture<CommandResult> result, final long line) {
        try {
            return result.join();
        } catch (final CompletionException ex) {
            throw new UserError("the import was interrupted at line " + line + " ("
                    + ex.getCause().getMessage() + "). Repeat it: it credits only what is left");
        }
    }
}
