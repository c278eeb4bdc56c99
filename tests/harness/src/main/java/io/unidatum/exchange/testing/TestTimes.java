package io.unidatum.exchange.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Appends the duration of each top-level test class, and of the whole test process, to the file that
 * {@code TEST_TIMES} names. {@code .ci/times} prints them at the end of a run.
 */
public final class TestTimes implements TestExecutionListener {
    private final String file = System.getenv("TEST_TIMES");
    private final Map<TestIdentifier, Long> startsNs = new ConcurrentHashMap<>();

    @Override
    public void executionStarted(final TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource source
                && source.getJavaClass().getEnclosingClass() == null) {
            startsNs.put(test, System.nanoTime());
        }
    }

    @Override
    public void executionFinished(final TestIdentifier test, final TestExecutionResult result) {
        final Long startNs = startsNs.remove(test);
        if (startNs != null) {
            append("class", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs), test.getDisplayName());
        }
    }

    @Override
    public void testPlanExecutionFinished(final TestPlan plan) {
        append("module", ManagementFactory.getRuntimeMXBean().getUptime(), "");
    }

    private void append(final String kind, final long durationMs, final String name) {
        if (file == null) {
            return;
        }
        final Path module = Repository.file("").relativize(Path.of("").toAbsolutePath());
        final String row = kind + "\t" + durationMs + "\t" + module + "\t" + name + "\n";
        try {
            Files.writeString(Path.of(file), row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
