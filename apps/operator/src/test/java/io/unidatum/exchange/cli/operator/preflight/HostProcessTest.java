package io.unidatum.exchange.cli.operator.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostProcessTest {
    @Test
    void shouldAcceptCommonSpellingsOfProcessNames() {
        assertThat(HostProcess.of(List.of("node", " Market_Data ", "exchange@ledger", "exchange@gateway.service")))
                .containsExactly(HostProcess.NODE, HostProcess.GATEWAY, HostProcess.MARKET_DATA, HostProcess.LEDGER);
    }

    @Test
    void shouldListTheProcessesWhenANameIsUnknown() {
        assertThatThrownBy(() -> HostProcess.of(List.of("nodes")))
                .isInstanceOf(UserError.class)
                .hasMessage("'nodes' is none of the processes node, gateway, market-data, ledger, accounts, vault, "
                        + "decoin-gate, desk, backups");
    }
}
