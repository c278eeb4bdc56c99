package io.unidatum.exchange.cli.bank.camt;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the pages and statements that are missing between those of a file and those that were imported before. */
record StatementGaps(Connection connection, Asset asset) {
    private static final String KNOWN = """
            SELECT bank_account, statement_id, sequence_number, page, is_last_page, closed_on, opening, closing
            FROM desk.imported_statements WHERE asset_id = ? AND bank_account = ANY (?)
            ORDER BY imported_at DESC LIMIT 10000""";
    private static final String RECORD = """
            INSERT INTO desk.imported_statements
              (asset_id, bank_account, statement_id, sequence_number, page, is_last_page, closed_on, opening, closing)
            VALUES (?, ?, ?, ?, ?, ?, ?::date, ?, ?) ON CONFLICT DO NOTHING""";

    private static final Comparator<StatementPage> ORDER = Comparator.comparing(
                    StatementPage::date, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(StatementPage::number, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(StatementPage::id)
            .thenComparing(StatementPage::page);

    List<String> find(final List<StatementPage> pages) throws SQLException {
        final List<StatementPage> known = Sql.list(
                connection,
                KNOWN,
                row -> new StatementPage(
                        row.getString(1),
                        row.getString(2),
                        row.getObject(3, Long.class),
                        row.getInt(4),
                        row.getBoolean(5),
                        row.getObject(6, LocalDate.class),
                        row.getBigDecimal(7),
                        row.getBigDecimal(8)),
                asset.id(),
                pages.stream().map(StatementPage::account).distinct().toArray(String[]::new));
        return between(pages, known);
    }

    void record(final List<StatementPage> pages) throws SQLException {
        Sql.batch(connection, RECORD, pages, page -> new Object[] {
            asset.id(),
            page.account(),
            page.id(),
            page.number(),
            page.page(),
            page.isLast(),
            Objects.toString(page.date(), null),
            page.opening(),
            page.closing()
        });
    }

    /** Reports only the gaps that border on a page of the file. */
    static List<String> between(final List<StatementPage> pages, final List<StatementPage> known) {
        final Map<String, NavigableSet<StatementPage>> byAccount = Stream.concat(pages.stream(), known.stream())
                .collect(Collectors.groupingBy(
                        StatementPage::account, Collectors.toCollection(() -> new TreeSet<>(ORDER))));
        final Set<String> gaps = new LinkedHashSet<>();
        for (final StatementPage page : pages) {
            final NavigableSet<StatementPage> all = byAccount.get(page.account());
            gaps.addAll(gaps(all.lower(page), page));
            gaps.addAll(gaps(page, all.higher(page)));
        }
        return List.copyOf(gaps);
    }

    /** Either page is null at an end of the account's pages. */
    private static List<String> gaps(final StatementPage before, final StatementPage after) {
        final boolean areNeighbours = before != null && after != null;
        // Some banks give each page an id of its own.
        if (areNeighbours && !before.isLast() && after.page() == before.page() + 1) {
            return List.of();
        }
        final List<String> gaps = new ArrayList<>();
        if (before != null && !before.isLast()) {
            gaps.add("page " + (before.page() + 1) + " of " + before.name() + " is missing");
        }
        if (after != null && after.page() > 1) {
            gaps.add("page " + (after.page() - 1) + " of " + after.name() + " is missing");
        }
        if (!areNeighbours) {
            return gaps;
        }
        if (before.number() != null && after.number() != null && after.number() > before.number() + 1) {
            gaps.add("the statements between the numbers " + before.number() + " and " + after.number()
                    + " are missing");
        } else if (gaps.isEmpty()
                && before.closing() != null
                && after.opening() != null
                && before.closing().compareTo(after.opening()) != 0) {
            gaps.add("a statement may be missing: " + before.name() + " closes with "
                    + before.closing().toPlainString() + ", but " + after.name() + " has the opening balance "
                    + after.opening().toPlainString());
        }
        return gaps;
    }
}
