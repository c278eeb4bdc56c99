package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.Responder;
import io.unidatum.exchange.audit.reconciliation.GuardedRuns;
import io.unidatum.exchange.audit.reconciliation.Reconciliation;
import io.unidatum.exchange.custody.session.FundsQueries;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ShortfallTest extends SolvencyHarness {
    private static final String SWEPT = "SELECT count(*) FROM network_deposits WHERE swept_height > 0";

    @Test
    void shouldPauseOneAssetUntilTwoOperatorsResumeIt() throws Exception {
        token.confiscate(wallets.get(0));
        catchUp();
        withdraw(USD, 5 * ONE, OUTSIDE);
        check();
        assertThat(runs.paused()).isEmpty();
        check();
        assertThat(runs.paused()).containsExactly("USD");

        restart();
        runs = new GuardedRuns(dataSource, false);
        runs.release("ann");
        runs.release("ann");
        withdraw(ETH, ONE, OUTSIDE);
        mineUntil(STATES, "1 2");
        assertThat(text(SENT)).isEqualTo("1");
        assertThat(shownToAlice()).containsEntry("status", "pending").containsEntry("reason", WithdrawalPauses.REASON);
        assertThat(shownToOperators()).containsEntry("status", "DEGRADED").containsEntry("pausedAssets", 1);
        assertThat(shownToOperators().get("message")).asString().contains("a shortfall of 20000 USD");

        runs.release("ben");
        mineUntil(STATES, "2 2");
        assertThat(shownToOperators()).containsEntry("pausedAssets", 0);
    }

    @Test
    @Slow
    void shouldPauseAgainOnlyForALargerOrANewShortfall() throws Exception {
        book(USD, 10);
        assertPausedAfterTwoRuns("USD");
        resume();
        assertPausedAfterTwoRuns();

        book(USD, 1);
        assertPausedAfterTwoRuns("USD");
        book(USD, -11);
        assertPausedAfterTwoRuns("USD");
        resume();

        book(USD, 1);
        assertPausedAfterTwoRuns("USD");
    }

    @Test
    @Slow
    void shouldAskTheChainAboutDepositAddressesInAQuickRun() throws Exception {
        restart("\"withdrawals\": false,");
        anvil.pay(address(BOB), ether(10));
        mineUntil(() -> balance(BOB, ETH), 10 * ONE);
        catchUp();
        assertThat(check().text()).contains("CLEAN");

        anvil.call("anvil_setBalance", address(BOB), "0x" + ETHER.toString(16));
        catchUp();
        assertThat(check().text()).contains("DIFFERENCE", "missing 9\n");
        assertPausedAfterTwoRuns("ETH");
    }

    @Test
    @Slow
    void shouldCountFrozenFundsAsMissingButNotAPausedToken() throws Exception {
        restart("\"withdrawals\": false,");
        token.mint(address(BOB), dollars(50_000));
        mineUntil(() -> balance(BOB, USD), 50_000 * ONE);
        token.pause(true);
        catchUp();
        assertThat(check().text()).contains("CLEAN", "the token refuses all transfers");
        assertPausedAfterTwoRuns();

        token.pause(false);
        token.freeze(address(BOB), true);
        catchUp();
        assertThat(check().text()).contains("difference -50000: the funds at " + address(BOB) + " are frozen");
        assertPausedAfterTwoRuns("USD");
    }

    @Test
    @Slow
    void shouldPauseForAFreezeOnlyIfBothRunsNameTheSameAddress() throws Exception {
        final AtomicReference<String> named = new AtomicReference<>(wallets.get(0));
        try (FaultyNode node = failingTransfersFrom(named::get, "execution reverted")) {
            settings = TestNetwork.settings(List.of(node.url()), usual());
            assertThat(check().text()).contains("the funds at " + wallets.get(0) + " are frozen");
            named.set(wallets.get(1));
            check();
            assertThat(runs.paused()).isEmpty();
            check();
            assertThat(runs.paused()).containsExactly("USD");
        }
    }

    @Test
    @Slow
    void shouldNotTreatAnUnverifiableAddressAsFrozenOrLetItHideALoss() throws Exception {
        try (FaultyNode node = failingTransfersFrom(() -> wallets.get(0), "this sender is not served")) {
            settings = TestNetwork.settings(List.of(node.url()), usual());
            assertThat(check().text()).contains("this sender is not served").doesNotContain("CLEAN", "are frozen");
            assertPausedAfterTwoRuns();

            token.confiscate(wallets.get(1));
            catchUp();
            assertPausedAfterTwoRuns("USD");
        }
    }

    @Test
    @Slow
    void shouldNotPauseForDepositsThatWereNotCredited() throws Exception {
        restart("\"deposits\": false,");
        token.freeze(address(BOB), true);
        token.mint(address(BOB), dollars(500));
        token.chargeFee(10);
        token.transfer(address(ALICE), dollars(100));
        catchUp();

        assertThat(check().text())
                .contains(
                        "CLEAN",
                        "500 of the uncredited deposits are frozen",
                        "10 of the uncredited deposits never arrived");
        assertPausedAfterTwoRuns();

        book(USD, 1);
        assertPausedAfterTwoRuns("USD");
    }

    @Test
    @Slow
    void shouldNotSuggestCreditingADepositThatIsSweptDuringTheRun() throws Exception {
        restart("\"withdrawals\": false,");
        anvil.pay(address(BOB), ETHER);
        mineUntil(() -> balance(BOB, ETH), ONE);
        anvil.call("anvil_setBalance", address(ALICE), "0x" + ETHER.toString(16));
        catchUp();
        execute("UPDATE network_deposits SET swept_height = (SELECT next_height FROM network_scans)");

        assertThat(reconcile(true).text())
                .contains("account 1001 has 1 ETH more")
                .doesNotContain("account 1002");
    }

    @Test
    @Slow
    void shouldExemptFundsHeldElsewhereOrByACustodianAndDemoBalances() throws Exception {
        book(USD, 1_000_000);
        final String file = TestNetwork.text(List.of(anvil.url()), usual());
        settings = NetworkFile.parse(file.replace("\"decimals\"", "\"elsewhere\": true, \"decimals\""))
                .get(0);
        assertPausedAfterTwoRuns();
        settings = TestNetwork.settings(List.of(anvil.url()), "");
        assertPausedAfterTwoRuns();

        settings = NetworkFile.parse(file).get(0);
        runs = new GuardedRuns(dataSource, true);
        assertPausedAfterTwoRuns();
        token.confiscate(wallets.get(0));
        catchUp();
        assertPausedAfterTwoRuns("USD");
    }

    @Test
    @Slow
    void shouldAddUpAllNetworksOfAnAsset() throws Exception {
        final NetworkSettings twin = NetworkFile.parse(
                        TestNetwork.text(List.of(anvil.url()), usual()).replace("\"ethereum\"", "\"twin\""))
                .get(0);
        execute("INSERT INTO network_scans SELECT 'twin', first_hash, next_height FROM network_scans");
        book(USD, 40_000);
        book(ETH, 41);

        for (int i = 0; i < 2; i++) {
            runs.run(List.of(settings, twin), Set.of("ethereum", "twin"));
        }
        assertThat(runs.paused()).containsExactly("ETH");
    }

    @Test
    @Slow
    void shouldNotPauseWhileARestoredDatabaseCatchesUp() throws Exception {
        backUp();
        token.mint(address(BOB), dollars(5_000));
        mineUntil(SWEPT, "1");
        restore();

        for (int i = 0; i < 2; i++) {
            assertThat(runs.run(List.of(settings), Set.of("ethereum")).text()).contains("difference -5000");
        }
        assertThat(runs.paused()).isEmpty();
    }

    @Slow
    @Test
    void shouldPauseOnTheAdaptersOwnSchedule() throws Exception {
        token.confiscate(wallets.get(0));
        catchUp();

        try (Reconciliation scheduled =
                new Reconciliation(Duration.ofMillis(20), null, List.of(settings), () -> Set.of("ethereum"), false)) {
            scheduled.cluster(exchange);
            scheduled.start(dataSource);
            await().until(runs::paused, Set.of("USD")::equals);
        }
    }

    private FaultyNode failingTransfersFrom(final Supplier<String> sender, final String message) throws IOException {
        return new FaultyNode((method, parameters) ->
                "eth_call".equals(method) && sender.get().equals(((Map<?, ?>) parameters[0]).get("from"))
                        ? Responder.error(Responder.SERVER_ERROR, message)
                        : anvil.response(method, parameters));
    }

    private void resume() throws SQLException {
        runs.release("ann");
        runs.release("ben");
    }

    private Map<String, Object> shownToAlice() throws SQLException {
        final FundsQueries.WithdrawalFilter filter =
                new FundsQueries.WithdrawalFilter(ALICE, 0, Long.MAX_VALUE, "USD", null, 1);
        return new Database(dataSource)
                .transact(connection -> FundsQueries.withdrawals(connection, filter, watch.routes()))
                .get(0);
    }

    private Map<String, Object> shownToOperators() {
        final PauseWatch pauses = new PauseWatch(new Database(dataSource), 0);
        pauses.doWork();
        return pauses.health().toMap();
    }
}
