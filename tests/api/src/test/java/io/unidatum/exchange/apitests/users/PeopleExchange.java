package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.accounts.AccountsService;
import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.accounts.SupportRequests;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.StandInAdapter;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.GatewayContext;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.web.Brand;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.agrona.CloseHelper;
import org.apache.commons.codec.binary.Base32;
import org.junit.jupiter.api.AfterEach;

/** An exchange with user accounts, two gateways and a ledger, and helpers for users' HTTP requests. */
abstract class PeopleExchange {
    static final int PORT = FreePorts.basePort(1);
    static final String PASSWORD = "correct horse battery";
    static final String ADDRESS = "DEC" + "4d".repeat(20);
    static final long UNIT = 100_000_000;

    static Exchange exchange;
    static Books books;
    static DataSource database;
    static AccountsService accounts;
    static EdgeGateway gateway;
    static EdgeGateway other;

    private static Ed25519Key accountsKey;
    private static Browser browser;

    static void launch() throws IOException {
        exchange = Exchange.launch(1);
        books = new Books(exchange);
        database = Books.dataSource(books.postgresUrl());
        accountsKey = exchange.parts().register(Role.ACCOUNTS);
        exchange.operate(TestCommands.withdrawalRules(ExchangeTestCluster.DEC, 0, UNIT));
        startAccounts(AccountsContext.SHOW, database);
        gateway = gateway(ctx -> ctx.restPort = PORT);
        other = gateway(ctx -> {});
    }

    static void close() {
        CloseHelper.closeAll(browser, accounts, gateway, other, books, exchange);
    }

    @AfterEach
    void cleanUp() throws SQLException {
        if (browser != null) {
            browser.reset();
        }
        execute("DELETE FROM people.support_request WHERE ended_at IS NULL");
    }

    /** Borrows the browser on first use, so that tests that do not need one can run without it. */
    static Browser browser() {
        if (browser == null) {
            browser = Browser.borrow();
        }
        return browser;
    }

    private static void startAccounts(final String mailServer, final DataSource source) throws IOException {
        accounts = launchAccounts(mailServer, source, PORT + 1);
    }

    static AccountsService launchAccounts(final String mailServer, final DataSource source, final int port)
            throws IOException {
        final AccountsService service = exchange.parts().launchAccounts(ctx -> {
            ctx.key = accountsKey;
            ctx.database = source;
            ctx.port = port;
            ctx.brandName = "Harbour Exchange";
            ctx.addressWait = Duration.ofHours(2);
            ctx.publicUrl = URI.create("http://localhost:" + PORT);
            ctx.mailServer = new Secret(mailServer);
            if (!mailServer.equals(AccountsContext.SHOW)) {
                ctx.pollInterval = Duration.ofMillis(100);
            }
        });
        await().until(() -> new RestClient(service.port()).get("/health").text("status"), "UP"::equals);
        return service;
    }

    static EdgeGateway gateway(final Consumer<GatewayContext> settings) {
        return exchange.gateway(ctx -> {
            books.configure(ctx);
            StandInAdapter.configure(ctx);
            ctx.testAccounts = false;
            ctx.brand.links = Brand.Links.of("Terms=https://example.com/terms,Help=mailto:help@example.com");
            ctx.neighbours.accounts = List.of("127.0.0.1:" + accounts.port());
            settings.accept(ctx);
        });
    }

    static void restart(final String mailServer, final DataSource source) throws IOException {
        accounts.close();
        startAccounts(mailServer, source);
    }

    /** Restarts the accounts service with a mail server, discarding the e-mail caused by earlier tests. */
    static void restartWithMail(final MailServer server, final DataSource source) throws IOException, SQLException {
        accounts.close();
        books.awaitWritten(exchange.commit(TestCommands.recordStateHash()));
        execute("UPDATE people.withdrawal_mail SET last_id ="
                + " (SELECT coalesce(max(withdrawal_id), 0) FROM withdrawals)");
        execute("DELETE FROM people.message WHERE isfinite(next_try)");
        startAccounts(server.url(), source);
    }

