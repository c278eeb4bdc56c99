package io.unidatum.exchange.drills.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AlarmRulesTest {
    @Test
    void shouldChangeNothingButTimes() {
        final List<String> before = AlarmRules.resource("alerts.yml").lines().toList();

        final List<String> after = AlarmRules.accelerated(
                        10, Map.of("SNAPSHOT_INTERVAL_S", 60, "BACKUP_INTERVAL_S", 20))
                .lines()
                .toList();

        assertThat(after).hasSameSizeAs(before);
        assertThat(after.stream().filter(line -> !before.contains(line)).map(String::strip))
                .contains(
                        "for: 6000ms",
                        "for: 500ms",
                        "expr: exchange_node_snapshot_age_seconds > 2 * 60",
                        "expr: up{job=\"backups\"} == 0 or exchange_backup_age_seconds > 2 * 20",
                        "for: 30000ms",
                        "expr: exchange_backup_rehearsal_age_seconds > 35",
                        "and on (exchange) min by (exchange) (min_over_time(up{job=\"node\"}[60s])) == 1",
                        "and on (exchange) min by (exchange) (process_uptime_seconds{component=\"node\"}) > 60");
        assertThat(withoutTimes(after)).isEqualTo(withoutTimes(before));
    }

    private static List<String> withoutTimes(final List<String> lines) {
        return lines.stream()
                .map(line -> line.replaceAll("for: \\w+|\\[\\d+[smh]]", "TIME"))
                .map(line -> line.replaceAll("(_(?:age|uptime)_seconds\\S*) > [\\d *]+$", "$1 > TIME"))
                .toList();
    }
}
