package io.unidatum.exchange.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DistributionTest {
    @TempDir
    Path folder;

    @Test
    void shouldPrepareOnThisJdk() throws IOException, InterruptedException {
        build("echo \"$1 $JAVA_HOME\" > \"$0.call\"").prepare();

        assertThat(folder.resolve("exchange.call")).hasContent("prepare " + System.getProperty("java.home"));
    }

    @Test
    void shouldRefuseABuildWhoseTrainingFailed() throws IOException {
        final Distribution build = build("echo 'exchange: classes are not prepared' >&2");

        assertThatThrownBy(build::prepare).hasMessageEndingWith("classes are not prepared");
    }

    private Distribution build(final String script) throws IOException {
        final Path launcher = Files.writeString(folder.resolve("exchange"), "#!/bin/sh\n" + script + "\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        return new Distribution(launcher);
    }
}
