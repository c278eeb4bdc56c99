package io.unidatum.exchange.drills.mishap;

import java.io.IOException;
import java.util.List;

/** Something that happens on one chain, and the customers who meet it. The methods are called in this order. */
interface Mishap {
    /** States what the exchange must do, for the verdict. */
    String promise();

    Chain chain();

    /** Runs while nothing fails yet. */
    void prepare(Customers customers) throws IOException;

    /**
     * Causes the mishap, while requests and processes fail at random. It waits only for what it needs to go on: whether
     * the customers are served is judged after those faults have ended.
     */
    void strike(Customers customers) throws IOException;

    /** Ends what would pass by itself. A freeze or a refusal lasts. */
    default void end() throws IOException {}

    /** Lists harm that {@link LivenessJudge} does not look for. Called once, after that judge. */
    default List<String> harm(final ChainLedgerTotals books) throws IOException {
        return List.of();
    }

    /** Removes what reconciliation would rightly report. */
    default void clearUp() throws IOException {}
}
