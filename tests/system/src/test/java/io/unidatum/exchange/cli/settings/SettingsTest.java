package io.unidatum.exchange.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.ExchangeCommand;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.run.ExplicitSettings;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.testing.Slow;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests the settings of all commands together, those of development included, so it needs the whole distribution. */
class SettingsTest {
    @TempDir
    private Path folder;

    private record Result(int exit, String out, String err) {}

    @Test
    void shouldPreferTheCommandLineToTheEnvironmentAndThatToTheFile() throws Exception {
        final Path file = Files.writeString(
                folder.resolve("settings"), "REST_PORT=1001\nWS_PORT=1002 # a comment\nREDIS_PORT=\"1003\"\n");
        final SettingSource source = SettingSource.load(
                Map.of("EXCHANGE_ENV_FILE", file.toString(), "REST_PORT", "2001", "WS_PORT", "2002"));
        final CommandLine commandLine = ExchangeCommand.commandLine(source);

        final CommandLine.ParseResult result =
                commandLine.parseArgs("run", "--rest-port=3001").subcommand();
        final Map<String, String> values = ExplicitSettings.of(result, source).values();

        assertThat(values)
                .containsEntry("REST_PORT", "3001")
                .containsEntry("WS_PORT", "2002")
                .containsEntry("REDIS_PORT", "1003")
                .containsEntry("POSTGRES_PORT", "5432");
        assertThat(ExplicitSettings.of(result, source).isGiven("REDIS_PORT")).isTrue();
        assertThat(ExplicitSettings.of(result, source).isGiven("POSTGRES_PORT")).isFalse();
    }

    @Test
    void shouldRefuseARedisUserWithoutAPassword() throws Exception {
        final String data = folder.toString();
        assertThat(execute(Map.of("DATA_DIR", data, "REDIS_USER", "1st@example.com"), "shell-redis")
                        .err())
                .contains("REDIS_USER needs a password", "REDIS_PASSWORD_FILE");
        assertThat(execute(
                                Map.of("DATA_DIR", data, "REDIS_SENTINELS", "127.0.0.1:1", "REDIS_SENTINEL_USER", "a"),
                                "shell-redis")
                        .err())
                .contains("REDIS_SENTINEL_USER needs a password", "REDIS_SENTINEL_PASSWORD_FILE");
    }

    @Test
    @Slow
    void shouldTreatAnEmptyValueAsUnset() {
        final SettingSource source = SettingSource.load(Map.of("REST_PORT", " "));

        final CommandLine.ParseResult result =
                ExchangeCommand.commandLine(source).parseArgs("run").subcommand();

        assertThat(ExplicitSettings.of(result, source).values()).containsEntry("REST_PORT", "8000");
    }

    @Test
    void shouldNameTheSettingItsOriginAndTheAllowedValues() throws Exception {
        assertThat(execute(Map.of("REST_PORT", "abc"), "run"))
                .isEqualTo(new Result(
                        2, "", "exchange: REST_PORT=abc in the environment must be a port from 1 to 65535\n"));
        assertThat(execute(Map.of(), "gateway", "--ws-port", "65536").err())
                .isEqualTo("exchange: WS_PORT=65536 on the command line must be a port from 1 to 65535\n");
        assertThat(execute(Map.of("ORDER_TIMEOUT_MS", "99"), "gateway").err())
                .isEqualTo("exchange: ORDER_TIMEOUT_MS=99 in the environment must be milliseconds from 100 to 20000\n");
        assertThat(execute(Map.of("IDLE_STRATEGY", "lazy"), "node").err())
                .isEqualTo("exchange: IDLE_STRATEGY=lazy in the environment must be one of adaptive, backoff, yield, "
                        + "spin\n");
        assertThat(execute(Map.of("ENABLE_TEST_ACCOUNTS", "maybe"), "run").err())
                .isEqualTo("exchange: ENABLE_TEST_ACCOUNTS=maybe in the environment must be true or false\n");
        assertThat(execute(Map.of("DECOIN_NODE_URL", "ftp://x"), "ledger").err())
                .startsWith("exchange: DECOIN_NODE_URL=ftp://x in the environment must be an address such as");
        final Path file = Files.writeString(folder.resolve("settings"), "CUSTODY_WALLETS=0\n");
        assertThat(execute(Map.of("EXCHANGE_ENV_FILE", file.toString()), "ledger")
                        .err())
                .isEqualTo("exchange: CUSTODY_WALLETS=0 in " + file + " must be a number of wallets from 1 to 256\n");
    }

