package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.migration.LedgerMigration;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Checks that the switch carries over what an operator has built on the tables, or refuses and names it. */
@Slow
class LayoutCarryOverTest {
    private static final String PRIVILEGES = """
            SELECT relname, relowner::regrole, target, grantee::regrole::text, privilege_type, is_grantable
            FROM pg_class c, LATERAL (
              SELECT '', coalesce(relacl, acldefault('r', relowner))
              UNION ALL SELECT attname, attacl FROM pg_attribute WHERE attrelid = c.oid) AS lists (target, acl),
              aclexplode(acl)
            WHERE relname IN ('orders', 'ledger_entries', 'order_status_changes') ORDER BY 1, 3, 4, 5""";

    private final TestPostgres postgres = TestPostgres.shared();
    private final ScriptedMarket market = new ScriptedMarket();
    private String database;

    /** Roles belong to the shared server, so their names include the database's. */
    private String analyst;

    private String owner;

    @BeforeEach
    void createLedger() throws SQLException {
        database = postgres.createEmptyDatabase();
        postgres.migrate(database, "166");
        analyst = "analyst_of_" + database;
        owner = "owner_of_" + database;
        execute("CREATE ROLE $analyst; CREATE ROLE $owner; SELECT ensure_partitions(now())");
        market.open();
    }

    @Test
    void shouldKeepOwnersAndExactlyTheSamePrivileges() throws SQLException {
        execute("""
                ALTER TABLE ledger_entries OWNER TO $owner;
                GRANT SELECT ON ledger_entries TO $analyst WITH GRANT OPTION;
                GRANT SELECT (order_id, price) ON orders TO $analyst;
                GRANT SELECT (status) ON order_status_changes TO PUBLIC;
                ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO $analyst""");
        final List<String> before = postgres.query(database, PRIVILEGES);

        trade();

        assertThat(postgres.query(database, PRIVILEGES)).isEqualTo(before);
        for (final String sql : List.of("SELECT count(price) FROM orders", "SELECT count(*) FROM ledger_entries")) {
            assertThat(queryAs(analyst, sql)).isEqualTo(postgres.query(database, sql));
        }
        assertThatThrownBy(() -> queryAs(analyst, "SELECT account_id FROM orders"))
                .hasMessageContaining("permission denied");
    }

    @Test
    void shouldShowNewRowsInOperatorsViewsAndKeepTheirOptions() throws SQLException {
        execute("""
                CREATE SCHEMA "Back Office";
                CREATE VIEW "Back Office".cancelled (id) WITH (security_barrier) AS
                  SELECT order_id FROM orders JOIN order_status_changes USING (order_id) WHERE orders.status = 4;
                CREATE VIEW counts AS
                  SELECT (SELECT count(*) FROM "Back Office".cancelled) AS cancelled, count(*) FROM ledger_entries;
                CREATE MATERIALIZED VIEW stored_counts AS TABLE counts;
                GRANT SELECT ON counts TO $analyst""");

        trade();
        execute("REFRESH MATERIALIZED VIEW stored_counts");

        final List<String> expected = postgres.query(
                database, "SELECT (SELECT count(*) FROM orders WHERE status = 4), count(*) FROM ledger_entries");
        assertThat(queryAs(analyst, "SELECT concat_ws('|', cancelled, count) FROM counts"))
                .isEqualTo(expected);
        assertThat(postgres.query(database, "TABLE stored_counts")).isEqualTo(expected);
        assertThat(postgres.query(database, "SELECT reloptions FROM pg_class WHERE relname = 'cancelled'"))
                .containsExactly("{security_barrier=true}");
    }

