package io.unidatum.exchange.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which JDK, class cache and locale the launcher script chooses. Its JVMs are stubs that print their command line
 * and their locale's encoding.
 */
class LauncherRuntimeTest {
    @TempDir
    private Path home;

    private Path runtime;
    private Path jar;

    @BeforeEach
    void install() throws IOException, InterruptedException {
        Files.copy(
                Repository.file("apps/launcher/src/main/distribution/bin/exchange"),
                Files.createDirectory(home.resolve("bin")).resolve("exchange"));
        runtime = jdk("copy", "25.0.3");
        Files.createSymbolicLink(home.resolve("runtime"), runtime);
        final Path lib = Files.createDirectory(home.resolve("lib"));
        jar = Files.writeString(lib.resolve("a.jar"), "one build");
        for (final String cache : List.of(".aot", "-lean.aot", "-zgc.aot")) {
            Files.createFile(lib.resolve("classes-25.0.3" + cache));
        }
        new ProcessBuilder("cksum", "a.jar")
                .directory(lib.toFile())
                .redirectOutput(lib.resolve("classes-25.0.3.jars").toFile())
                .start()
                .waitFor();
    }

    @Test
    void shouldStartTheRuntimeByAPathThatAnUpgradeDoesNotChange() throws IOException {
        assertThat(launch("node", Map.of())).startsWith(runtime + "/bin/java ");
    }

    @Test
    void shouldPreferJavaHomeAndGiveItNoOtherVersionsCache() throws IOException {
        final Path own = jdk("own", "17.0.15");

        assertThat(launch("node", Map.of("JAVA_HOME", own.toString())))
                .startsWith(own + "/bin/java ")
                .doesNotContain("classes-");
    }

    @ParameterizedTest
    @CsvSource({
        "node, JVM_PROFILE, small, .aot",
        "gateway, JVM_PROFILE, small, .aot",
        "ledger, JVM_PROFILE, small, .aot",
        "market-data, JVM_PROFILE, small, -lean.aot",
        "node, JVM_PROFILE, server, .aot",
        "gateway, JVM_PROFILE, server, -zgc.aot",
        "ledger, JVM_PROFILE, server, .aot",
        "vault, JVM_PROFILE, server, -lean.aot",
        "node, NODE_HEAP_MB, 2048, .aot",
        "gateway, GATEWAY_HEAP_MB, 2048, -zgc.aot",
        "ledger, EXCHANGE_JAVA_OPTS, -XX:-UseSerialGC -XX:+UseZGC, -zgc.aot"
    })
    void shouldChooseTheCacheThatSuitsTheCollectorAndCompilers(
            final String process, final String setting, final String value, final String cache) throws IOException {
        assertThat(launch(process, Map.of(setting, value))).contains("/lib/classes-25.0.3" + cache + " ");
    }

    @ParameterizedTest
    @CsvSource({
        "EXCHANGE_JAVA_OPTS, -XX:+UseZGC",
        "EXCHANGE_JAVA_OPTS, -XX:-UseZGC -XX:+UseParallelGC",
        "EXCHANGE_JAVA_OPTS, -XX:-UseG1GC",
        "JAVA_TOOL_OPTIONS, -XX:+UseZGC"
    })
    void shouldGiveAServerNodeNoSecondCollector(final String variable, final String options) throws IOException {
        assertThat(launch("node", Map.of("JVM_PROFILE", "server", variable, options)))
                .contains("ExchangeCommand node")
                .doesNotContain("+UseG1GC", "NewSize", "HugePages");
    }

    @Test
    void shouldLeaveReservedHugePagesToTheOperator() throws IOException {
        assertThat(launch("node", Map.of("JVM_PROFILE", "server", "EXCHANGE_JAVA_OPTS", "-XX:+UseLargePages")))
                .contains("+UseG1GC")
                .doesNotContain("TransparentHugePages");
    }

    @Test
    void shouldIgnoreTheCacheOfAJarWithOtherContentButTheSameSizeAndTime() throws IOException {
        final FileTime time = Files.getLastModifiedTime(jar);
        Files.setLastModifiedTime(Files.writeString(jar, "new build"), time);

        assertThat(launch("node", Map.of())).contains("ExchangeCommand node").doesNotContain("classes-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xshare:off", "-Dx=y -XX:SharedArchiveFile=own.jsa", "-Xmn2m"})
    void shouldLeaveOutTheCacheWhereTheJvmWouldNotStartWithIt(final String options) throws IOException {
        assertThat(launch("node", Map.of("EXCHANGE_JAVA_OPTS", options)))
                .contains(options)
                .doesNotContain("classes-");
    }

    @ParameterizedTest
    @CsvSource({"LANG, ''", "LC_ALL, C", "LANG, xx_XX.UTF-8", "LANG, C.UTF-8"})
    void shouldLetJavaReadAccentsWithoutAUsableLocale(final String variable, final String locale) throws IOException {
        assertThat(launch("node", Map.of(variable, locale)).lines().skip(1)).containsExactly("UTF-8");
    }

    @Test
    void shouldReplaceALocaleOfWhichOnePartIsNotInstalled() throws IOException {
        final String output = launch("node", Map.of("LANG", "C.UTF-8", "LC_TIME", "xx_XX.UTF-8"));

        assertThat(output.lines().skip(1)).containsExactly("UTF-8");
    }

    private Path jdk(final String name, final String version) throws IOException {
        final Path bin = Files.createDirectories(home.resolve(name).resolve("bin"));
        Files.writeString(bin.resolveSibling("release"), "JAVA_VERSION=\"" + version + "\"\n");
        Files.setPosixFilePermissions(
                Files.writeString(bin.resolve("java"), "#!/bin/sh\necho \"$0 $*\"\nlocale charmap\n"),
                PosixFilePermissions.fromString("rwx------"));
        return bin.getParent().toRealPath();
    }

    private String launch(final String process, final Map<String, String> settings) throws IOException {
        final ProcessBuilder builder =
                new ProcessBuilder("sh", home.resolve("bin/exchange").toString(), process).redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().putAll(settings);
        return new String(builder.start().getInputStream().readAllBytes(), UTF_8);
    }
}
