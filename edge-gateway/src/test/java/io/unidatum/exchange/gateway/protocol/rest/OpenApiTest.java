package io.unidatum.exchange.gateway.protocol.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.ops.status.PublicStatus;
import io.unidatum.exchange.gateway.protocol.people.PeopleRoute;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks that docs/openapi.yaml describes exactly the gateway's routes, parameters and fields. */
class OpenApiTest {
    private static final Set<String> METHODS = Set.of("get", "post", "put", "delete");

    @Test
    void shouldDescribeEachRouteWithItsParametersAndFields() throws IOException {
        final JsonNode api =
                new YAMLMapper().readTree(Path.of("../docs/openapi.yaml").toFile());
        final Map<String, Set<String>> described = new TreeMap<>();
        api.path("paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(method -> {
                    if (METHODS.contains(method.getKey())) {
                        described.put(method.getKey() + " " + path.getKey(), namesOf(method.getValue(), api));
                    }
                }));

        final Map<String, Set<String>> served = new TreeMap<>();
        endpoints().routes().forEach(route -> {
            final String path = route.path();
            if (path.startsWith(WebhookEndpoints.SENDER)) {
                return;
            }
            // The listing sites specify these formats themselves, and the SDKs have no use for them.
            if (path.startsWith(CoinGeckoEndpoints.BASE) || path.startsWith(CoinMarketCapEndpoints.BASE)) {
                return;
            }
            // Skip aliases, which have the symbol with a slash or at the end of the path.
            if (!path.contains(":base") && !path.matches(".*/market/[a-z]+/:symbol")) {
                final Set<String> names = new TreeSet<>();
                route.parameters().all().forEach(name -> names.add("?" + name));
                if (route.fields() != null) {
                    names.addAll(route.fields().all());
                }
                served.put(
                        route.method().name().toLowerCase(Locale.ROOT) + " " + path.replaceAll(":(\\w+)", "{$1}"),
                        names);
            }
        });

        PeopleRoute.ALL.forEach(route -> served.put(
                route.method().name().toLowerCase(Locale.ROOT) + " " + PeopleRoute.BASE
                        + route.path().replaceAll(":(\\w+)", "{$1}"),
                new TreeSet<>(route.fields())));

        served.put("get " + PublicStatus.PATH, Set.of());
        assertThat(described).isEqualTo(served);
    }

    private static Set<String> namesOf(final JsonNode method, final JsonNode api) {
        final Set<String> names = new TreeSet<>();
        for (final JsonNode parameter : method.path("parameters")) {
            final JsonNode resolved = resolve(parameter, api);
            if ("query".equals(resolved.path("in").asText())) {
                names.add("?" + resolved.path("name").asText());
            }
        }
        resolve(method.at("/requestBody/content/application~1json/schema"), api)
                .path("properties")
                .fieldNames()
                .forEachRemaining(names::add);
        return names;
    }

    private static JsonNode resolve(final JsonNode node, final JsonNode api) {
        return node.has("$ref") ? api.at(node.get("$ref").asText().substring(1)) : node;
    }

    private static Endpoints endpoints() {
        final Core core = new Core(null, null, null, null, null, null, null, null, null, null, null, null, null);
        return new Endpoints(
                core, null, null, null, null, new HealthEndpoint(() -> null, false), WebhookEndpoints.OFF, null);
    }
}
