package io.unidatum.exchange.cli.operator.recovery.losses;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.Migrations;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a recovery takes away in PostgreSQL, both if it can read the replaced database and if it cannot. */
@Slow
class StoredRestrictionsTest {
    private static final TestPostgres.Preparation BACKUP = (postgres, database) -> {
        Migrations.apply(postgres.connections(database), "people");
        Migrations.apply(postgres.connections(database), "webhooks");
        postgres.execute(database, """
                SET search_path = people, public;
                INSERT INTO journal_position VALUES ('ledger', 1, 0, 0, 0, 0, 0);
                INSERT INTO assets VALUES (1, 'EUR', 1, now());
                INSERT INTO withdrawals (withdrawal_id, asset_id, state, requested_at, account_id, amount, fee, address,
                  requested_sequence, request_id, actor)
                SELECT n, 1, 1, now(), 1001, 5, 0, 'a', 1, gen_random_uuid(), 0 FROM generate_series(1, 5) n;
                INSERT INTO webhooks.endpoint (account_id, request_id, api_key_id, key_generation, url, events,
                  position)
                SELECT 1001, gen_random_uuid(), 7, 1, 'https://hooks.example.test/token', '{}', 0
                FROM generate_series(1, 5);
                INSERT INTO person (email, email_key, password_hash, account) VALUES ('a', 'a', 'old', 1001);
                INSERT INTO withdrawal_address (person_id, label, asset, address, good_from, stop_hash)
                VALUES (1, '', 'BTC', 'bc1', '2020-01-01Z', '');
                INSERT INTO address_book VALUES (1, now() + interval '1 hour');
                INSERT INTO market_key (key_id, person_id, account, generation, is_session, may_trade, may_withdraw)
                SELECT n, 1, 1001, 1, false, true, true FROM generate_series(1, 3) n""");
    };
    private static final String LOST = """
            INSERT INTO withdrawal_stops VALUES (1, 'fraud', 'ann');
            INSERT INTO withdrawal_reports VALUES (2, 'wire-2', 'ben');
            INSERT INTO withdrawal_checks VALUES (3, 'refused', 'sanctions', 'ann'), (5, 'accepted', '', 'ann');
            INSERT INTO held_items (kind, item, reason, detail, state, proposed_by, approved_by)
            VALUES ('withdrawal', '4', '', '', 'rejected', 'ann', 'ben'),
              ('deposit', 'ff', '', '', 'rejected', 'a', 'b');
            INSERT INTO withdrawal_pauses (asset, shortfall) VALUES ('EUR', 3);
            DELETE FROM webhooks.endpoint WHERE webhook_id = 5;
            UPDATE webhooks.endpoint SET status = 'paused' WHERE webhook_id = 1;
            UPDATE webhooks.endpoint SET status = 'disabled' WHERE webhook_id = 2;
            UPDATE webhooks.endpoint SET api_key_id = 8 WHERE webhook_id = 3;
            UPDATE people.market_key SET ended_at = now() WHERE key_id = 1;
            UPDATE people.market_key SET generation = 2 WHERE key_id = 2;
            UPDATE people.withdrawal_address SET good_from = '2030-01-01Z'""";
    private static final String GAP = "INSERT INTO recovery_marks (kind, sequence) VALUES ('gap', %d)";
    private static final String WEBHOOKS = "webhook_id || status FROM webhooks.endpoint";
    private static final String LIVE_KEYS = "key_id FROM people.market_key WHERE ended_at IS NULL";

    private final TestPostgres postgres = TestPostgres.shared();
    private final String restored = postgres.createDatabase(BACKUP);
    private final String old = postgres.createDatabase(BACKUP);
    private RestoredLedger ledger;

    @TempDir
    private Path folder;

    @BeforeEach
    void connect() throws SQLException {
        ledger = new RestoredLedger(postgres.connect(restored));
    }

