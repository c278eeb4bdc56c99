package io.unidatum.exchange.cli.bank.statement;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of column, with the headings that suggest them. If several fit, the earlier heading is preferred. */
enum Column {
    /** A signed amount, or an unsigned one beside a {@link #DIRECTION}. */
    AMOUNT("amount, transaction amount, payment amount, amt, quantity, betrag, umsatz, montant, importe,"
            + " importo, monto, valor, bedrag, belopp, kwota, tutar, value"),

    CREDIT("credit, credits, credit amount, amount credited, paid in, money in, deposit, deposits, deposit"
            + " amount, inflow, haben, gutschrift, eingang, abono, credito, accrediti, avere, entrate, alacak"),

    DEBIT("debit, debits, debit amount, amount debited, paid out, money out, withdrawal, withdrawals,"
            + " withdrawal amount, outflow, soll, belastung, lastschrift, ausgang, cargo, debito, addebiti, dare,"
            + " uscite, borc, debet"),

    /** The running balance, with which the amounts are compared. */
    BALANCE("balance, running balance, saldo, solde, kontostand"),

    DIRECTION("credit debit, debit credit, credit debit indicator, debit credit indicator, cdt dbt ind, cr dr, dr"
            + " cr, c d, d c, direction, soll haben, soll haben kennzeichen, s h, af bij, sens"),

    /** The kind of transaction, in the bank's own words. A reading has it as a {@link #DIRECTION}, or ignores it. */
    TYPE("type, transaction type, umsatztyp, typ, tipo"),

    STATUS("status, state, statut, estado"),

    CURRENCY("currency, currency code, ccy, asset, coin, token, wahrung, waehrung, devise, moneda, divisa, moeda,"
            + " munt, payment currency, transaction currency, symbol, ticker"),

    DATE("booking date, booked, book date, posting date, posted date, post date, entry date, date, transaction"
            + " date, completed date, payment date, buchungstag, buchungsdatum, buchung, datum, date operation, date"
            + " de l operation, date de comptabilisation, fecha, fecha operacion, data, data contabile, data"
            + " operazione, tarih, value date, valuta, valutadatum, wertstellung, date de valeur, fecha valor, date"
            + " time, timestamp"),

    /** The bank's id of a payment. The payer's end-to-end id is left out, because standing orders repeat it. */
    REFERENCE("bank reference, bank ref, account servicer reference, acct svcr ref, transaction id, transaction"
            + " reference, transaction ref, transaction number, transaction hash, tx id, tx hash, txn id, entry"
            + " reference, payment id, transfer id, fit id, bankreferenz, transaktions id, id, reference number,"
            + " reference no, ref no, reference, ref, referenz, referencia, riferimento"),

    /** The remittance text, which may take several columns. */
    TEXT("remittance information, remittance info, remittance text, remittance, payment reference, creditor"
            + " reference, description, transaction description, details, transaction details, payment details,"
            + " narrative, memo, message, purpose, text, note, notes, comment, verwendungszweck, mitteilung,"
            + " libelle, communication, motif, concepto, descripcion, descricao, causale, descrizione, omschrijving,"
            + " mededelingen, aciklama, vorgang verwendungszweck"),

    /** The customer's account at the exchange. */
    ACCOUNT("customer account, exchange account, account id, account, account number, account no, customer id,"
            + " customer number, customer, user id"),

    /** The payer's name, which is shown and stored, but decides nothing. */
    PAYER("payer, payer name, sender, sender name, debtor, debtor name, ordering party, counterparty, counterparty"
            + " name, partner name, auftraggeber, auftraggeber empfanger, auftraggeber begunstigter, beguenstigter"
            + " zahlungspflichtiger, zahlungspflichtiger, name zahlungsbeteiligter, naam tegenpartij,"
            + " tegenrekeninghouder, avsandare, nadawca odbiorca, name, naam, nom, payee, from"),

    /** A charge that is deducted from the amount. */
    FEE("fee, fees, charge, charges, gebuhr, gebuhren, frais, comision"),

    /** A column that changes no credit. */
    IGNORE("");

    private final List<String> headings;

    Column(final String headings) {
        this.headings = Texts.keys(headings);
    }

    /** Finds a meaning by its {@link #word}. The manual calls the remittance text a description. */
    static Optional<Column> named(final String word) {
        final String key = Texts.key(word).equals("description") ? TEXT.word() : Texts.key(word);
        return Stream.of(values()).filter(column -> column.word().equals(key)).findFirst();
    }

    /** Returns how well a heading's {@link Texts#key} fits: 0 for the best, or -1 if it does not. */
    int rank(final String key) {
        return headings.indexOf(this == TEXT ? key.replaceFirst("[0-9]{1,2}$", "") : key);
    }

    /** Returns the number of lists in a meaning of this kind. */
    int lists() {
        return switch (this) {
            case DIRECTION -> 2;
            case STATUS, CURRENCY -> 1;
            default -> 0;
        };
    }

    /** Whether a file has at most one column of this kind. */
    boolean isSingle() {
        return Set.of(AMOUNT, CREDIT, DEBIT, BALANCE, DATE, REFERENCE, ACCOUNT, PAYER)
                .contains(this);
    }

    /** Whether a payment's id depends on a column of this kind. */
    boolean identifies() {
        return Set.of(AMOUNT, CREDIT, FEE, DATE, REFERENCE, TEXT, ACCOUNT).contains(this);
    }

    /** Whether stating this meaning takes a meaning from another column. */
    boolean replaces(final Column other) {
        return this == other ? isSingle() : Set.of(this, other).equals(Set.of(AMOUNT, CREDIT));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
