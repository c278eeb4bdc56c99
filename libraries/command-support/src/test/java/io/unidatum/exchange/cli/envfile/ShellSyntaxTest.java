package io.unidatum.exchange.cli.envfile;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Seeds;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the shell scripts parse a settings file in the same way as the Java processes. */
class ShellSyntaxTest {
    private static final Path DEPLOY = Path.of("../../deploy").toAbsolutePath();
    private static final String PRINT_ALL = """
            set -euo pipefail
            . "$0"
            for file; do
                read_settings "$file"
                printf '%s|' "${setting_value_A-none}" "${setting_value_B-none}" "${setting_value_C-none}"
                printf '%s\\0' "$malformed_lines"
                unset "${!setting_value_@}"
            done""";

    @TempDir
    private Path folder;

    @Test
    @Slow
    void shouldAgreeOnRandomFiles() throws Exception {
        final Random random = Seeds.random();
        final List<String> texts =
                Stream.generate(() -> randomFile(random)).limit(300).toList();
        final List<String> args = new ArrayList<>(List.of("-c", PRINT_ALL, DEPLOY + "/settings.sh"));
        for (int i = 0; i < texts.size(); i++) {
            args.add(Files.writeString(folder.resolve("file" + i), texts.get(i)).toString());
        }

        final String[] results = bash(args).split("\0");

        for (int i = 0; i < texts.size(); i++) {
            assertThat(results[i]).as("seed %d: %s", Seeds.seed(), texts.get(i)).isEqualTo(expected(texts.get(i)));
        }
    }

    @Test
    void shouldRefuseAMisreadDataFolderUntilTheFileIsMigrated() throws Exception {
        final List<String> args = List.of(DEPLOY + "/exchange", "setting", "DATA_DIR", "");
        Files.writeString(folder.resolve("settings"), "DATA_DIR=data#2\n");
        assertThat(bash(args)).isEqualTo("data#2\n");

        Files.createDirectory(folder.resolve("data"));
        assertThat(bash(args, 1)).contains("line 1", "read DATA_DIR as data,", "#migrating-a-file");

        Files.writeString(folder.resolve("settings"), "DATA_DIR=data#2\nSETTINGS_SYNTAX=compose\n");
        assertThat(bash(args)).isEqualTo("data#2\n");
    }

    @Test
    void shouldExportAHostsSettingsWithoutExecutingThem() throws Exception {
        Files.writeString(folder.resolve("own.env"), "BRAND_NAME=A & `echo B` # a note\n");
        final String script = ". \"$0\"; export_settings own.env; printenv BRAND_NAME; printenv EXCHANGE_HOST_FILES";

        assertThat(bash(List.of("-c", script, DEPLOY + "/settings.sh"))).isEqualTo("A & `echo B`\nown.env\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"~/backups", "“/srv/backups”", "«/srv/backups»"})
    void shouldRefuseAPathThatWouldEndUpBelowTheWorkingFolder(final String path) throws Exception {
        final List<String> setting = List.of(DEPLOY + "/exchange", "setting", "POSTGRES_PASSWORD", "");
        final List<String> export = List.of("-c", ". \"$0\"; export_settings settings", DEPLOY + "/settings.sh");
        Files.writeString(folder.resolve("settings"), "POSTGRES_PASSWORD=" + path + "\nBACKUP_FOLDER=./" + path);
        assertThat(bash(setting)).isEqualTo(path + "\n");

        Files.writeString(folder.resolve("settings"), "BACKUP_FOLDER=" + path);
        assertThat(bash(setting, 1)).contains("BACKUP_FOLDER must be a path that does not begin");
        assertThat(bash(export, 1)).contains("BACKUP_FOLDER must be a path that does not begin");
    }

    private static String randomFile(final Random random) {
        final StringBuilder text = new StringBuilder(random.nextBoolean() ? "\uFEFF" : "");
        for (final String name : List.of("B", "A")) {
            final String quote = List.of("", "'", "\"").get(random.nextInt(3));
            text.append(name).append('=').append(quote);
            random.ints(random.nextInt(7), 0, EnvFileTest.PIECES.size())
                    .mapToObj(EnvFileTest.PIECES::get)
                    .forEach(text::append);
            text.append(quote).append('\n');
        }
        return text.toString();
    }

    private static String expected(final String text) {
        final Map<String, String> values = new HashMap<>(Map.of("A", "none", "B", "none", "C", "none"));
        final StringBuilder malformed = new StringBuilder();
        for (final Assignment assignment : EnvFileTest.parse(text)) {
            if (assignment.value() != null) {
                values.put(assignment.name(), assignment.value());
            } else if (assignment.defect() != null) {
                malformed.append(' ').append(assignment.line());
            }
        }
        return String.join("|", values.get("A"), values.get("B"), values.get("C"), malformed);
    }

    private String bash(final List<String> args) throws Exception {
        return bash(args, 0);
    }

    private String bash(final List<String> args, final int exitCode) throws Exception {
        final ProcessBuilder builder =
                new ProcessBuilder("bash").directory(folder.toFile()).redirectErrorStream(true);
        builder.command().addAll(args);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().putAll(Map.of("HOST", "here", "EXCHANGE_ENV_FILE", folder + "/settings"));
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
