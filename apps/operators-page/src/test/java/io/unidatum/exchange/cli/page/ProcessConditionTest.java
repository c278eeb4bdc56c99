package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.cli.operator.monitor.MetricsPage;
import io.unidatum.exchange.cli.operator.monitor.MonitoredProcess;
import io.unidatum.exchange.cli.operator.monitor.StatusSample;
import io.unidatum.exchange.cli.running.Health;
import org.junit.jupiter.api.Test;

class ProcessConditionTest {
    @Test
    void shouldNotBlameAGatewayForAnotherPartOfTheExchange() throws JsonProcessingException {
        final String gateway = """
                {"status": "degraded", "components": {"gateway": {"status": "UP"}, "ledger": {"status": "DEGRADED"}}}
                """;
        assertThat(conditionOf(200, gateway)).isEqualTo(new ProcessCondition("up", ""));
    }

    @Test
    void shouldGiveTheReasonOfAnImpairedProcess() throws JsonProcessingException {
        final String gateway = """
                {"status": "unhealthy", "components": {"gateway": {"status": "DOWN", "problem": "no leader"}}}""";
        final String ledger = """
                {"component": "ledger", "status": "DEGRADED", "problem": "reconciliation is DEGRADED"}""";
        assertThat(conditionOf(503, gateway)).isEqualTo(new ProcessCondition("down", "no leader"));
        assertThat(conditionOf(200, ledger)).isEqualTo(new ProcessCondition("degraded", "reconciliation is DEGRADED"));
    }

    @Test
    void shouldNotCountAnUnknownStateAsUp() throws JsonProcessingException {
        assertThat(conditionOf(0, "{}").status()).isEqualTo("no answer");
        assertThat(conditionOf(200, "{}").status()).isEqualTo("unknown");
    }

    private static ProcessCondition conditionOf(final int code, final String health) throws JsonProcessingException {
        return ProcessCondition.of(new StatusSample.Facts(
                new MonitoredProcess("process", MonitoredProcess.Kind.GATEWAY, "127.0.0.1:1"),
                new Health.Response(code, new ObjectMapper().readTree(health)),
                new MetricsPage("")));
    }
}