    @AfterEach
    void disconnect() throws SQLException {
        ledger.connection().close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldApplyThemOnce(final boolean isExtract) throws Exception {
        postgres.execute(old, LOST);
        final ReplacedDatabase replaced =
                replacedIn(isExtract ? extract() : old).get(0);
        final StoredRestrictions restrictions = new StoredRestrictions(ledger, replaced);
        final List<String> preview = restrictions.apply(true);

        assertThat(restrictions.apply(false)).hasSize(9).isEqualTo(preview);
        new LoginComparison(ledger, replaced, line -> {}).run(false, account -> {});

        assertThat(column("withdrawal_id || stop_reason FROM open_withdrawals WHERE 'stopped' = ANY (obstacles)"))
                .isEqualTo("1fraud 3sanctions 4rejected by the operator");
        assertThat(column("withdrawal_id || reference FROM withdrawal_reports")).isEqualTo("2wire-2");
        assertThat(column("asset FROM paused_assets")).isEqualTo("EUR");
        assertThat(column(WEBHOOKS)).isEqualTo("1paused 2disabled 3disabled 4active");
        assertThat(column(LIVE_KEYS)).isEqualTo("3");
        assertThat(column("good_from = '2030-01-01Z' FROM people.withdrawal_address"))
                .isEqualTo("t");

        postgres.execute(restored, "UPDATE webhooks.endpoint SET status = 'active'; DELETE FROM withdrawal_reports");
        assertThat(restrictions.apply(false)).isEmpty();
    }

    @Test
    void shouldLockCustomersOutOnceForEachRestoreWithoutItsOldDatabase() throws Exception {
        final UnreadChanges unread = unreadIn("no_such_database");
        assertThat(unread.exist(List.of())).as("no restore of the nodes").isFalse();
        postgres.execute(restored, GAP.formatted(10));
        assertThat(unread.exist(replacedIn(old))).isFalse();
        assertThat(unread.exist(List.of())).isTrue();

        unread.lockOut(11);

        assertThat(column(LIVE_KEYS)).isEmpty();
        assertThat(column("count(password_hash) FROM people.person")).isEqualTo("0");
        assertThat(column("account_id FROM locked_logins")).isEqualTo("1001");
        assertThat(column("people.withdrawal_obstacle(1001, 'BTC', 'bc1', now() + interval '2 hours')"))
                .contains("too new");
        assertThat(column("DISTINCT status FROM webhooks.endpoint")).isEqualTo("disabled");
        assertThat(unread.exist(List.of())).isFalse();

        postgres.execute(restored, GAP.formatted(20));
        assertThat(unread.exist(List.of())).as("another restore").isTrue();
    }

    @Test
    void shouldNotTakeTheExtractOfAnEarlierRestoreForThatOfAnUnreadableDatabase() throws Exception {
        final String previous = extract();
        final Path script = folder.resolve("later.sql");
        assertThat(new PreviousLedger(postgres.connections("no_such_database")).saveIncomplete(script, 0))
                .isPresent();
        postgres.execute(previous, Files.readString(script));

        assertThat(unreadIn(previous).exist(replacedIn(previous))).isTrue();
        unreadIn(previous).lockOut(11);
        assertThat(unreadIn(previous).exist(replacedIn(previous))).isFalse();
    }

    private String extract() throws IOException, SQLException {
        final Path script = folder.resolve("ledger.sql");
        new PreviousLedger(postgres.connections(old)).save(script, 0);
        assertThat(script).content().doesNotContain("token");
        final String saved = postgres.createEmptyDatabase();
        postgres.execute(saved, Files.readString(script));
        return saved;
    }

    private UnreadChanges unreadIn(final String previous) {
        return new UnreadChanges(ledger, Optional.of(postgres.connections(previous)));
    }

    private List<ReplacedDatabase> replacedIn(final String database) throws SQLException {
        return ReplacedDatabase.in(postgres.connections(database));
    }

    private String column(final String query) throws SQLException {
        return String.join(" ", postgres.query(restored, "SELECT " + query + " ORDER BY 1"));
    }
}
