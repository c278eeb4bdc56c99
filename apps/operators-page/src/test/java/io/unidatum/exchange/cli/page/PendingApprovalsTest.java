package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PendingApprovalsTest {
    private static final ApprovalService.ActionRequest WISH = new ApprovalService.ActionRequest(
            "adjust", Map.of("ACCOUNT", "1000", "AMOUNT", "5"), "booked \"twice\", über Nacht");
    private static final ApprovalService.Preview SHOWN =
            new ApprovalService.Preview("exchange admin adjust", "adds 5 USD", "it moves USD");

    @TempDir
    private Path folder;

    private Instant now = Instant.parse("2026-12-20T12:00:00Z");

    private AuditLog audit;

    @BeforeEach
    void openLog() {
        audit = new AuditLog(folder.resolve("audit.jsonl"), () -> now);
    }

    @AfterEach
    void closeLog() {
        audit.close();
    }

    @Test
    void shouldSurviveARestartAndNeverReuseAnId() {
        final PendingApprovals requests = open();
        final long first = requests.add("ana", OperatorRole.TREASURY, WISH, SHOWN);
        final long second = requests.add("ana", OperatorRole.TREASURY, WISH, SHOWN);
        requests.take(second);

        final PendingApprovals restarted = open();
        assertThat(restarted.all()).isEqualTo(requests.all()).hasSize(1);
        assertThat(restarted.find(first).wish()).isEqualTo(WISH);
        assertThat(restarted.add("ben", OperatorRole.OWNER, WISH, SHOWN)).isGreaterThan(second);
        restarted.take(first);
        assertThatThrownBy(() -> restarted.take(first)).hasMessageContaining("is no longer waiting");
    }

    @Test
    void shouldExpireAfterADay() {
        final PendingApprovals requests = open();
        final long id = requests.add("ana", OperatorRole.TREASURY, WISH, SHOWN);
        now = now.plus(Duration.ofDays(1));
        assertThat(requests.find(id)).isNotNull();
        now = now.plusMillis(1);
        assertThat(requests.all()).isEmpty();
        assertThatThrownBy(() -> requests.find(id)).hasMessageContaining("is no longer waiting");

        requests.endExpired();
        requests.endExpired();
        assertThat(audit.newest())
                .extracting(entry -> entry.did() + ", " + entry.result())
                .containsExactly("ended approval 1 of ana: exchange admin adjust, it has expired");
    }

    private PendingApprovals open() {
        return new PendingApprovals(folder.resolve("waiting.json"), audit, () -> now);
    }
}
