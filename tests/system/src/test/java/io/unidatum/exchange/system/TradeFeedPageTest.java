package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands and the SQL of {@code trade-feed.md}, and expects the same trades from both. */
@Slow
@UsesSharedExchange
class TradeFeedPageTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String SYMBOL = "USD/ETH";
    private static final String EXAMPLE_SEQUENCE = "4711";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<String> code =
            ManualPage.read(Path.of("../../docs/developers/trade-feed.md")).code();
    private final RunningExchange exchange;

    private record Trade(long id, long sequence) {}

    TradeFeedPageTest(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    @Test
    void shouldGiveTheSameTradesFromTheJournalAndFromPostgres(@TempDir final Path folder) throws Exception {
        SharedExchange.createMarket(exchange, 57, SYMBOL, "DEC/USD");
        final long cursor = trade();
        trade();
        final long end = trade();

        final List<Trade> followed;
        admin("exchange admin consumer myfirm --register", cursor);
        try {
            followed = follow(cursor, end, folder.resolve("events.jsonl"));
            admin("exchange admin consumer myfirm --acknowledge", end);
            assertThat(SharedExchange.admin(exchange, "consumers")).containsPattern("myfirm +" + end + " ");
        } finally {
            SharedExchange.admin(exchange, "consumer", "myfirm", "--forget");
        }

        final LedgerQueries ledger = new LedgerQueries(exchange);
        ledger.awaitSequence(end, TIMEOUT);
        ledger.execute(line("CREATE ROLE"));
        final List<Trade> polled = poll();
        assertThat(followed).hasSizeGreaterThanOrEqualTo(2);
        assertThat(polled)
                .filteredOn(trade -> trade.sequence() > cursor && trade.sequence() <= end)
                .isEqualTo(followed);
        assertThat(polled.stream().filter(trade -> trade.sequence() <= end))
                .hasSize((int) ledger.number("SELECT count(*) FROM trades WHERE sequence <= " + end));
    }

    private List<Trade> follow(final long cursor, final long end, final Path output) throws Exception {
        final Process process = exchange.launch(output, arguments("exchange journal follow", cursor));
        try {
            await().atMost(TIMEOUT).until(() -> events(output).stream().anyMatch(event -> sequence(event) == end));
        } finally {
            process.destroy();
            process.waitFor();
        }
        final List<JsonNode> events = events(output);
        assertThat(sequence(events.get(0))).isEqualTo(cursor + 1);
        final List<JsonNode> trades = events.stream()
                .filter(event -> event.path("event").asText().equals("Trade") && sequence(event) <= end)
                .toList();
        final JsonNode example = JSON.readTree(line("{"));
        assertThat(names(trades.get(0))).isEqualTo(names(example));
        assertThat(names(trades.get(0).path("fields"))).containsAll(names(example.path("fields")));
        return trades.stream()
                .map(trade -> new Trade(trade.path("fields").path("tradeId").asLong(), sequence(trade)))
                .toList();
    }

    private List<Trade> poll() throws SQLException {
        final String url =
                "jdbc:postgresql://" + exchange.host() + ":" + exchange.ports().postgres() + "/exchange";
        final String first = line("SELECT");
        final List<Trade> trades = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url, "trade_feed", "change-me")) {
            String query = first;
            while (trades.addAll(page(connection, query))) {
                final Trade last = trades.get(trades.size() - 1);
                query = first.replace("(0, 0,", "(" + last.id() + ", " + last.sequence() + ",");
            }
        }
        return trades;
    }

    private static List<Trade> page(final Connection connection, final String query) throws SQLException {
        final List<Trade> trades = new ArrayList<>();
        try (ResultSet rows = connection.createStatement().executeQuery(query)) {
            while (rows.next()) {
                trades.add(new Trade(rows.getLong("trade_id"), rows.getLong("sequence")));
            }
        }
        return trades;
    }

    /** The file also has the process log, and may end in the middle of a line. */
    private static List<JsonNode> events(final Path output) throws IOException {
        final String text = Files.readString(output);
        final List<JsonNode> events = new ArrayList<>();
        for (final String line : text.substring(0, text.lastIndexOf('\n') + 1).split("\n")) {
            if (line.startsWith("{\"sequence\"")) {
                events.add(JSON.readTree(line));
            }
        }
        return events;
    }

    private static long sequence(final JsonNode event) {
        return event.path("sequence").asLong();
    }

    private static List<String> names(final JsonNode object) {
        final List<String> names = new ArrayList<>();
        object.fieldNames().forEachRemaining(names::add);
        return names;
    }

    private void admin(final String start, final long sequence) {
        final String command = line(start).replace(EXAMPLE_SEQUENCE, Long.toString(sequence));
        SharedExchange.admin(exchange, command.replace("exchange admin ", "").split(" "));
    }

    private String[] arguments(final String start, final long sequence) {
        final String command = line(start).replace(EXAMPLE_SEQUENCE, Long.toString(sequence));
        return command.replace("exchange ", "").split(" ");
    }

    private String line(final String start) {
        return code.stream().filter(line -> line.startsWith(start)).findFirst().orElseThrow();
    }

    /** Makes one trade, and returns the last sequence of the taker's command. */
    private long trade() {
        place(1073, "sell");
        return Long.parseLong(place(1074, "buy").text("sequence"));
    }

    private RestResponse place(final long account, final String side) {
        final RestResponse response = exchange.trader(account)
                .post(
                        "/api/v1/orders",
                        Trader.limit(SYMBOL, side, "1", "1"),
                        UUID.randomUUID().toString());
        assertThat(response.isOk()).as(response.toString()).isTrue();
        return response;
    }
}
