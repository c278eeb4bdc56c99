package io.unidatum.exchange.cli.operator.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParseResult;

class JournalCommandTest {
    @Test
    void shouldUseThePortsOfTheExchangeThatRunsOnThisMachine() {
        final SettingSource settings =
                SettingSource.load(Map.of(), new String[0]).withRunning(Map.of("CLUSTER_BASE_PORT", "12340"));

        final ParseResult follow = OperatorCommandLine.of(settings, "journal")
                .parseArgs("journal", "follow")
                .subcommand()
                .subcommand();

        assertThat(follow.commandSpec().findOption("--cluster-base-port").<Integer>getValue())
                .isEqualTo(12_340);
    }
}
