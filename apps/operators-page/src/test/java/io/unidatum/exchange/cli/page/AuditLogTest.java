package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
    @TempDir
    Path folder;

    private Instant now = Instant.EPOCH;

    @Test
    void shouldHideABeneficiary() {
        assertThat(AuditLog.Entry.hide("Accept the withdrawal 5\nPay to: DE03 (Zoe Miller)"))
                .isEqualTo("Accept the withdrawal 5\nPay to: …");
    }

    @Test
    void shouldRecordEachAccessAtMostOnceAnHour() {
        try (AuditLog log = new AuditLog(folder.resolve("audit.jsonl"), () -> now)) {
            for (int minute = 0; minute <= 60; minute += 20) {
                now = Instant.EPOCH.plus(Duration.ofMinutes(minute));
                log.noteAccess("ana", "1001");
                log.noteAccess("ana", "1002");
                log.noteAccess("ben", "1001");
            }

            assertThat(log.newest())
                    .extracting(entry -> entry.time() / 60_000 + " " + entry.person() + " " + entry.did())
                    .containsExactly(
                            "60 ben 1001", "60 ana 1002", "60 ana 1001", "0 ben 1001", "0 ana 1002", "0 ana 1001");
        }
    }

    @Test
    void shouldNotLoseTheEntryAfterHalfALine() throws IOException {
        final Path file = folder.resolve("audit.jsonl");
        try (AuditLog log = new AuditLog(file, () -> now)) {
            log.note("ana", "before");
        }
        Files.write(file, new byte[] {'{', '"', (byte) 0xc3}, StandardOpenOption.APPEND);
        try (AuditLog log = new AuditLog(file, () -> now)) {
            log.note("ana", "after");
        }

        try (AuditLog log = new AuditLog(file, () -> now)) {
            assertThat(log.newest())
                    .extracting(entry -> entry.id() + " " + entry.did())
                    .containsExactly("2 after", "1 before");
        }
    }

    @Test
    void shouldRememberTheDaysMovementsBehindManyEntriesAfterARestart() throws IOException {
        final Path file = folder.resolve("audit.jsonl");
        final String line = """
                {"id":%d,"time":0,"person":"ana","did":"","reason":"","asset":%s,"amount":5,"result":"","done":true}""";
        Files.write(
                file,
                IntStream.rangeClosed(1, 3_000)
                        .mapToObj(id -> line.formatted(id, id == 1 ? "\"USD\"" : null))
                        .toList());

        try (AuditLog log = new AuditLog(file, () -> now)) {
            assertThat(log.newest()).hasSize(1_000).anyMatch(entry -> "USD".equals(entry.asset()));
        }
    }

    @Test
    void shouldHideCustomersIdentitiesFromViewers() {
        try (AuditLog log = new AuditLog(folder.resolve("audit.jsonl"), InstantSource.system())) {
            log.note("ana", AuditLog.SEARCH + "petra");
            log.end(
                    log.begin("ana", null, "people change-email 1001 petra@example.com", "lost 'p@old.org'", null, 0),
                    "mail goes to petra@example.com",
                    true);

            assertThat(log.newest().toString()).contains("petra@example.com", "p@old.org", "customers: petra");
            assertThat(log.newest().stream()
                            .map(AuditLog.Entry::withoutCustomers)
                            .toList()
                            .toString())
                    .contains("people change-email 1001", "lost", "looked for customers")
                    .doesNotContain("petra", "example.com", "old.org");
        }
    }
}
