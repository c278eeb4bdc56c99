package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.audit.reconciliation.NetworkReports;
import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the work on a network scales with the addresses in use, not with the number of accounts. */
@Slow
class ManyAccountsTest extends SolvencyHarness {
    private static final String BALANCE_CALLS = "eth_getBalance|eth_call";

    @Test
    void shouldQueryOnlyAddressesThatWereIssued() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            final long few = callsOfFullRun(node);
            execute("INSERT INTO accounts SELECT n, 1, 0, 0, 0, 1, now(), now() FROM generate_series(5001, 5600) n");
            restart("");
            catchUp();
            assertThat(text("SELECT count(*) FROM network_addresses WHERE account_id > 5000"))
                    .isEqualTo("600");
            assertThat(callsOfFullRun(node)).isEqualTo(few);

            address(5_600);
            assertThat(callsOfFullRun(node))
                    .isEqualTo(few + settings.assetsAndCoin().size());
        }
    }

    @Test
    void shouldNotReportAShortfallThatOnlyAStoredBalanceShows() throws Exception {
        anvil.pay(address(BOB), ETHER);
        mineUntil("SELECT count(swept_height) FROM network_deposits", "1");
        catchUp();
        check();
        anvil.call("anvil_setBalance", address(BOB), "0x" + FINNEY.toString(16));
        catchUp();
        execute("UPDATE reconciliation_addresses SET units = 0");
        execute("UPDATE network_flows SET at_addresses = at_addresses + 1, reserve = reserve + 1"
                + " WHERE asset = 'ETH' AND at_addresses > 0");

        assertThat(check().text()).contains("CLEAN");
        assertThat(text("SELECT units FROM reconciliation_addresses WHERE asset = 'ETH'"))
                .isEqualTo(FINNEY.toString());
    }

    /** Only reconciliation uses this node. */
    private long callsOfFullRun(final FaultyNode node) throws Exception {
        final long before = node.calls(BALANCE_CALLS);
        final Report report = NetworkReports.of(TestNetwork.settings(List.of(node.url()), usual()), dataSource, true);
        assertThat(report.text()).contains("CLEAN");
        return node.calls(BALANCE_CALLS) - before;
    }
}