    /** Lets two hours pass for the support requests that are in their waiting period. */
    static void skipWaitingPeriod() throws SQLException {
        execute("UPDATE people.support_request SET effective_at = effective_at - interval '2 hours'"
                + " WHERE ended_at IS NULL AND effective_at > now() + interval '1 hour'");
    }

    static void awaitSupportRequestsEnded() {
        await().until(() -> {
            skipWaitingPeriod();
            return new SupportRequests(database).list("").isEmpty();
        });
    }

    /** A logged-in user and their session cookie. */
    record Person(String account, String cookie) {
        static Person of(final RestClient.Response logIn) {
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

        /** Turns the authenticator app on. */
        App enrol() {
            final String path = "/api/v1/people/second-factor";
            final byte[] secret = new Base32().decode(here().post(path, "").text("secret"));
            final String code = OneTimeCodes.codeAt(secret, Instant.now());
            final JsonNode codes =
                    here().put(path, "{\"code\":\"" + code + "\"}").json().get("recovery_codes");
            return new App(secret, codes.valueStream().map(JsonNode::asText).toList());
        }

        Program program(final String wish) {
            final RestClient.Response key = here().post("/api/v1/people/keys", wish);
            return new Program(key.text("api_key"), HexFormat.of().parseHex(key.text("secret")));
        }
    }

    record App(byte[] secret, List<String> recoveryCodes) {
        /** Returns the code for the next 30-second period, because enrolment has already used the current one. */
        String nextCode() {
            return OneTimeCodes.codeAt(secret, Instant.now().plusSeconds(30));
        }
    }

    /** A client that signs its requests with a user's API key. */
    record Program(String key, byte[] secret) {
        RestClient.Response ask() {
            return send("GET", "/api/v1/account/info", "");
        }

        RestClient.Response send(final String method, final String path, final String body) {
            final String timestamp = Long.toString(System.currentTimeMillis());
            return new RestClient(PORT).send(RestRequest.of(method, path, body).signed(key, secret, timestamp));
        }
    }

    static Person signUp(final String email) {
        final RestClient.Response response = choosePassword(email, PASSWORD);
        assertThat(response.header("Set-Cookie"))
                .containsIgnoringCase("HttpOnly")
                .contains("SameSite=Strict");
        final Person person = Person.of(response);
        for (final EdgeGateway each : new EdgeGateway[] {gateway, other}) {
            await().until(() ->
                    person.at(each.restPort()).get("/api/v1/account/info").status() == 200);
        }
        return person;
    }

    static void execute(final String statement) throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.createStatement().execute(statement);
        }
    }

    /** Follows the undo link in an e-mail. */
    static RestClient.Response stop(final String message) {
        return new RestClient(PORT).post("/api/v1/people/stop", "{\"token\":\"" + undoToken(message) + "\"}");
    }

    static String undoToken(final String message) {
        return message.replaceAll("(?s).*#stop=([\\w-]+).*", "$1");
    }

    static long number(final String query) throws SQLException {
        try (Connection connection = database.getConnection();
                ResultSet row = connection.createStatement().executeQuery(query)) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    static RestClient.Response choosePassword(final String email, final String password) {
        final RestClient client = new RestClient(PORT);
        final String message =
                client.post("/api/v1/people", "{\"email\":\"" + email + "\"}").text("message");
        final String token = message.replaceAll("(?s).*#choose-password=([\\w-]+).*", "$1");
        return client.put("/api/v1/people/password", "{\"token\":\"" + token + "\",\"password\":\"" + password + "\"}");
    }

    static RestClient.Response logIn(final String email, final String password) {
        return new RestClient(PORT)
                .post("/api/v1/people/session", "{\"email\":\"" + email + "\",\"password\":\"" + password + "\"}");
    }
}
