package io.unidatum.exchange.gateway;

import static io.unidatum.exchange.node.ExchangeTestCluster.USD;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.node.TestCommands;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives a test class its own accounts and markets on the cluster and the gateway that all classes share. Register it
 * as a static field with {@code RegisterExtension}, under a number that no other class uses.
 *
 * <p>All names follow from that number, so tests can spell them out, and they are the same in every class order.
 * Sandbox 21 has the accounts 21001 to 21013, and the markets DEC21/USD, BTC21/USD, ETH21/USD and DEC21/BTC21 with the
 * instrument ids 211 to 214. Ticks, lots and balances equal those of a new {@link Exchange}.
 *
 * <p>Whatever a class starts through its sandbox is closed when the class ends. Not thread safe.
 */
public final class Sandbox implements BeforeAllCallback, AfterAllCallback {
    /** The number of the sandbox whose accounts start at 1001 and whose markets have plain names, such as DEC/USD. */
    public static final int STANDARD = 1;

    private static final long ONE = 100_000_000L;
    private static final long CENT = ONE / 100;
    private static final long MAX_QUANTITY = 1_000_000 * ONE;
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Map<Integer, Class<?>> OWNERS = new TreeMap<>();

    private static EdgeGateway sharedGateway;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final int number;
    private Class<?> owner;
    private Books books;

    public Sandbox(final int number) {
        this.number = number;
    }

    /** The symbols of all markets that the shared exchange has by now, in order of instrument id. */
    public static List<String> allSymbols() {
        return Stream.concat(Stream.of(STANDARD), OWNERS.keySet().stream())
                .distinct()
                .flatMap(each -> symbolsOf(each).stream())
                .toList();
    }

    @Override
    public void beforeAll(final ExtensionContext context) {
        if (owner != null) {
            // Nested classes use the sandbox of the class around them.
            return;
        }
        assertThat(OWNERS.putIfAbsent(number, context.getRequiredTestClass()))
                .as("another class with sandbox %d: choose an unused number", number)
                .isNull();
        owner = context.getRequiredTestClass();
        if (number != STANDARD) {
            createMarketsAndAccounts(exchange());
        }
        rest().awaitReady();
    }

    @Override
    public void afterAll(final ExtensionContext context) {
        if (context.getRequiredTestClass() != owner) {
            return;
        }
        CloseHelper.closeAll(started);
        started.clear();
        books = null;
        // Cancel the remaining orders, or the publisher would keep including them in its snapshots.
        for (int i = 0; i < Exchange.ACCOUNTS; i++) {
            rest().as(firstAccount() + i).delete("/api/v1/orders?all=true");
        }
    }

    /** The shared exchange, for operator commands that concern this sandbox's accounts and markets. */
    public Exchange exchange() {
        return Exchange.shared();
    }

    public long firstAccount() {
        return number * 1_000L + 1;
    }

    /** The shared gateway: in development mode, with the binary port and without PostgreSQL. Never close it. */
    public EdgeGateway sharedGateway() {
        if (sharedGateway == null) {
            sharedGateway = exchange().gateway(ctx -> {
                ctx.binary.port = 0;
                ctx.testAccountCount = 1_000_000;
                // Set the limit so high that one test class cannot exhaust it for the next.
                ctx.maxOrdersPerSecond = 1_000_000;
                ctx.limits.readWait = PATIENCE;
                ctx.limits.orderTimeout = PATIENCE;
                ctx.limits.leaderTimeout = PATIENCE;
            });
        }
        return sharedGateway;
    }

    /** Starts a gateway with other settings and waits until it is ready. Its test accounts are this sandbox's. */
    public EdgeGateway gateway(final Consumer<GatewayContext> settings) {
        final EdgeGateway gateway = exchange().gateway(ctx -> {
            ctx.firstTestAccount = firstAccount();
            settings.accept(ctx);
        });
        started.push(gateway);
        return gateway;
    }

    /** A client of the shared gateway, for the first account and the first market. */
    public RestClient rest() {
        return rest(sharedGateway()).as(firstAccount());
    }

    /** A client of a gateway that this sandbox has started, for the first market. */
    public RestClient rest(final EdgeGateway gateway) {
        return new RestClient(gateway.restPort(), symbolsOf(number).get(0));
    }

    /** This class's database and ledger. The first call starts them and waits until they have caught up. */
    public Books books() {
        if (books == null) {
            books = new Books(exchange());
            started.push(books);
            books.awaitWritten(journalEnd());
        }
        return books;
    }

    /** Waits until every gateway has seen all that the cluster has done so far. */
    public void awaitSeen() {
        exchange().awaitSeen(journalEnd());
    }

    private long journalEnd() {
        return sharedGateway().readModel().journalEnd().join();
    }

    private void createMarketsAndAccounts(final Exchange exchange) {
        final int id = number * 10;
        final int dec = id + 1;
        final int btc = id + 3;
        final int eth = id + 4;
        final List<String> symbols = symbolsOf(number);
        final List<TestCommands.Command> commands = new ArrayList<>(List.of(
                TestCommands.createAsset(dec, "DEC" + number),
                TestCommands.createAsset(btc, "BTC" + number),
                TestCommands.createAsset(eth, "ETH" + number),
                TestCommands.createInstrument(id + 1, symbols.get(0), dec, USD, CENT, CENT, MAX_QUANTITY),
                TestCommands.createInstrument(id + 2, symbols.get(1), btc, USD, CENT, ONE / 10_000, MAX_QUANTITY),
                TestCommands.createInstrument(id + 3, symbols.get(2), eth, USD, CENT, ONE / 10_000, MAX_QUANTITY),
                TestCommands.createInstrument(id + 4, symbols.get(3), dec, btc, 100, ONE, MAX_QUANTITY)));
        for (long account = firstAccount(); account < firstAccount() + Exchange.ACCOUNTS; account++) {
            commands.add(TestCommands.createAccount(account));
            commands.add(TestCommands.deposit(account, USD, 1_000_000 * ONE));
            commands.add(TestCommands.deposit(account, dec, 10_000 * ONE));
            commands.add(TestCommands.deposit(account, btc, 100 * ONE));
            commands.add(TestCommands.deposit(account, eth, 1_000 * ONE));
        }
        exchange.operate(commands.toArray(TestCommands.Command[]::new));
    }

    private static List<String> symbolsOf(final int number) {
        final String suffix = number == STANDARD ? "" : Integer.toString(number);
        return Stream.of("DEC#/USD", "BTC#/USD", "ETH#/USD", "DEC#/BTC#")
                .map(symbol -> symbol.replace("#", suffix))
                .toList();
    }
}
