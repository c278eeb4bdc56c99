package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the contents of the production distribution. Production hosts hold the custody seed, so they must run no more
 * code than they need. A new jar must either be added to {@code production-jars.txt} deliberately or be kept out of the
 * launcher's dependencies.
 */
class ProductionDistributionTest {
    private static final Path DISTRIBUTION = Path.of("../../apps/launcher/target/exchange");
    private static final Path EXPECTED = Path.of("src/test/resources/production-jars.txt");

    @Test
    void shouldHoldTheseJarsAndNoOthers() throws IOException {
        assertThat(jars()).containsExactlyInAnyOrderElementsOf(Files.readAllLines(EXPECTED));
    }

    @Test
    @Slow
    void shouldNameItsJarsInItsBillOfMaterials() throws IOException {
        final JsonNode bill =
                new ObjectMapper().readTree(DISTRIBUTION.resolve("sbom.json").toFile());

        final Stream<String> named = Stream.concat(
                        Stream.of(bill.at("/metadata/component")),
                        bill.path("components").valueStream())
                .map(component -> component.path("name").asText());
        assertThat(named).containsExactlyInAnyOrderElementsOf(jars());
    }

    @Test
    @Slow
    void shouldStateThatAeronIsModified() throws IOException {
        assertThat(DISTRIBUTION.resolve("NOTICE")).content().contains("modified version of Aeron");
        assertThat(DISTRIBUTION.resolve("sbom.json"))
                .content()
                .containsPattern("Modified copy of io.aeron:aeron-cluster:[0-9.]+ and io.aeron:aeron-archive:[0-9.]+");
    }

    @Test
    @Slow
    void shouldExplainWhereTheDevelopmentCommandsAre() throws Exception {
        final ProcessBuilder builder =
                new ProcessBuilder(DISTRIBUTION.resolve("bin/exchange").toString(), "run", "--rest-port", "9000");
        builder.environment().putAll(Launcher.QUICK_START);
        final Process process = builder.redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes());

        assertThat(output).contains("'run' is for development and tests").contains("tools/cli/target/exchange");
        assertThat(process.waitFor()).isEqualTo(2);
    }

    /** Returns the jars' names without their versions. */
    private static List<String> jars() throws IOException {
        try (Stream<Path> files = Files.list(DISTRIBUTION.resolve("lib"))) {
            return files.map(file -> file.getFileName().toString().replaceFirst("-[0-9].*", ""))
                    .toList();
        }
    }
}
