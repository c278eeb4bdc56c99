package io.unidatum.exchange.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that the catalogue generated from docs/developers/errors.md lists exactly the codes that the exchange sends.
 */
class ErrorCatalogueTest {
    private static final Map<String, String> STATUS_OF_FACTORY = Map.of(
            "badRequest", "400",
            "ApiError.unauthenticated", "401",
            "ApiError.forbidden", "403",
            "ApiError.notFound", "404",
            "ApiError.conflict", "409",
            "ApiError.gone", "410",
            "ApiError.unprocessable", "422",
            "unavailable", "503");
    private static final Pattern WITH_STATUS = Pattern.compile("(?:(?:ApiException|ApiError|Refusal)\\(\\s*(\\d{3}),|("
            + String.join("|", STATUS_OF_FACTORY.keySet())
            + ")\\()\\s*\"([A-Z_]+[A-Z])\"");
    private static final Pattern HANDED_ON = Pattern.compile("\"((?:INVALID|UNKNOWN|MISSING|TOO_MANY)_[A-Z_]+)\"");
    private static final Pattern OF_A_FIELD =
            Pattern.compile("(?:\\.(?:invalid|text|optional|flag|number)\\(|FIELD =)\\s*\"([a-z_]+)\"");
    private static final Pattern NUMBER = Pattern.compile("(-[12]\\d{3})\\b");

    private static final List<JsonNode> ERRORS = new ArrayList<>();

    /** The source code that uses named error codes. FIX and the Binance-compatible API use numeric codes instead. */
    private static String sources;

    private static String accounts;

    @BeforeAll
    static void read() throws IOException {
        new ObjectMapper()
                .readTree(ApiError.class.getResourceAsStream("/io/unidatum/exchange/docs/site/errors.json"))
                .get("errors")
                .forEach(ERRORS::add);
        accounts = java("../apps/accounts", path -> true);
        sources = accounts
                // Gateways forward the errors of the proof package.
                + java("../ledger-adapter", path -> path.contains("/proof/"))
                + java(".", path -> !path.matches(".*/(fix|spotapi)/.*"))
                        // Only FIX and the spot API raise this error.
                        .replace("badRequest(\"UNSUPPORTED\", message)", "");
    }

    @Test
    void shouldListEveryRejectOfTheEngineWithItsStatus() {
        assertThat(codes("rejects")).isEqualTo(names(RejectReason.values()));
        for (final JsonNode error : ERRORS) {
            if (error.get("api").asText().equals("rejects") && error.hasNonNull("status")) {
                final ApiError sent =
                        RejectTable.of(RejectReason.valueOf(error.get("code").asText()));
                assertThat(error.get("status").asInt()).as(sent.code()).isEqualTo(sent.status());
                assertThat(error.get("retry").asText())
                        .as(sent.code())
                        .isEqualTo(sent.retryAfterSeconds() > 0 ? "later" : "no");
            }
        }
    }

    @Test
    void shouldListEveryCodeOfGatewaysAndAccountsWithItsStatus() {
        WITH_STATUS.matcher(sources).results().forEach(sent -> {
            final String status = sent.group(1) != null ? sent.group(1) : STATUS_OF_FACTORY.get(sent.group(2));
            assertThat(ERRORS.stream()
                            .filter(error -> error.get("code").asText().equals(sent.group(3)))
                            .map(error -> error.get("status").asText())
                            .toList())
                    .as("docs/developers/errors.md has " + sent.group(3) + " with status " + status)
                    .containsAnyOf(status, "null");
        });
        assertThat(codes("")).containsAll(found(HANDED_ON, sources)).containsAll(ofFields());
    }

    @Test
    void shouldListNoUnusedCode() throws IOException {
        final Set<String> known = found(
                Pattern.compile("\"([A-Z_]+)\""),
                sources + Files.readString(Path.of("../deploy/balancer/haproxy.cfg")));
        known.addAll(ofFields());

        for (final String api : List.of("requests", "websocket", "user-accounts")) {
            assertThat(codes(api)).isNotEmpty().allMatch(known::contains);
        }
    }

    /** The load balancer does not know the kind of request, so its advice must be safe for a withdrawal too. */
    @Test
    void shouldGiveTheSameAdviceInTheLoadBalancer() throws IOException {
        final String message = ApiError.inDoubt(null).error().message();
        final String advice = message.substring(message.indexOf(':'));

        assertThat(Files.readAllLines(Path.of("../deploy/balancer/haproxy.cfg")))
                .filteredOn(line -> line.contains("\"IN_DOUBT\""))
                .hasSize(2)
                .allMatch(line -> line.contains(advice));
    }

    @Test
    void shouldListTheCodesOfTheOtherProtocols() throws IOException {
        final Set<String> binary = names(RejectCode.values());
        binary.addAll(names(LogoutReason.values()));

        assertThat(codes("binary-api")).isEqualTo(binary);
        assertThat(codes("fix")).isEqualTo(found(NUMBER, java(".", path -> path.contains("/fix/"))));
        assertThat(codes("binance-compatible-api"))
                .isEqualTo(found(NUMBER, java(".", path -> path.contains("/spotapi/"))));
    }

    private static List<String> ofFields() {
        return found(OF_A_FIELD, accounts).stream()
                .map(field -> "INVALID_" + field.toUpperCase(Locale.ROOT))
                .toList();
    }

    /** Returns the codes of one API, or of all APIs if the name is empty. */
    private static Set<String> codes(final String api) {
        return new TreeSet<>(ERRORS.stream()
                .filter(error -> api.isEmpty() || error.get("api").asText().equals(api))
                .map(error -> error.get("code").asText())
                .toList());
    }

    private static Set<String> names(final Enum<?>... values) {
        final Set<String> names =
                new TreeSet<>(Stream.of(values).map(Enum::name).toList());
        names.removeAll(Set.of("NONE", "NULL_VAL", "SBE_UNKNOWN"));
        return names;
    }

    private static Set<String> found(final Pattern pattern, final String text) {
        return new TreeSet<>(
                pattern.matcher(text).results().map(match -> match.group(1)).toList());
    }

    private static String java(final String module, final Predicate<String> wanted) throws IOException {
        final StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of(module, "src/main/java"))) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                if (wanted.test(file.toString())) {
                    text.append(Files.readString(file));
                }
            }
        }
        return text.toString();
    }
}
