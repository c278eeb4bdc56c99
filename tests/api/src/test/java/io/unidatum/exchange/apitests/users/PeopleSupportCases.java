package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.accounts.FundAmounts;
import io.unidatum.exchange.accounts.SupportRequests;
import io.unidatum.exchange.accounts.SupportRequests.Kind;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.security.InvalidKeyException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** Tests support requests and operators' actions on user accounts, including after a restore. */
abstract class PeopleSupportCases extends PeopleExchange {
    @Test
    void shouldServeMetrics() {
        assertThat(new RestClient(accounts.port()).get("/metrics").http().body())
                .contains("process_uptime_seconds{component=\"accounts\"");
    }

    @Test
    void shouldExecuteSupportRequests() throws SQLException, InvalidKeyException {
        final SupportRequests support = new SupportRequests(database);
        final DataSource withoutPeople = Books.dataSource(TestPostgres.shared().url("postgres"));
        assertThat(new SupportRequests(withoutPeople).list("")).isEmpty();
        final Person max = signUp("max@example.com");
        final Person ned = signUp("ned@example.com");
        final Person oda = signUp("oda@example.com");
        final RestClient guy = signUp("guy@example.com").here();
        final String secret = guy.post("/api/v1/people/second-factor", "").text("secret");
        guy.put("/api/v1/people/second-factor", "{\"code\":\"" + PeopleSessionCases.code(secret) + "\"}");
        final SupportRequests.Customer found = support.find("GUY@example.com").get(0);
        assertThat(found.app()).isTrue();
        assertThat(support.find(max.account())).extracting("email").containsExactly("max@example.com");

        final long factor =
                support.submit(found.account(), Kind.SECOND_FACTOR, null, FundAmounts.NONE, "", "ann", null);
        assertThatThrownBy(() -> support.approve(factor, "ann")).hasMessageContaining("another person");
        support.approve(factor, "ben");
        support.submit(Long.parseLong(max.account()), Kind.CLOSE, null, FundAmounts.NONE, "", "ann", "ben");
        oda.receive(ExchangeTestCluster.DEC, 5);
        assertThat(oda.here().post("/api/v1/people/close", "{}").text("message"))
                .contains("in 2 hours");
        final String mailbox = "{\"email\":\"ned@elsewhere.example\"}";
        final String early = ned.here().post("/api/v1/people/email", mailbox).text("message");
        assertThat(stop(early).status()).isEqualTo(200);
        final String late = oda.here()
                .post("/api/v1/people/email", "{\"email\":\"oda@elsewhere.example\"}")
                .text("message");
        assertThat(late).contains("until the new address is confirmed");

        assertThat(logIn("guy@example.com", PASSWORD).code()).isEqualTo("CODE_NEEDED");
        awaitSupportRequestsEnded();
        assertThat(logIn("guy@example.com", PASSWORD).status()).isEqualTo(200);
        await().until(() -> support.find("max@example.com").isEmpty());
        await().until(() -> max.here().get("/api/v1/account/info").status() == 401);
        assertThat(support.list(oda.account()).get(1).result()).contains("still has money");
        assertThat(support.list(oda.account()).get(0).result()).contains("a link was sent");
        assertThat(stop(late).status()).isEqualTo(200);
        assertThat(support.list(oda.account()).get(0).result()).isEqualTo("stopped by the owner");
        assertThat(stop(late).code()).isEqualTo("LINK_EXPIRED");
        assertThat(support.list(ned.account()).get(0).result()).isEqualTo("stopped by the owner");
        await().until(() -> "done".equals(support.list(max.account()).get(0).result()));
        assertThat(signUp("max@example.com").account()).isNotEqualTo(max.account());

        // An attacker with a session has requested this change. The owner then resets the password.
        execute("INSERT INTO people.support_request (person_id, account, kind, email, asked_by, approved_by,"
                + " effective_at) SELECT person_id, account, 'email', 'thief@example.com', 'owner', 'owner',"
                + " now() + interval '1 day' FROM people.person WHERE email = 'ned@example.com'");
        choosePassword("ned@example.com", PASSWORD);
        assertThat(support.list(ned.account()).get(0).result()).isEqualTo("the password was replaced");
    }

