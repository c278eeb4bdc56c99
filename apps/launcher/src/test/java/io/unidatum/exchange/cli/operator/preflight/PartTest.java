package io.unidatum.exchange.cli.operator.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartTest {
    @Test
    void shouldTakeNamesAsPeopleTypeThem() {
        assertThat(Part.of(List.of("node", " Market_Data ", "exchange@ledger", "exchange@gateway.service")))
                .containsExactly(Part.NODE, Part.GATEWAY, Part.MARKET_DATA, Part.LEDGER);
    }

    @Test
    void shouldListTheProcessesWhenANameIsNone() {
        assertThatThrownBy(() -> Part.of(List.of("nodes")))
                .isInstanceOf(UserError.class)
                .hasMessage("'nodes' is none of the processes node, gateway, market-data, ledger, accounts, vault, "
                        + "decoin-gate, desk, backups");
    }
}
