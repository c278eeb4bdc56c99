package io.unidatum.exchange.cli.bank.statement;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One page of a bank account's statement. Most statements have only one.
 *
 * @param number the statement's place in the account's sequence, or null.
 * @param date the date of the closing balance, or null.
 * @param opening null if the page has no such balance in the asset's currency, and so is {@code closing}.
 */
record StatementPage(
        String account,
        String id,
        Long number,
        int page,
        boolean isLast,
        LocalDate date,
        BigDecimal opening,
        BigDecimal closing) {
    static final Comparator<StatementPage> ORDER = Comparator.comparing(
                    StatementPage::date, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(StatementPage::number, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(StatementPage::id)
            .thenComparing(StatementPage::page);

    /** Reads a {@code Stmt}. Old versions of the standard number the pages in the message's header. */
    static StatementPage of(final XmlElement statement, final List<XmlElement> headerPages, final Asset asset) {
        final String number = statement.text("ElctrncSeqNb", "LglSeqNb");
        final XmlElement pages = Stream.concat(statement.all("StmtPgntn").stream(), headerPages.stream())
                .findFirst()
                .orElse(statement);
        final String page = pages.text("PgNb");
        final Optional<XmlElement> closing = balance(statement, asset, "CLBD", "ITBD");
        final boolean isInterim =
                closing.stream().anyMatch(balance -> balance.text("Tp/SubTp/Cd").equals("INTM"));
        return new StatementPage(
                Texts.shorten(statement.text("Acct/Id/IBAN", "Acct/Id/Othr/Id"), Texts.SHORT),
                Texts.shorten(statement.text("Id"), Texts.SHORT),
                number.matches("[0-9]{1,18}") ? Long.valueOf(number) : null,
                page.matches("0*[1-9][0-9]{0,4}") ? Integer.parseInt(page) : 1,
                !pages.text("LastPgInd").matches("false|0") && !isInterim,
                closing.map(balance -> CamtEntry.day(balance.text("Dt/Dt", "Dt/DtTm")))
                        .orElse(null),
                balance(statement, asset, "OPBD", "PRCD")
                        .map(CamtEntry::signedAmount)
                        .orElse(null),
                closing.map(CamtEntry::signedAmount).orElse(null));
    }

    static StatementPage of(final ResultSet row) throws SQLException {
        return new StatementPage(
                row.getString(1),
                row.getString(2),
                row.getObject(3, Long.class),
                row.getInt(4),
                row.getBoolean(5),
                row.getObject(6, LocalDate.class),
                row.getBigDecimal(7),
                row.getBigDecimal(8));
    }

    String name() {
        return "the statement " + Texts.quote(id);
    }

    /** Returns the balance in the asset's currency whose type comes first among the given ones. */
    private static Optional<XmlElement> balance(final XmlElement statement, final Asset asset, final String... types) {
        final String currency = statement.text("Acct/Ccy");
        return Stream.of(types)
                .flatMap(type -> statement.all("Bal").stream()
                        .filter(balance -> balance.text("Tp/CdOrPrtry/Cd").equals(type)))
                .filter(balance -> Currencies.means(CamtEntry.currencyOf(balance, currency), asset.name()))
                .findFirst();
    }
}
