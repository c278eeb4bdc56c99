package io.unidatum.exchange.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.laboratory.LaboratoryCommands;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;

class DevOnlyCommandTest {
    @Test
    void shouldStandInForEachCommandOfTheLaboratory() {
        assertThat(new LaboratoryCommands().commands().stream().map(command -> command.getAnnotation(Command.class)
                        .name()))
                .containsExactlyElementsOf(DevOnlyCommand.NAMES);
    }
}
