package io.unidatum.exchange.decoin.trial;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeValidator;
import io.unidatum.exchange.decoin.node.PostOutcome;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.runtime.Finding.Verdict;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Fills a block exactly, then exceeds its capacity by one unit. This is destructive: the node must be restarted and
 * loses its chain, so use only a disposable node. The caller must warn the user first. Calls block.
 */
public final class JamTrial {
    private static final long REWARD = 50;

    private final DecoinNodeClient node;
    private final Consumer<Finding> findings;
    private final Duration timeout;
    private final TrialWallet wallet = new TrialWallet();

    /**
     * Prepares the trial.
     *
     * @param timeout the time without a block after which the node counts as jammed.
     */
    public JamTrial(final DecoinNodeClient node, final Consumer<Finding> findings, final Duration timeout) {
        this.node = node;
        this.findings = findings;
        this.timeout = timeout;
    }

    public void run() {
        final long carries = node.validators().join().stream()
                .mapToLong(NodeValidator::carries)
                .min()
                .orElse(0);
        final boolean isFullOneMined = isMined(wallet.minted(carries - REWARD, 0), Waiting.DEADLINE);
        report(
                isFullOneMined,
                "full block",
                carries - REWARD + " base units are " + (isFullOneMined ? "" : "not ") + "mined");
        final boolean isMoreMined = isMined(wallet.minted(carries - REWARD + 1, 1), timeout);
        findings.accept(new Finding(
                isMoreMined ? Verdict.OK : Verdict.BEWARE,
                "one unit more",
                isMoreMined
                        ? "is mined as well: the node carries more than the exchange assumes"
                        : "stops the node: restart it"));
    }

    private boolean isMined(final Transfer minted, final Duration within) {
        return node.post(minted.unsignedBody()).join().kind() == PostOutcome.Kind.ACCEPTED
                && Waiting.until(() -> Waiting.isConfirmed(node, minted), within);
    }

    private void report(final boolean passed, final String what, final String detail) {
        findings.accept(new Finding(passed ? Verdict.OK : Verdict.FAILED, what, detail));
    }
}
