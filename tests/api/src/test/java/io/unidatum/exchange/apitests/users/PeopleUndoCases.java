package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

/** The undo link of a security warning. */
abstract class PeopleUndoCases extends PeopleExchange {
    private static final String PEOPLE = "/api/v1/people";

    @Test
    void shouldLockTheIntruderOutAndLetTheOwnerChooseAPassword() throws SQLException {
        final RestClient intruder = signUp("invaded@example.com").here();
        final String warning =
                intruder.post(PEOPLE + "/keys", "{\"label\":\"x\"}").text("message");
        intruder.post(PEOPLE + "/addresses", "{\"label\":\"x\",\"asset\":\"DEC\",\"address\":\"" + ADDRESS + "\"}");
        intruder.post(PEOPLE + "/email", "{\"email\":\"robber@example.com\"}");
        assertThat(intruder.get(PEOPLE + "/profile")
                        .json()
                        .at("/pending_emails/0/email")
                        .asText())
                .isEqualTo("robber@example.com");
        assertThat(intruder.get(PEOPLE + "/addresses").json().get("addresses")).hasSize(1);
        addPasskey("invaded@example.com", "recent", 1);

        assertThat(stop(warning).status()).isEqualTo(200);

        assertThat(logIn("invaded@example.com", PASSWORD).code()).isEqualTo("WRONG_PASSWORD");
        final RestClient owner = Person.of(setPassword(warning)).here();
        final JsonNode profile = owner.get(PEOPLE + "/profile").json();
        assertThat(profile.get("pending_emails")).isEmpty();
        assertThat(profile.get("passkeys")).isEmpty();
        assertThat(owner.get(PEOPLE + "/addresses").json().get("addresses")).isEmpty();
        assertThat(setPassword(warning).code()).isEqualTo("LINK_EXPIRED");
    }

    @Test
    void shouldNotOpenTheAccountToAnOldEmail() throws SQLException {
        final RestClient session = signUp("forwarded@example.com").here();
        final String warning =
                session.post(PEOPLE + "/keys", "{\"label\":\"x\"}").text("message");
        addPasskey("forwarded@example.com", "old", 8);
        execute("UPDATE people.link SET expires_at = expires_at - interval '1 day'"
                + " WHERE email = 'forwarded@example.com'");

        assertThat(stop(warning).status()).isEqualTo(200);

        assertThat(setPassword(warning).code()).isEqualTo("LINK_EXPIRED");
        choosePassword("forwarded@example.com", PASSWORD);
        assertThat(logIn("forwarded@example.com", PASSWORD).code()).isEqualTo("CODE_NEEDED");
    }

    @Test
    void shouldSendNoResetLinkToAnotherDomainWithTheSameKey() throws SQLException {
        signUp("ann@gross.example");
        execute("UPDATE people.person SET email = 'ann@groß.example' WHERE email = 'ann@gross.example'");

        assertThat(logIn("ann@groß.example", PASSWORD).status()).isEqualTo(200);
        assertThat(new RestClient(PORT)
                        .post(PEOPLE, "{\"email\":\"ann@gross.example\"}")
                        .code())
                .isEqualTo("INVALID_DOMAIN");
    }

    @Test
    void shouldCompleteTheLockOutOfARestore() throws IOException, SQLException {
        final RestClient session = signUp("restored@example.com").here();
        session.post(PEOPLE + "/addresses", "{\"label\":\"x\",\"asset\":\"DEC\",\"address\":\"" + ADDRESS + "\"}");
        addPasskey("restored@example.com", "before the backup", 8);
        final String own = "person_id = (SELECT person_id FROM people.person WHERE email = 'restored@example.com')";
        try (MailServer server = new MailServer()) {
            restartWithMail(server, database);

            execute("UPDATE people.withdrawal_address SET good_from = 'infinity' WHERE " + own);
            execute("INSERT INTO locked_logins SELECT account FROM people.person WHERE " + own);

            assertThat(server.receive()).contains("To: restored@example.com", "Please reset your password");
            try (Connection connection = database.getConnection()) {
                assertThat(Sql.is(connection, "SELECT is_doubted FROM people.passkey WHERE " + own))
                        .isTrue();
            }
            assertThat(Instant.parse(session.get(PEOPLE + "/addresses")
                            .json()
                            .at("/addresses/0/good_from")
                            .asText()))
                    .isCloseTo(Instant.now().plus(Duration.ofHours(2)), within(10, ChronoUnit.MINUTES));
        } finally {
            restart(AccountsContext.SHOW, database);
        }
    }

    private static void addPasskey(final String email, final String label, final int daysAgo) throws SQLException {
        execute("""
                INSERT INTO people.passkey (person_id, credential_id, credential, sign_count, label, created_at,
                  stop_hash)
                SELECT person_id, '%1$s', '', 0, '%1$s', now() - interval '%2$d days', '%1$s' FROM people.person
                WHERE email = '%3$s'""".formatted(label, daysAgo, email));
    }

    private static RestClient.Response setPassword(final String warning) {
        final String body = "{\"token\":\"" + undoToken(warning) + "\",\"password\":\"another quiet harbour\"}";
        return new RestClient(PORT).put(PEOPLE + "/password", body);
    }
}
