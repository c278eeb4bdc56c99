package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What {@code clients/build} makes, used as its packages are installed, and a program that only has the address. */
@Needs({Tool.NODE, Tool.PYTHON})
@ExtendWith(SharedExchange.class)
class SdksTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path BUILT = ROOT.resolve("target/clients");
    private static final String PYTHON = BUILT.resolve("venv/bin/python").toString();
    private static final Map<String, String> ENVIRONMENT = new HashMap<>();

    @TempDir
    private static Path folder;

    private record Run(int status, String output) {
        String successfully() {
            assertThat(status).as(output).isZero();
            return output;
        }
    }

    @BeforeAll
    static void build(final RunningExchange exchange) throws Exception {
        run(Map.of(), ROOT.resolve("clients/build").toString()).successfully();
        final String key = exchange.run(0, "admin", "api-key", "1020");
        final Path secret = Files.writeString(folder.resolve("secret"), found("secret: *(\\w+)", key));
        ENVIRONMENT.put(
                "EXCHANGE_URL",
                "http://" + exchange.host() + ":" + exchange.ports().rest(0));
        ENVIRONMENT.put("EXCHANGE_KEY", found("X-API-Key: *(\\d+)", key));
        ENVIRONMENT.put("EXCHANGE_SECRET_FILE", secret.toString());
        ENVIRONMENT.put("OTHER_ACCOUNT", "1021");
        ENVIRONMENT.put("PYTHONDONTWRITEBYTECODE", "1");
        Files.createSymbolicLink(folder.resolve("node_modules"), BUILT.resolve("node_modules"));
    }

    @Test
    void shouldPassThePythonTests() throws Exception {
        assertThat(run(ENVIRONMENT, PYTHON, ROOT + "/clients/python/tests/test_sdk.py")
                        .successfully())
                .containsPattern("Ran [1-9]");
    }

    @Test
    void shouldPassTheTestsOfTypeScriptCommandLineMcpAndAsyncApi() throws Exception {
        assertThat(run(ENVIRONMENT, "node", "--test-reporter=tap", BUILT + "/test/all.js")
                        .successfully())
                .containsPattern("# pass [1-9]");
    }

    @Test
    void shouldRunTheExamplesOfTheManual() throws Exception {
        final String command = "unidatum() { node node_modules/unidatum/dist/src/cli.js \"$@\"; }\n";

        assertThat(run(ENVIRONMENT, PYTHON, "-c", example("python")).successfully())
                .isEqualTo("cancelled\n");
        assertThat(run(ENVIRONMENT, "node", "--input-type=module", "-e", example("typescript"))
                        .successfully())
                .isEqualTo("cancelled\n");
        assertThat(run(ENVIRONMENT, "sh", "-ec", command + example("bash")).successfully())
                .contains("\"asks\"", "\"status\": \"new\"", "\"cancelled_orders\": 1");
    }

    @Test
    void shouldLeadAProgramFromTheAddressToItsFill() throws Exception {
        final String script = ROOT + "/tools/clients/newcomer.py";

        assertThat(run(Map.of(), PYTHON, script, ENVIRONMENT.get("EXCHANGE_URL"))
                        .successfully())
                .matches("account \\d+: buy [\\d.]+ DEC/USD at [\\d.]+\n");
    }

    private static String example(final String language) throws IOException {
        return found("(?s)```" + language + "\n(.*?)```", Files.readString(ROOT.resolve("docs/sdks.md")));
    }

    private static String found(final String pattern, final String text) {
        final Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as(pattern).isTrue();
        return matcher.group(1);
    }

    private static Run run(final Map<String, String> environment, final String... command)
            throws IOException, InterruptedException {
        final Path output = Files.createTempFile(folder, "output", ".txt");
        final ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("EXCHANGE_"));
        builder.environment().putAll(environment);
        final Process process = builder.start();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        return new Run(process.waitFor(), Files.readString(output));
    }
}