    @Test
    @Slow
    void shouldRejectValuesThatAreOutOfRangeForEveryNumber() {
        final SettingTable table = SettingTable.of(ExchangeCommand.commandLine(SettingSource.load(Map.of())));

        for (final SettingTable.Entry entry : table.entries()) {
            if (entry.setting().allowed().contains(" from ")) {
                for (final String wrong : List.of("x", "-1", "99999999999999999999", "1.5", "1 000")) {
                    assertThatThrownBy(() -> entry.setting().parse(wrong))
                            .as(entry.name() + "=" + wrong)
                            .isInstanceOf(IllegalArgumentException.class);
                }
            }
        }
    }

    @Test
    @Slow
    void shouldRefuseSecretsOnTheCommandLineWithoutPrintingThem() {
        final Result answer = execute(Map.of(), "gateway", "--postgres-password=geheim");

        assertThat(answer.exit()).isEqualTo(2);
        assertThat(answer.err())
                .contains("set POSTGRES_PASSWORD", "a file in POSTGRES_PASSWORD_FILE")
                .doesNotContain("geheim");
        assertThat(execute(Map.of(), "accounts", "--mail-server=smtp://geheim").err())
                .contains("set MAIL_SERVER")
                .doesNotContain("MAIL_SERVER_FILE", "geheim");
    }

    @Test
    @Slow
    void shouldNeverShowASecret() {
        final Map<String, String> environment = new HashMap<>();
        environment.put("POSTGRES_PASSWORD", "geheim-1");
        environment.put("REDIS_PASSWORD", "geheim-2");
        environment.put("API_MASTER_SECRET", "geheim-3-of-sufficient-length");

        final Result config = execute(environment, "config");

        assertThat(config.out()).contains("POSTGRES_PASSWORD").doesNotContain("geheim");
        for (final String command : List.of("run", "gateway", "ledger", "shell-db", "shell-redis")) {
            assertThat(execute(environment, command, "--help").out()).doesNotContain("geheim");
        }
        assertThat(execute(environment, "gateway", "--data-dir=" + folder).err())
                .contains("GATEWAY_KEY_FILE")
                .doesNotContain("geheim");
    }

    @Test
    @Slow
    void shouldTakeASecretAsItIsWithDollarsAndBraces() {
        final String secret = "a$b${HOME}$$c%d\\e";
        final SettingSource source = SettingSource.load(Map.of("POSTGRES_PASSWORD", secret));

        final CommandLine.ParseResult result =
                ExchangeCommand.commandLine(source).parseArgs("ledger").subcommand();

        assertThat(result.commandSpec().findOption("--postgres-password").<Secret>getValue())
                .isEqualTo(new Secret(secret));
    }

    @Test
    void shouldNameAMissingOrMalformedFile() throws Exception {
        assertThat(execute(Map.of("EXCHANGE_ENV_FILE", "/nowhere/settings"), "config"))
                .isEqualTo(new Result(2, "", "EXCHANGE_ENV_FILE=/nowhere/settings: there is no such file"));
        final Path file = Files.writeString(folder.resolve("settings"), "this is no setting\n");
        assertThatThrownBy(() -> SettingSource.load(Map.of("EXCHANGE_ENV_FILE", file.toString())))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(file.toString());
    }

    @Test
    @Slow
    void shouldWarnOfUnknownNamesInEveryCommand() throws Exception {
        final Path file = Files.writeString(folder.resolve("settings"), "REST_PROT=8000\nCLUSTER_MEMBER_ID=7\n");

        for (final String command : List.of("config", "node")) {
            assertThat(execute(Map.of("EXCHANGE_ENV_FILE", file.toString()), command)
                            .err())
                    .contains(
                            "sets REST_PROT, which is not a setting (line 1): did you mean REST_PORT?",
                            "CLUSTER_MEMBER_ID=7");
        }
    }

