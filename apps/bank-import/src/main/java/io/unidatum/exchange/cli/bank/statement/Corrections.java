package io.unidatum.exchange.cli.bank.statement;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options with which an operator states parts of a reading. A part that is not stated is null. */
public final class Corrections {
    /** Separates several statements in one text. */
    static final String SEPARATOR = ";";

    @Option(names = "--decimal-mark", paramLabel = "MARK", description = "point or comma, in the amounts of a CSV file")
    DecimalMark mark;

    @Option(
            names = "--date-order",
            paramLabel = "FIRST",
            description = "day or month, whichever comes first in the dates of a CSV file")
    DateOrder order;

    @Option(
            names = "--column",
            paramLabel = "COLUMN=MEANING",
            split = SEPARATOR,
            hideParamSyntax = true,
            description = "The meaning of a column, given by its heading or number: amount, credit, debit, fee, "
                    + "balance, direction, status, type, currency, date, reference, text, account, payer or ignore. "
                    + "List the marks of credits and of debits as in direction:K:T, the booked statuses as in "
                    + "status:Sent,Done, and the asset's names as in currency:EUR,978. Can be repeated")
    List<String> columns = new ArrayList<>();

    @Option(
            names = "--balances",
            paramLabel = "USE",
            description = "check or ignore the balances in a CSV file. Ignore those of an export that leaves rows out")
    Balances balances;

    /** Which comes first in a date such as {@code 01/02/2027}. */
    enum DateOrder {
        DAY,
        MONTH
    }

    enum Balances {
        CHECK,
        IGNORE
    }
}
