package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.PidFile;
import io.unidatum.exchange.cli.running.ProcessIdentity;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupervisorTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private final List<String> told = new CopyOnWriteArrayList<>();
    private PidFileWriter pids;
    private Supervisor supervisor;

    @BeforeEach
    void begin() {
        pids = PidFileWriter.begin(folder.resolve("pids"));
        supervisor = new Supervisor(pids, told::add, true, Duration.ofSeconds(1), Duration.ofSeconds(60));
    }

    @AfterEach
    void end() {
        supervisor.stop(Duration.ofSeconds(1));
    }

    @Test
    void shouldStartAProcessAgainThatDied() {
        supervisor.start(spec("worker", 1, "exec sleep 600", () -> true));
        final ProcessIdentity first = pids.listed().entries().get("worker");

        first.handle().orElseThrow().destroyForcibly();

        await().atMost(TIMEOUT).until(() -> {
            final ProcessIdentity now = pids.listed().entries().get("worker");
            return now != null && !now.equals(first) && now.isAlive() && told.size() > 1;
        });
        assertThat(told)
                .containsExactly(
                        "worker stopped (signal 9); it restarts in 1 s. Its log: " + folder.resolve("worker.log"),
                        "worker was restarted");
    }

    @Test
    @Slow
    void shouldWaitLongerEachTimeAProcessDies() {
        supervisor.start(spec("worker", 1, "exit 3", () -> false));

        await().atMost(TIMEOUT).until(() -> told.stream().anyMatch(line -> line.contains("restarts in 2 s")));
        assertThat(told.get(0)).startsWith("worker stopped (exit code 3); it restarts in 1 s.");
    }

    @Test
    void shouldReportThatAJvmRanOutOfMemory() {
        supervisor.start(new ProcessSpec(
                "node-1",
                1,
                "TERM",
                List.of("sh", "-c", "exit 3"),
                Map.of(LocalExchange.SHARED_MACHINE, "true"),
                folder.resolve("node-1.log"),
                () -> false));

        await().atMost(TIMEOUT).until(() -> !told.isEmpty());
        assertThat(told.get(0)).startsWith("node-1 stopped (OutOfMemoryError: raise NODE_HEAP_MB)");
    }

    @Test
    void shouldLeaveADeadProcessWhenRestartsAreOff() {
        final Supervisor without =
                new Supervisor(pids, told::add, false, Duration.ofSeconds(1), Duration.ofSeconds(60));

        without.start(spec("worker", 1, "exit 0", () -> true));

        await().atMost(TIMEOUT).until(() -> !told.isEmpty());
        assertThat(told.get(0)).startsWith("worker stopped (exit code 0); it is not restarted (RESTART=false)");
        assertThat(pids.listed().entries()).doesNotContainKey("worker");
        assertThat(PidFile.read(folder.resolve("pids")).names()).containsExactly("worker");
        without.close();
    }

    @Test
    @Slow
    void shouldStopStepByStepAndKillUnresponsiveProcesses() throws Exception {
        final Path order = folder.resolve("order");
        supervisor.start(
                spec("first", 1, "trap 'echo first >> " + order + "; exit 0' TERM; " + busy("first"), up("first")));
        supervisor.start(
                spec("second", 2, "trap 'echo second >> " + order + "; exit 0' TERM; " + busy("second"), up("second")));
        supervisor.start(spec("stubborn", 1, "trap '' TERM; " + busy("stubborn"), up("stubborn")));
        for (final String name : List.of("first", "second", "stubborn")) {
            final long deadlineNs = deadline();
            supervisor.awaitReady(name, () -> System.nanoTime() > deadlineNs);
        }
        final Map<String, ProcessIdentity> processes = pids.listed().entries();

        supervisor.stop(Duration.ofSeconds(2));

        assertThat(Files.readAllLines(order)).containsExactly("first", "second");
        assertThat(told).containsExactly("stubborn does not stop and is killed");
        assertThat(processes.values()).noneMatch(ProcessIdentity::isAlive);
        assertThat(pids.listed().entries()).isEmpty();
        assertThatThrownBy(() -> supervisor.start(spec("late", 1, "sleep 1", () -> true)))
                .isInstanceOf(UserError.class);
    }

    @Test
    @Slow
    void shouldStartAgainAndStopWithoutAListThatCanBeWritten() throws Exception {
        final Path gone = Files.createDirectory(folder.resolve("gone"));
        final PidFileWriter list = PidFileWriter.begin(gone.resolve("pids"));
        try (Supervisor listless =
                new Supervisor(list, told::add, true, Duration.ofSeconds(1), Duration.ofSeconds(60))) {
            listless.start(spec("one", 1, "exec sleep 600", () -> true));
            listless.start(spec("two", 2, "exec sleep 600", () -> true));
            final ProcessIdentity first = list.listed().entries().get("one");
            Files.delete(gone.resolve("pids"));
            Files.delete(gone);

            first.handle().orElseThrow().destroyForcibly();
            await().atMost(TIMEOUT).until(() -> told.contains("one was restarted"));
            final Map<String, ProcessIdentity> processes = list.listed().entries();
            listless.stop(Duration.ofSeconds(5));

            assertThat(processes).containsOnlyKeys("one", "two").doesNotContainValue(first);
            assertThat(processes.values()).noneMatch(ProcessIdentity::isAlive);
            assertThat(told).contains("the file " + gone.resolve("pids") + " cannot be written");
        }
    }

    @Test
    void shouldReportAProcessThatIsNotReadyInTimeAndNameItsLog() {
        supervisor.start(spec("slow", 1, "echo I am slow; exec sleep 600", () -> false));

        assertThatThrownBy(() -> supervisor.awaitReady("slow", () -> true))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("slow was not ready in time")
                .hasMessageContaining(folder.resolve("slow.log").toString());
    }

    @Test
    void shouldAppendOutputToTheLog() {
        supervisor.start(spec("talker", 1, "echo hello; echo trouble >&2; exec sleep 600", () -> true));

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(folder.resolve("talker.log")).content().isEqualTo("hello\ntrouble\n"));
    }

    private static String busy(final String name) {
        return "echo up-" + name + "; while true; do sleep 0.05; done";
    }

    private BooleanSupplier up(final String name) {
        return () -> {
            try {
                return Files.readString(folder.resolve(name + ".log")).contains("up-" + name);
            } catch (final java.io.IOException ex) {
                return false;
            }
        };
    }

    private ProcessSpec spec(final String name, final int step, final String script, final BooleanSupplier ready) {
        return new ProcessSpec(
                name, step, "TERM", List.of("sh", "-c", script), Map.of(), folder.resolve(name + ".log"), ready);
    }

    private static long deadline() {
        return System.nanoTime() + TIMEOUT.toNanos();
    }
}
