package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.standby.CopyCheck;
import io.unidatum.exchange.node.standby.FinalPositions;
import io.unidatum.exchange.node.standby.FirstSite;
import io.unidatum.exchange.node.standby.Promotion;
import io.unidatum.exchange.node.standby.SiteSurvey;
import io.unidatum.exchange.node.standby.Standby;
import io.unidatum.exchange.node.standby.StandbyOptions;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a takeover from a site of one node that can prove where its events end. */
@Slow
@Timeout(120)
class PlannedMoveTest {
    private static final long ONE = 100_000_000L;
    private static final String SECRET = "the promotion secret";

    @Test
    void shouldKeepTheOpenOrders() throws Exception {
        try (ExchangeTestCluster first = ExchangeTestCluster.launch(1);
                ExchangeTestCluster second = new ExchangeTestCluster(1, ctx -> {})) {
            first.bootstrap(1);
            final long orderId;
            try (TestSession gateway = first.connect(first.gatewayKey())) {
                orderId = accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, ONE))
                        .orderId();
            }
            first.awaitSameJournals();

            assertThat(move(first, second)).containsExactly("The first site has lost no event, so open orders stay.");

            try (TestSession gateway = second.connect(first.gatewayKey())) {
                assertThat(gateway.send(TestCommands.cancelOrder(FIRST_ACCOUNT, orderId))
                                .reason())
                        .isEqualTo(RejectReason.NONE);
            }
        }
    }

    /** Returns the promotion's messages. */
    private static List<String> move(final ExchangeTestCluster first, final ExchangeTestCluster second)
            throws Exception {
        final StandbyOptions options = new StandbyOptions();
        options.firstSite = first.members();
        options.secret = SECRET;
        final List<String> messages = new ArrayList<>();
        final Standby standby = Standby.launch(second.context(0), options);
        try (standby) {
            standby.released().thenRunAsync(() -> {
                standby.close();
                second.start(0);
            });
            final SiteSurvey site = awaitCopy(first, second, standby);
            final FirstSite running = new FirstSite(site, first.members(), null);
            new CopyCheck(site).requireCaughtUp(running);
            first.abort(0);
            assertThat(standby.health().hasAllEvents()).isFalse();
            FinalPositions.report(
                    first.context(0), List.of(second.members().get(0).status()));

            final Promotion promotion = new Promotion(site, SECRET, 0, messages::add);
            promotion.awaitProofOfNoLoss(running);
            promotion.startNodes();
            await("the second site's node", () -> second.node(0) != null);
        }
        return messages;
    }

    private static SiteSurvey awaitCopy(
            final ExchangeTestCluster first, final ExchangeTestCluster second, final Standby standby) throws Exception {
        final long committed = first.node(0).facts().commitPosition();
        await("the log at the standby", () -> standby.health().commitPosition() >= committed);
        return new SiteSurvey(second.members(), line -> {});
    }
}
