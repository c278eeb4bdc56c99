package io.unidatum.exchange.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitUsageTest {
    @Test
    void shouldKeepTheLargestShareWithItsLimit() {
        final WaitUsage usage = WaitUsage.of("an example");

        usage.record(Duration.ofSeconds(3), Duration.ofSeconds(100));
        usage.record(Duration.ofSeconds(2), Duration.ofSeconds(40));
        usage.record(Duration.ofSeconds(4), Duration.ofSeconds(200));

        assertThat(usage.percent()).isEqualTo(5);
        assertThat(usage.description()).isEqualTo("an example, limit 40000 ms");
    }

    @Test
    void shouldNameTheLineAndTheLimitOfEachKindOfWait() {
        await().atMost(Duration.ofSeconds(77)).until(() -> true);
        assertThat(Deadline.after(Duration.ofSeconds(88)).hasPassed()).isFalse();

        final List<String> waits =
                WaitUsage.all().stream().map(WaitUsage::description).toList();
        assertThat(waits)
                .anyMatch(wait -> wait.matches("WaitUsageTest.java:\\d+ in WaitUsageTest, limit 77000 ms"))
                .anyMatch(wait -> wait.matches("WaitUsageTest.java:\\d+ in WaitUsageTest, limit 88000 ms"));
    }
}
