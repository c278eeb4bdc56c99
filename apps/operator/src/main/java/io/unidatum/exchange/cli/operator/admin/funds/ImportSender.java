package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.cli.bank.ImportPlan;
import io.unidatum.exchange.cli.bank.ImportPreview;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Sends the payments of an import to the cluster, each as a deposit of its own. */
final class ImportSender {
    private static final int BATCH_SIZE = 32;

    private ImportSender() {}

    /** Sends the deposits, and returns the last sequence. A rejected row does not stop the others. */
    static long send(
            final OperatorClient client,
            final ImportPreview preview,
            final long checkedSequence,
            final Consumer<ImportProgress> progress) {
        final List<ImportPlan.Credit> credits = preview.plan().credits();
        // Statements list the payments in the order of their deposits, which should be that of the file.
        client.requireProofs();
        final List<String> rejects = new ArrayList<>();
        long lastSequence = 0;
        for (int first = 0; first < credits.size(); first += BATCH_SIZE) {
            progress.accept(new ImportProgress(first, credits.size()));
            final List<ImportPlan.Credit> batch = credits.subList(first, Math.min(credits.size(), first + BATCH_SIZE));
            final List<CompletableFuture<CommandResult>> results = batch.stream()
                    .map(each -> client.send(FundRequests.deposit(
                            each.row().account(),
                            preview.file().asset().id(),
                            each.row().amount(),
                            new FundRequests.Id(HexFormat.of().parseHex(each.id()), checkedSequence, each.reference()),
                            preview.origin().label())))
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
