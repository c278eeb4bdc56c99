package io.unidatum.exchange.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.execution.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

class SettingSourceTest {
    private static final String PASSWORD = "POSTGRES_PASSWORD";

    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POSTGRES_PASSWORD | hush#cd        | hush#cd
            POSTGRES_PASSWORD | 'hush cd'      | hush cd
            POSTGRES_PASSWORD | hush$$cd       | hush$cd
            POSTGRES_PASSWORD | "hush\\\\cd"   | hush\\cd
            API_MASTER_SECRET | hush${NONE:-x} | hushx
            BRAND_NAME        | hush$h         | hush
            BRAND_ACCENT_COLOUR | hush#1 | hush#1
            MAIL_SENDER       | hush#1@a.test  | hush#1@a.test
            """)
    void shouldRefuseALineThatHadAnotherValueUntilTheSyntaxIsDeclared(
            final String name, final String text, final String value) throws IOException {
        final String lines = name + "=" + text + "\nREDIS_PASSWORD=hush#2\n";

        assertThatThrownBy(() -> load(lines))
                .hasMessageContainingAll("line 1: " + name, "line 2: REDIS_PASSWORD", "#migrating-a-file")
                .hasMessageNotContaining("hush");
        assertThat(load(lines + "SETTINGS_SYNTAX=compose").find(name)).contains(value);
    }

    @Test
    void shouldNeedNoDeclarationForADataFolderThatWasCreatedInTheCurrentSyntax() throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("data")).resolve(".settings-syntax"));

        assertThat(load(PASSWORD + "=hush#cd").find(PASSWORD)).contains("hush#cd");
    }

    @Test
    void shouldRefuseAPathOnlyWhileTheMisreadOneExists() throws IOException {
        final String lines = "CLUSTER_DIR=DATA_DIR/node#1";
        assertThat(load(lines).find("CLUSTER_DIR")).contains("DATA_DIR/node#1");
        Files.createDirectories(folder.resolve("data/node"));

        assertThatThrownBy(() -> load(lines)).hasMessageContaining("line 1: CLUSTER_DIR: version 0.6.0 read");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            BRAND_LINKS              | T=https://a.test/l#t | T=https://a.test/l#t
            BRAND_ACCENT_COLOUR      | `#9099ff`            | `#9099ff`
            BRAND_NAME               | 'My Exchange'        | My Exchange
            BACKUP_FOLDER            | '/srv/my backups'    | /srv/my backups
            BACKUP_FOLDER            | ${NONE:-/srv}/b      | /srv/b
            MAIL_SERVER              | 'smtp://a.test'      | smtp://a.test
            POSTGRES_PASSWORD        | "a#b"                | a#b
            POSTGRES_PASSWORD        | "a#b c" # a note     | a#b c
            POSTGRES_PASSWORD        | it's\\5$ # a note    | it's\\5$
            export POSTGRES_PASSWORD | 'a#b'                | a#b
            """)
    void shouldNeedNoDeclarationForALineThatKeepsItsValue(final String name, final String text, final String value)
            throws IOException {
        final SettingSource source = load(name + "=" + text);

        assertThat(source.find(name.replace("export ", ""))).contains(value);
        assertThat(source.warnings()).isEmpty();
    }

    @Test
    void shouldReadAHostsOwnFileAgainAfterSystemd() throws IOException {
        final Path own = Files.writeString(folder.resolve("own.env"), """
                REST_PORT=8001 # a note
                export WS_PORT=8002
                FIX_PORT=8003
                POSTGRES_PASSWORD=a\\b #c
                WITHDRAWAL_CHECKS=on
                """);
        environment.put("EXCHANGE_HOST_FILES", own + ":" + folder.resolve("absent.env"));
        environment.putAll(Map.of("REST_PORT", "8001 # a note", "FIX_PORT", "9003", PASSWORD, "ab #c"));

        final SettingSource source = load("WS_PORT=1\nSETTINGS_SYNTAX=compose");

        assertThat(Stream.of("REST_PORT", "WS_PORT", "FIX_PORT", PASSWORD).flatMap(name -> source.find(name).stream()))
                .containsExactly("8001", "8002", "9003", "a\\b");
        assertThat(source.warnings()).singleElement().asString().contains("WITHDRAWAL_CHECKS");
        assertThatThrownBy(() -> load("")).hasMessageStartingWith(own + ", line 4: " + PASSWORD + ": version 0.6.0");
    }

    @Test
    void shouldWarnOfUnknownNamesWithoutPrintingAPastedSecret() throws IOException {
        environment.putAll(Map.of("CHEK_URL", "x", "REST_PROT", "1", "SSL_CERT_FILE", "x"));
        final Path file = folder.resolve("settings");

        assertThat(load("file_sync_level=1\naHVzaA==\nDISK=/srv\nBRAND_NAME=$DISK\nBRAND_NAME=x")
                        .warnings())
                .containsExactly(
                        file + " sets file_sync_level, which is not a setting (line 1): did you mean FILE_SYNC_LEVEL?",
                        file + " sets a name that is not a setting (line 2)",
                        file + ", line 5: BRAND_NAME: this replaces the value of an earlier line",
                        "the environment sets CHEK_URL, which is not a setting: did you mean CHECK_URL?",
                        "the environment sets REST_PROT, which is not a setting: did you mean REST_PORT?");
    }

    @Test
    void shouldGiveTheLineAndCauseOfAnErrorButNotItsValue() throws IOException {
        final Path file = folder.resolve("settings");
        assertThatThrownBy(() -> load("\nPOSTGRES_PASSWORD=\"hush"))
                .hasMessage(file + ", line 2: POSTGRES_PASSWORD: the closing quote is missing");
        assertThatThrownBy(() -> load("set POSTGRES_PASSWORD=hush"))
                .hasMessageContaining("line 1")
                .hasMessageNotContaining("hush");
        Files.writeString(file, "# Börse\nBRAND_NAME=Börse", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> SettingSource.load(environment))
                .hasMessageContaining("line 2: BRAND_NAME: the text is not UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"~/backups", "~", "~ann/backups", "“/srv/backups”", "„/srv/backups“", "‘/srv/backups’"})
    void shouldRefuseAPathThatWouldEndUpBelowTheWorkingFolder(final String path) throws IOException {
        assertThat(execute("DATA_DIR=" + path))
                .contains("DATA_DIR=" + path + " in the environment must be a path that");
        assertThat(execute("", "--aeron-folder=" + path))
                .contains("AERON_FOLDER=" + path + " on the command line must");
        assertThat(execute("", "--output=" + path)).contains("'--output'", "must be a path that does not begin");
        assertThat(execute("", "--output=./" + path, "--aeron-folder=/srv/" + path))
                .isEmpty();
        assertThatThrownBy(() -> load("BACKUP_REPOSITORY=" + path))
                .hasMessageContainingAll("BACKUP_REPOSITORY in " + folder, "must be a path that")
                .hasMessageNotContaining("backups");
    }

    @Test
    void shouldKeepASecretsTypographicQuotesAndWarnOfThem() throws IOException {
        final SettingSource source =
                load("SETTINGS_SYNTAX=compose\nPOSTGRES_PASSWORD=“hush”\nREDIS_PASSWORD=~/hush\nBRAND_NAME='«Биржа»'");

        assertThat(source.find(PASSWORD)).contains("“hush”");
        assertThat(source.find("REDIS_PASSWORD")).contains("~/hush");
        assertThat(source.warnings())
                .singleElement()
                .asString()
                .contains("line 2: " + PASSWORD, "typographic quotes")
                .doesNotContain("hush");
    }

    @Test
    void shouldRefuseTwoAmountsOfOneAsset() {
        assertThatThrownBy(() -> AssetAmounts.of("USD=1000,usd=5")).isInstanceOf(IllegalArgumentException.class);
    }

    /** Has path settings, and a path that is only an option. */
    @Command(name = "paths")
    static final class PathCommand implements Runnable {
        @Mixin
        private DataSettings data;

        @Mixin
        private BindSettings bind;

        @Option(names = "--output")
        private Path output;

        @Override
        public void run() {}
    }

    /** Runs a command with one variable or none, and returns its errors. */
    private static String execute(final String variable, final String... args) {
        final String[] parts = variable.split("=");
        final SettingSource source = SettingSource.load(variable.isEmpty() ? Map.of() : Map.of(parts[0], parts[1]));
        final StringWriter errors = new StringWriter();
        CommandLines.configured(CommandLines.root(new PathCommand(), source), source)
                .setErr(new PrintWriter(errors, true))
                .execute(args);
        return errors.toString();
    }

    private SettingSource load(final String text, final String... args) throws IOException {
        environment.put(
                "EXCHANGE_ENV_FILE",
                Files.writeString(folder.resolve("settings"), text).toString());
        environment.put("DATA_DIR", folder.resolve("data").toString());
        return SettingSource.load(environment, args);
    }
}
