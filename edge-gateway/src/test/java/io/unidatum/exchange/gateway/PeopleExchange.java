package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.accounts.AccountsService;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.node.ExchangeTestCluster;
import io.unidatum.exchange.node.FreePorts;
import io.unidatum.exchange.node.TestCommands;
import io.unidatum.exchange.node.TestSession;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.sbe.common.Role;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import javax.sql.DataSource;
import org.agrona.CloseHelper;
import org.flywaydb.core.Flyway;

/** An exchange on which people have accounts, with two gateways and a ledger, and what they do there over HTTP. */
abstract class PeopleExchange {
    static final int PORT = FreePorts.basePort(1);
    static final String PASSWORD = "correct horse battery";
    static final long UNIT = 100_000_000;

    static Exchange exchange;
    static EmbeddedPostgres postgres;
    static AccountsService accounts;
    static EdgeGateway gateway;
    static EdgeGateway other;

    private static Ed25519Key accountsKey;
    private static LedgerAdapter ledger;
    private static Browser browser;

    static void launch() throws IOException {
        postgres = EmbeddedPostgres.builder().start();
        Flyway.configure().dataSource(postgres.getPostgresDatabase()).load().migrate();
        exchange = Exchange.launch(1, FreePorts.basePort(1));
        final Ed25519Key key = Ed25519Key.generate();
        try (TestSession operator =
                exchange.cluster().connect(exchange.cluster().operatorKey())) {
            ExchangeTestCluster.accept(operator, TestCommands.setPrincipal(key.publicKey(), Role.ACCOUNTS, true));
            ExchangeTestCluster.accept(operator, TestCommands.createAccount(ReservedAccounts.FIRST_PERSON));
        }
        final LedgerContext books = new LedgerContext();
        books.members = exchange.cluster().members();
        books.statusPort = 0;
        books.postgres.port = postgres.getPort();
        books.postgres.database = SharedPostgres.USER;
        books.postgres.user = SharedPostgres.USER;
        ledger = LedgerAdapter.launch(books);
        accountsKey = key;
        final AccountsContext ctx = context();
        ctx.mailServer = new Secret(AccountsContext.SHOW);
        accounts = AccountsService.launch(ctx);
        gateway = gateway(PORT);
        other = gateway(0);
    }

    static void close() {
        CloseHelper.closeAll(browser, accounts, gateway, other, ledger, exchange, postgres);
    }

    /** Starts it for the first who asks, so that only those cases are skipped where there is none. */
    static Browser browser() {
        if (browser == null) {
            browser = Browser.launch();
        }
        return browser;
    }

    private static AccountsContext context() {
        final AccountsContext ctx = new AccountsContext();
        ctx.members = exchange.cluster().members();
        ctx.key = accountsKey;
        ctx.database = postgres.getPostgresDatabase();
        ctx.port = 0;
        ctx.signUpOpen = true;
        ctx.passwordMemoryKb = 64;
        ctx.addressWait = Duration.ofSeconds(2);
        ctx.publicUrl = URI.create("http://localhost:" + PORT);
        return ctx;
    }

    private static EdgeGateway gateway(final int port) {
        final EdgeGateway launched = exchange.gateway(ctx -> {
            ctx.restPort = port;
            ctx.testAccounts = false;
            ctx.neighbours.postgresUrl = postgres.getJdbcUrl(SharedPostgres.USER, SharedPostgres.USER);
            ctx.neighbours.postgresUser = SharedPostgres.USER;
            ctx.neighbours.accounts = List.of("127.0.0.1:" + accounts.port());
        });
        OrdersOverRestTest.awaitReady(new RestClient(launched.restPort()));
        return launched;
    }

    static void restart(final String mailServer, final DataSource database) throws IOException {
        final int port = accounts.port();
        accounts.close();
        final AccountsContext ctx = context();
        ctx.database = database;
        ctx.port = port;
        ctx.mailServer = new Secret(mailServer);
        ctx.mailSender = "exchange@example.com";
        accounts = AccountsService.launch(ctx);
        await().until(() -> new RestClient(port).get("/health").text("status"), status -> status.equals("UP"));
    }

    /** Somebody who is logged in, and what his browser would send. */
    record Person(String account, String cookie) {
        static Person of(final RestClient.Answer logIn) {
            return new Person(logIn.text("account"), logIn.header("Set-Cookie").replaceAll(";.*", ""));
        }

        RestClient at(final int port) {
            return new RestClient(port).with("Cookie", cookie).with("X-Session-Account", account);
        }

        RestClient here() {
            return at(PORT);
        }

        /** Creates a sub-account, and returns its number. */
        String subAccount(final String name) {
            return here().post("/api/v1/account/sub-accounts", "{\"name\":\"" + name + "\"}")
                    .text("account");
        }

        void receive(final int asset, final long amount) {
            exchange.operate(TestCommands.deposit(Long.parseLong(account), asset, amount));
        }

        Program program(final String wish) {
            final RestClient.Answer key = here().post("/api/v1/people/keys", wish);
            return new Program(key.text("api_key"), HexFormat.of().parseHex(key.text("secret")));
        }
    }

    /** What signs with a key of somebody's own. */
    record Program(String key, byte[] secret) {
        RestClient.Answer ask() {
            final String path = "/api/v1/account/info";
            final String timestamp = Long.toString(System.currentTimeMillis());
            final byte[] text = (timestamp + "\nGET\n" + path + "\n").getBytes(StandardCharsets.US_ASCII);
            return new RestClient(PORT)
                    .with("X-API-Key", key)
                    .with("X-Timestamp", timestamp)
                    .with("X-Signature", HexFormat.of().formatHex(Hmac.of(secret, text)))
                    .get(path);
        }
    }

    static Person signUp(final String email) {
        final RestClient.Answer answer = choosePassword(email, PASSWORD);
        assertThat(answer.header("Set-Cookie")).containsIgnoringCase("HttpOnly").contains("SameSite=Strict");
        final Person person = Person.of(answer);
        for (final EdgeGateway each : new EdgeGateway[] {gateway, other}) {
            await().until(() ->
                    person.at(each.restPort()).get("/api/v1/account/info").status() == 200);
        }
        return person;
    }

    static void execute(final String statement) throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection()) {
            connection.createStatement().execute(statement);
        }
    }

    /** Follows the link of a message that undoes something. */
    static RestClient.Answer stop(final String message) {
        final String token = message.replaceAll("(?s).*#stop=([\\w-]+).*", "$1");
        return new RestClient(PORT).post("/api/v1/people/stop", "{\"token\":\"" + token + "\"}");
    }

    static long number(final String query) throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                ResultSet row = connection.createStatement().executeQuery(query)) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    static RestClient.Answer choosePassword(final String email, final String password) {
        final RestClient client = new RestClient(PORT);
        final String message =
                client.post("/api/v1/people", "{\"email\":\"" + email + "\"}").text("message");
        final String token = message.replaceAll("(?s).*#choose-password=([\\w-]+).*", "$1");
        return client.put("/api/v1/people/password", "{\"token\":\"" + token + "\",\"password\":\"" + password + "\"}");
    }

    static RestClient.Answer logIn(final String email, final String password) {
        return new RestClient(PORT)
                .post("/api/v1/people/session", "{\"email\":\"" + email + "\",\"password\":\"" + password + "\"}");
    }
}
