package io.unidatum.exchange.system.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validates the configuration files with the tools and schemas of Prometheus, Alertmanager and Compose. */
class FilesForOtherProgramsTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final int TIMEOUT_MINUTES = 5;

    @Test
    @Needs({Tool.PROMTOOL, Tool.AMTOOL, Tool.JQ})
    @Slow
    void shouldHaveRulesThatPassTheirCasesAndPanelsThatCanBeRead(@TempDir final Path folder)
            throws IOException, InterruptedException {
        final Path output = folder.resolve("output");
        final Process check = new ProcessBuilder(
                        ROOT.resolve("deploy/observability/check.sh").toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!check.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
            check.destroyForcibly();
        }

        assertThat(check.waitFor()).as(Files.readString(output)).isZero();
        assertThat(Files.readString(output)).contains("SUCCESS");
    }

    @Test
    void shouldHaveComposeFilesThatFitTheirSchema() throws IOException {
        final Path schema = Tool.COMPOSE_SCHEMA.path();
        final ObjectMapper mapper = new ObjectMapper();
        final JsonNode rules = mapper.readTree(schema.toFile());
        // Remove "id", which is a keyword from an older JSON Schema draft than the rest of the schema uses.
        rules.findParents("id").stream()
                .filter(parent -> parent.get("id").isTextual())
                .forEach(parent -> ((ObjectNode) parent).remove("id"));
        final Schema validator = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2019_09)
                .getSchema(rules);

        assertThat(validator.validate(mapper.readTree("{\"services\": {\"redis\": {\"imaeg\": \"redis\"}}}")))
                .hasSize(1);
        for (final String file : new String[] {"docker-compose.exchange.yml", "deploy/production.yml"}) {
            final Object content = ComposeFileTest.yaml(Files.readString(ROOT.resolve(file)));
            assertThat(validator.validate(mapper.<JsonNode>valueToTree(content)))
                    .as(file)
                    .isEmpty();
        }
    }
}
