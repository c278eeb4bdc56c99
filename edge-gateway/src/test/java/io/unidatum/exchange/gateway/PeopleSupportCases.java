package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.accounts.SupportRequests;
import io.unidatum.exchange.accounts.SupportRequests.Kind;
import io.unidatum.exchange.node.ExchangeTestCluster;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** What support and operators do, also after a restore. The last case stops PostgreSQL. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class PeopleSupportCases extends PeopleExchange {
    @Test
    @Order(1)
    void shouldTellMonitoringHowTheServiceIs() {
        assertThat(new RestClient(accounts.port()).get("/metrics").response().body())
                .contains("process_uptime_seconds{component=\"accounts\"");
    }

    @Test
    @Order(2)
    void shouldDoWhatSupportIsAskedFor() throws SQLException {
        final DataSource database = postgres.getPostgresDatabase();
        final SupportRequests support = new SupportRequests(database);
        assertThat(new SupportRequests(postgres.getTemplateDatabase()).list("")).isEmpty();
        final Person max = signUp("max@example.com");
        final Person ned = signUp("ned@example.com");
        final Person oda = signUp("oda@example.com");
        final SupportRequests.Customer found = support.find("GUS@example.com").get(0);
        assertThat(found.app()).isTrue();
        assertThat(support.find(max.account())).extracting("email").containsExactly("max@example.com");

        final long factor = support.ask(found.account(), Kind.SECOND_FACTOR, null, "", "ann", null);
        assertThatThrownBy(() -> support.approve(factor, "ann")).hasMessageContaining("another person");
        support.approve(factor, "ben");
        support.ask(Long.parseLong(max.account()), Kind.CLOSE, null, "", "ann", "ben");
        oda.receive(ExchangeTestCluster.DEC, 5);
        assertThat(oda.here().post("/api/v1/people/close", "{}").text("message"))
                .contains("in 2 seconds");
        final String mailbox = "{\"email\":\"ned@elsewhere.example\"}";
        final String early = ned.here().post("/api/v1/people/email", mailbox).text("message");
        assertThat(stop(early).status()).isEqualTo(200);
        final String late = oda.here()
                .post("/api/v1/people/email", "{\"email\":\"oda@elsewhere.example\"}")
                .text("message");
        assertThat(late).contains("until the new address is confirmed");

        await().until(() -> logIn("gus@example.com", "another password").status() == 200);
        await().until(() -> support.find("max@example.com").isEmpty());
        await().until(() -> max.here().get("/api/v1/account/info").status() == 401);
        await().until(() -> support.list("").isEmpty());
        assertThat(support.list(oda.account()).get(1).result()).contains("still has money");
        assertThat(support.list(oda.account()).get(0).result()).contains("a link was sent");
        assertThat(stop(late).status()).isEqualTo(200);
        assertThat(support.list(oda.account()).get(0).result()).isEqualTo("stopped by the owner");
        assertThat(stop(late).code()).isEqualTo("LINK_EXPIRED");
        assertThat(support.list(ned.account()).get(0).result()).isEqualTo("stopped by the owner");
        await().until(() -> "done".equals(support.list(max.account()).get(0).result()));
        assertThat(signUp("max@example.com").account()).isNotEqualTo(max.account());

        // Whoever had a session asked for this; the owner replaces the password.
        execute("INSERT INTO people.support_request (person_id, account, kind, email, asked_by, approved_by,"
                + " effective_at) SELECT person_id, account, 'email', 'thief@example.com', 'owner', 'owner',"
                + " now() + interval '1 day' FROM people.person WHERE email = 'ned@example.com'");
        choosePassword("ned@example.com", PASSWORD);
        assertThat(support.list(ned.account()).get(0).result()).isEqualTo("the password was replaced");
    }

    @Test
    @Order(3)
    void shouldMailFromTheDatabaseAndEraseAgainWhomARestoreBroughtBack() throws IOException, SQLException {
        final Person pia = signUp("pia@example.com");
        // As the ledger has it from the journal, if pia's account was closed after the backup.
        await().until(() -> number("SELECT count(*) FROM api_keys WHERE account_id = " + pia.account()) == 1);
        execute("UPDATE api_keys SET permissions = 0, enabled = false WHERE account_id = " + pia.account());
        // As an earlier build stored an address with a letter beyond ASCII.
        signUp("zoe@example.com");
        execute("UPDATE people.person SET email = 'zoe@bücher.example', email_key = 'zoe@bücher.example'"
                + " WHERE email_key = 'zoe@example.com'");
        execute("DELETE FROM people.flyway_schema_history WHERE version::int >= 6");
        final SupportRequests support = new SupportRequests(postgres.getPostgresDatabase());
        final long account = support.find("ned@example.com").get(0).account();
        try (MailServer server = new MailServer()) {
            // A message of pia's that is being sent, which may take minutes.
            execute("INSERT INTO people.message (recipient, subject, body, next_try, expires_at)"
                    + " VALUES ('pia@example.com', '', '', 'infinity', 'infinity')");
            try (Connection sender = postgres.getPostgresDatabase().getConnection()) {
                sender.setAutoCommit(false);
                sender.createStatement().execute("SELECT FROM people.message FOR UPDATE");
                restart(server.url(), unsteady(postgres.getPostgresDatabase()));
                await().until(() -> support.find("pia@example.com").isEmpty());
            }
            // Its owner stopped it after the backup.
            execute("INSERT INTO people.support_request (person_id, account, kind, asked_by, approved_by, effective_at,"
                    + " told_in) SELECT person_id, account, 'second-factor', 'owner', 'owner', now(), 'another' FROM"
                    + " people.person WHERE email = 'gus@example.com'");
            assertThat(server.receive()).contains("To: gus@example.com", "will be removed");
            assertThat(logIn("zoe@Bücher.example", PASSWORD).status()).isEqualTo(200);
            support.ask(account, Kind.EMAIL, "ned@elsewhere.example", "", "ann", "ben");
            // Two threads send them.
            final List<String> messages = new ArrayList<>(List.of(server.receive(), server.receive()));
            messages.sort(Comparator.comparing(message -> message.contains("To: ned@elsewhere.example")));
            assertThat(messages.get(0)).contains("To: ned@example.com", "replaced by ned@elsewhere.example");
            final String link = messages.get(1);
            assertThat(link).contains("To: ned@elsewhere.example");
            assertThat(logIn("ned@example.com", PASSWORD).status()).isEqualTo(200);
            final String body = "{\"token\":\"" + link.replaceAll("(?s).*#choose-password=([\\w-]+).*", "$1")
                    + "\",\"password\":\"" + PASSWORD + "\"}";
            await().until(() -> support.list("").isEmpty());
            // In a restored database, its owner may have stopped this, too.
            execute("UPDATE people.support_request SET told_in = 'another'");
            assertThat(new RestClient(PORT).put("/api/v1/people/password", body).code())
                    .isEqualTo("LINK_EXPIRED");
            execute("UPDATE people.support_request SET told_in = people.this_database()");
            assertThat(new RestClient(PORT).put("/api/v1/people/password", body).text("account"))
                    .isEqualTo(Long.toString(account));
            assertThat(support.find("ned@")).extracting("email").containsExactly("ned@elsewhere.example");
        }
        restart(AccountsContext.SHOW, postgres.getPostgresDatabase());
    }

    /** At first, looking for mail fails in a way that nobody has thought of: once for each thread. */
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

    /** What is done instead of a call. */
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
    @Order(4)
    void shouldLetWhoIsLoggedInTradeWithoutPostgres() throws IOException {
        final Person dan = signUp("dan@example.com");
        postgres.close();
        assertThat(dan.here().get("/api/v1/account/info").status()).isEqualTo(200);
        assertThat(logIn("dan@example.com", PASSWORD).code()).isEqualTo("PEOPLE_UNAVAILABLE");
        assertThat(dan.here().delete("/api/v1/people/session").status()).isEqualTo(200);
    }
}
