package io.unidatum.exchange.benchmarks.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Creates distributions whose launcher is a shell script and whose jars are empty. */
final class ScriptedBuild {
    private ScriptedBuild() {}

    static Distribution create(final Path home, final String script) throws IOException {
        for (final String name : List.of("a.jar", "Z.jar", "classes.aot")) {
            Files.createFile(Files.createDirectories(home.resolve("lib")).resolve(name));
        }
        final Path launcher = Files.createDirectories(home.resolve("bin")).resolve("exchange");
        assertThat(Files.writeString(launcher, "#!/bin/sh\n" + script).toFile().setExecutable(true))
                .isTrue();
        return new Distribution(launcher);
    }
}
