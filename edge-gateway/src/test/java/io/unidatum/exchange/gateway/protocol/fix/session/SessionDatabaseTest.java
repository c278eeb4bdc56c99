package io.unidatum.exchange.gateway.protocol.fix.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.protocol.fix.session.SessionOwnership.Origin;
import io.unidatum.exchange.testing.Slow;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import quickfix.Message;
import quickfix.UtcTimestampPrecision;
import quickfix.field.MsgSeqNum;
import quickfix.field.SendingTime;

@Slow
class SessionDatabaseTest {
    private final TestPostgres postgres = TestPostgres.shared();
    private final String name = postgres.createEmptyDatabase();

    @Test
    void shouldKeepTheIdsOfOlderSessionsAndRecordWhichMessagesExpire() throws SQLException {
        Flyway.configure()
                .dataSource(postgres.connections(name))
                .schemas("fix")
                .locations("classpath:db/fix")
                .target("1")
                .load()
                .migrate();
        postgres.execute(name, """
                INSERT INTO fix.session (service, account_id, comp_id, journal_position, next_out, created_at)
                VALUES ('orders', 7, 'OLD', 1, 10, now() - interval '30 days');
                INSERT INTO fix.note VALUES (1, 'order 42', 'b'), (1, 'list 50', 'l'), (1, 'closed 50', '0');
                INSERT INTO fix.message (session_id, epoch, sequence, content)
                VALUES (1, 1, 4, 'x'), (1, 1, 6, 'y'), (1, 1, 9, 'z')""");

        try (SessionDatabase database = new SessionDatabase(postgres.connections(name))) {
            database.migrate();
            assertThat(postgres.query(name, "SELECT concat_ws(' ', account_id, kind, name, order_id) FROM fix.alias"))
                    .containsExactlyInAnyOrder("7 ORDER b 42", "7 LIST l 50");
            assertThat(database.lastExpired(1, 1)).isEqualTo(3);

            database.forget(2, 7, 1_000);
            assertThat(database.lastExpired(1, 1)).isEqualTo(6);
            assertThat(database.lastExpired(1, 2)).isZero();
        }
    }

    @Test
    void shouldDeleteTheOldestMessagesOfAFirmThatHasTooMany() throws SQLException {
        try (SessionDatabase database = new SessionDatabase(postgres.connections(name))) {
            database.migrate();
            postgres.execute(name, """
                    INSERT INTO fix.session (service, account_id, firm_id, comp_id, journal_position)
                    VALUES ('orders', 7, NULL, 'MASTER', 1), ('orders', 8, 7, 'SUB', 1), ('orders', 9, 9, 'OTHER', 1);
                    INSERT INTO fix.message
                    SELECT s, 1, n, now() - (10 - n) * interval '1 minute', 'ten bytes.'
                    FROM generate_series(1, 3) s, generate_series(1, 4) n""");

            database.forget(100, 7, 40);

            assertThat(postgres.query(name, "SELECT concat(session_id, ':', sequence) FROM fix.message"))
                    .containsExactlyInAnyOrder("1:3", "1:4", "2:3", "2:4", "3:1", "3:2", "3:3", "3:4");
            assertThat(database.lastExpired(2, 1)).isEqualTo(2);
        }
    }

    @Test
    void shouldReplaceOnlyAnUnusedSessionOfAFirmThatHasTooMany() throws Exception {
        try (SessionDatabase database = new SessionDatabase(postgres.connections(name))) {
            database.migrate();
            final SessionOwnership sessions = database.ownership(2);
            assertThat(logOn(sessions, 7, "A")).isEqualTo(Origin.CREATED);
            assertThat(logOn(sessions, 8, "B")).isEqualTo(Origin.CREATED);
            assertThatThrownBy(() -> logOn(sessions, 8, "C")).hasMessageContaining("has used 2 sessions");
            assertThat(logOn(sessions, 8, "B")).isEqualTo(Origin.RESUMED);
            postgres.execute(name, """
                    UPDATE fix.session SET used_at = now() - interval '1 hour' WHERE comp_id = 'A';
                    INSERT INTO fix.message (session_id, epoch, sequence, content) VALUES (1, 1, 1, 'x')""");

            assertThat(logOn(sessions, 8, "C")).isEqualTo(Origin.CREATED_AT_LIMIT);

            assertThat(postgres.query(name, "SELECT comp_id FROM fix.session")).containsExactlyInAnyOrder("B", "C");
            assertThat(postgres.query(name, "SELECT content FROM fix.message")).isEmpty();
        }
    }

