package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.unidatum.exchange.cli.operator.monitor.MetricsPage;
import io.unidatum.exchange.cli.operator.monitor.MonitoredProcess;
import io.unidatum.exchange.cli.operator.monitor.StatusSample;
import io.unidatum.exchange.cli.running.Health;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

class AlarmsTest {
    @Test
    @SuppressWarnings("unchecked")
    void shouldReadTheRulesAsPrometheusDoes() throws IOException {
        final List<List<String>> expected = new ArrayList<>();
        try (InputStream in = AlarmRule.class.getResourceAsStream("alerts.yml")) {
            final Map<String, Object> file = new Yaml().load(in);
            for (final Map<String, Object> group : (List<Map<String, Object>>) file.get("groups")) {
                for (final Map<String, Object> rule : (List<Map<String, Object>>) group.get("rules")) {
                    expected.add(List.of(
                            rule.get("alert").toString(),
                            rule.get("expr").toString(),
                            ((Map<String, String>) rule.get("labels")).get("severity"),
                            ((Map<String, String>) rule.get("annotations")).get("summary")));
                }
            }
        }
        assertThat(AlarmRule.load())
                .extracting(rule -> List.of(rule.name(), rule.expression(), rule.severity(), rule.summary()))
                .containsExactlyElementsOf(expected);
        assertThat(AlarmRule.load()).noneMatch(rule -> rule.advice().isEmpty());
    }

    @Test
    void shouldFireOnlyAfterTheConditionHasLasted() {
        final Alarms alarms = new Alarms(null);
        assertThat(alarms.evaluate(look(0, 503, "exchange_node_disk_scarce 1")).alarms())
                .extracting(Alarms.Alarm::name)
                .doesNotContain("DiskScarce");
        assertThat(alarms.evaluate(look(61, 503, "exchange_node_disk_scarce 1")).alarms())
                .filteredOn(alarm -> alarm.name().equals("DiskScarce"))
                .singleElement()
                .satisfies(alarm -> {
                    assertThat(alarm.summary()).isEqualTo("The disk of node-0 is nearly full");
                    assertThat(alarm.advice()).contains("add disk space");
                });
    }

    @Test
    void shouldAggregateAcrossProcessesWhereTheRuleDoes() {
        final Alarms alarms = new Alarms(null);
        final String leader = "exchange_node_role{component=\"node\",state=\"LEADER\"} 1\nexchange_node_up 1";
        alarms.evaluate(look(0, 0, ""));
        assertThat(alarms.evaluate(look(70, 0, "")).alarms())
                .extracting(Alarms.Alarm::name)
                .contains("NoLeader", "NodeDown", "ProcessesDown");
        assertThat(alarms.evaluate(look(80, 200, leader)).alarms())
                .extracting(Alarms.Alarm::name)
                .doesNotContain("NoLeader", "NodeDown", "ProcessesDown");
    }

    @Test
    void shouldNotFireForRefusedOrdersWhileAGatewayServes() {
        final Alarms alarms = new Alarms(null);
        final String refuses = "exchange_gateway_accepting_orders 0";
        alarms.evaluate(look(0, 503, refuses));
        assertThat(alarms.evaluate(look(31, 503, refuses)).alarms())
                .extracting(Alarms.Alarm::name)
                .contains("OrdersRefused");
        assertThat(alarms.evaluate(look(32, 200, refuses + "\nexchange_gateway_serving 1"))
                        .alarms())
                .extracting(Alarms.Alarm::name)
                .doesNotContain("OrdersRefused");
    }

    @Test
    void shouldNameAResourceThatIsNearlyFull() {
        final Alarms alarms = new Alarms(null);
        final String metrics = """
                exchange_capacity_used{resource="orders"} 80
                exchange_capacity_limit{resource="orders"} 100
                exchange_capacity_used{resource="accounts"} 79
                exchange_capacity_limit{resource="accounts"} 100
                exchange_capacity_used{resource="requests"} 60
                exchange_capacity_limit{resource="requests"} 100
                exchange_capacity_used{resource="deposit_ids"} 100
                exchange_capacity_limit{resource="deposit_ids"} 100
                """;
        alarms.evaluate(look(0, 200, metrics));
        assertThat(alarms.evaluate(look(61, 200, metrics)).alarms())
                .filteredOn(alarm -> alarm.name().equals("CapacityNearlyFull"))
                .extracting(Alarms.Alarm::summary)
                .containsExactly(
                        "The exchange uses 80% of its limit of orders",
                        "The exchange uses 60% of its limit of requests");
    }

    @Test
    void shouldLeaveRulesThatNeedHistoryToPrometheus() {
        assertThat(Condition.parse("increase(exchange_node_egress_dropped_total[5m]) > 0"))
                .isNull();
        assertThat(AlarmRule.load())
                .filteredOn(rule -> Condition.parse(rule.expression()) == null)
                .filteredOn(rule -> rule.summarisedAlerts().isEmpty())
                .extracting(AlarmRule::name)
                .containsExactlyInAnyOrder(
                        "AllInstancesDown",
                        "SlowDisk",
                        "ElectionWithoutFault",
                        "AnswersDropped",
                        "ServerErrors",
                        "SlowOrders",
                        "LongCollections",
                        "FilesRunOut",
                        "ConnectionsNearlyFull",
                        "HeapTooSmall",
                        "HeapNearlyFull",
                        "FrequentRestarts",
                        "VolumeFillingUp",
                        "VolumeNearlyFull",
                        "CertificateExpiring",
                        "CertificateAboutToExpire",
                        "BalancerWithoutGateway",
                        "BalancerNearlyFull",
                        "PostgresFailoverAtRisk",
                        "PostgresWraparoundAtRisk",
                        "MonitoringImpaired");
    }

    private static StatusSample look(final long seconds, final int code, final String metrics) {
        return new StatusSample(
                TimeUnit.SECONDS.toNanos(seconds),
                List.of(new StatusSample.Facts(
                        new MonitoredProcess("node-0", MonitoredProcess.Kind.NODE, "127.0.0.1:1"),
                        new Health.Response(code, JsonNodeFactory.instance.objectNode()),
                        new MetricsPage(metrics))));
    }
}
