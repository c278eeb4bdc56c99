package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.devnet.DecoinDevnetContext;
import org.junit.jupiter.api.Test;

/** Tests the diagnostics for a node that is not configured as the exchange requires. */
class DecoinNodeSurveyTest {
    @Test
    void shouldReportOtherValidatorsAndAnUnraisedStake() throws Exception {
        final DecoinDevnetContext ctx = SettlementHarness.fastNode();
        ctx.raisedStake = false;
        try (SettlementHarness harness = new SettlementHarness(ctx)) {
            harness.node().faults().peers(3);
            harness.startAgent(SettlementHarness.fastContext());
            harness.runUntilMessage("the node is not alone (4 validators, 3 peers)");
            assertThat(harness.health()).containsEntry("status", "DEGRADED");
            harness.crash();
            harness.node().faults().clear();
            harness.startAgent(SettlementHarness.fastContext());
            harness.runUntilMessage("a block of the node carries only 0.009 DEC");
        }
    }
}
