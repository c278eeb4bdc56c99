package io.unidatum.exchange.cli.operator.payments;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The meaning of a column, with the headings that banks give it. If several fit, the earlier heading is preferred. */
enum Column {
    /** A signed amount, or an unsigned one beside a {@link #DIRECTION}. */
    AMOUNT("amount, transaction amount, payment amount, amt, quantity, betrag, umsatz, montant, importe,"
            + " importo, monto, valor, bedrag, belopp, kwota, tutar"),

    /** Stands for {@link #AMOUNT} in a file without other amounts. Beside them, it may be a date or an equivalent. */
    VALUE("value"),

    CREDIT("credit, credits, credit amount, amount credited, paid in, money in, deposit, deposits, deposit"
            + " amount, inflow, haben, gutschrift, eingang, abono, credito, accrediti, avere, entrate, alacak"),

    DEBIT("debit, debits, debit amount, amount debited, paid out, money out, withdrawal, withdrawals,"
            + " withdrawal amount, outflow, soll, belastung, lastschrift, ausgang, cargo, debito, addebiti, dare,"
            + " uscite, borc"),

    /** The running balance, with which the amounts are compared. */
    BALANCE("balance, running balance, saldo, solde, kontostand"),

    DIRECTION("credit debit, debit credit, credit debit indicator, debit credit indicator, cdt dbt ind, cr dr, dr"
            + " cr, c d, d c, direction, soll haben, soll haben kennzeichen, s h, af bij, sens"),

    /** The kind of transaction, in the bank's own words. */
    TYPE("type, transaction type, umsatztyp, typ, tipo"),

    STATUS("status, state, statut, estado"),

    CURRENCY("currency, currency code, ccy, asset, coin, token, wahrung, waehrung, devise, moneda, divisa, moeda,"
            + " munt"),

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

    /** A charge that is deducted from the amount. Banks also list charges that are not, so no heading implies it. */
    FEE(""),

    /** A column that changes no credit. */
    IGNORE("");

    private final List<String> headings;

    Column(final String headings) {
        this.headings = keys(headings);
    }

    /** Returns the {@link #key} of each text in a list that is separated by commas. */
    static List<String> keys(final String list) {
        return Stream.of(list.split(","))
                .map(Column::key)
                .filter(key -> !key.isEmpty())
                .toList();
    }

    /** Finds a meaning by its {@link #word}. The manual calls the remittance text a description. */
    static Optional<Column> named(final String word) {
        final String key = key(word).equals("description") ? TEXT.word() : key(word);
        return words().contains(key) ? Optional.of(valueOf(key.toUpperCase(Locale.ROOT))) : Optional.empty();
    }

    /** Returns the meanings that an operator can state. */
    static List<String> words() {
        return Stream.of(values())
                .filter(column -> column != VALUE)
                .map(Column::word)
                .toList();
    }

    /** Returns how well a heading's {@link #key} fits: 0 for the best, or -1 if it does not. */
    int rank(final String key) {
        return headings.indexOf(this == TEXT ? key.replaceFirst("[0-9]{1,2}$", "") : key);
    }

    /** Reduces a text to its letters and digits, in lower case and without accents. */
    static String key(final String text) {
        final StringBuilder key = new StringBuilder();
        Normalizer.normalize(text, Normalizer.Form.NFKD)
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .forEach(key::appendCodePoint);
        return key.toString().toLowerCase(Locale.ROOT).replace('ı', 'i');
    }

    /** Reduces a mark or a status to its {@link #key}. A sign alone is a mark too. */
    static String mark(final String cell) {
        return cell.equals("+") || cell.equals("-") ? cell : key(cell);
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
