package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A camt.053 file, in any version. Its payments are numbered from 1, because a bank may write the whole document in one
 * line.
 */
public final class CamtFile {
    public static final String NAME = "camt.053";

    private static final String IMPORTED = """
            SELECT bank_account, statement_id, sequence_number, page, is_last_page, closed_on, opening, closing
            FROM desk.imported_statements WHERE asset_id = ? AND bank_account = ANY (?)
            ORDER BY imported_at DESC LIMIT 10000""";
    private static final String RECORD = """
            INSERT INTO desk.imported_statements
              (asset_id, bank_account, statement_id, sequence_number, page, is_last_page, closed_on, opening, closing)
            VALUES (?, ?, ?, ?, ?, ?, ?::date, ?, ?) ON CONFLICT DO NOTHING""";

    private final Asset asset;
    private final Set<String> accounts = new TreeSet<>();
    private final List<StatementPage> pages = new ArrayList<>();
    private final List<PaymentRow> payments = new ArrayList<>();
    private final List<String> differences = new ArrayList<>();

    /** The bank's ids in each statement, by what the statement has in common with its copies. */
    private final Map<List<Object>, List<String>> originals = new HashMap<>();

    /** The payments of the earlier statements, and those of the current one, by their {@link #essence}. */
    private final Map<List<Object>, PaymentRow> earlier = new HashMap<>();

    private final Map<List<Object>, PaymentRow> current = new HashMap<>();

    /**
     * Reads a file.
     *
     * @throws UserError if it is no camt.053 document, or has too many payments.
     */
    CamtFile(final Reader text, final Asset asset) {
        this.asset = asset;
        final List<XmlElement> messages = XmlElement.parse(text).find("BkToCstmrStmt");
        if (messages.isEmpty()) {
            throw new UserError("the file is camt.052, camt.054 or other XML: export it as camt.053 or as CSV");
        }
        for (final XmlElement message : messages) {
            final List<XmlElement> statements = message.all("Stmt");
            // The pages of a message with several statements are not those of any one statement.
            final List<XmlElement> pagination = statements.size() == 1 ? message.all("GrpHdr/MsgPgntn") : List.of();
            statements.forEach(statement -> add(StatementPage.of(statement, pagination, asset), statement));
        }
    }

    Statement statement() {
        final byte[] layout = Sha256.of((NAME + accounts).getBytes(StandardCharsets.UTF_8));
        final Map<String, BigDecimal> closings = new HashMap<>();
        pages.stream()
                .filter(page -> page.closing() != null)
                .sorted(StatementPage.ORDER)
                .forEach(page -> closings.put(page.account(), page.closing()));
        final BigDecimal closing =
                closings.values().stream().reduce(BigDecimal::add).orElse(null);
        return new Statement(HexFormat.of().formatHex(layout), NAME, payments, closing, List.of());
    }

    /** Returns the balances that the entries do not explain, and the missing pages and statements. */
    public List<String> warnings(final Connection connection) throws SQLException {
        return warnings(Sql.list(connection, IMPORTED, StatementPage::of, asset.id(), accounts.toArray(String[]::new)));
    }

    /** Records the file's statements, so that later imports can report gaps. */
    public void record(final Connection connection) throws SQLException {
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

    List<String> warnings(final List<StatementPage> imported) {
        return Stream.concat(differences.stream(), StatementGaps.between(pages, imported).stream())
                .toList();
    }

    private void add(final StatementPage page, final XmlElement statement) {
        final String currency = statement.text("Acct/Ccy");
        final List<PaymentRow> own = new ArrayList<>();
        BigDecimal sum = Objects.requireNonNullElse(page.opening(), BigDecimal.ZERO);
        for (final XmlElement element : statement.all("Ntry")) {
            final CamtEntry entry = new CamtEntry(element, currency, asset);
            own.addAll(entry.payments(payments.size() + own.size() + 1));
            sum = sum.add(entry.booked());
        }
        accounts.add(page.account());
        // The mark of a copy is optional. A marked copy may have more ids than its original.
        final Map<List<Object>, Long> content =
                own.stream().collect(Collectors.groupingBy(each -> essence(page, each), Collectors.counting()));
        final List<String> ids = own.stream().map(PaymentRow::reference).toList();
        final List<String> original =
                own.isEmpty() ? null : originals.putIfAbsent(List.of(page.id(), page.page(), content), ids);
        if (original != null
                && (original.equals(ids) || !statement.all("CpyDplctInd").isEmpty())) {
            return;
        }
        if (page.page() == 1) {
            current.forEach(earlier::putIfAbsent);
            current.clear();
        }
        own.forEach(row ->
                payments.add(checked(page, row, original != null && !page.id().isEmpty())));
        own.forEach(row -> current.putIfAbsent(essence(page, row), row));
        Statement.requireFewEnough(payments.size());
        if (currency.isEmpty() || Currencies.means(currency, asset.name())) {
            pages.add(page);
        }
        if (page.opening() != null && page.closing() != null && sum.compareTo(page.closing()) != 0) {
            differences.add("the closing balance of " + page.name() + " is "
                    + page.closing().toPlainString() + ", but its entries lead to " + sum.toPlainString()
                    + ". The export may be incomplete");
        }
    }

    /** Statements may overlap, or be reissued under another id. Only the bank's ids can tell their payments apart. */
    private PaymentRow checked(final StatementPage page, final PaymentRow row, final boolean hasSameId) {
        final PaymentRow first = earlier.get(essence(page, row));
        final int ids = row.references().size();
        final boolean mayRepeat = first != null
                && row.isCredit()
                && (hasSameId || ids == 0 || ids != first.references().size());
        return mayRepeat ? row.withProblem("it may repeat line " + first.line() + ", from another statement") : row;
    }

    private static List<Object> essence(final StatementPage page, final PaymentRow row) {
        return Arrays.asList(page.account(), row.kind(), row.account(), row.amount(), row.date());
    }
}
