package io.unidatum.exchange.cli.operator.recovery.losses;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.fixtures.postgres.Treasury;
import io.unidatum.exchange.ledger.held.RecoveryPause;
import io.unidatum.exchange.runtime.postgres.Migrations;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares two databases that began as copies, of which the replaced one has changed. */
class LoginComparisonTest {
    private static final TestPostgres.Preparation CUSTOMERS = (postgres, database) -> {
        Migrations.apply(postgres.connections(database), "people");
        postgres.execute(database, """
                SET search_path = people, public;
                INSERT INTO journal_position VALUES ('ledger', 1, 0, 0, 0, 0, 0);
                INSERT INTO person (email, email_key, password_hash, account, totp_secret)
                SELECT n || '@example.org', n || '@example.org', 'old', n, 'seed' FROM generate_series(1, 7) n;
                INSERT INTO passkey (person_id, credential_id, credential, sign_count, label, stop_hash)
                SELECT person_id, int8send(account), '', 0, '', int8send(account) FROM person;
                INSERT INTO recovery_code SELECT person_id, code FROM person, unnest('{a, b}'::bytea[]) code;
                INSERT INTO withdrawal_address (person_id, label, asset, address, good_from, stop_hash)
                SELECT person_id, '', 'BTC', 'bc1', now(), int8send(account) FROM person;
                INSERT INTO market_key (key_id, person_id, account, generation, is_session, token_hash, may_trade,
                  may_withdraw)
                SELECT account, person_id, account, 1, true, int8send(account), true, true FROM person""");
    };

    private final TestPostgres postgres = TestPostgres.shared();
    private final String restored = postgres.createDatabase(CUSTOMERS);
    private final String replaced = postgres.createDatabase(CUSTOMERS);
    private final List<Long> blocked = new ArrayList<>();

    @Test
    void shouldLockChangedLoginsOnceAndCopyNothing() throws SQLException {
        postgres.execute(replaced, """
                SET search_path = people;
                UPDATE person SET password_hash = 'new' WHERE account = 1;
                UPDATE person SET totp_secret = 'other' WHERE account = 2;
                DELETE FROM passkey WHERE person_id = 3;
                UPDATE person SET email_key = 'new@example.org' WHERE account = 4;
                DELETE FROM recovery_code WHERE person_id = 5 AND code_hash = 'a';
                DELETE FROM withdrawal_address WHERE person_id = 6;
                UPDATE withdrawal_address SET beneficiary = 'Ann, sort code 20-00-00' WHERE person_id IN (5, 7);
                INSERT INTO address_book VALUES (6)""");
        postgres.execute(restored, """
                UPDATE people.withdrawal_address SET beneficiary = 'Ann, sort code 20-00-00' WHERE person_id = 5;
                UPDATE people.withdrawal_address SET beneficiary = 'Ann, sort code 11-11-11' WHERE person_id = 7""");
        final ReplacedDatabase extract = extract();

        compare(extract, true);
        assertThat(column("count(*) FROM people.person WHERE password_hash = 'old'"))
                .isEqualTo("7");
        blocked.clear();

        assertThat(compare(extract, false)).singleElement().asString().contains("change-email 4");
        assertThat(blocked).containsExactly(4L);
        assertThat(column("account FROM people.person WHERE password_hash IS NULL"))
                .isEqualTo("1 2 3 4");
        assertThat(column("account FROM people.market_key WHERE token_hash IS NULL"))
                .isEqualTo("1 2 3 4");
        assertThat(column("left(recipient, 1) FROM people.message")).isEqualTo("1 2 3");
        assertThat(column("account FROM people.person WHERE totp_secret NOT IN ('seed', 'other')"))
                .isEqualTo("2");
        assertThat(column("person_id FROM people.passkey WHERE length(credential_id) > 8"))
                .isEqualTo("3");
        assertThat(column("count(*) FROM people.recovery_code")).isEqualTo("13");
        assertThat(column("people.withdrawal_obstacle(6, 'BTC', 'bc1', now())")).contains("not in your address book");
        assertThat(column("person_id FROM people.withdrawal_address")).isEqualTo("1 2 3 4 5");

        postgres.execute(restored, "UPDATE people.person SET password_hash = 'reset'");
        compare(extract, false);
        assertThat(column("count(*) FROM people.person WHERE password_hash = 'reset'"))
                .isEqualTo("7");
    }

    @Test
    void shouldLeaveOutADatabaseThatAnEarlierReleaseOrAnOperatorHasDealtWith() throws SQLException {
        final ReplacedDatabase whole =
                ReplacedDatabase.in(postgres.connections(replaced)).get(0);
        try (Connection connection = postgres.connect(restored)) {
            final RestoredLedger ledger = new RestoredLedger(connection);
            RecoveryPause.beginUnrepaired(connection);
            Treasury.releasePauses(connection);
            compare(whole, false);
            ledger.markReported(whole);
            assertThat(ledger.isClosed(whole)).as("released before the report").isFalse();

            RecoveryPause.beginUnrepaired(connection);
            Treasury.releasePauses(connection);
            assertThat(ledger.isClosed(whole)).isTrue();

            postgres.execute(restored, "DELETE FROM replaced_databases; INSERT INTO replaced_databases VALUES (now())");
            assertThat(ledger.isClosed(whole)).as("replaced before the upgrade").isTrue();
        }
    }

    private ReplacedDatabase extract() throws SQLException {
        final StringWriter script = new StringWriter();
        new PreviousLedger(postgres.connections(replaced)).save(new PrintWriter(script), 0);
        assertThat(script.toString()).doesNotContain("example.org");
        final String saved = postgres.createEmptyDatabase();
        postgres.execute(saved, script.toString());
        return ReplacedDatabase.in(postgres.connections(saved)).get(0);
    }

    private List<Repair> compare(final ReplacedDatabase other, final boolean dryRun) throws SQLException {
        try (Connection connection = postgres.connect(restored)) {
            return new LoginComparison(new RestoredLedger(connection), other, line -> {}).run(dryRun, blocked::add);
        }
    }

    private String column(final String query) throws SQLException {
        return String.join(" ", postgres.query(restored, "SELECT " + query + " ORDER BY 1"));
    }
}
