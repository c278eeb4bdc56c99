package io.unidatum.exchange.benchmarks.runner;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures this build and the one that {@code FROM} names, if any. A machine's speed drifts, so the builds alternate:
 * a comparison has rounds, in each of which both start afresh and take turns, the earlier build first.
 */
public final class BuildRunner {
    private final Settings settings;
    private final Distribution own;
    private final Distribution earlier;
    private final Path folder;

    /**
     * Creates a runner.
     *
     * @param earlier null to measure this build alone.
     * @param folder receives the generated flows.
     */
    BuildRunner(final Settings settings, final Distribution own, final Distribution earlier, final Path folder) {
        this.settings = settings;
        this.own = own;
        this.earlier = earlier;
        this.folder = folder;
    }

    /** Runs a benchmark as a main method would, and exits with 0 if its figures are valid. */
    public static void runAndExit(final Settings settings, final Access access, final Benchmark benchmark)
            throws IOException, InterruptedException, SQLException {
        Machine.print();
        boolean isValid = false;
        try (Cleanup cleanup = new Cleanup()) {
            final String from = settings.word("FROM", "none");
            final Distribution earlier = from.equals("none") ? null : access.locate(from, cleanup);
            final Path folder = cleanup.folder(settings, "bench-flows");
            isValid = benchmark.run(new BuildRunner(settings, Distribution.own(), earlier, folder));
        } catch (final ComparisonException ex) {
            System.out.println("FAILED: " + ex.getMessage());
        }
        System.exit(isValid ? 0 : 1);
    }

    public boolean hasEarlierBuild() {
        return earlier != null;
    }

    /** Brings both builds' class caches up to date, unless {@code PREPARE} is "no". */
    public void prepareClassCaches() throws IOException, InterruptedException {
        Distribution.prepare(settings, earlier, own);
    }

    /**
     * Has each build generate a benchmark's flows on its own state machine.
     *
     * @param benchmark the name by which the builds' generators know the flows.
     * @throws ComparisonException unless both builds got the same commands and made the same trades.
     */
    public void generateFlows(final String benchmark, final Settings flowSettings)
            throws IOException, InterruptedException, SQLException {
        round(contender -> BuildBenchmarks.startGenerator(contender, benchmark, flowSettings)
                .overlapStart());
        if (hasEarlierBuild()) {
            FlowCheck.requireSame(flows(false), flows(true));
        }
        JournalFile.deleteAll(folder);
    }

    /** Measures the builds in a number of rounds. */
    public TurnResults compare(final int rounds, final Measurement measurement)
            throws IOException, InterruptedException, SQLException {
        return compare(rounds, measurement, contender -> {});
    }

    /**
     * Measures the builds in a number of rounds, and calls a listener after each.
     *
     * @throws ComparisonException if a build fails or hangs, or the builds take different numbers of turns.
     */
    public TurnResults compare(final int rounds, final Measurement measurement, final RoundListener listener)
            throws IOException, InterruptedException, SQLException {
        final TurnResults results = new TurnResults(new ArrayList<>(), new ArrayList<>());
        for (int round = 1; round <= rounds; round++) {
            if (rounds > 1) {
                System.out.println("Round " + round + " of " + rounds);
            }
            final List<Contender> contenders = round(measurement);
            for (final Contender contender : contenders) {
                (contender.isEarlier() ? results.earlier() : results.own()).add(contender.figures());
            }
            listener.onRound(contenders.get(contenders.size() - 1));
        }
        return results;
    }

    private List<Contender> round(final Measurement measurement)
            throws IOException, InterruptedException, SQLException {
        try (Cleanup cleanup = new Cleanup()) {
            final List<Contender> contenders = contenders(cleanup);
            final Turns[] turns = new Turns[contenders.size()];
            int continuing = turns.length;
            for (int turn = 1; continuing > 0; turn++) {
                continuing = 0;
                for (int i = 0; i < turns.length; i++) {
                    if (turns[i] == null) {
                        turns[i] = measurement.start(contenders.get(i));
                    }
                    continuing += turns[i].takeNext() ? 1 : 0;
                }
                if (continuing > 0 && continuing < turns.length) {
                    throw new ComparisonException(
                            "the builds did different amounts of work: only one of them had finished after turn "
                                    + turn);
                }
            }
            return contenders;
        }
    }

    private List<Contender> contenders(final Cleanup cleanup) {
        final Map<Figure, Double> ownFigures = new LinkedHashMap<>();
        final Map<Figure, Double> earlierFigures = new LinkedHashMap<>();
        final List<Contender> contenders = new ArrayList<>();
        if (hasEarlierBuild()) {
            contenders.add(new Contender(earlier, true, flows(true), cleanup, earlierFigures, ownFigures));
        }
        contenders.add(new Contender(own, false, flows(false), cleanup, ownFigures, earlierFigures));
        return contenders;
    }

    private Path flows(final boolean isEarlier) {
        return folder.resolve(isEarlier ? "earlier" : "own");
    }

    /** How a benchmark reaches the exchange, which decides how old the earlier build may be. */
    public enum Access {
        /** It calls the exchange's classes, so each build runs its own. */
        CLASSES,
        /** It speaks only the public protocols, so this build's load generator drives both. */
        PROTOCOLS;

        /**
         * Locates the build in a distribution's folder, or compiles that of a commit.
         *
         * @throws ComparisonException if the build is too old.
         */
        Distribution locate(final String from, final Cleanup cleanup) throws IOException, InterruptedException {
            return this == CLASSES ? BuildBenchmarks.locate(from, cleanup) : Distribution.earlier(from, cleanup);
        }
    }

    /** A whole benchmark. */
    @FunctionalInterface
    public interface Benchmark {
        /** Measures and prints the figures, and returns whether they are valid. */
        boolean run(BuildRunner runner) throws IOException, InterruptedException, SQLException;
    }

    /** What each build does in a round. */
    @FunctionalInterface
    public interface Measurement {
        /** Called at the start of a build's first turn. */
        Turns start(Contender contender) throws IOException, InterruptedException;
    }

    /** Is called between rounds, while neither build runs. */
    @FunctionalInterface
    public interface RoundListener {
        /** Receives this build's contender with its figures. */
        void onRound(Contender own) throws IOException;
    }
}
