package io.unidatum.exchange.runtime.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapMonitorTest {
    private static final long MIB = 1024 * 1024;

    private final HeapPressure pressure = new HeapPressure(100 * MIB);
    private final HeapMonitor monitor = new HeapMonitor("NODE_HEAP_MB", 100 * MIB, pressure);

    @Test
    void shouldNameTheNeededSizeButStayUp() {
        monitor.require(256 * MIB);

        assertThat(health("UP")).containsEntry("status", "UP").asString().contains("set NODE_HEAP_MB=256");
    }

    @Test
    void shouldBeDegradedOnlyWhileCollectionsKeepFailing() {
        pressure.onCollection(95 * MIB, false);
        pressure.onCollection(95 * MIB, false);
        assertThat(health("UP")).containsEntry("status", "UP");

        pressure.onCollection(95 * MIB, false);
        assertThat(health("UP")).containsEntry("status", "DEGRADED").asString().contains("out of heap");
        assertThat(health("DOWN")).containsEntry("status", "DOWN");

        pressure.onCollection(50 * MIB, false);
        assertThat(health("UP")).containsEntry("status", "UP");
    }

    @Test
    @Timeout(120)
    void shouldNoticeAFullHeap() throws Exception {
        assertFullHeapIsNoticed("G1", "117");
    }

    @ParameterizedTest
    @CsvSource({"Serial, 88", "Z, 116"})
    @Timeout(120)
    @Slow
    void shouldNoticeAFullHeapWithTheOtherCollectors(final String collector, final String liveMb) throws Exception {
        assertFullHeapIsNoticed(collector, liveMb);
    }

    private static void assertFullHeapIsNoticed(final String collector, final String liveMb) throws Exception {
        final Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xms128m",
                        "-Xmx128m",
                        "-XX:+Use" + collector + "GC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Filler.class.getName(),
                        liveMb)
                .redirectErrorStream(true)
                .start();

        assertThat(process.getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("of 128 MiB in use; raise TEST_HEAP_MB");
    }

    /** Fills its heap to the given size, and prints the monitor's report. */
    static final class Filler {
        private static final List<byte[]> LIVE = new ArrayList<>();

        private Filler() {}

        public static void main(final String[] args) {
            final HeapMonitor monitor = HeapMonitor.install("TEST_HEAP_MB");
            final Runtime runtime = Runtime.getRuntime();
            final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            Optional<String> starvation = Optional.empty();
            while (starvation.isEmpty() && System.nanoTime() - deadlineNs < 0) {
                while (runtime.totalMemory() - runtime.freeMemory() < Long.parseLong(args[0]) * MIB) {
                    LIVE.add(new byte[4_096]);
                }
                System.gc();
                starvation = monitor.starvation();
            }
            LIVE.clear();
            System.out.println(starvation);
        }
    }

    private Map<String, Object> health(final String status) {
        return HealthJson.response("node", Diagnosis.of(HealthStatus.valueOf(status), null), monitor.health());
    }
}