    @Test
    void shouldKnowTheNameAndKindOfEverySetting() {
        final Set<String> names = new TreeSet<>(Set.of(SettingSource.FILE_VARIABLE, SyntaxCheck.SETTING));
        ContainerSetting.ALL.forEach(setting -> names.add(setting.name()));
        for (final SettingTable.Entry entry : SettingTable.of(ExchangeCommand.commandLine(SettingSource.load(Map.of())))
                .entries()) {
            names.add(entry.name());
            assertThat(SettingNames.isSecret(entry.name()))
                    .as(entry.name())
                    .isEqualTo(entry.setting().type() == Secret.class);
            assertThat(SettingNames.isPath(entry.name()))
                    .as(entry.name())
                    .isEqualTo(entry.setting().type() == Path.class);
        }

        assertThat(SettingNames.ALL).as("setting-names.txt").containsExactlyElementsOf(names);
    }

    @Test
    @Slow
    void shouldLetADefaultFollowTheSettingThatItDependsOn() {
        final Result config = execute(Map.of("CLUSTER_HEARTBEAT_TIMEOUT_MS", "5000"), "config");

        assertThat(config.out()).containsPattern("CLUSTER_STARTUP_CANVASS_MS +10000 +default");
        assertThat(config.err()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "node, CLUSTER_HEARTBEAT_TIMEOUT_MS=5000 CLUSTER_STARTUP_CANVASS_MS=6000",
        "node, CLUSTER_HEARTBEAT_TIMEOUT_MS=500 CLUSTER_HEARTBEAT_INTERVAL_MS=300",
        "node, CLUSTER_ELECTION_TIMEOUT_MS=50 CLUSTER_ELECTION_STATUS_MS=50",
        "node, CLUSTER_SESSION_TIMEOUT_MS=999",
        "ledger, WITNESS=127.0.0.1:1",
        "gateway, REST_PORT=8001 WS_PORT=8001",
        "gateway, CORS_ORIGINS=* ENABLE_TEST_ACCOUNTS=true",
        "gateway, FIX_TLS_KEY_FILE=key.pem",
        "gateway, API_MASTER_SECRET=geheim",
        "gateway, MARKET_DATA_FEED=none MARKET_DATA_STATUS=127.0.0.1:1",
        "gateway, MARKET_DATA_STATUS=none",
        "gateway, REDIS_HOST=none REDIS_SENTINELS=127.0.0.1:1",
        "accounts, MAIL_SERVER=user:geheim@host",
        "vault, VAULT_SECRET=geheim",
        "decoin-gate, DECOIN_GATE_PORT=9 DECOIN_GATE_STATUS_PORT=9"
    })
    void shouldReportAConflictByTheDocumentedNames(final String process, final String settings) {
        final Map<String, String> environment = new HashMap<>();
        Stream.of(settings.split(" ")).map(each -> each.split("=")).forEach(each -> environment.put(each[0], each[1]));
        final SettingSource source = SettingSource.load(environment);
        final CommandLine root = ExchangeCommand.commandLineFor(new String[] {process}, source);

        assertThat(new SettingCheck(source)
                        .problem(root.getSubcommands().get(process), Map.of())
                        .orElseThrow())
                .contains(environment.keySet())
                .doesNotContain("geheim");
    }

    @Test
    void shouldRefuseSimulatedTradersWithoutTestAccounts() {
        final Map<String, String> environment =
                Map.of("DATA_DIR", folder.toString(), "SIMULATED_TRADERS", "true", "ENABLE_TEST_ACCOUNTS", "false");

        assertThat(execute(environment, "run").err())
                .contains("SIMULATED_TRADERS=true needs ENABLE_TEST_ACCOUNTS=true");
        assertThat(folder.resolve("logs")).isEmptyDirectory();
    }

    @Test
    @Slow
    void shouldNotLetRunStartAnythingThatWouldRefuseItsSettings() {
        final Map<String, String> environment =
                Map.of("DATA_DIR", folder.toString(), "CLUSTER_HEARTBEAT_TIMEOUT_MS", "5000", "MAIL_SERVER", "nowhere");

        final Result answer = execute(environment, "run");

        assertThat(answer.exit()).isEqualTo(1);
        assertThat(answer.err()).startsWith("exchange: MAIL_SERVER must be smtp://");
        assertThat(folder.resolve("logs")).isEmptyDirectory();
    }

