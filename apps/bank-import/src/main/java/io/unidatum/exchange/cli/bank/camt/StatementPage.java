package io.unidatum.exchange.cli.bank.camt;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.Currencies;
import io.unidatum.exchange.cli.bank.statement.Texts;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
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
    /** The standard allows 35 characters. */
    private static final int MAX_ID_LENGTH = 200;

    /** Reads a {@code Stmt}. Old versions of the standard number the pages in the message's header. */
    static StatementPage of(final XmlElement message, final XmlElement statement, final Asset asset) {
        final String number = statement.text("ElctrncSeqNb", "LglSeqNb");
        final XmlElement pagination = Stream.concat(
                        statement.all("StmtPgntn").stream(), message.all("GrpHdr/MsgPgntn").stream())
                .findFirst()
                .orElse(null);
        final String page = pagination == null ? "" : pagination.text("PgNb");
        final Optional<XmlElement> closing = balance(statement, asset, "CLBD", "ITBD");
        final boolean isInterim = closing.filter(
                        balance -> balance.text("Tp/SubTp/Cd").equals("INTM"))
                .isPresent();
        // The pages of a message with several statements are not those of any one statement.
        final boolean hasOwnPages =
                !statement.all("StmtPgntn").isEmpty() || message.all("Stmt").size() == 1;
        final boolean hasMore =
                pagination != null && Set.of("false", "0").contains(pagination.text("LastPgInd")) && hasOwnPages;
        return new StatementPage(
                Texts.shorten(statement.text("Acct/Id/IBAN", "Acct/Id/Othr/Id")),
                Texts.shorten(statement.text("Id"), MAX_ID_LENGTH),
                number.matches("[0-9]{1,18}") ? Long.valueOf(number) : null,
                hasOwnPages && page.matches("0*[1-9][0-9]{0,4}") ? Integer.parseInt(page) : 1,
                !hasMore && !isInterim,
                closing.map(balance -> CamtEntry.day(balance.text("Dt/Dt", "Dt/DtTm")))
                        .orElse(null),
                balance(statement, asset, "OPBD", "PRCD")
                        .map(CamtEntry::signedAmount)
                        .orElse(null),
                closing.map(CamtEntry::signedAmount).orElse(null));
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
                .filter(balance -> CamtEntry.signedAmount(balance) != null)
                .findFirst();
    }
}
