package io.unidatum.exchange.cli.bank.camt;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.Currencies;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.bank.statement.Statement;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Sha256;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private final Asset asset;
    private final Map<XmlElement, List<CamtEntry.Booking>> bookings = new IdentityHashMap<>();
    private final Set<String> accounts = new TreeSet<>();
    private final List<StatementPage> pages = new ArrayList<>();
    private final List<CamtEntry.Payment> payments = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** Each statement that has been read, by what its copies have in common with it. */
    private final Set<List<Object>> originals = new HashSet<>();

    /** The payments with each account, amount and date. */
    private final Map<List<Object>, List<Placed>> alike = new HashMap<>();

    private int count;

    private record Placed(StatementPage page, PaymentRow row) {}

    /**
     * Reads a file.
     *
     * @throws UserError if it is no camt.053 document, or has too many payments.
     */
    public CamtFile(final Reader text, final Asset asset) {
        this.asset = asset;
        final XmlElement document = XmlElement.parse(text, this::takeEntry);
        final List<XmlElement> messages = document.find("BkToCstmrStmt");
        if (messages.isEmpty()) {
            throw notAStatement(document);
        }
        for (final XmlElement message : messages) {
            message.all("Stmt").forEach(statement -> add(message, statement));
        }
    }

    public Statement statement() {
        final byte[] layout = Sha256.of((NAME + accounts).getBytes(StandardCharsets.UTF_8));
        return new Statement(HexFormat.of().formatHex(layout), NAME, linkReversals(), closing(), List.of());
    }

    /** Returns the balances that the entries do not explain, and the missing pages and statements. */
    public List<String> warnings(final Connection connection) throws SQLException {
        return Stream.concat(warnings.stream(), new StatementGaps(connection, asset).find(pages).stream())
                .toList();
    }

    /** Records the file's statements, so that later imports can report gaps. */
    public void record(final Connection connection) throws SQLException {
        new StatementGaps(connection, asset).record(pages);
    }

    List<String> ownWarnings() {
        return warnings;
    }

    List<StatementPage> pages() {
        return pages;
    }

    private boolean takeEntry(final XmlElement parent, final XmlElement element) {
        if (!element.name().equals("Ntry")) {
            return false;
        }
        final CamtEntry.Booking booking = new CamtEntry(element, parent.text("Acct/Ccy"), asset).read(count + 1);
        bookings.computeIfAbsent(parent, absent -> new ArrayList<>()).add(booking);
        count += booking.payments().size();
        // A file may hold each statement with one copy.
        if (count > 2 * Statement.MAX_ROWS) {
            throw Statement.tooManyRows();
        }
        return true;
    }

    private void add(final XmlElement message, final XmlElement statement) {
        final StatementPage page = StatementPage.of(message, statement, asset);
        final List<CamtEntry.Booking> entries = bookings.getOrDefault(statement, List.of());
        final List<CamtEntry.Payment> own =
                entries.stream().flatMap(entry -> entry.payments().stream()).toList();
        accounts.add(page.account());
        if (isCopy(page, own)) {
            return;
        }
        final String currency = statement.text("Acct/Ccy");
        if (currency.isEmpty() || Currencies.means(currency, asset.name())) {
            pages.add(page);
        }
        own.forEach(payment -> payments.add(new CamtEntry.Payment(checked(page, payment.row()), payment.links())));
        if (payments.size() > Statement.MAX_ROWS) {
            throw Statement.tooManyRows();
        }
        if (page.opening() != null && page.closing() != null) {
            final BigDecimal sum =
                    entries.stream().map(CamtEntry.Booking::booked).reduce(page.opening(), BigDecimal::add);
            if (sum.compareTo(page.closing()) != 0) {
                warnings.add("the closing balance of " + page.name() + " is "
                        + page.closing().toPlainString() + ", but its entries lead to " + sum.toPlainString()
                        + ". The export may be incomplete");
            }
        }
    }

    /** The mark of a copy is optional, and a copy may have more ids than its original. */
    private boolean isCopy(final StatementPage page, final List<CamtEntry.Payment> own) {
        final Map<List<Object>, Long> content = own.stream()
                .map(CamtEntry.Payment::row)
                .collect(Collectors.groupingBy(CamtFile::essence, Collectors.counting()));
        return !own.isEmpty() && !originals.add(List.of(page.account(), page.id(), page.page(), content));
    }

    /** Statements may overlap, or be reissued under another id. Only the bank's ids can tell their payments apart. */
    private PaymentRow checked(final StatementPage page, final PaymentRow row) {
        if (row.kind() != PaymentRow.Kind.CREDIT) {
            return row;
        }
        final List<Placed> earlier = alike.computeIfAbsent(essence(row), absent -> new ArrayList<>());
        final Optional<Placed> repeated = earlier.stream()
                .filter(other -> other.page() != page && other.page().page() == page.page())
                .filter(other -> other.page().account().equals(page.account()))
                .filter(other -> row.references().isEmpty()
                        || other.row().references().isEmpty()
                        || !Collections.disjoint(row.references(), other.row().references()))
                .findFirst();
        earlier.add(new Placed(page, row));
        return repeated.map(other -> row.withProblem("it may repeat line "
                        + other.row().line() + ", from " + other.page().name()))
                .orElse(row);
    }

    private static List<Object> essence(final PaymentRow row) {
        return Arrays.asList(row.kind(), row.account(), row.amount(), row.date());
    }

    /** Gives a reversal the customer whose payment has the same id. */
    private List<PaymentRow> linkReversals() {
        final Map<String, Set<Long>> payees = new HashMap<>();
        for (final CamtEntry.Payment payment : payments) {
            if (payment.row().kind() == PaymentRow.Kind.CREDIT && payment.row().account() != 0) {
                payment.links().forEach(link -> payees.computeIfAbsent(link, absent -> new HashSet<>())
                        .add(payment.row().account()));
            }
        }
        return payments.stream().map(payment -> linked(payment, payees)).toList();
    }

    private static PaymentRow linked(final CamtEntry.Payment payment, final Map<String, Set<Long>> payees) {
        final PaymentRow row = payment.row();
        if (row.kind() != PaymentRow.Kind.REVERSAL || row.account() != 0) {
            return row;
        }
        final List<Long> linked = payment.links().stream()
                .map(link -> payees.getOrDefault(link, Set.of()))
                .filter(found -> found.size() == 1)
                .flatMap(Set::stream)
                .distinct()
                .toList();
        return linked.size() == 1 ? row.withAccount(linked.get(0)) : row;
    }

    /** Adds up the newest closing balance of each bank account. */
    private BigDecimal closing() {
        final Comparator<StatementPage> byDate =
                Comparator.comparing(StatementPage::date, Comparator.nullsFirst(Comparator.naturalOrder()));
        return pages.stream()
                .filter(page -> page.closing() != null)
                .collect(Collectors.toMap(
                        StatementPage::account,
                        page -> page,
                        (old, next) -> byDate.compare(old, next) > 0 ? old : next))
                .values()
                .stream()
                .map(StatementPage::closing)
                .reduce(BigDecimal::add)
                .orElse(null);
    }

    private static UserError notAStatement(final XmlElement document) {
        final String kind;
        if (!document.find("BkToCstmrAcctRpt").isEmpty()) {
            kind = "a camt.052 report";
        } else if (!document.find("BkToCstmrDbtCdtNtfctn").isEmpty()) {
            kind = "a camt.054 notification";
        } else {
            kind = "XML of another kind";
        }
        return new UserError("the file is " + kind + ": export the statement as camt.053 or as CSV");
    }
}