    @Test
    void shouldNotStayLockedByALogonFromATimeWhenTheClocksWereAhead() throws Exception {
        try (SessionDatabase database = new SessionDatabase(postgres.connections(name))) {
            database.migrate();
            final SessionOwnership sessions = database.ownership(2);
            logOn(sessions, 7, "A");
            postgres.execute(name, "UPDATE fix.session SET logon_sent_at = now() + interval '2 minutes'");
            assertThatThrownBy(() -> logOn(sessions, 7, "A")).hasMessage(Logon.SUPERSEDED);

            postgres.execute(name, "UPDATE fix.session SET logon_sent_at = now() + interval '8 hours'");

            assertThat(logOn(sessions, 7, "A")).isEqualTo(Origin.RESUMED);
        }
    }

    @Test
    void shouldStoreRepeatedWritesOnceAndThoseOfAnEarlierTermNever() throws SQLException {
        try (SessionDatabase database = new SessionDatabase(postgres.connections(name))) {
            database.migrate();
            postgres.execute(name, """
                    INSERT INTO fix.session (service, account_id, comp_id, journal_position, term)
                    VALUES ('orders', 7, 'OWN', 1, 1), ('orders', 7, 'MOVED', 1, 2)""");
            final SessionWrite plain = write(1, 1, Map.of());
            final SessionWrite noted = write(1, 2, Map.of("order 5", "b"));
            final SessionWrite stale = write(2, 1, Map.of("order 6", "c"));

            database.write(List.of(write(1, 1, Map.of())));
            database.write(List.of(plain, stale, noted));

            assertThat(List.of(plain, noted, stale)).map(SessionWrite::isStored).containsExactly(true, true, false);
            assertThat(plain.messages()).isEmpty();
            assertThat(postgres.query(name, "SELECT concat(session_id, ':', sequence) FROM fix.message"))
                    .containsExactlyInAnyOrder("1:1", "1:2");
            assertThat(postgres.query(name, "SELECT concat(comp_id, ':', next_out) FROM fix.session"))
                    .containsExactlyInAnyOrder("OWN:3", "MOVED:1");
            assertThat(postgres.query(name, "SELECT value FROM fix.note")).containsExactly("b");
        }
    }

    /** Returns a write of one message in term 1. */
    private static SessionWrite write(final long sessionId, final int sequence, final Map<String, String> notes) {
        final SessionWrite write =
                new SessionWrite(null, () -> new SessionState(sessionId, 1, 1, sequence + 1, 1, "", 1, notes));
        write.add(new SessionWrite.Content(1, sequence, "x"));
        write.seal();
        return write;
    }

    /** Logs an account of firm 7 on. */
    private static Origin logOn(final SessionOwnership sessions, final long account, final String compId)
            throws SQLException, FixLogonCheck.Refused {
        final Message message = new Message();
        message.getHeader().setInt(MsgSeqNum.FIELD, 1);
        message.getHeader()
                .setUtcTimeStamp(SendingTime.FIELD, LocalDateTime.now(ZoneOffset.UTC), UtcTimestampPrecision.MICROS);
        final Logon logon = new Logon(message, new SessionState.Key(FixPurpose.ORDERS, account, compId), null, 0, null);
        return sessions.acquire(new SessionOwnership.Claim(logon, 7, 1, 0, () -> true), () -> 1)
                .origin();
    }
}
