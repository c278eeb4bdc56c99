package io.unidatum.exchange.cli.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessArgumentsTest {
    @TempDir
    private Path folder;

    @Test
    void shouldExplainThatANodeIsNotInTheCluster() {
        assertThat(errorOf("health", "node-7")).contains("there is no node-7: the cluster's last member is node-2");
    }

    private String errorOf(final String... arguments) {
        final StringWriter err = new StringWriter();
        final int exitCode = OperatorCommandLine.of(Map.of("DATA_DIR", folder.toString()), arguments)
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
        assertThat(exitCode).isEqualTo(1);
        return err.toString();
    }
}
