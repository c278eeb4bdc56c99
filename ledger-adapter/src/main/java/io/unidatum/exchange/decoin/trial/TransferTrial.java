package io.unidatum.exchange.decoin.trial;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import io.unidatum.exchange.decoin.node.PostOutcome;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.runtime.Finding.Verdict;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tests a node with a few small transfers, using DEC minted for a throwaway key. They do not harm the node, but the
 * caller must warn the user first. Calls block.
 */
public final class TransferTrial {
    /** The total amount minted, in base units. */
    public static final long MINTED = 1_000;

    private final DecoinNodeClient node;
    private final Consumer<Finding> findings;
    private final TrialWallet wallet = new TrialWallet();
    private final TrialWallet other = new TrialWallet();

    /** Creates a trial that reports each finding immediately. */
    public TransferTrial(final DecoinNodeClient node, final Consumer<Finding> findings) {
        this.node = node;
        this.findings = findings;
    }

    /** Runs the checks, stopping early if minting or a plain transfer fails. */
    public void run() {
        if (mint() && transfer()) {
            refusals();
            self();
        }
    }

    /** Mints the test funds. Returns false if that fails, in which case no other check can run. */
    private boolean mint() {
        final Transfer minted = wallet.minted(MINTED / 2, 0);
        if (post(minted.unsignedBody()) != PostOutcome.Kind.ACCEPTED) {
            report(true, "minting", "the node does not accept minted DEC, so nothing else can be tested");
            return false;
        }
        final boolean isMined = isMined(minted);
        findings.accept(new Finding(
                isMined ? Verdict.BEWARE : Verdict.FAILED,
                "minting",
                isMined
                        ? "anybody who reaches this node can create DEC: allow only the exchange"
                        : "nothing was mined within " + Waiting.DEADLINE.toSeconds()
                                + " s: is there a validator, or is it jammed?"));
        if (isMined) {
            repeat(minted);
        }
        return isMined;
    }

    private void repeat(final Transfer minted) {
        final boolean isTaken = post(minted.unsignedBody()) == PostOutcome.Kind.ACCEPTED;
        final boolean isRepeated = isTaken && Waiting.until(() -> balance(wallet) == MINTED, Waiting.DEADLINE);
        report(
                isRepeated || !isTaken,
                "repeated id",
                isRepeated
                        ? "a repeated transfer is in two blocks under one id"
                        : "a repeated transfer is " + (isTaken ? "lost" : "refused"));
    }

    private boolean transfer() {
        final long before = node.height().join();
        final Transfer transfer = wallet.transfer(other.address(), 1, 0);
        final long startNs = System.nanoTime();
        final boolean isMined = post(wallet.signed(transfer)) == PostOutcome.Kind.ACCEPTED && isMined(transfer);
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        report(isMined, "transfer", isMined ? "found by its id, and in a block after " + tookMs + " ms" : "not mined");
        if (isMined) {
            final long height = node.height(before).join();
            report(
                    height == before + 1,
                    "blocks",
                    height - before + " for one transfer" + (height == before + 1 ? ", and none without one" : ""));
            report(balance(other) == 1, "balance", "the recipient has " + balance(other) + " base unit");
        }
        return isMined;
    }

    private void refusals() {
        final Transfer used = wallet.transfer(other.address(), 1, 0);
        final Transfer next = wallet.transfer(other.address(), 1, 1);
        final boolean isNonceRefused = post(wallet.signed(used)) == PostOutcome.Kind.REFUSED;
        report(isNonceRefused, "used nonce", isNonceRefused ? "refused" : "accepted: transfers can be paid twice");
        final boolean isForgeryRefused = post(other.signed(next)) == PostOutcome.Kind.REFUSED;
        report(
                isForgeryRefused,
                "another's key",
                isForgeryRefused ? "refused" : "accepted: anybody can spend anything");
    }

    /** Checks the self-transfer with which the exchange triggers a block for a waiting deposit. */
    private void self() {
        final Transfer transfer = wallet.transfer(wallet.address(), 1, 1);
        final boolean isMined = post(wallet.signed(transfer)) == PostOutcome.Kind.ACCEPTED && isMined(transfer);
        report(
                isMined && balance(wallet) == balanceOfAll(wallet.address()),
                "to itself",
                isMined ? "a unit sent to the wallet itself makes a block" : "not mined: lone deposits wait forever");
    }

    private long balanceOfAll(final String address) {
        final List<NodeTransaction> all = node.transactions(address).join();
        return all.stream()
                .mapToLong(transaction -> (transaction.recipient().equals(address) ? transaction.amount() : 0)
                        - (transaction.sender().equals(address) ? transaction.amount() : 0))
                .sum();
    }

    private PostOutcome.Kind post(final String body) {
        return node.post(body).join().kind();
    }

    private boolean isMined(final Transfer transfer) {
        return Waiting.until(() -> Waiting.isConfirmed(node, transfer), Waiting.DEADLINE);
    }

    private long balance(final TrialWallet of) {
        return node.balance(of.address()).join();
    }

    private void report(final boolean passed, final String what, final String detail) {
        findings.accept(new Finding(passed ? Verdict.OK : Verdict.FAILED, what, detail));
    }
}
