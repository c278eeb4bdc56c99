package io.unidatum.exchange.cli.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.settings.HeapSettings;
import io.unidatum.exchange.gateway.GatewayContext;
import io.unidatum.exchange.gateway.protocol.binary.BinaryContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixContext;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the heap model with the heap sizes that the launcher script sets. The script runs a stub JVM that prints its
 * arguments.
 */
class HeapModelsTest {
    @TempDir
    private Path javaHome;

    @BeforeEach
    void installJava() throws IOException {
        Files.createSymbolicLink(
                Files.createDirectory(javaHome.resolve("bin")).resolve("java"),
                Repository.file("apps/launcher/src/test/resources/print-java-options")
                        .toAbsolutePath());
    }

    @ParameterizedTest
    @CsvSource({"SMALL, 50", "SERVER, 500"})
    void shouldFitTheDefaultLimitsIntoTheDefaultHeaps(final CapacityProfile profile, final int markets) {
        final GatewayContext gateway = new GatewayContext();
        gateway.binary = new BinaryContext();
        gateway.fix = new FixContext();
        gateway.tls = new TlsFiles("certificate", "key");
        if (profile == CapacityProfile.SERVER) {
            gateway.connections.useServerDefaults(name -> false);
        }
        final CapacityFacts facts = new CapacityFacts(profile.limits(), Capacity.NONE, markets, true);

        assertThat(Map.of(
                        "node",
                        HeapModels.node(),
                        "gateway",
                        HeapModels.gateway(gateway),
                        "market-data",
                        HeapModels.marketData(),
                        "ledger",
                        HeapModels.ledger(true, true)))
                .allSatisfy((process, model) -> {
                    final String options =
                            launch(process, "JVM_PROFILE", profile.name().toLowerCase(Locale.ROOT));
                    assertThat(model.neededBytes(facts) / HeapModel.MIB)
                            .isLessThanOrEqualTo(Long.parseLong(options.replaceAll("(?s).*-Xmx(\\d+)m.*", "$1")));
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "gateway", "market-data", "ledger", "vault"})
    void shouldSizeEachProcessByTheSettingThatItsMessagesName(final String process) {
        final String setting = HeapSettings.nameFor(process + "-1");

        assertThat(launch(process, setting, "333")).contains("-Xmx333m");
        assertThat(launch(process, setting, "2g")).contains(setting + "=2g must be a whole number");
    }

    @Test
    void shouldNotStopALargeNodeForItsCollections() {
        assertThat(launch("standby", "NODE_HEAP_MB", "2048")).contains("-XX:-UseSerialGC -XX:+UseG1GC -XX:MaxNewSize=");
    }

    @Test
    void shouldStartASmallNodeWithALargeOldGenerationUnlessTheOperatorSizesTheHeap() {
        assertThat(launch("node", "JVM_PROFILE", "small"))
                .contains("-Xms426m -XX:NewSize=8m -XX:MaxNewSize=32m")
                .doesNotContain("UseG1GC");
        assertThat(launch("node", "NODE_HEAP_MB", "600")).contains("-Xms400m -XX:NewSize=8m");
        assertThat(launch("node", "EXCHANGE_JAVA_OPTS", "-Xmx128m"))
                .containsOnlyOnce("-Xms")
                .contains("-Xms64m");
    }

    @Test
    void shouldCollectASmallGatewayWithG1UnlessTheOperatorChoosesACollector() {
        assertThat(launch("gateway", "GATEWAY_HEAP_MB", "640")).contains("-XX:-UseSerialGC -XX:+UseG1GC");
        assertThat(launch("gateway", "EXCHANGE_JAVA_OPTS", "-XX:-UseSerialGC -XX:+UseZGC"))
                .contains("UseZGC")
                .doesNotContain("UseG1GC");
    }

    @Test
    void shouldLeaveAnUpgradedExchangeRoomAboveWhatItHolds() {
        final Capacity usage = Capacity.NONE.with(Resource.ACCOUNTS, 900_000).with(Resource.ORDERS, 4_000_000);

        assertThat(CapacityProfile.SMALL.limitsFor(usage))
                .isEqualTo(CapacityProfile.SMALL
                        .limits()
                        .with(Resource.ACCOUNTS, 1_200_000)
                        .with(Resource.ORDERS, Resource.ORDERS.maximum()));
        assertThat(HeapModels.node().neededBytes(new CapacityFacts(Capacity.INITIAL, usage, 4, false)))
                .as("without limits, only the usage counts")
                .isEqualTo(HeapModels.node().neededBytes(new CapacityFacts(usage, usage, 4, false)));
    }

    private String launch(final String process, final String setting, final String value) {
        final ProcessBuilder builder = new ProcessBuilder(
                        "sh",
                        Repository.file("apps/launcher/src/main/distribution/bin/exchange")
                                .toString(),
                        process)
                .redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().putAll(Map.of("JAVA_HOME", javaHome.toString(), setting, value));
        return Unchecked.get(() -> new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
}
