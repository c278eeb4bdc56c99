package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.TestCertificate;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the installed packages from {@code clients/build}, and a program that knows only the exchange's URL. */
@Slow
@Needs({Tool.NODE, Tool.PYTHON})
@UsesSharedExchange
class SdksTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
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
        final String key = SharedExchange.admin(exchange, "api-key", "1020", "--withdraw");
        final Path secret = Files.writeString(folder.resolve("secret"), found("secret: *(\\w+)", key));
        ENVIRONMENT.put(
                "EXCHANGE_URL",
                "http://" + exchange.host() + ":" + exchange.ports().rest(0));
        ENVIRONMENT.put("EXCHANGE_KEY", found("X-API-Key: *(\\d+)", key));
        ENVIRONMENT.put("EXCHANGE_SECRET_FILE", secret.toString());
        ENVIRONMENT.put("OTHER_ACCOUNT", "1021");
        final TestCertificate certificate = TestCertificate.create(folder);
        ENVIRONMENT.put("TEST_CERTIFICATE", certificate.certFile().toString());
        ENVIRONMENT.put("TEST_CERTIFICATE_KEY", certificate.keyFile().toString());
        ENVIRONMENT.put("PYTHONDONTWRITEBYTECODE", "1");
        Files.createSymbolicLink(folder.resolve("node_modules"), BUILT.resolve("node_modules"));
    }

    @Test
    void shouldPassThePythonTests() throws Exception {
        assertThat(run(ENVIRONMENT, PYTHON, "-m", "unittest", "discover", "-v", "-s", ROOT + "/clients/python/tests")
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
    void shouldCancelAWithdrawalOnceItsClerkConfirmsThatItIsUnpaid(final RunningExchange exchange) throws Exception {
        final ClerkWithdrawal withdrawal = ClerkWithdrawal.released(exchange, 1020);
        final String id = withdrawal.id();
        final String python = "import unidatum; print(unidatum.Client().cancel_withdrawal('" + id + "'))";
        final String typescript =
                "import { Client } from 'unidatum'; console.log(await new Client().cancelWithdrawal({ id: '" + id
                        + "' }))";
        final String cli = BUILT + "/node_modules/unidatum/dist/src/cli.js";
        try {
            assertThat(run(ENVIRONMENT, PYTHON, "-c", python).successfully())
                    .contains("'status': 'pending'", "'cancel_requested': True", "the payer to confirm");
            assertThat(run(ENVIRONMENT, "node", "--input-type=module", "-e", typescript)
                            .successfully())
                    .contains("status: 'pending'", "cancel_requested: true");
        } finally {
            withdrawal.refund();
        }

        assertThat(run(ENVIRONMENT, "node", cli, "cancel-withdrawal", "--id", id, "--allow", "withdraw")
                        .successfully())
                .contains("\"status\": \"failed\"");
    }

    @Test
    void shouldRunTheExamplesOfTheManual() throws Exception {
        final String command = "unidatum() { node node_modules/unidatum/dist/src/cli.js \"$@\"; }\n";

        assertThat(run(ENVIRONMENT, PYTHON, "-c", example("python")).successfully())
                .isEqualTo("cancelled\n");
        assertThat(run(ENVIRONMENT, PYTHON, "-c", example("python(?=\nimport asyncio)"))
                        .successfully())
                .isEqualTo("disconnect\n");
        assertThat(run(ENVIRONMENT, "node", "--input-type=module", "-e", example("typescript"))
                        .successfully())
                .isEqualTo("cancelled\n");
        assertThat(run(ENVIRONMENT, "sh", "-ec", command + example("bash")).successfully())
                .contains("\"asks\"", "\"status\": \"new\"", "\"cancelled_orders\": 1");
    }

    @Test
    void shouldRoundAsTheManualShows() throws Exception {
        final String python = example("python(?=\nfrom unidatum import Client, round)");
        final String typescript = example("typescript(?=\nimport \\{ Client, round)");

        assertThat(run(ENVIRONMENT, PYTHON, "-c", python).successfully()).isEqualTo(found("# (.+\n)", python));
        assertThat(run(ENVIRONMENT, "node", "--input-type=module", "-e", typescript)
                        .successfully())
                .isEqualTo(found("// (.+\n)", typescript));
    }

    @Test
    void shouldLeadAProgramFromTheAddressToItsFill() throws Exception {
        final String script = ROOT + "/tests/compatibility/newcomer.py";

        assertThat(run(Map.of(), PYTHON, script, ENVIRONMENT.get("EXCHANGE_URL"))
                        .successfully())
                .matches("account \\d+: buy [\\d.]+ DEC/USD at [\\d.]+\n");
    }

    @Test
    void shouldDeliverBothFillsOfATradeWithOneself(final RunningExchange exchange) throws Exception {
        SharedExchange.createMarket(exchange, 47, "BTC/DEC", "DEC/USD");
        SharedExchange.admin(exchange, "status", "BTC/DEC", "auction");
        final List<FutureTask<Run>> traders = List.of(
                new FutureTask<>(() -> run(ENVIRONMENT, PYTHON, ROOT + "/clients/python/tests/auction.py")),
                new FutureTask<>(() -> run(ENVIRONMENT, "node", BUILT + "/test/auction.js")));
        traders.forEach(trader -> new Thread(trader).start());
        try {
            // Each script places its ask last, so two asks in the book mean that both have placed all their orders.
            Awaitility.await()
                    .until(() -> traders.stream().anyMatch(FutureTask::isDone)
                            || exchange.trader(1001)
                                            .get("/api/v1/market/BTC-DEC/orderbook")
                                            .body()
                                            .path("asks")
                                            .size()
                                    == 2);
        } finally {
            SharedExchange.admin(exchange, "status", "BTC/DEC", "open");
        }

        for (final FutureTask<Run> trader : traders) {
            assertThat(trader.get().successfully()).isEqualTo("buy sell\n");
        }
    }

    @Needs(Tool.GIT)
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldInstallForPythonWithoutNodeAndPlaceAnOrder(final boolean isFromGit, @TempDir final Path project)
            throws Exception {
        final String source = isFromGit ? gitUrl() + "#subdirectory=clients/python" : builtPackage("*.whl");
        final Path programs = project.resolve("bin");
        final String python = programs.resolve("python").toString();
        run(Map.of(), PYTHON, "-m", "venv", project.toString()).successfully();
        Files.createSymbolicLink(programs.resolve("git"), Tool.GIT.path());
        final Map<String, String> environment = new HashMap<>(ENVIRONMENT);
        environment.put("PATH", programs.toString());

        assertThat(runIn(project, environment, python, "-m", "pip", "install", "--no-compile", source)
                        .successfully())
                .contains(found("(unidatum-[^-/]+)-py3", builtPackage("*.whl")));
        assertThat(runIn(project, environment, python, "-c", example("python")).successfully())
                .isEqualTo("cancelled\n");
    }

    @Needs(Tool.GIT)
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldInstallForNodeAndPlaceAnOrder(final boolean isFromGit, @TempDir final Path project) throws Exception {
        final String source = isFromGit ? gitUrl() : builtPackage("*.tgz");
        Files.writeString(project.resolve("package.json"), "{}");
        runIn(project, Map.of(), "npm", "install", "--no-audit", "--no-fund", "--prefer-offline", source)
                .successfully();

        assertThat(runIn(project, ENVIRONMENT, "node", "--input-type=module", "-e", example("typescript"))
                        .successfully())
                .isEqualTo("cancelled\n");
        assertThat(runIn(project, ENVIRONMENT, project + "/node_modules/.bin/unidatum", "get-balance")
                        .successfully())
                .contains("\"balances\"");
    }

    /** Commits the working tree to a new repository, with uncommitted changes and without build output. */
    private static String gitUrl() throws IOException, InterruptedException {
        final Path repository = folder.resolve("exchange.git");
        if (!Files.exists(repository)) {
            run(Map.of(), "git", "init", "--bare", repository.toString()).successfully();
            final Map<String, String> git = Map.of(
                    "GIT_DIR",
                    repository.toString(),
                    "GIT_WORK_TREE",
                    ROOT.toString(),
                    "GIT_CONFIG_GLOBAL",
                    "/dev/null");
            runIn(ROOT, git, "git", "add", "--all").successfully();
            runIn(
                            ROOT,
                            git,
                            "git",
                            "-c",
                            "user.name=Test",
                            "-c",
                            "user.email=test@example.com",
                            "commit",
                            "-qm",
                            "Test")
                    .successfully();
        }
        return "git+file://" + repository;
    }

    private static String builtPackage(final String pattern) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(BUILT, pattern)) {
            return files.iterator().next().toString();
        }
    }

    private static String example(final String language) throws IOException {
        return found("(?s)```" + language + "\n(.*?)```", Files.readString(ROOT.resolve("docs/developers/sdks.md")));
    }

    private static String found(final String pattern, final String text) {
        final Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as(pattern).isTrue();
        return matcher.group(1);
    }

    private static Run run(final Map<String, String> environment, final String... command)
            throws IOException, InterruptedException {
        return runIn(folder, environment, command);
    }

    private static Run runIn(final Path directory, final Map<String, String> environment, final String... command)
            throws IOException, InterruptedException {
        final Path output = Files.createTempFile(folder, "output", ".txt");
        final ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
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
