package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.runtime.Finding.Verdict;
import java.io.PrintWriter;

/** Prints check results as they arrive, and counts the failures and warnings. */
final class Findings {
    private final PrintWriter out;
    private int failures;
    private int warnings;

    Findings(final PrintWriter out) {
        this.out = out;
    }

    void ok(final String what, final String detail) {
        report(new Finding(Verdict.OK, what, detail));
    }

    /** Reports a problem that does not prevent a start, but should be fixed before handling real funds. */
    void warn(final String what, final String detail) {
        report(new Finding(Verdict.BEWARE, what, detail));
    }

    /** Reports a problem that prevents a start or makes operation unsafe. The detail explains the fix. */
    void fail(final String what, final String detail) {
        report(new Finding(Verdict.FAILED, what, detail));
    }

    void report(final Finding finding) {
        failures += finding.verdict() == Verdict.FAILED ? 1 : 0;
        warnings += finding.verdict() == Verdict.BEWARE ? 1 : 0;
        out.println(finding);
        out.flush();
    }

    int failures() {
        return failures;
    }

    int warnings() {
        return warnings;
    }
}
