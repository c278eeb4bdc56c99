package io.unidatum.exchange.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MakefileTest {
    @Test
    void shouldBeginItsHelpWithTheTenTargetsThatAUserNeeds() throws IOException {
        final String makefile = Repository.file("Makefile.exchange").toString();
        final Process make = new ProcessBuilder("make", "--silent", "-f", makefile, "help").start();

        final String[] paragraphs = new String(make.getInputStream().readAllBytes(), UTF_8).split("\n\n");

        assertThat(paragraphs[1].lines().map(line -> line.strip().split(" ")[0]))
                .containsExactly("run", "up", "status", "monitor", "desk", "logs", "down", "clean", "build", "test");
    }

    /** The checkout's scripts are stand-ins that print their arguments and their locale's encoding. */
    @ParameterizedTest
    @ValueSource(strings = {"", "xx_XX.UTF-8"})
    void shouldRunUnderAPathWithSpacesAndWithoutAUsableLocale(final String locale, @TempDir final Path folder)
            throws IOException {
        final Path root = Files.createDirectory(folder.resolve("Ann's exchange"));
        final Path makefile = Files.copy(Repository.file("Makefile.exchange"), root.resolve("Makefile.exchange"));
        for (final String name : List.of("tools/cli/scripts/build", "tools/cli/target/exchange/bin/exchange")) {
            final Path script = root.resolve(name);
            Files.createDirectories(script.getParent());
            Files.writeString(script, "#!/bin/sh\necho \"$* $(locale charmap)\"\n");
            assertThat(script.toFile().setExecutable(true)).isTrue();
        }
        final ProcessBuilder make =
                new ProcessBuilder("make", "-f", makefile.toString(), "run").redirectErrorStream(true);
        make.environment().keySet().retainAll(Set.of("PATH", "JAVA_HOME"));
        make.environment().put("LANG", locale);

        final String output = new String(make.start().getInputStream().readAllBytes(), UTF_8);

        assertThat(output.lines()).containsExactly("runnable UTF-8", "run UTF-8");
    }
}