    @Test
    void shouldMailFromDatabaseAndEraseRestoredUsersAgain() throws IOException, SQLException {
        final Person pia = signUp("pia@example.com");
        // Disable pia's key, as the ledger's journal replay would if her account had been closed after the backup.
        await().until(() -> number("SELECT count(*) FROM api_keys WHERE account_id = " + pia.account()) == 1);
        execute("UPDATE api_keys SET permissions = 0, enabled = false WHERE account_id = " + pia.account());
        // Store a non-ASCII address as an earlier build did.
        signUp("zoe@example.com");
        execute("UPDATE people.person SET email = 'zoe@bücher.example', email_key = 'zoe@bücher.example'"
                + " WHERE email_key = 'zoe@example.com'");
        execute("DELETE FROM people.flyway_schema_history WHERE version::int >= 6");
        final SupportRequests support = new SupportRequests(database);
        signUp("gil@example.com");
        final long account = Long.parseLong(signUp("noa@example.com").account());
        try (MailServer server = new MailServer()) {
            // Simulate a message to pia that is being sent, which can take minutes.
            execute("INSERT INTO people.message (recipient, subject, body, next_try, expires_at)"
                    + " VALUES ('pia@example.com', '', '', 'infinity', 'infinity')");
            try (Connection sender = database.getConnection()) {
                sender.setAutoCommit(false);
                sender.createStatement().execute("SELECT FROM people.message WHERE NOT isfinite(next_try) FOR UPDATE");
                restartWithMail(server, unsteady(database));
                await().until(() -> support.find("pia@example.com").isEmpty());
            }
            // Simulate a request that its owner cancelled after the backup.
            execute("INSERT INTO people.support_request (person_id, account, kind, asked_by, approved_by, effective_at,"
                    + " told_in) SELECT person_id, account, 'second-factor', 'owner', 'owner', now(), 'another' FROM"
                    + " people.person WHERE email = 'gil@example.com'");
            assertThat(server.receive()).contains("To: gil@example.com", "will be removed");
            skipWaitingPeriod();
            assertThat(server.receive()).contains("To: gil@example.com", "Second factors removed");
            assertThat(logIn("zoe@Bücher.example", PASSWORD).status()).isEqualTo(200);
            support.submit(account, Kind.EMAIL, "noa@elsewhere.example", FundAmounts.NONE, "", "ann", "ben");
            assertThat(server.receive()).contains("To: noa@example.com", "replaced by noa@elsewhere.example");
            skipWaitingPeriod();
            final String link = server.receive();
            assertThat(link).contains("To: noa@elsewhere.example");
            assertThat(logIn("noa@example.com", PASSWORD).status()).isEqualTo(200);
            final String body = "{\"token\":\"" + link.replaceAll("(?s).*#choose-password=([\\w-]+).*", "$1")
                    + "\",\"password\":\"" + PASSWORD + "\"}";
            await().until(() -> support.list("").isEmpty());
            // Simulate a restore. The link must stop working, because the owner may have cancelled the request after
            // the backup.
            execute("UPDATE people.support_request SET told_in = 'another'");
            assertThat(new RestClient(PORT).put("/api/v1/people/password", body).code())
                    .isEqualTo("LINK_EXPIRED");
            execute("UPDATE people.support_request SET told_in = people.this_database()");
            assertThat(new RestClient(PORT).put("/api/v1/people/password", body).text("account"))
                    .isEqualTo(Long.toString(account));
            assertThat(support.find("noa@")).extracting("email").containsExactly("noa@elsewhere.example");
            assertThat(server.receive()).contains("To: noa@example.com", "now uses noa@elsewhere.example");
        } finally {
            restart(AccountsContext.SHOW, database);
        }
    }

    /** Makes the first poll for mail throw an unexpected exception, once for each thread. */
    private static DataSource unsteady(final DataSource database) {
        final AtomicInteger faults = new AtomicInteger(2);
        return proxy(DataSource.class, (method, values) -> {
            final Object result = method.invoke(database, values);
            return !(result instanceof Connection)
                    ? result
                    : proxy(Connection.class, (call, arguments) -> {
                        if (arguments != null
                                && String.valueOf(arguments[0]).contains("FROM message WHERE next_try")
                                && faults.getAndDecrement() > 0) {
                            throw new IllegalStateException("for the test");
                        }
                        return call.invoke(result, arguments);
                    });
        });
    }

    /** Intercepts a call to a proxy. */
    private interface Call {
        Object make(Method method, Object[] values) throws ReflectiveOperationException;
    }

    private static <T> T proxy(final Class<T> type, final Call call) {
        return type.cast(Proxy.newProxyInstance(
                PeopleSupportCases.class.getClassLoader(),
                new Class<?>[] {type},
                (self, method, values) -> call.make(method, values)));
    }

    @Test
    @Slow
    void shouldKeepExistingSessionsWorkingWithoutPostgres() throws IOException {
        final Person dan = signUp("dan@example.com");
        try (CutLine line = CutLine.toDatabase(books.postgresUrl());
                EdgeGateway cutOff = gateway(ctx -> ctx.neighbours.postgresUrl = line.reroute(books.postgresUrl()))) {
            restart(AccountsContext.SHOW, Books.dataSource(line.reroute(books.postgresUrl())));
            line.cut();

            final RestClient session = dan.at(cutOff.restPort());
            assertThat(session.get("/api/v1/account/info").status()).isEqualTo(200);
            assertThat(logIn("dan@example.com", PASSWORD).code()).isEqualTo("PEOPLE_UNAVAILABLE");
            assertThat(session.delete("/api/v1/people/session").status()).isEqualTo(200);
        } finally {
            restart(AccountsContext.SHOW, database);
        }
    }
}
