package io.unidatum.exchange.testing;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Appends rows to the file that {@code TEST_TIMES} names: the duration of each top-level test class and of the whole
 * test process in milliseconds, and the {@linkplain WaitUsage usage} of each wait in percent. {@code .ci/times} sorts
 * them for the report of a run.
 */
public final class TestTimes implements TestExecutionListener {
    private final String file = System.getenv("TEST_TIMES");
    private final Map<TestIdentifier, Long> startsNs = new ConcurrentHashMap<>();

    @Override
    public void executionStarted(final TestIdentifier test) {
        startsNs.put(test, System.nanoTime());
    }

    @Override
    public void executionFinished(final TestIdentifier test, final TestExecutionResult result) {
        final Duration duration = Duration.ofNanos(System.nanoTime() - startsNs.remove(test));
        final TestSource source = test.getSource().orElse(null);
        if (source instanceof ClassSource type && type.getJavaClass().getEnclosingClass() == null) {
            append("class", duration.toMillis(), test.getDisplayName());
        } else if (source instanceof MethodSource method && test.isTest()) {
            recordTimeout(method, duration);
        }
    }

    @Override
    public void testPlanExecutionFinished(final TestPlan plan) {
        WaitUsage.all().forEach(usage -> append("wait", usage.percent(), usage.description()));
        append("module", ManagementFactory.getRuntimeMXBean().getUptime(), "");
    }

    /** The duration includes the test's set-up, so it overstates the usage of the limit. */
    private static void recordTimeout(final MethodSource test, final Duration duration) {
        findAnnotation(test.getJavaMethod(), Timeout.class)
                .or(() -> findAnnotation(test.getJavaClass(), Timeout.class))
                .ifPresent(timeout -> WaitUsage.of(
                                "@Timeout of " + test.getJavaClass().getSimpleName() + "#" + test.getMethodName())
                        .record(
                                duration,
                                Duration.of(timeout.value(), timeout.unit().toChronoUnit())));
    }

    private void append(final String kind, final long value, final String name) {
        if (file == null) {
            return;
        }
        final Path module = Repository.file("").relativize(Path.of("").toAbsolutePath());
        final String row = kind + "\t" + value + "\t" + module + "\t" + name + "\n";
        try {
            Files.writeString(Path.of(file), row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
