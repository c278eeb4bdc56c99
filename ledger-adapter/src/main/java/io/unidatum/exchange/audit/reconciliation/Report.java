package io.unidatum.exchange.audit.reconciliation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The result of a reconciliation run. It is filled by the run's thread and not modified afterwards. */
public final class Report {
    /** Differences beyond this limit are counted but not stored. */
    private static final int MAX_KEPT = 1_000;

    private final Instant started = Instant.now();
    private final boolean completeHistory;
    private final List<Difference> differences = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<Coverage> coverage = new ArrayList<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final Runnable onProgress;
    private long differenceCount;
    private long accounts;
    private long balances;
    private long assets;
    private long wallets;
    private long transfers;
    private long sequence;
    private String problem = "";
    private Instant finished = started;

    Report(final boolean completeHistory, final Runnable onProgress) {
        this.onProgress = onProgress;
        this.completeHistory = completeHistory;
    }

    /** Whether everything was compared and is equal. */
    public boolean isClean() {
        return problem.isEmpty() && differenceCount == 0;
    }

    /** The command's exit code: 0 if all is equal, 1 if there are differences, 2 if the run could not be finished. */
    public int exitCode() {
        return differenceCount > 0 ? 1 : problem.isEmpty() ? 0 : 2;
    }

    /** The first thousand differences, in the order in which they were found. */
    public List<Difference> differences() {
        return List.copyOf(differences);
    }

    /** The total number of differences, including those that were not stored. */
    public long differenceCount() {
        return differenceCount;
    }

    /** Returns the reason why the run could not finish; empty if it finished. */
    public String problem() {
        return problem;
    }

    /** The number of balances compared. */
    public long balances() {
        return balances;
    }

    /** The journal sequence up to which the ledger's internal consistency was checked. */
    public long sequence() {
        return sequence;
    }

    /** Whether all entries were added up, and not only those after the checkpoints. */
    public boolean completeHistory() {
        return completeHistory;
    }

    public Instant started() {
        return started;
    }

    public Instant finished() {
        return finished;
    }

    /** Formats the report as text. */
    public String text() {
        final StringBuilder text = new StringBuilder("Reconciliation at sequence ")
                .append(sequence)
                .append(completeHistory ? ", all entries" : ", entries since the last checkpoints")
                .append(", ")
                .append(Duration.between(started, finished).toMillis())
                .append(" ms\n");
        line(text, "state machine = ledger", balances + " balances of " + accounts + " accounts compared");
        line(
                text,
                "ledger = ledger",
                assets + " assets: entries sum to zero, balances to what came in less what went out");
        line(text, "ledger = chain", wallets + " wallets and " + transfers + " transfers looked up on the node");
        notes.forEach(note -> text.append("  note: ").append(note).append('\n'));
        differences.forEach(difference ->
                text.append("  DIFFERENCE ").append(difference.line()).append('\n'));
        if (differenceCount > differences.size()) {
            text.append("  ... and ")
                    .append(differenceCount - differences.size())
                    .append(" more\n");
        }
        if (!problem.isEmpty()) {
            text.append("NOT FINISHED: ").append(problem).append('\n');
        } else if (differenceCount == 0) {
            text.append("CLEAN: everything agrees to the last base unit\n");
        }
        if (differenceCount > 0) {
            text.append("DIFFERENCES: ")
                    .append(differenceCount)
                    .append(", see 'exchange manual reconciliation#what-differences-mean'\n");
        }
        return text.toString();
    }

    void add(final Difference difference) {
        differenceCount++;
        if (differences.size() < MAX_KEPT) {
            differences.add(difference);
        }
    }

    /** The assets whose solvency the run could assess. */
    List<Coverage> coverage() {
        return coverage;
    }

    void assessed(final Coverage asset) {
        coverage.add(asset);
    }

    /** Records why a part could not be compared; the run continues with the others. */
    void unfinished(final String reason) {
        problems.add(reason);
    }

    void progress() {
        onProgress.run();
    }

    void note(final String note) {
        notes.add(note);
    }

    void compared(final long newAccounts, final long newBalances) {
        accounts += newAccounts;
        balances += newBalances;
        progress();
    }

    void asset() {
        assets++;
        progress();
    }

    void wallet() {
        wallets++;
    }

    void transfer() {
        transfers++;
        progress();
    }

    void sequence(final long value) {
        sequence = value;
    }

    Report end(final String newProblem) {
        if (!newProblem.isEmpty()) {
            unfinished(newProblem);
        }
        problem = String.join("; ", problems);
        finished = Instant.now();
        return this;
    }

    private static void line(final StringBuilder text, final String what, final String result) {
        text.append(String.format("  %-22s %s%n", what, result));
    }
}
