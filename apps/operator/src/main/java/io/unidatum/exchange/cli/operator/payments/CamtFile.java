package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Sha256;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A camt.053 statement of ISO 20022, in any version. Its payments are laid out as a table with fixed columns, which is
 * then read as a CSV file's is. They are numbered from 1, because a bank may write the whole document in one line.
 */
final class CamtFile implements PaymentSource {
    static final List<String> HEADINGS = List.of(
            "Booking date",
            "Bank reference",
            "Payer",
            "Remittance information",
            "Amount",
            "Credit/debit",
            "Currency",
            "Status");

    static final String NAME = "camt.053";

    private final PaymentFile.Format format;
    private final List<CamtEntry.Payment> payments = new ArrayList<>();
    private final List<ImportDoubt> warnings = new ArrayList<>();
    private final Set<String> accounts = new TreeSet<>();

    /** The newest closing balance of each bank account in the asset's currency. */
    private final Map<String, Closing> closings = new HashMap<>();

    private record Closing(String date, BigDecimal amount) {}

    CamtFile(final String text, final PaymentFile.Format format) {
        this.format = new PaymentFile.Format(format.asset(), format.decimals(), DecimalMark.POINT, null);
        final XmlElement document = XmlElement.parse(text);
        final List<XmlElement> messages = document.find("BkToCstmrStmt");
        if (messages.isEmpty()) {
            throw notAStatement(document);
        }
        messages.stream().flatMap(message -> message.all("Stmt").stream()).forEach(this::add);
    }

    @Override
    public String layout() {
        final byte[] hash = Sha256.of((NAME + accounts).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash);
    }

    @Override
    public Meanings state(final Meanings kept, final List<String> statements) {
        if (statements.stream().anyMatch(statement -> !statement.isBlank())) {
            throw new UserError("the fields of a camt.053 statement have fixed meanings: leave out --column");
        }
        return Meanings.NONE;
    }

    @Override
    public PaymentFile read(final Meanings meanings) {
        final List<Line> lines = IntStream.range(0, payments.size())
                .mapToObj(i -> new Line(i + 1, payments.get(i).cells()))
                .toList();
        final Sheet sheet =
                new Sheet(List.of(), new Header(new Line(0, HEADINGS), format.asset(), Meanings.NONE), lines);
        final RowReader reader = new RowReader(sheet, format);
        final List<PaymentRow> rows = lines.stream().map(reader::read).toList();
        final BigDecimal closing = closings.values().stream()
                .map(Closing::amount)
                .reduce(BigDecimal::add)
                .orElse(null);
        return new PaymentFile(NAME, "of " + NAME, ColumnReport.of(sheet, reader), marked(rows), warnings, closing);
    }

    /** Adds the problems of batches, and the customer whose payment a reversal takes back. */
    private List<PaymentRow> marked(final List<PaymentRow> rows) {
        final Map<String, Set<Long>> payees = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            final PaymentRow row = rows.get(i);
            if (row.amount() > 0 && row.account() != 0) {
                payments.get(i).links().forEach(link -> payees.computeIfAbsent(link, absent -> new HashSet<>())
                        .add(row.account()));
            }
        }
        return IntStream.range(0, rows.size())
                .mapToObj(i -> mark(rows.get(i), payments.get(i), payees))
                .toList();
    }

    private static PaymentRow mark(
            final PaymentRow row, final CamtEntry.Payment payment, final Map<String, Set<Long>> payees) {
        if (!row.isDebit()) {
            final String reversal = "it reverses a debit, such as a withdrawal that has come back";
            final String problem = payment.isReversal() ? reversal : payment.problem();
            return problem == null ? row : row.withProblem(problem);
        }
        if (!payment.isReversal()) {
            return row;
        }
        final List<Long> linked = payment.links().stream()
                .map(link -> payees.getOrDefault(link, Set.of()))
                .filter(found -> found.size() == 1)
                .flatMap(Set::stream)
                .distinct()
                .toList();
        return (row.account() == 0 && linked.size() == 1 ? row.withAccount(linked.get(0)) : row).asReversal();
    }

    private void add(final XmlElement statement) {
        final String account = statement.text("Acct/Id/IBAN", "Acct/Id/Othr/Id");
        final String currency = statement.text("Acct/Ccy");
        accounts.add(account);
        BigDecimal sum = BigDecimal.ZERO;
        for (final XmlElement element : statement.all("Ntry")) {
            final CamtEntry entry = new CamtEntry(element, currency);
            sum = sum.add(entry.booked(format.asset()));
            payments.addAll(entry.payments());
            if (payments.size() > PaymentFile.MAX_ROWS) {
                throw PaymentFile.tooManyRows();
            }
        }
        final Closing opening = balance(statement, currency, "OPBD", "PRCD");
        final Closing closing = balance(statement, currency, "CLBD");
        if (closing == null) {
            return;
        }
        closings.merge(account, closing, (old, next) -> old.date().compareTo(next.date()) > 0 ? old : next);
        if (opening != null && opening.amount().add(sum).compareTo(closing.amount()) != 0) {
            warnings.add(ImportDoubt.warning(
                    -1,
                    "the closing balance of the statement " + UnreadableRow.quote(statement.text("Id")) + " is "
                            + closing.amount().toPlainString() + ", but its entries lead to "
                            + opening.amount().add(sum).toPlainString()
                            + ". The export may be filtered or incomplete"));
        }
    }

    /** Returns a statement's first balance in the asset's currency that has one of the types, or null. */
    private Closing balance(final XmlElement statement, final String currency, final String... types) {
        return statement.all("Bal").stream()
                .filter(balance -> List.of(types).contains(balance.text("Tp/CdOrPrtry/Cd")))
                .filter(balance -> Currencies.means(CamtEntry.currencyOf(balance, currency), format.asset()))
                .filter(balance -> CamtEntry.signedAmount(balance) != null)
                .map(balance -> new Closing(balance.text("Dt/Dt", "Dt/DtTm"), CamtEntry.signedAmount(balance)))
                .findFirst()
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
