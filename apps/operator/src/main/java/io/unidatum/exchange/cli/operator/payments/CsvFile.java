package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A CSV file of payments: its header, which may follow a title, and the lines below it. */
final class CsvFile implements PaymentSource {
    private static final char[] DELIMITERS = {',', ';', '\t', '|'};
    private static final int MAX_TITLE_LINES = 50;
    private static final int MAX_COLUMNS = 200;

    /** A header is followed by a payment within this many lines. */
    private static final int LOOK_AHEAD = 3;

    private final PaymentFile.Format format;
    private final Header header;
    private final List<Line> title;
    private final List<Line> lines = new ArrayList<>();

    /** A line that may be the header. The line with the highest score is taken, and the first among equals. */
    private record Candidate(char delimiter, Line line, int score) {}

    CsvFile(final String text, final PaymentFile.Format format) {
        this.format = format;
        final Candidate best = findHeader(text);
        header = new Header(best.line(), format.asset(), Meanings.NONE);
        final int limit = MAX_TITLE_LINES + PaymentFile.MAX_ROWS + 2;
        Line.split(text, best.delimiter(), limit, lines);
        final boolean isCut = lines.size() == limit;
        title = lines.stream()
                .filter(line -> line.number() < best.line().number())
                .toList();
        // Statements that were joined or printed repeat their header.
        lines.removeIf(line -> line.number() <= best.line().number()
                || line.cells().equals(best.line().cells()));
        if (isCut || lines.size() > PaymentFile.MAX_ROWS) {
            throw PaymentFile.tooManyRows();
        }
    }

    @Override
    public String layout() {
        return header.fingerprint();
    }

    @Override
    public Meanings state(final Meanings kept, final List<String> statements) {
        return kept.with(statements, header::find);
    }

    @Override
    public PaymentFile read(final Meanings meanings) {
        final Sheet sheet = new Sheet(title, new Header(header.line(), format.asset(), meanings), lines);
        final Optional<String> problem = sheet.header().amountProblem();
        if (problem.isPresent()) {
            final List<ImportDoubt> doubts = List.of(ImportDoubt.stopping(-1, problem.get()));
            return new PaymentFile(meanings.text(), "", ColumnReport.of(sheet, null), List.of(), doubts, null);
        }
        final RowReader reader = new RowReader(sheet, format);
        final List<PaymentRow> rows = lines.stream().map(reader::read).toList();
        final CsvBalanceCheck balances = new CsvBalanceCheck(sheet, reader);
        final List<ImportDoubt> doubts = new ArrayList<>(new ColumnDoubts(sheet, reader, rows, balances).find());
        balances.doubt().ifPresent(doubts::add);
        return new PaymentFile(
                meanings.text(),
                sheet.header().describe(),
                ColumnReport.of(sheet, reader),
                rows,
                doubts,
                balances.closing());
    }

    /** Prefers the line with the most known headings. Without a known amount, the widest row of words is taken. */
    private Candidate findHeader(final String text) {
        Candidate best = null;
        for (final char delimiter : DELIMITERS) {
            final List<Line> first = firstLines(text, delimiter);
            for (int i = 0; i < Math.min(first.size(), MAX_TITLE_LINES + 1); i++) {
                final int score = score(first.get(i), first.subList(i + 1, Math.min(first.size(), i + 1 + LOOK_AHEAD)));
                if (score > (best == null ? 0 : best.score())) {
                    best = new Candidate(delimiter, first.get(i), score);
                }
            }
        }
        if (best == null) {
            throw new UserError("the file has no header with a column of amounts: above the payments, name the columns"
                    + " amount, and account or description, and if it has them, date and reference");
        }
        return best;
    }

    private int score(final Line line, final List<Line> following) {
        if (line.cells().size() > MAX_COLUMNS) {
            return 0;
        }
        // A payment may contain a word such as "inflow", which is also a heading.
        final int known = new Header(line, format.asset(), Meanings.NONE).score();
        if (known > (hasData(line) ? 1 : 0)) {
            return MAX_COLUMNS + known;
        }
        final int words =
                (int) line.cells().stream().filter(cell -> !cell.isEmpty()).count();
        final boolean hasTable =
                following.stream().anyMatch(next -> 2 * next.cells().size() > words && hasData(next));
        return words > 1 && hasTable && !hasData(line) ? words : 0;
    }

    private static boolean hasData(final Line line) {
        return line.cells().stream()
                .anyMatch(cell ->
                        Cells.isNumber(cell) || DateReader.isDate(cell) || CustomerReference.isAttemptedIn(cell));
    }

    private static List<Line> firstLines(final String text, final char delimiter) {
        final List<Line> first = new ArrayList<>();
        try {
            Line.split(text, delimiter, MAX_TITLE_LINES + 1 + LOOK_AHEAD, first);
            return first;
        } catch (final UserError ex) {
            // The delimiter may be the wrong one. If it is right, reading the whole file reports the error.
            return first;
        }
    }
}
