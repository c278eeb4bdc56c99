package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.running.ProcessIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeftoversTest {
    @TempDir
    private Path folder;

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void endProcesses() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void shouldEndLeftoversButNoProcessThatGotTheirPid() throws Exception {
        final Process left = sleeper();
        final Process stubborn = start("sh", "-c", "trap '' TERM; echo ready; while true; do sleep 0.1; done");
        stubborn.inputReader().readLine();
        final Process stranger = sleeper();
        final PidFileWriter pids = PidFileWriter.begin(folder.resolve("pids"));
        pids.put("gateway", ProcessIdentity.of(left.pid()).orElseThrow());
        pids.put("node-0", ProcessIdentity.of(stubborn.pid()).orElseThrow());
        pids.put("node-1", new ProcessIdentity(stranger.pid(), "another start"));
        final List<String> told = new ArrayList<>();

        new Leftovers(pids.listed(), told::add).end(Duration.ofMillis(500));

        assertThat(left.waitFor(10, java.util.concurrent.TimeUnit.SECONDS)).isTrue();
        assertThat(stubborn.waitFor(10, java.util.concurrent.TimeUnit.SECONDS)).isTrue();
        assertThat(stranger.isAlive()).isTrue();
        assertThat(told)
                .containsExactly(
                        "Stopping what an earlier run left: gateway, node-0", "node-0 does not stop and is killed");
    }

    @Test
    void shouldEndTheChildrenOfAProcessThatHadToBeKilled() throws Exception {
        final Process parent = start("sh", "-c", "trap '' INT; sleep 600 & echo $!; wait");
        final ProcessIdentity child = ProcessIdentity.of(
                        Long.parseLong(parent.inputReader().readLine()))
                .orElseThrow();
        final PidFileWriter pids = PidFileWriter.begin(folder.resolve("pids"));
        pids.put("postgres", ProcessIdentity.of(parent.pid()).orElseThrow());

        new Leftovers(pids.listed(), line -> {}).end(Duration.ofMillis(100));

        assertThat(child.isAlive()).isFalse();
    }

    private Process sleeper() throws Exception {
        return start("sleep", "600");
    }

    private Process start(final String... command) throws Exception {
        final Process process = new ProcessBuilder(command).start();
        started.add(process);
        return process;
    }
}
