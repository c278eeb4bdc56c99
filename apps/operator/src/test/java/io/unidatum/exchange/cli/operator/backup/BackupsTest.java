package io.unidatum.exchange.cli.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BackupsTest {
    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
    private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);
    private static final Duration INTERVAL = Duration.ofMillis(20);

    @Test
    void shouldReportAFailureAndRetry() throws Exception {
        final AtomicInteger tries = new AtomicInteger();
        final Backups.BackupTask task = onComplete -> {
            switch (tries.incrementAndGet()) {
                case 1 -> throw new IOException("no room");
                case 2 -> throw new UserError("postgres.password cannot be read");
                default -> onComplete.accept(NOW);
            }
        };
        try (Backups backups = new Backups(task, INTERVAL, null, CLOCK).start()) {
            await().until(() -> tries.get() > 3);

            assertThat(backups.health().toMap())
                    .containsEntry("status", "UP")
                    .containsEntry("failures", 2L)
                    .containsEntry("ageSeconds", 0L)
                    .doesNotContainKey("problem");
        }
    }

    @Test
    void shouldReportTheAgeOfTheNewestGoodBackupWhileBackupsFail() throws Exception {
        final Backups.BackupTask task = onComplete -> {
            throw new IOException("no room");
        };
        try (Backups backups = new Backups(task, INTERVAL, NOW.minusSeconds(7200), CLOCK).start()) {
            await().until(() -> backups.health().status() == HealthStatus.DEGRADED);

            assertThat(backups.health().toMap())
                    .containsEntry("ageSeconds", 7200L)
                    .containsEntry("problem", "no room");
        }
    }
}
