package io.unidatum.exchange.benchmarks.runner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Verifies that two builds got the same commands and made the same trades, in the same order. */
final class FlowCheck {
    private FlowCheck() {}

    /**
     * Compares the {@link JournalFile}s in two folders.
     *
     * @throws ComparisonException at the first difference, or if there is nothing to compare.
     */
    static void requireSame(final Path own, final Path earlier) throws IOException {
        final List<String> names = names(own);
        if (names.isEmpty() || !names.equals(names(earlier))) {
            throw new ComparisonException(
                    "this build generated the flows " + names + ", and the earlier build " + names(earlier));
        }
        for (final String name : names) {
            try (RecordedFlow ours = new RecordedFlow(own.resolve(name + JournalFile.SUFFIX));
                    RecordedFlow theirs = new RecordedFlow(earlier.resolve(name + JournalFile.SUFFIX))) {
                requireSame(name, ours, theirs);
            }
        }
    }

    private static void requireSame(final String name, final RecordedFlow own, final RecordedFlow earlier)
            throws IOException {
        long commands = 0;
        long trades = 0;
        Record ours = own.next();
        Record theirs = earlier.next();
        while (ours != null && ours.equals(theirs)) {
            if (isTrade(ours)) {
                trades++;
            } else {
                commands++;
            }
            ours = own.next();
            theirs = earlier.next();
        }
        final String counts = String.format(Locale.ROOT, "%,d commands and %,d trades", commands, trades);
        if (ours != null || theirs != null) {
            throw new ComparisonException(String.format(
                    "the builds %s in the flow %s. After %s, this build has %s, and the earlier build has %s",
                    isTrade(ours) || isTrade(theirs) ? "made different trades" : "got different commands",
                    name,
                    counts,
                    Objects.toString(ours, "no more"),
                    Objects.toString(theirs, "no more")));
        }
        if (commands == 0) {
            throw new ComparisonException("the flow " + name + " has no commands in either build");
        }
        System.out.println(name + ": both builds have the same " + counts);
    }

    private static boolean isTrade(final Record item) {
        return item instanceof RecordedFlow.Trade;
    }

    private static List<String> names(final Path folder) throws IOException {
        return JournalFile.list(folder).stream()
                .map(file -> file.getFileName().toString().replace(JournalFile.SUFFIX, ""))
                .toList();
    }
}
