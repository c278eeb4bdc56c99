package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.CommandFailure;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.util.List;
import java.util.function.Predicate;

/** Runs {@code exchange reconcile} as a check, which is unknown if the command does not finish. */
public record ReconciliationJudge(RunningExchange exchange) {
    private static final int DIFFERENCES = 1;

    public void judge(final String name, final Verdict verdict) {
        judge(name, line -> false, verdict);
    }

    /** Also counts the matching lines of a clean report as violations. */
    void judge(final String name, final Predicate<String> isWrong, final Verdict verdict) {
        try {
            verdict.check(
                    name, exchange.run(0, "reconcile").lines().filter(isWrong).toList());
        } catch (final IllegalStateException ex) {
            if (ex instanceof CommandFailure failure && failure.exitCode() == DIFFERENCES) {
                verdict.check(name, List.of(ex.getMessage()));
            } else {
                verdict.unknown(name, ex.getMessage());
            }
        }
    }
}
