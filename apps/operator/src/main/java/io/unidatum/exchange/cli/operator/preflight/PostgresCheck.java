package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import javax.sql.DataSource;

/** Checks PostgreSQL's reachability, version, durability settings, encryption, lock table and clock skew. */
final class PostgresCheck {
    private static final String POSTGRES = "PostgreSQL";
    private static final String CLOCK = "clock";
    private static final int MIN_VERSION = 15;
    private static final int VERSION_UNIT = 10_000;
    private static final Duration MAX_SKEW = Duration.ofMillis(500);
    private static final Set<String> COMMITS_ON_DISK = Set.of("on", "remote_write", "remote_apply");

    private final Findings findings;
    private final boolean createsTables;

    /**
     * Creates the check.
     *
     * @param createsTables whether a process on this host needs the privilege to create tables.
     */
    PostgresCheck(final Findings findings, final boolean createsTables) {
        this.findings = findings;
        this.createsTables = createsTables;
    }

    void run(final DataSource server, final String address) {
        try (Connection connection = server.getConnection()) {
            version(connection, address);
            durability(connection);
            encryption(connection);
            new LockTableCheck(findings).run(connection);
            clock(connection);
        } catch (final SQLException ex) {
            findings.fail(
                    POSTGRES,
                    address + " cannot be used: " + ex.getMessage()
                            + ". Check POSTGRES_HOST, the password, and pg_hba.conf for this host");
        }
    }

    private void version(final Connection connection, final String address) throws SQLException {
        final int version = Integer.parseInt(text(connection, "SHOW server_version_num")) / VERSION_UNIT;
        if (version < MIN_VERSION) {
            findings.fail(POSTGRES, "version " + version + ": install " + MIN_VERSION + " or later");
        } else if (createsTables
                && !Sql.is(
                        connection,
                        "SELECT has_database_privilege(current_user, current_database(), 'CREATE')"
                                + " AND has_schema_privilege(current_user, 'public', 'CREATE')")) {
            findings.fail(POSTGRES, "the user may not create tables: make it the database's owner");
        } else if (createsTables && Sql.is(connection, "SELECT pg_is_in_recovery()")) {
            findings.warn(
                    POSTGRES, address + " has only a replica, to which nothing can be written until its promotion");
        } else {
            findings.ok(POSTGRES, "version " + version + " at " + address);
        }
    }

    private void durability(final Connection connection) throws SQLException {
        for (final String setting : new String[] {"fsync", "full_page_writes"}) {
            if (!"on".equals(text(connection, "SHOW " + setting))) {
                findings.fail(POSTGRES, setting + " is off: a power failure can destroy the database. Switch it on");
            }
        }
        final String commit = text(connection, "SHOW synchronous_commit");
        if (!COMMITS_ON_DISK.contains(commit)) {
            findings.fail(
                    POSTGRES,
                    "synchronous_commit=" + commit + ": settlement could know more than the database. Set it to on");
        }
        if (text(connection, "SHOW synchronous_standby_names").isEmpty()) {
            findings.warn(
                    POSTGRES,
                    "no synchronous standby: if the server's disk fails, the ledger since the last backup is lost");
        }
    }

    private void encryption(final Connection connection) throws SQLException {
        if (!Sql.is(connection, "SELECT EXISTS (SELECT FROM pg_stat_ssl WHERE pid = pg_backend_pid() AND ssl)")) {
            findings.warn(
                    POSTGRES, "the connection is in plaintext: switch on TLS and set POSTGRES_SSL_ROOT_CERT_FILE");
        }
    }

    /** Compares the local clock with the database server's. */
    private void clock(final Connection connection) throws SQLException {
        final Instant before = Instant.now();
        final Instant theirs = Sql.find(connection, "SELECT clock_timestamp()", row -> row.getTimestamp(1)
                .toInstant());
        final Duration roundTrip = Duration.between(before, Instant.now());
        final long skewMs =
                Duration.between(before.plus(roundTrip.dividedBy(2)), theirs).toMillis();
        if (Math.abs(skewMs) > MAX_SKEW.plus(roundTrip).toMillis()) {
            findings.fail(CLOCK, "PostgreSQL's is " + skewMs + " ms ahead of this machine's: correct the wrong one");
        } else {
            findings.ok(CLOCK, "within " + Math.max(1, Math.abs(skewMs)) + " ms of PostgreSQL's");
        }
    }

    private static String text(final Connection connection, final String query) throws SQLException {
        return Sql.find(connection, query, row -> row.getString(1));
    }
}
