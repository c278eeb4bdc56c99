package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StartProgressTest {
    private final List<String> lines = new ArrayList<>();
    private long nowNs;
    private final StartProgress progress = new StartProgress(2, lines::add, () -> nowNs);

    @Test
    void shouldCountProcessesButNotOtherSteps() {
        progress.onReady("redis");
        progress.onDone("assets", "set up");
        progress.onReady("gateway");

        assertThat(lines).hasSize(3);
        assertThat(lines.get(0)).matches(" +redis +ready .* s  1 of 2");
        assertThat(lines.get(1)).matches(" +assets +set up .* s");
        assertThat(lines.get(2)).matches(" +gateway +ready .* s  2 of 2");
    }

    @Test
    void shouldNameWhatIsAwaitedAfterTenSecondsOfSilence() {
        List.of("redis", "postgres", "node-0").forEach(progress::onWaiting);
        remindAfter(9);
        progress.onReady("redis");
        remindAfter(9);
        assertThat(lines).hasSize(1);

        remindAfter(1);
        remindAfter(9);

        assertThat(lines).hasSize(2).endsWith("  waiting for postgres; node-0");
    }

    private void remindAfter(final int seconds) {
        nowNs += TimeUnit.SECONDS.toNanos(seconds);
        progress.remind();
    }
}
