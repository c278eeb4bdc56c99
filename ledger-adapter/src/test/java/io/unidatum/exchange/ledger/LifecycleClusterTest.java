package io.unidatum.exchange.ledger;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.audit.reconciliation.Reconciliation;
import io.unidatum.exchange.decoin.CustodyMode;
import io.unidatum.exchange.decoin.Settlement;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.cluster.DepositLookup;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.AdjustBalanceEncoder;
import io.unidatum.exchange.sbe.order.DepositEncoder;
import io.unidatum.exchange.sbe.order.MoveFundsEncoder;
import io.unidatum.exchange.testing.Slow;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Follows a market's end, collected fees and a closed account through a real cluster into books and wallets. */
@Execution(ExecutionMode.SAME_THREAD)
@Slow
class LifecycleClusterTest {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final long ONE = 100_000_000L;
    private static final int BTC = 3;
    private static final long BTC_DEC = 9;
    private static final long MAKER = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final long LEAVER = MAKER + 1;
    private static final long OWNER = MAKER + 2;

    /** Rates of 0.1 % and 0.2 % on a trade of 1,000 DEC. */
    private static final long FEES = 3 * ONE;

    private final TestPostgres postgres = TestPostgres.shared();
    private String database;

    @Test
    void shouldKeepTheBooksAndTheWalletsExact() throws Exception {
        database = postgres.createDatabase();
        final DecoinDevnetContext devnet = new DecoinDevnetContext();
        devnet.port = 0;
        devnet.blockIntervalMs = 50;
        devnet.raisedStake = true;
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1);
                DecoinDevnet node = DecoinDevnet.launch(devnet);
                DecoinNodeClient chain = new DecoinNodeClient(URI.create(node.url()), Duration.ofSeconds(10))) {
            cluster.bootstrap(3);
            try (LedgerAdapter adapter = launch(cluster, URI.create(node.url()));
                    TestSession operator = cluster.connect(cluster.operatorKey());
                    TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                accept(operator, TestCommands.createInstrument(BTC_DEC, "BTC/DEC", BTC, DEC, ONE, ONE, 100 * ONE));
                accept(gateway, TestCommands.limitOrder(MAKER, BTC_DEC, Side.SELL, 1_000 * ONE, 2 * ONE));
                awaitWallets(
                        adapter,
                        chain,
                        accept(gateway, TestCommands.limitOrder(LEAVER, BTC_DEC, Side.BUY, 1_000 * ONE, ONE))
                                .lastSequence());

                final long last = windDown(operator);

                awaitWallets(adapter, chain, last);
                assertRows();
                await().atMost(DEADLINE).untilAsserted(() -> assertThat(query(
                                "SELECT report FROM reconciliation_runs WHERE NOT complete_history AND sequence >= "
                                        + last))
                        .anySatisfy(report -> assertThat(report)
                                .contains("CLEAN", "closed account " + LEAVER + " holds 999999 USD")));

                final long reopened = accept(operator, TestCommands.setAccount(LEAVER, AccountStatus.ACTIVE))
                        .lastSequence();
                await().atMost(DEADLINE).until(() -> adapter.committedSequence() >= reopened);
                assertThat(query("SELECT count(closed_at), (SELECT count(*) FROM closed_account_funds) FROM accounts"))
                        .containsExactly("0|0");
                assertThat(adapter.fault()).isNull();
            }
        }
    }

    /** Returns the sequence of the last event. */
    private static long windDown(final TestSession operator) {
        accept(operator, TestCommands.encode(0, command -> command.setInstrumentTerms()
                .instrumentId(BTC_DEC)
                .tickSize(10 * ONE)
                .minNotional(5 * ONE)));
        accept(operator, TestCommands.encode(0, command -> command.setListing()
                .instrumentId(BTC_DEC)
                .listing(ListingState.DELISTED)));
        accept(operator, TestCommands.encode(0, command -> command.setAsset()
                .assetId(USD)
                .displayName("US dollar")
                .scale(1)
                .decimals((short) 2)));
        accept(operator, move(ReservedAccounts.FEES, OWNER, FEES, "fees 2026"));
        accept(operator, TestCommands.encode(LEAVER, command -> {
            final AdjustBalanceEncoder adjustment = command.adjustBalanceWithReference();
            adjustment.assetId(USD).amount(-2 * ONE).reason("paid twice").reference("Rückbuchung");
            Hash256.put(adjustment.adjustmentId(), id("correction"));
        }));
        accept(operator, TestCommands.encode(LEAVER, command -> command.closeAccount()));
        accept(operator, move(LEAVER, ReservedAccounts.HOUSE, ONE / 2, "dust"));
        return accept(operator, TestCommands.encode(LEAVER, command -> {
                    final DepositEncoder deposit = command.depositWithReference();
                    deposit.assetId(USD).amount(ONE).reference("wire-2026-1").label("Bank");
                    Hash256.put(deposit.depositId(), id("wire"));
                }))
                .lastSequence();
    }

    private void assertRows() throws SQLException {
        assertThat(query("SELECT tick_size, lot_size, min_notional FROM instruments WHERE instrument_id = " + BTC_DEC))
                .containsExactly(10 * ONE + "|" + ONE + "|" + 5 * ONE);
        assertThat(query("SELECT listing_name(listing) FROM instruments WHERE instrument_id = " + BTC_DEC))
                .containsExactly("delisted");
        assertThat(query("SELECT cancel_reason FROM orders_decimal WHERE account_id = " + MAKER))
                .containsExactly("delisted");
        assertThat(query("SELECT display_name, decimals, scale FROM assets WHERE name = 'USD'"))
                .containsExactly("US dollar|2|1");
        assertThat(query("SELECT from_account, to_account, amount, reference FROM movements ORDER BY sequence"))
                .containsExactly(
                        "1|" + OWNER + "|" + FEES + "|fees 2026",
                        "-2|" + LEAVER + "|" + -2 * ONE + "|Rückbuchung",
                        LEAVER + "|2|" + ONE / 2 + "|dust");
        assertThat(query("SELECT master_account FROM transfers ORDER BY transfer_id"))
                .containsExactly(Long.toString(OWNER), Long.toString(LEAVER));
        assertThat(query("SELECT account_id, details ->> 'amount' FROM admin_audit"
                        + " WHERE details ->> 'kind' = 'MOVE' ORDER BY sequence"))
                .containsExactly(OWNER + "|" + FEES, LEAVER + "|" + -ONE / 2);
        assertThat(query("SELECT reference, label FROM deposits WHERE reference IS NOT NULL"))
                .containsExactly("wire-2026-1|Bank");
        assertThat(query("SELECT asset FROM closed_account_funds WHERE changed_since_closing ORDER BY asset"))
                .containsExactly("DEC", "USD");
        try (Connection connection = postgres.connections(database).getConnection()) {
            for (final String used : List.of("fees 2026", "correction", "wire")) {
                assertThat(DepositLookup.of(connection, id(used)).isBooked())
                        .as(used)
                        .isTrue();
            }
            assertThat(DepositLookup.of(connection, id("unused")).isBooked()).isFalse();
        }
    }

    /** Waits until each account's own wallet holds its DEC on the chain. */
    private void awaitWallets(final LedgerAdapter adapter, final DecoinNodeClient chain, final long sequence) {
        await().atMost(DEADLINE).until(() -> adapter.committedSequence() >= sequence);
        await().atMost(DEADLINE).untilAsserted(() -> {
            final List<String> onChain = new ArrayList<>();
            for (final String wallet :
                    query("SELECT kind_index, address FROM settlement_wallets WHERE kind = 'custody' ORDER BY 1")) {
                final String[] fields = wallet.split("\\|");
                onChain.add(fields[0] + "|" + chain.balance(fields[1]).join());
            }
            assertThat(onChain)
                    .isEqualTo(query("SELECT account_id, available + held FROM balances WHERE asset_id = " + DEC
                            + " ORDER BY 1"));
        });
    }

    private LedgerAdapter launch(final ExchangeTestCluster cluster, final URI node) {
        final SettlementContext settlement = new SettlementContext();
        settlement.nodeUrl = node;
        settlement.signer = new TransferSigner(MasterSeed.of(new byte[32]));
        settlement.developmentFunding = true;
        settlement.custodyMode = CustodyMode.SEGREGATED;
        settlement.clearingWallets = 1;
        settlement.blockCap = DecoinDevnetContext.RAISED_BLOCK_CAP;
        settlement.windowMs = 50;
        settlement.pollMs = 50;
        settlement.retryMs = 200;
        final LedgerContext context = LedgerContexts.of(postgres, database);
        context.members = cluster.members();
        context.adapterKey = cluster.adapterKey();
        context.companions.add(new Settlement(settlement));
        context.companions.add(new Reconciliation(Duration.ofMillis(300), node, List.of(), Set::of, true));
        return LedgerAdapter.launch(context);
    }

    private static TestCommands.Command move(
            final long from, final long to, final long amount, final String reference) {
        return TestCommands.encode(from, command -> {
            final MoveFundsEncoder move = command.moveFunds();
            move.toAccount(to).assetId(DEC).amount(amount).reason("test").reference(reference);
            Hash256.put(move.moveId(), id(reference));
        });
    }

    private static byte[] id(final String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private List<String> query(final String sql) throws SQLException {
        return postgres.query(database, sql);
    }
}