    @Test
    @Slow
    void shouldNeverShowTheCredentialsInAnAddressOrAMisspeltOption() {
        final Map<String, String> environment = Map.of(
                "CHECK_URL",
                "https://user:geheim@checks.test/?key=geheim",
                "DECOIN_NODE_URL",
                "http://user:geheim ^@node.test",
                "REDIS_HOST",
                "redis://:geheim@redis.test");

        assertThat(execute(environment, "config").toString())
                .contains("@checks.test", "@node.test", "@redis.test")
                .doesNotContain("geheim");
        assertThat(execute(Map.of("CHECK_URL", environment.get("CHECK_URL")), "ledger", "--help")
                        .out())
                .contains("--check-url")
                .doesNotContain("geheim");
        assertThat(execute(Map.of(), "ledger", "--postgres-pasword", "geheim").err())
                .contains("--postgres-pasword")
                .doesNotContain("geheim");
    }

    @Test
    void shouldFindPathsInTheDataFolder() {
        final SettingSource source = SettingSource.load(Map.of("DATA_DIR", folder.toString()));
        final CommandLine.ParseResult result =
                ExchangeCommand.commandLine(source).parseArgs("ledger").subcommand();
        final DataSettings data = (DataSettings) result.commandSpec().mixins().values().stream()
                .map(CommandLine.Model.CommandSpec::userObject)
                .filter(DataSettings.class::isInstance)
                .findFirst()
                .orElseThrow();

        assertThat(data.resolve(Path.of("DATA_DIR/secrets/x"))).isEqualTo(folder.resolve("secrets/x"));
        assertThat(data.resolve(Path.of("/etc/x"))).isEqualTo(Path.of("/etc/x"));
    }

    @Test
    @Slow
    void shouldNameACommandForEverySetting() {
        final SettingTable table = SettingTable.of(ExchangeCommand.commandLine(SettingSource.load(Map.of())));

        assertThat(table.markdown())
                .contains("### Administration\nUsed by: admin.", "| desk, status, monitor, drill |");
        assertThat(table.entries())
                .allSatisfy(entry -> assertThat(entry.commands()).isNotEmpty());
    }

    @Test
    @Slow
    void shouldLinkEachCommonSettingToTheSectionThatDescribesIt() {
        final String page = SettingTable.of(ExchangeCommand.commandLine(SettingSource.load(Map.of())))
                .markdown();
        final Map<String, String> sections = new HashMap<>();
        for (final String section : page.split("\n#+ ")) {
            final String heading = section.substring(0, section.indexOf('\n'));
            sections.put(heading.toLowerCase(Locale.ROOT).replace("'", "").replace(' ', '-'), section);
        }

        final List<MatchResult> links = Pattern.compile("\\[(`\\w+`)]\\(#([\\w-]+)\\)")
                .matcher(sections.get("common-settings"))
                .results()
                .toList();

        assertThat(links).isNotEmpty().allSatisfy(link -> assertThat(sections.get(link.group(2)))
                .contains("\n| " + link.group(1) + " |"));
    }

    @Test
    void shouldBeDocumentedByTheTableInTheRepository() throws Exception {
        final SettingTable table = SettingTable.of(ExchangeCommand.commandLine(SettingSource.load(Map.of())));

        assertThat(Path.of("../../docs/configuration.md"))
                .as("run 'exchange config --markdown > docs/configuration.md'")
                .hasContent(table.markdown());
        assertThat(Path.of("../../.env.exchange.example"))
                .as("run 'exchange config --example > .env.exchange.example'")
                .hasContent(table.example());
    }

    private static Result execute(final Map<String, String> environment, final String... args) {
        final SettingSource source;
        try {
            source = SettingSource.load(environment);
        } catch (final UserError ex) {
            return new Result(2, "", ex.getMessage());
        }
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final CommandLine commandLine = ExchangeCommand.commandLineFor(args, source)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true));
        final int exit = commandLine.execute(args);
        return new Result(exit, out.toString(), err.toString());
    }
}
