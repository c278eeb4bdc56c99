package io.unidatum.exchange.benchmarks.runner;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import java.nio.file.Path;
import java.util.Map;

/**
 * One build in one round.
 *
 * @param flows the folder with the flows that the build has generated.
 * @param cleanup is closed when both builds have finished the round.
 * @param figures receives the build's figures.
 * @param otherFigures those that the other build has measured so far in this round.
 */
public record Contender(
        Distribution build,
        boolean isEarlier,
        Path flows,
        Cleanup cleanup,
        Map<Figure, Double> figures,
        Map<Figure, Double> otherFigures) {
    public String name() {
        return isEarlier ? "earlier build" : "this build";
    }
}
