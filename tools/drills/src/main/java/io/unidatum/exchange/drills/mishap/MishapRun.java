package io.unidatum.exchange.drills.mishap;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes one mishap through its steps. A step that fails is recorded for the verdict, and does not stop other mishaps.
 * One thread at a time may call the steps, while another calls {@link #tick}.
 */
public final class MishapRun implements AutoCloseable {
    private final String name;
    private final Mishap mishap;
    private final Chain chain;
    private final Customers customers;
    private final List<String> failedSteps = new ArrayList<>();
    private boolean isPrepared;

    MishapRun(final Stage stage, final Mishap mishap) {
        name = stage.name();
        this.mishap = mishap;
        chain = mishap.chain();
        customers = new Customers(stage.exchange(), chain);
    }

    public String name() {
        return name;
    }

    /** Creates the assets, and adds the chain to the entries of a networks file. */
    public void install(final ArrayNode networks) {
        chain.install(networks);
    }

    /** Makes the chain's blocks. Call it every two seconds. */
    public void tick() throws IOException {
        chain.tick();
    }

    /** Sets the scene, once the exchange has loaded the networks file. */
    public void prepare() {
        try {
            chain.open();
            mishap.prepare(customers);
            isPrepared = true;
        } catch (final IOException | RuntimeException ex) {
            failedSteps.add("NOT TESTED, since its preparation failed: " + ex);
        }
    }

    /** Causes the mishap, and from now on fails this percentage of the exchange's requests to the chain. */
    public void strike(final int errorPercent, final long seed) {
        if (isPrepared) {
            try {
                chain.failAtRandom(errorPercent, seed);
                mishap.strike(customers);
            } catch (final IOException | RuntimeException ex) {
                failedSteps.add("the mishap did not run to its end: " + ex);
            }
        }
    }

    /** Ends the transient faults. */
    public void end() throws IOException {
        chain.failAtRandom(0, 0);
        mishap.end();
    }

    /** Whether the exchange has done all that the customers may expect. */
    public boolean isSettled() throws IOException, SQLException {
        return violations(customers.books()).isEmpty();
    }

    /** Adds one check to the verdict, and returns whether it passed. The chain is then fit for reconciliation. */
    public boolean judge(final Verdict verdict) throws IOException, SQLException {
        final List<String> wrong = new ArrayList<>(failedSteps);
        if (isPrepared) {
            final ChainLedgerTotals books = customers.books();
            wrong.addAll(violations(books));
            wrong.addAll(mishap.harm(books));
            mishap.clearUp();
        }
        verdict.check(name + ": " + mishap.promise(), wrong);
        return wrong.isEmpty();
    }

    @Override
    public void close() {
        chain.close();
    }

    private List<String> violations(final ChainLedgerTotals books) throws IOException {
        return LivenessJudge.violations(
                customers.claims(), books, withdrawal -> chain.balance(withdrawal.address(), withdrawal.asset()));
    }
}
