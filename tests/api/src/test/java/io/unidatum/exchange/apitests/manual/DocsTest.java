package io.unidatum.exchange.apitests.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the documentation served by a gateway can be read and searched, and that its examples run. */
class DocsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(57);

    private static EdgeGateway gateway;
    private static RestClient client;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        gateway = SANDBOX.gateway(ctx -> ctx.testAccounts = false);
        client = SANDBOX.rest(gateway);
    }

    @Test
    void shouldBeFoundFromAnErrorAndServedAsPagesAndAsMarkdown() {
        final RestClient.Response error = client.get("/api/v1/nothing");
        final URI address = URI.create(error.json().at("/error/documentation").asText());
        final String page = address.getPath();

        assertThat(address.getFragment()).isEqualTo(error.code());
        assertThat(client.get(page).http().body()).contains("id=\"" + error.code() + "\"");
        assertThat(client.get(page).header("Content-Security-Policy")).startsWith("default-src 'none'");
        assertThat(client.get(page + ".md").header("Content-Type")).startsWith("text/markdown");
        assertThat(client.get("/docs").header("Location")).isEqualTo("docs/");
        assertThat(client.get("/docs/openapi.yaml").http().body()).startsWith("openapi: 3");
        assertThat(client.get("/docs/fix-api").http().body()).contains("First session");
        assertThat(client.get("/docs/fix/orders.xml").header("Content-Type")).isEqualTo("application/xml");
        assertThat(client.get("/docs/fix/market-data.xml").http().body()).contains("MarketDataRequest");
        assertThat(client.get("/docs/nothing").code()).isEqualTo("NOT_FOUND");
        assertThat(client.get("/docs/images/trading-page.png").header("Content-Type"))
                .isEqualTo("image/png");
    }

    @Test
    void shouldDirectProgramsToSignUpWhereThereAreNoTestAccounts() {
        assertThat(client.get("/llms.txt").http().body())
                .contains("POST /api/v1/people", "/api/v1/account/fills", "/docs/errors.json")
                .doesNotContain("X-Test-Account");
    }

    @Test
    @Slow
    @Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
    void shouldFindPagesBySearchAndAnchor() {
        try (Browser browser = Browser.borrow()) {
            browser.size(1280, 900).open("http://127.0.0.1:" + gateway.restPort() + "/docs");
            browser.awaitText("h1", "Unidatum Exchange manual");
            assertThat(browser.run("return document.querySelector('.home img').naturalWidth > 0"))
                    .isEqualTo(true);
            browser.type("#search", "stop loss");
            browser.awaitText("#found", "loss");
            assertThat(browser.text("#found a"))
                    .containsIgnoringCase("stop-loss")
                    .doesNotContain("Power loss");
            browser.type("#search", "Idempotency and retries");
            browser.awaitText("#found", "Idempotency and retries");
            browser.click("#found a");
            browser.awaitText("main", "Idempotency and retries");
            assertThat(browser.run("return location.hash").toString()).contains("idempotency");
            browser.open("http://127.0.0.1:" + gateway.restPort() + "/docs/errors#NO_LIQUIDITY");
            browser.awaitText("tr:target", "the other side is empty");
            assertThat(browser.findings()).isEmpty();
            assertThat(browser.errors()).isEmpty();
        }
    }

    @Test
    @Needs(Tool.PYTHON)
    void shouldShowAPythonProgramThatRuns() throws IOException, InterruptedException {
        final String page = client.get("/docs/first-program.md").http().body();
        assertRuns(
                "first.py",
                page.split("```python\n")[1].split("```")[0],
                Tool.PYTHON.path().toString());
    }

    @Test
    @Slow
    @Needs(Tool.NODE)
    void shouldShowAJavaScriptProgramThatRuns() throws IOException, InterruptedException {
        assertRuns("first.mjs", example("first.mjs"), Tool.NODE.path().toString());
    }

    @Test
    @Slow
    void shouldShowAJavaProgramThatRuns() throws IOException, InterruptedException {
        final Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        assertRuns("First.java", example("First.java"), java.toString(), "-XX:TieredStopAtLevel=1");
    }

    private static String example(final String file) {
        return client.get("/docs/examples/" + file).http().body();
    }

    private void assertRuns(final String file, final String program, final String... command)
            throws IOException, InterruptedException {
        final Path source = Files.writeString(folder.resolve(file), program.replaceAll("\\bDEC\\b", "DEC57"));
        final long key = SANDBOX.exchange().createApiKey(57010, true, true);

        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.command().add(source.toString());
        builder.environment()
                .putAll(Map.of(
                        "EXCHANGE_URL",
                        "http://127.0.0.1:" + gateway.restPort(),
                        "EXCHANGE_KEY",
                        Long.toString(key),
                        "EXCHANGE_SECRET",
                        HexFormat.of().formatHex(RestClient.secretOf(key, 1))));
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes());

        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(output)
                .contains("best prices:", "placed:", "now:", "cancelled")
                .doesNotContain("error");
        assertThat(process.exitValue()).isZero();
    }
}
