package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.testing.Slow;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditServiceTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private Path file;
    private AuditLog log;
    private OperatorRole role = OperatorRole.SUPPORT;
    private Instant now = Instant.parse("2026-12-20T23:30:00Z");

    @BeforeEach
    void open(@TempDir final Path folder) {
        file = folder.resolve("audit.jsonl");
        log = new AuditLog(file, () -> now);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void shouldFindTheWordsOnTheScreen() {
        log.end(begin("exchange admin create-instrument", "Über Nacht"), "Instrument SOL/EUR is created", true);
        log.end(log.begin("ana", "ben", "exchange admin adjust", "", "USD", 5), "rejected", false);
        begin("exchange admin halt", "");

        assertThat(ids("find", "Market SOL/EUR")).containsExactly(1L);
        assertThat(ids("find", " nacht  ÜBER create-instrument")).containsExactly(1L);
        assertThat(ids("find", "ana, approved by ben")).containsExactly(2L);
        assertThat(ids("find", "Not done")).containsExactly(3L, 2L);
        assertThat(ids("find", "no outcome")).containsExactly(3L);
        assertThat(ids("find", "Market BTC/EUR")).isEmpty();
    }

    @Test
    void shouldNotLetAViewerSearchForWhatIsHidden() {
        log.note("ana", AuditLog.SEARCH + "petra");
        assertThat(ids("find", "petra")).containsExactly(1L);

        role = OperatorRole.VIEWER;
        assertThat(ids("find", "petra")).isEmpty();
        assertThat(csv(Map.of())).contains("looked for customers").doesNotContain("petra");
    }

    @Test
    void shouldSelectWholeDaysInTheOperatorsZone() {
        log.note("ana", "late");
        now = now.plusSeconds(1_800);
        log.note("ana", "at midnight");

        assertThat(ids("through", "2026-12-20")).containsExactly(1L);
        assertThat(ids("from", "2026-12-21")).containsExactly(2L);
        assertThat(search(Map.of("from", "2026-12-21", "through", "2026-12-21", "zone", "Europe/Berlin")))
                .containsExactly(2L, 1L);
        assertThatThrownBy(() -> search(Map.of("from", "2026-12-21", "through", "2026-12-20")))
                .hasMessageContaining("after the last day");
        assertThatThrownBy(() -> ids("before", "-1")).hasMessageContaining("whole number");
    }

    @Test
    void shouldListAnActionOnceIfAPageEndsWhileItRuns() {
        final AuditLog.Entry slow = begin("exchange admin import", "");
        log.note("ben", "x".repeat(200_000));
        log.end(slow, "Credited", true);

        assertThat(ids("limit", "1")).containsExactly(1L, 2L);
    }

    @Test
    void shouldKeepUsersTextAsTextInTheFile() {
        log.end(log.begin("ana", "ben", "exchange admin adjust", "=1+1,\"x\"", "USD", 150_000_000), "-5 USD", true);

        assertThat(csv(Map.of("find", "adjust", "zone", "Europe/Berlin")).lines())
                .containsExactly(
                        "id,time,time_utc,person,approved_by,action,reason,state,result,asset,amount",
                        "1,2026-12-21 00:30:00.000,2026-12-20T23:30:00.000000Z,ana,ben,exchange admin adjust,"
                                + "\"'=1+1,\"\"x\"\"\",done,'-5 USD,USD,1.5");
        assertThat(ids("find", "downloaded the audit log")).containsExactly(2L);
    }

    @Test
    @Slow
    void shouldReadALongLogInBoundedParts() throws IOException {
        final long count = 60_000;
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (long id = 1; id <= count; id++) {
                final AuditLog.Entry entry = new AuditLog.Entry(
                        id, id, "ana", null, "exchange admin halt", "<" + id + ">", null, 0, null, false);
                out.write(MAPPER.writeValueAsString(entry) + "\n");
                out.write(MAPPER.writeValueAsString(entry.ended("BTC/USD is halted", true)) + "\n");
            }
        }

        final AuditService.Page first = new AuditService(log).page(call(Map.of("find", "<1>")));
        assertThat(first.entries()).isEmpty();
        assertThat(first.next()).isPositive();
        assertThat(ids("find", "<1>")).containsExactly(1L);
        assertThat(csv(Map.of("find", "halt")).lines().skip(1).map(line -> Long.valueOf(line.split(",")[0])))
                .isEqualTo(LongStream.range(0, count).mapToObj(i -> count - i).toList());
    }

    private AuditLog.Entry begin(final String did, final String reason) {
        return log.begin("ana", null, did, reason, null, 0);
    }

    private List<Long> ids(final String parameter, final String value) {
        return search(Map.of(parameter, value));
    }

    private List<Long> search(final Map<String, String> parameters) {
        final Map<String, String> query = new HashMap<>(parameters);
        final List<Long> ids = new ArrayList<>();
        do {
            final AuditService.Page page = new AuditService(log).page(call(query));
            page.entries().forEach(entry -> ids.add(entry.id()));
            query.put("before", Long.toString(page.next()));
        } while (!query.get("before").equals("0"));
        return ids;
    }

    private String csv(final Map<String, String> parameters) {
        final Map<String, String> query = new HashMap<>(parameters);
        final StringBuilder text = new StringBuilder();
        do {
            final AuditService.FilePart part = new AuditService(log).file(call(query));
            text.append(part.text());
            query.put("before", Long.toString(part.next()));
        } while (!query.get("before").equals("0"));
        return text.toString();
    }

    private Call call(final Map<String, String> query) {
        return new Call(new PageUser("sue", Set.of(role), null, null, 0), null, MAPPER.valueToTree(query), "", "");
    }
}
