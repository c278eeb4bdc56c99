package io.unidatum.exchange.benchmarks.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the bare handler responds to every request, through an echo service on a separate node. */
class BareHandlerTest {
    @TempDir
    private Path folder;

    @Test
    @Slow
    void shouldAnswerEachRequest() throws Exception {
        try (BareExchange exchange = new BareExchange(1, folder);
                HttpLoad load = new HttpLoad(
                        exchange.port(), 4, line -> RestOrder.backAndForth(AccountKeys.UNREGISTERED, line))) {
            final Sample closed = load.closed(4, TimeUnit.MILLISECONDS.toNanos(100));
            assertThat(closed.responses()).isGreaterThanOrEqualTo(4);
            final Sample open = load.open(TimeUnit.MILLISECONDS.toNanos(1), TimeUnit.MILLISECONDS.toNanos(100));
            assertThat(open.responses()).isEqualTo(100);
            assertThat(closed.rejects() + open.rejects()).isZero();
        }
    }
}
