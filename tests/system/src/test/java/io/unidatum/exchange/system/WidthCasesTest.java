package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.unidatum.exchange.benchmarks.width.Script;
import io.unidatum.exchange.benchmarks.width.Step;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that the benchmark {@code width} has a step for everything that the descriptions of the APIs list. */
class WidthCasesTest {
    /** No successful request of a customer causes these. */
    private static final Set<String> UNSOLICITED = Set.of("symbols", "warning", "error");

    @Test
    void shouldRequestEveryOperationOfOpenApi() throws IOException {
        final Set<String> operations = new ApiDescription().operations();
        final List<String> requests = steps("rest", "people").stream()
                .map(step -> step.request().replaceFirst("^(\\w+ [^ ?]+).*", "$1"))
                .toList();

        assertThat(operations)
                .as("operations that need a step in tools/benchmarks, in cases.txt")
                .isNotEmpty()
                .allMatch(operation -> requests.stream().anyMatch(request -> isOf(request, operation, operations)));
    }

    @Test
    void shouldSendOrAwaitEveryMessageOfAsyncApi() throws IOException {
        final JsonNode api =
                new YAMLMapper().readTree(Repository.file("docs/asyncapi.yaml").toFile());
        final List<String> types = new ArrayList<>();
        for (final JsonNode message : api.at("/components/messages")) {
            final JsonNode names = message.at("/payload/schema/properties/type/enum");
            assertThat(names).as(message.path("summary").asText()).isNotEmpty();
            names.forEach(name -> types.add(name.asText()));
        }
        types.removeAll(UNSOLICITED);

        // A subscription awaits the snapshot, whose type is the channel's name.
        final String steps = steps("ws").toString().replace("request=authenticate", "\"type\":\"auth\"");
        assertThat(types)
                .as("messages that need a step in tools/benchmarks, in cases.txt")
                .isNotEmpty()
                .allMatch(type -> steps.matches(".*\"(type|channel)\":\"" + type + "\".*"));
    }

    @Test
    void shouldGiveEveryStepANameOfItsOwn() throws IOException {
        assertThat(Script.all().stream().flatMap(script -> script.steps().stream()))
                .extracting(Step::name)
                .doesNotHaveDuplicates();
    }

    /** A literal path, such as that of batches, is no request for an order's id. */
    private static boolean isOf(final String request, final String operation, final Set<String> operations) {
        return operations.contains(request)
                ? request.equals(operation)
                : request.matches(operation.replaceAll("\\{\\w+}", "[^/]+"));
    }

    private static List<Step> steps(final String... interfaces) throws IOException {
        return Script.all().stream()
                .flatMap(script -> script.steps().stream())
                .filter(step -> List.of(interfaces).contains(step.interfaceName()))
                .toList();
    }
}