    @Test
    void shouldRefuseAndNameObjectsThatItCannotCarryOver() throws SQLException {
        assertThat(obstacles()).isEmpty();
        final String leaf = postgres.query(database, "SELECT name FROM partitions WHERE table_name = 'orders'")
                .get(0);
        execute("""
                CREATE MATERIALIZED VIEW report AS SELECT count(*) FROM ledger_entries;
                CREATE VIEW one_month AS SELECT order_id FROM %1$s;
                CREATE VIEW places AS SELECT ctid FROM orders;
                CREATE TABLE notes (order_id bigint CONSTRAINT noted REFERENCES %1$s);
                CREATE POLICY known ON notes USING (order_id IN (SELECT order_id FROM orders));
                ALTER TABLE order_status_changes ADD CONSTRAINT owned FOREIGN KEY (account_id) REFERENCES accounts;
                CREATE FUNCTION newest() RETURNS bigint RETURN (SELECT max(order_id) FROM orders);
                CREATE FUNCTION worth(o orders) RETURNS bigint LANGUAGE sql AS 'SELECT o.price';
                CREATE TRIGGER watch BEFORE UPDATE ON orders
                  FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
                CREATE RULE announce AS ON INSERT TO ledger_entries DO ALSO NOTIFY booked;
                CREATE POLICY own ON ledger_entries USING (true);
                ALTER TABLE ledger_entries ENABLE ROW LEVEL SECURITY;
                CREATE PUBLICATION warehouse FOR ALL TABLES;
                ALTER TABLE orders ADD remark text""".formatted(leaf));

        assertThat(obstacles())
                .containsExactlyInAnyOrder(
                        "materialized view report depends on ledger_entries",
                        "view one_month depends on " + leaf,
                        "view places depends on orders",
                        "constraint noted on table notes depends on " + leaf,
                        "policy known on table notes depends on orders",
                        "constraint owned on table order_status_changes",
                        "function newest() depends on orders",
                        "function worth(orders) uses the row type of orders",
                        "trigger watch on table orders",
                        "rule announce on table ledger_entries",
                        "policy own on table ledger_entries",
                        "row-level security on table ledger_entries",
                        "publication warehouse",
                        "column remark of table orders");
        assertThat(postgres.query(database, "SELECT layout_obstacles()")).isEqualTo(obstacles());
        assertThatThrownBy(() -> execute("SELECT switch_layout()")).hasMessageContaining("materialized view report");
    }

    @Test
    void shouldNameAViewThatItsRoleMayNotChange() throws SQLException {
        execute("""
                GRANT CREATE ON SCHEMA public TO $owner;
                CREATE VIEW mine AS SELECT order_id FROM orders;
                CREATE VIEW theirs AS SELECT order_id FROM orders;
                ALTER VIEW mine OWNER TO $owner;
                ALTER VIEW theirs OWNER TO $analyst""");

        final PGSimpleDataSource asOwner = new PGSimpleDataSource();
        asOwner.setUrl(postgres.url(database));
        asOwner.setOptions("-c role=" + owner);

        assertThat(LedgerMigration.obstacles(asOwner))
                .anyMatch(obstacle -> obstacle.startsWith(
                        "view theirs cannot be changed by role " + owner + ", which must be a member of " + analyst))
                .noneMatch(obstacle -> obstacle.startsWith("view mine"));
    }

    @Test
    void shouldNameAViewThatSamplesAReplacedTable() throws SQLException {
        execute("""
                CREATE VIEW sample AS SELECT order_id FROM orders o TABLESAMPLE SYSTEM (1);
                CREATE VIEW harmless AS SELECT order_id FROM orders, accounts TABLESAMPLE SYSTEM (1)""");

        assertThat(obstacles()).containsExactly("view sample depends on orders");
    }

    /** The adapter migrates the database before it writes. */
    private void trade() {
        market.trade(10);
        market.cancelAll();
        try (StepwiseLedger ledger =
                new StepwiseLedger(LedgerContexts.of(postgres, database), market.journal(), WriteStep.Listener.NONE)) {
            ledger.catchUp(market.journal());
        }
    }

    private List<String> obstacles() throws SQLException {
        return LedgerMigration.obstacles(postgres.connections(database));
    }

    private void execute(final String sql) throws SQLException {
        postgres.execute(database, sql.replace("$analyst", analyst).replace("$owner", owner));
    }

    private List<String> queryAs(final String role, final String sql) throws SQLException {
        try (Connection connection = postgres.connect(database)) {
            Sql.execute(connection, "SET ROLE " + role);
            return Sql.list(connection, sql, row -> row.getString(1));
        }
    }
}
