package io.unidatum.exchange.gateway.ops.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import org.junit.jupiter.api.Test;

class PublicReportTest {
    @Test
    void shouldKeepFiguresAndFixedWordsAndNameNoHostWalletOrCommit() {
        final ObjectNode report = Json.object().put("status", "degraded").put("version", "1.2.0+5806d76");
        final ObjectNode components = report.putObject("components");
        components.putObject("postgres").put("status", "DOWN").put("problem", "Connection refused: 10.77.0.1:5432");
        components
                .putObject("decoin")
                .put("status", "DOWN")
                .putObject("settlement")
                .put("message", "wallet DECd143 took part in transaction 826e")
                .put("node", "http://10.77.0.9:11080")
                .put("height", 5);
        components
                .putObject("cluster")
                .putArray("members")
                .addObject()
                .put("role", "LEADER")
                .put("problem", "disk /data is full");

        final ObjectNode shown = PublicReport.of(report);
        assertThat(shown.toString()).doesNotContain("10.77", "826e", "5806d76", "/data");
        assertThat(shown.path("version").asText()).isEqualTo("1.2.0");
        assertThat(shown.at("/components/postgres/status").asText()).isEqualTo("DOWN");
        assertThat(shown.at("/components/postgres/problem").asText()).contains("operators");
        assertThat(shown.at("/components/decoin/settlement/height").asInt()).isEqualTo(5);
        assertThat(shown.at("/components/cluster/members/0/role").asText()).isEqualTo("LEADER");
        assertThat(report.at("/components/postgres/problem").asText())
                .as("operators read the whole one")
                .contains("10.77.0.1");
    }
}
