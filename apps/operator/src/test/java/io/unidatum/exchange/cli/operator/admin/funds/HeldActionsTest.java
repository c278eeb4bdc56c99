package io.unidatum.exchange.cli.operator.admin.funds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests {@code exchange admin held} against PostgreSQL, without a cluster. */
class HeldActionsTest {
    private static final HeldItem PAUSE = HeldItem.pause(5, "ETH");
    private static final String WAITS = "waiting for another person: exchange admin held release 1";

    @TempDir
    Path folder;

    private final String database = TestPostgres.shared().createDatabase();

    @Test
    void shouldDecideOnlyWhenTwoOperatorsAgreeOnTheSameGroundsWithinADay() throws SQLException {
        final String url = TestPostgres.shared().url(database);
        try (Connection connection = DriverManager.getConnection(url, TestPostgres.USER, "")) {
            HeldItems.hold(connection, PAUSE, "1 ETH is missing", "a node\0says so");
            assertThatThrownBy(() -> held("ann", "reject", "1")).hasMessageContaining("cannot be rejected");
            assertThat(held("ann", "release", "1")).contains(WAITS);
            assertThat(held("ann", "release", "1")).contains(WAITS);
            assertThat(held("ben", "list"))
                    .contains("Item 1: pause 5 of ETH", "1 ETH is missing", "a node says so", "to be released, by ann");

            HeldItems.hold(connection, PAUSE, "9 ETH are missing", "");
            assertThat(held("ben", "release", "1")).contains(WAITS);
            Sql.change(connection, "UPDATE held_items SET proposed_at = proposed_at - interval '25 hours'");
            assertThat(held("ann", "release", "1")).contains(WAITS);
            assertThat(HeldItems.state(connection, PAUSE)).contains(State.HELD);

            assertThat(held("ben", "release", "1", "--reason", "refilled")).contains("Item 1 is released");
            assertThat(HeldItems.state(connection, PAUSE)).contains(State.RELEASED);
            assertThat(held("ann", "list")).contains("Nothing is held");
            assertThatThrownBy(() -> held("ann", "release", "1")).hasMessageContaining("item 1 is not held");
        }
    }

    private String held(final String operator, final String... arguments) {
        final Map<String, String> settings = Map.of(
                "POSTGRES_PORT",
                Integer.toString(TestPostgres.shared().port()),
                "POSTGRES_DB",
                database,
                "POSTGRES_USER",
                TestPostgres.USER,
                "POSTGRES_PASSWORD",
                "postgres",
                "DATA_DIR",
                folder.toString());
        final StringWriter out = new StringWriter();
        final CommandLine commandLine = new CommandLine(new HeldActions())
                .setDefaultValueProvider(SettingSource.load(settings))
                .setOut(new PrintWriter(out));
        final AdminAction action = (AdminAction)
                commandLine.parseArgs(arguments).subcommand().commandSpec().userObject();
        action.onBehalfOf(operator, null).call();
        return out.toString();
    }
}
