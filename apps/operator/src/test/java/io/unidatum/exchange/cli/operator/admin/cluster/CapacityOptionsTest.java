package io.unidatum.exchange.cli.operator.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.Resource;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

class CapacityOptionsTest {
    @Test
    void shouldNameAnExistingOptionForEveryResource() {
        final CommandSpec spec = CommandSpec.forAnnotatedObject(new CapacityOptions());

        assertThat(Resource.values())
                .extracting(CapacityOptions::optionOf)
                .isSubsetOf(spec.optionsMap().keySet());
    }
}
