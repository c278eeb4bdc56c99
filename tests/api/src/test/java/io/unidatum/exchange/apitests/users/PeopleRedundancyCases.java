package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.accounts.AccountsService;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests two instances of the accounts service on one database. */
abstract class PeopleRedundancyCases extends PeopleExchange {
    @Test
    void shouldShareSessionsAndLimitsAndFailOver() throws IOException {
        final Person person = signUp("twice@example.com");
        try (CutLine toDatabase = CutLine.toDatabase(books.postgresUrl());
                AccountsService second = launchAccounts(
                        AccountsContext.SHOW, Books.dataSource(toDatabase.reroute(books.postgresUrl())), 0);
                CutLine toFirst = new CutLine(accounts.port());
                EdgeGateway both = gateway(ctx -> ctx.neighbours.accounts =
                        List.of("127.0.0.1:" + toFirst.port(), "127.0.0.1:" + second.port()))) {
            final RestClient session = person.at(both.restPort());
            awaitServed(session);
            for (int i = 0; i < 10; i++) {
                assertThat(logIn("guessed-twice@example.com", "wrong").code()).isEqualTo("WRONG_PASSWORD");
            }

            toFirst.cut();
            awaitServed(session);
            final String guess = "{\"email\":\"guessed-twice@example.com\",\"password\":\"wrong\"}";
            // The gateway may try the first instance again until its health checks have caught up.
            final RestClient guesser = new RestClient(both.restPort());
            final RestClient.Response refusal = await().until(
                            () -> guesser.post("/api/v1/people/session", guess), response -> response.status() != 503);
            assertThat(refusal.code()).isEqualTo("TOO_MANY_ATTEMPTS");

            // The second instance still responds, but can no longer serve anybody.
            toFirst.mend();
            toDatabase.cut();
            awaitServed(session);
        }
    }

    @Test
    void shouldSendEachMessageOnce() throws Exception {
        try (MailServer server = new MailServer()) {
            restartWithMail(server, database);
            final AccountsService second = launchAccounts(server.url(), database, 0);
            try (second) {
                execute("""
                        INSERT INTO people.message (recipient, subject, body, expires_at)
                        SELECT 'twice@example.com', 'Test', 'number ' || n, now() + interval '1 hour'
                        FROM generate_series(1, 3) n""");
                // One instance has only two sending threads, so both are at work once all three rows are locked.
                final String queued = "SELECT 1 FROM people.message WHERE subject = 'Test'";
                await().until(() -> number(queued + " FOR UPDATE SKIP LOCKED") == 0);

                assertThat(server.receive() + server.receive() + server.receive())
                        .contains("number 1", "number 2", "number 3");
                await().until(() -> number(queued) == 0);
            }
        } finally {
            restart(AccountsContext.SHOW, database);
        }
    }

    private static void awaitServed(final RestClient session) {
        await().until(() -> session.get("/api/v1/people/profile").status(), status -> status == 200);
    }
}
