package io.unidatum.exchange.cli.operator.admin.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.operator.admin.AdminCommand;
import io.unidatum.exchange.cli.operator.admin.markets.AssetFormat;
import io.unidatum.exchange.cli.operator.admin.markets.MarketRules;
import io.unidatum.exchange.cli.operator.admin.markets.Opening;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.RetentionView;
import io.unidatum.exchange.client.view.SpendingView;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.testing.Slow;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;

/** Checks that every action changes only the settings that it names, even if another operator changes the rest. */
@Slow
@Timeout(180)
class OmittedOptionsTest {
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final int LTC = 5;
    private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.MINUTES);

    /** Their commands hold only what the operator has typed, so they cannot repeat a value that they have read. */
    private static final List<String> WITHOUT_OMITTED_SETTINGS = List.of("""
            init create-account sub-account close-account statement deposit adjust import deposit-instructions
            withdrawals end-withdrawal checks held people create-asset create-instrument delist relist fee-tier
            volume-tier market-fees collect-fees revenue report status halt resume announce retract cancel-order
            mass-cancel kill-switch principal snapshot state-hash encoding-version capacity
            consumers consumer space show""".split("\\s"));

    @TempDir
    static Path folder;

    private static ExchangeTestCluster cluster;
    private static OperatorClient client;
    private static StateSource state;

    /**
     * An action that changes several settings.
     *
     * @param first an option for each setting.
     * @param second the same options in the same order, with other values.
     */
    private record Action(String command, String first, String second, Supplier<Object> settings) {
        @Override
        public String toString() {
            return command;
        }
    }

    @BeforeAll
    static void launch() {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(2, EncodingVersions.LAST);
        client = OperatorClient.connect(
                cluster.operatorKey(), cluster.members(), "127.0.0.1", TimeUnit.MINUTES.toNanos(1));
        state = new StateSource(
                cluster.members(), "127.0.0.1", () -> Optional.of(cluster.operatorKey()), () -> client.status()
                        .lastSequence());
        admin("fee-tier 1 0 0");
        admin("create-asset " + LTC + " LTC");
        admin("create-instrument " + LTC + " LTC/USD --tick 0.01 --lot 0.01 --max-quantity 100 --announced");
    }

    @AfterAll
    static void close() {
        CloseHelper.closeAll(client, cluster);
    }

    static Stream<Action> actions() {
        return Stream.of(
                new Action(
                        "set-account " + ACCOUNT,
                        "--status=active --fee-tier=0 --max-open-orders=5 --max-orders-per-second=6",
                        "--status=blocked --fee-tier=1 --max-open-orders=7 --max-orders-per-second=8",
                        OmittedOptionsTest::accountTerms),
                new Action(
                        "account-limits " + ACCOUNT + " --instrument=LTC/USD",
                        "--max-order-quantity=1 --max-order-notional=2 --max-position=3",
                        "--max-order-quantity=4 --max-order-notional=0 --max-position=6",
                        () -> state.account(ACCOUNT, Detail.POSITIONS).limits(LTC)),
                new Action(
                        "withdrawal-rules LTC",
                        "--enable --fee=1 --minimum=2 --daily-limit=3",
                        "--disable --fee=4 --minimum=5 --daily-limit=0",
                        () -> state.reference().withdrawalRules(LTC)),
                new Action(
                        "set-asset LTC",
                        "--display-name=Litecoin --decimals=2 --scale=1000",
                        "--display-name=LTC --decimals=4 --scale=1",
                        () -> AssetFormat.of(state.reference().asset(LTC))),
                new Action(
                        "instrument-rules LTC/USD",
                        "--max-quantity=10 --protection-band=1% --collar=2% --halt=1m --auction=2m",
                        "--max-quantity=20 --protection-band=3% --collar=0 --halt=3m --auction=0",
                        () -> List.of(MarketRules.of(market()), market().maxOrderQuantity())),
                new Action(
                        "instrument-terms LTC/USD",
                        "--tick=0.01 --lot=0.01 --min-notional=1",
                        "--tick=0.05 --lot=0.1 --min-notional=2",
                        () -> List.of(market().tickSize(), market().lotSize(), market().minNotional())),
                new Action(
                        "reschedule LTC/USD",
                        "--opens=" + NOW.plus(Duration.ofDays(1)) + " --opening-auction=1m",
                        "--opens=" + NOW.plus(Duration.ofDays(2)) + " --opening-auction=2m",
                        () -> Opening.of(market())),
                new Action("retention", "--margin=3d --scarce-members=1", "--margin=4d --scarce-members=2", () -> {
                    final RetentionView view = state.reference(RetentionView::new);
                    return List.of(view.marginNs(), view.scarceMembers());
                }),
                new Action(
                        "api-key " + ACCOUNT + " --id=1 --create --no-withdraw",
                        "--trade --spend=USD=1/day --spend=BTC=2/day",
                        "--read-only --spend=USD=3/week --spend=BTC=4/total",
                        () -> List.of(keys().apiKey(1), spending(1))));
    }

    @Test
    void shouldKnowEveryAction() {
        final List<String> known = new ArrayList<>(WITHOUT_OMITTED_SETTINGS);
        actions().forEach(action -> known.add(action.command().split(" ")[0]));

        assertThat(AdminCommand.class.getAnnotation(Command.class).subcommands())
                .extracting(action -> action.getAnnotation(Command.class).name())
                .as("an action that changes several settings needs a case in actions()")
                .containsExactlyInAnyOrderElementsOf(known);
    }

    @ParameterizedTest
    @MethodSource("actions")
    void shouldKeepWhatAnotherOperatorHasJustChanged(final Action action) {
        admin(action.command() + " " + action.second());
        final Object expected = action.settings().get();

        for (final String option : action.second().split(" ")) {
            admin(action.command() + " " + action.first());
            assertThat(action.settings().get()).isNotEqualTo(expected);

            race(
                    action.command() + " " + option,
                    action.command() + " " + action.second().replace(option, ""));

            assertThat(action.settings().get()).as(option).isEqualTo(expected);
        }
    }

    @Test
    void shouldKeepTheAccountsLimitsInAMarketThatGetsItsOwn() {
        final long account = ACCOUNT + 1;
        admin("account-limits " + account + " --max-order-notional=1");
        admin("account-limits " + account + " --instrument=LTC/USD --max-position=2");

        assertThat(state.account(account, Detail.POSITIONS).limits(LTC).maxOrderNotional())
                .isEqualTo(100_000_000L);
    }

    @Test
    void shouldNotGiveBackWhatAKeyHasJustLost() {
        final String key = "api-key " + ACCOUNT + " --id=2 ";
        admin(key + "--create --withdraw --spend=USD=5/total");

        race(key + "--generation=2 --withdraw --spend=USD=9", key + "--read-only");
        assertThat(keys().apiKey(2)).isEqualTo(new ApiKeyView(2, ACCOUNT, 2, true, false, false, true));
        assertThat(spending(2)).containsExactly(List.of(900_000_000L, SpendingPeriod.TOTAL));

        assertThatThrownBy(() -> race(key + "--trade", key + "--generation=3")).hasMessageContaining("API_KEY_REVOKED");
        assertThatThrownBy(() -> race(key + "--generation=4", key + "--disable"))
                .hasMessageContaining("API_KEY_REVOKED");
        assertThat(keys().apiKey(2)).isEqualTo(new ApiKeyView(2, ACCOUNT, 3, true, false, false, false));
    }

    private static Object accountTerms() {
        final AccountView account = state.account(ACCOUNT);
        return List.of(account.status(), account.feeTier(), account.maxOpenOrders(), account.maxOrdersPerSecond());
    }

    private static InstrumentView market() {
        return state.reference().instrument(LTC);
    }

    private static ExchangeView keys() {
        return state.read(StateQuery.account(ACCOUNT, Detail.API_KEYS)).view();
    }

    private static List<List<Object>> spending(final long key) {
        final List<SpendingView> limits = keys().spendingLimits(key);
        return limits.stream()
                .map(limit -> List.<Object>of(limit.amount(), limit.period()))
                .toList();
    }

    /** Runs the rival's action after the other has read the state, and before it sends its command. */
    private static void race(final String command, final String rival) {
        final AtomicBoolean hasRivalRun = new AtomicBoolean();
        admin(command, new OperatorClient(null, null) {
            @Override
            public OperatorClient live() {
                return client;
            }

            @Override
            public CompletableFuture<CommandResult> send(final AdminRequest request) {
                if (!hasRivalRun.getAndSet(true)) {
                    admin(rival);
                }
                return client.send(request);
            }
        });
    }

    private static void admin(final String command) {
        admin(command, client);
    }

    private static void admin(final String command, final OperatorClient session) {
        final String[] words = ("admin " + command).split(" +");
        final CommandLine commandLine = OperatorCommandLine.of(
                Map.of("DATA_DIR", folder.toString(), "API_MASTER_SECRET", "of this test's API keys"), words);
        commandLine.setOut(new PrintWriter(Writer.nullWriter()));
        final ParseResult action = commandLine.parseArgs(words).subcommand().subcommand();
        ((AdminAction) action.commandSpec().userObject()).withState(state).run(session);
    }
}
