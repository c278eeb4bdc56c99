package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.custody.Custody;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.decoin.Settlement;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.decoin.funds.Funds;
import io.unidatum.exchange.decoin.funds.FundsContext;
import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.devnet.DevnetFaults.Fault;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestOutcome;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.testing.Slow;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Deposits and withdrawals through a cluster of three real nodes, a real PostgreSQL and a development node. */
@Execution(ExecutionMode.SAME_THREAD)
@Slow
class FundsClusterTest {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final long DEC = 100_000_000L;
    private static final long FEE = 1_000;
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final TransferSigner SIGNER = new TransferSigner(MasterSeed.of(new byte[32]));
    private static final String OUTSIDE = DecoinAddress.of(
            new TransferSigner(MasterSeed.of(new byte[16])).publicKey(new KeyPath(KeyPath.Branch.DEPOSIT, 1)));

    private final TestPostgres postgres = TestPostgres.shared();
    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void shouldCreditADepositOnceAndPayAWithdrawalOnceThoughNodesDie() throws Exception {
        final String database = postgres.createDatabase();
        final DecoinDevnetContext ctx = new DecoinDevnetContext();
        ctx.port = 0;
        ctx.blockIntervalMs = 50;
        ctx.raisedStake = true;
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(3);
                DecoinDevnet node = DecoinDevnet.launch(ctx);
                DecoinNodeClient chain = new DecoinNodeClient(URI.create(node.url()), Duration.ofSeconds(10))) {
            cluster.bootstrap(2);
            final long first;
            try (TestSession operator = cluster.connect(cluster.operatorKey())) {
                first = ExchangeTestCluster.accept(
                                operator, TestCommands.withdrawalRules(ExchangeTestCluster.DEC, FEE, DEC / 100))
                        .lastSequence();
            }
            final String address;
            final TestOutcome requested;
            try (LedgerAdapter adapter = launch(cluster, node, database)) {
                await().atMost(DEADLINE).until(() -> adapter.committedSequence() >= first && isAtRest(adapter));
                address = get(adapter, "/internal/deposit-address?account=" + ACCOUNT)
                        .path("address")
                        .asText();
                pay(chain, address);
                // The cluster loses a member, and the chain's node is unavailable for a while.
                cluster.abort(cluster.awaitLeader());
                cluster.awaitLeader();
                node.faults().reads(Fault.ANSWER_500);
                try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                    requested = ExchangeTestCluster.accept(
                            gateway,
                            TestCommands.requestWithdrawal(ACCOUNT, ExchangeTestCluster.DEC, 10 * DEC, OUTSIDE));
                }
                assertThat(withdrawal(adapter, requested).path("status").asText())
                        .isIn("pending", "sent");
            }
            try (LedgerAdapter adapter = launch(cluster, node, database)) {
                node.faults().reads(Fault.NONE);
                await().atMost(DEADLINE).until(() -> get(adapter, "/internal/deposits?account=" + ACCOUNT)
                        .path("deposits")
                        .path(0)
                        .path("status")
                        .asText()
                        .equals("credited"));
                await().atMost(DEADLINE).until(() -> withdrawal(adapter, requested)
                        .path("status")
                        .asText()
                        .equals("completed"));
                await().atMost(DEADLINE)
                        .until(() -> isAtRest(adapter) && chain.balance(address).join() == 0);
                assertThat(chain.balance(OUTSIDE).join()).isEqualTo(10 * DEC);
                assertThat(chain.transactions(OUTSIDE).join()).hasSize(1);
                final Map<?, ?> decoin = (Map<?, ?>) adapter.health().toMap().get("decoin");
                assertThat(decoin.get("custodyDifference")).isEqualTo(0L);
                assertThat(decoin.get("shortage")).isEqualTo(0L);
                assertThat(adapter.fault()).isNull();
            }
            assertThat(postgres.query(
                            database,
                            "SELECT account_id, available, held FROM balances WHERE asset_id = 1 ORDER BY account_id"))
                    .isEqualTo(List.of(
                            "2|" + FEE + "|0",
                            ACCOUNT + "|" + (10_000 * DEC - FEE) + "|0",
                            (ACCOUNT + 1) + "|" + 10_000 * DEC + "|0"));
            assertThat(postgres.query(database, "SELECT count(*) FROM deposits WHERE amount = " + 10 * DEC))
                    .isEqualTo(List.of("1"));
            assertThat(postgres.query(database, "SELECT * FROM ledger_imbalances"))
                    .isEmpty();
            assertThat(postgres.query(database, "SELECT * FROM balance_differences"))
                    .isEmpty();
            long held = 0;
            for (final String wallet : postgres.query(database, "SELECT address FROM settlement_wallets")) {
                held += chain.balance(wallet).join();
            }
            assertThat(held).as("what comes in as a deposit goes out again").isEqualTo(20_000 * DEC);
        }
    }

    private LedgerAdapter launch(final ExchangeTestCluster cluster, final DecoinDevnet node, final String database) {
        final FundsContext ctx = new FundsContext();
        ctx.signer = SIGNER;
        ctx.depositConfirmations = 1;
        ctx.pollMs = 50;
        ctx.retryMs = 500;
        final Funds funds = new Funds(ctx);
        final SettlementContext settlementContext = new SettlementContext();
        settlementContext.nodeUrl = URI.create(node.url());
        settlementContext.signer = SIGNER;
        settlementContext.developmentFunding = true;
        settlementContext.custodyWallets = 2;
        settlementContext.clearingWallets = 1;
        settlementContext.blockCap = DecoinDevnetContext.RAISED_BLOCK_CAP;
        settlementContext.windowMs = 50;
        settlementContext.pollMs = 50;
        settlementContext.auditMs = 500;
        settlementContext.retryMs = 200;
        settlementContext.funds = funds;
        final Settlement settlement = new Settlement(settlementContext);
        final LedgerContext ledgerContext = LedgerContexts.of(postgres, database);
        ledgerContext.members = cluster.members();
        ledgerContext.adapterKey = cluster.adapterKey();
        ledgerContext.companions.add(settlement);
        ledgerContext.companions.add(funds);
        final CustodyContext custodyContext = new CustodyContext();
        custodyContext.routes.add(funds);
        custodyContext.readWaitMs = 10_000;
        ledgerContext.companions.add(new Custody(custodyContext));
        return LedgerAdapter.launch(ledgerContext);
    }

    private static boolean isAtRest(final LedgerAdapter adapter) {
        final Map<?, ?> facts = (Map<?, ?>) adapter.health().toMap().get("decoin");
        return Long.valueOf(adapter.committedSequence()).equals(facts.get("journalSequence"))
                && Long.valueOf(0).equals(facts.get("custodyDifference"))
                && Integer.valueOf(0).equals(facts.get("pendingTransfers"))
                && "RUNNING".equals(facts.get("state"));
    }

    private static void pay(final DecoinNodeClient chain, final String address) {
        final Transfer transfer = new Transfer(
                Transfer.SYSTEM, address, 10 * DEC, new TreeMap<>(Map.of("fee", 0L)), 1_000_000_000L, 1_700_000_000L);
        chain.post(transfer.unsignedBody()).join();
    }

    private JsonNode withdrawal(final LedgerAdapter adapter, final TestOutcome requested) throws Exception {
        return get(
                        adapter,
                        "/internal/withdrawals/" + requested.orderId() + "?account=" + ACCOUNT + "&min_sequence="
                                + requested.lastSequence())
                .path("withdrawals")
                .path(0);
    }

    private JsonNode get(final LedgerAdapter adapter, final String path) throws Exception {
        final HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + adapter.statusPort() + path))
                        .timeout(Duration.ofSeconds(20))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        // An adapter that is still starting responds with 503, without the expected fields.
        assertThat(answer.statusCode()).as(answer.body()).isIn(200, 503);
        return new ObjectMapper().readTree(answer.body());
    }
}
