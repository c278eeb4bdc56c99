package io.unidatum.exchange.cli.bank.statement;

import static io.unidatum.exchange.cli.bank.statement.Statements.columns;
import static io.unidatum.exchange.cli.bank.statement.Statements.confirm;
import static io.unidatum.exchange.cli.bank.statement.Statements.outcomes;
import static io.unidatum.exchange.cli.bank.statement.Statements.read;
import static io.unidatum.exchange.cli.bank.statement.Statements.rows;
import static io.unidatum.exchange.cli.bank.statement.Statements.stops;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.unidatum.exchange.cli.bank.statement.Corrections.Balances;
import io.unidatum.exchange.cli.bank.statement.Corrections.DateOrder;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProposalTest {
    private static final String MARKED = "Date,Text,Amount,D/C,Status,Currency\n";
    private static final String BOOKED = "2027-01-02,RF33141001,10.50,CR,Settled,EUR\n";

    @Test
    void shouldProposeTheWholeReading() {
        final ReadingReport report =
                read(MARKED + BOOKED.replace("2027-01-02", "31/01/2027")).report();

        assertThat(report.confirmed()).isFalse();
        assertThat(report.summary())
                .isEqualTo("1=date;2=text;3=amount;4=direction:cr:dr;5=status:settled;6=currency:eur;"
                        + " decimal mark point, date order day, balances check");
    }

    @Test
    void shouldNotExtendAConfirmedList() {
        final String later = MARKED
                + BOOKED
                + BOOKED.replace("Settled", "Completed")
                + BOOKED.replace("Settled", "")
                + BOOKED.replace("CR", "C")
                + BOOKED.replace("EUR", "€")
                + BOOKED.replace("CR", "DR");

        final CsvFile file = read(later, confirm(MARKED + BOOKED), columns());

        assertThat(file.report().confirmed()).isTrue();
        assertThat(outcomes(file))
                .containsExactly(
                        "10.5",
                        "its status is \"Completed\", which the reading does not name (5=status:settled)",
                        "its status is \"\", which the reading does not name (5=status:settled)",
                        "its mark is \"C\", which the reading does not name (4=direction:cr:dr)",
                        "its currency is \"€\", which the reading does not name (6=currency:eur)",
                        "debit");
    }

    @Test
    void shouldCreditOnlyTheStatedStatuses() {
        final String file = MARKED + BOOKED + BOOKED.replace("Settled", "Received") + BOOKED.replace("Settled", "Paid");

        assertThat(rows(file, "Status=status:Settled"))
                .extracting(PaymentRow::kind)
                .containsExactly(PaymentRow.Kind.CREDIT, PaymentRow.Kind.OTHER, PaymentRow.Kind.OTHER);
    }

    @Test
    void shouldNeedANewConfirmationOnlyIfACorrectionChangesTheReading() {
        final KeptReading kept = confirm(MARKED + BOOKED, "D/C=direction:CR");
        final String later = MARKED + BOOKED.replace("CR", "X");

        assertThat(read(later, kept, columns("D/C=direction:CR", "Status=status"))
                        .report()
                        .confirmed())
                .isTrue();
        assertThat(read(later, kept, columns("D/C=direction:CR,X")).report().confirmed())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            31/01/2027;1001;2,50 | decimal mark comma, date order day
            01/31/2027;1001;2.50 | decimal mark point, date order month
            """)
    void shouldNeedANewConfirmationIfAValueContradictsTheReading(final String row, final String proposal) {
        final String header = "date;account;amount\n";
        final KeptReading kept = confirm(header + "30/01/2027;1001;1.50");

        assertThat(read(header + "01/02/2027;1001;1,500", kept, columns())
                        .report()
                        .confirmed())
                .isTrue();
        final ReadingReport report = read(header + row, kept, columns()).report();
        assertThat(report.confirmed()).isFalse();
        assertThat(report.summary()).contains(proposal);
    }

    @Test
    void shouldNotGuessAnAmountOrADate() {
        final String file = "date;account;amount\n01/02/2027;1001;1,500";
        final Corrections stated = columns();
        stated.mark = DecimalMark.COMMA;
        stated.order = DateOrder.MONTH;

        assertThat(stops(file))
                .containsExactly(
                        "\"1,500\" in line 2 has two readings: choose with --decimal-mark point or comma",
                        "\"01/02/2027\" in line 2 has two readings: choose with --date-order day or month");
        assertThat(stops("account;amount\n1001;1,500\n1001;2,50\n1001;2.50"))
                .singleElement()
                .asString()
                .contains("has two readings");
        assertThat(read(file, KeptReading.NONE, stated).statement().rows())
                .extracting(PaymentRow::amount, PaymentRow::date)
                .containsExactly(tuple(150_000_000L, LocalDate.of(2027, 1, 2)));
        assertThat(read(file + "\n01/02/2027;1001;2.50", KeptReading.NONE, stated)
                        .statement()
                        .stops())
                .containsExactly("\"2.50\" in line 3 contradicts --decimal-mark comma");
    }

    @Test
    void shouldLetAMarkDecideRatherThanTheKindOfTransaction() {
        assertThat(outcomes("Text,Amount,D/C,Type\nRF33141001,100.00,CR,Direct Debit collection"))
                .containsExactly("100");
    }

    @Test
    void shouldProposeMarksAndStatusesUnderOtherHeadings() {
        assertThat(read("Text,Amount,Type,Result\na,41,Debit,Rejected\nb,-1,Debit,Failed\nc,2,Credit,Completed")
                        .report()
                        .summary())
                .startsWith("1=text;2=amount;3=direction:credit:debit;4=status:completed;");
    }

    @Test
    void shouldHoldAKindOfTransactionThatAnUnsignedFileDidNotHave() {
        final String header = "Text,Amount,Type\n";
        final CsvFile later = read(
                header + "RF33141001,5,Chargeback",
                confirm(header + "RF33141001,5,Wire", "Type=direction:Wire"),
                columns());

        assertThat(later.statement().rows()).extracting(PaymentRow::kind).containsExactly(PaymentRow.Kind.UNMARKED);
    }

    @ParameterizedTest
    @CsvSource({"K,T", "Jóváírás,Terhelés", "1,2", "Pengar in,Pengar ut"})
    void shouldAskForUnknownMarksBesideUnsignedAmounts(final String credit, final String debit) {
        final String file = """
                Date,Text,Amount,Mark
                2027-01-02,RF33141001,10.00,%s
                2027-01-02,RF06141002,20.00,%<s
                2027-01-03,Refund RF76141003,30.00,%s
                """.formatted(credit, debit);

        assertThat(stops(file)).singleElement().asString().startsWith("column 4 may mark debits");
        assertThat(outcomes(file, "Mark=direction:" + credit)).containsExactly("10", "20", "debit");
    }

    @Test
    void shouldProposeMeaningsForUnknownHeadingsByTheirValues() {
        final String file = """
                Dag;Text;Pénznem;Amount;Stav;Valuta
                2027/01/02;RF33141001;EUR;100,00;Completed;EUR
                2027/01/02;RF06141002;HUF;400000,00;Reverted;HUF
                """;

        assertThat(read(file).report().summary())
                .startsWith("1=date;2=text;3=currency:eur;4=amount;5=status:completed;6=currency:eur;");
    }

    @Test
    void shouldNotProposeTheBanksOwnAccountNumberAsACustomers() {
        final String file = "Account,Date,Description,Amount\n1083,2027-01-02,Savings,9000\n1083,2027-01-02,Interest,4";

        assertThat(rows(file)).extracting(PaymentRow::account).containsOnly(0L);
        assertThat(rows(file, "Account=account"))
                .extracting(PaymentRow::account)
                .containsOnly(1083L);
        assertThat(rows("account,amount,memo\n1001,5,Prize\n1001,6,Bonus"))
                .extracting(PaymentRow::account)
                .containsOnly(1001L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"15.00", "15", "-15.00", "15.00 eur", "€15"})
    void shouldDeductAFee(final String fee) {
        final String file = "Date,Text,Amount,Díj\n2027-01-02,RF33141001,1000.00," + fee;

        assertThat(outcomes(file, "Díj=fee")).containsExactly("985");
        assertThat(outcomes(file, "Díj=ignore")).containsExactly("1000");
    }

    @Test
    void shouldAskForTheAmountsIfNoHeadingIsKnown() {
        final String file = "Kivonat\nDátuma,Összege,Közlemény\n2027.01.02.,5.00,RF33141001";

        assertThat(stops(file)).singleElement().asString().contains("line 2 names no column of amounts");
        assertThat(outcomes(file, "2=amount")).containsExactly("5");
    }

    @Test
    void shouldProposeTheMeaningsThatWereKeptWithoutAnAsset() {
        final Reading old = new Reading(
                Reading.parse(List.of("3=amount", "4=direction:k"), number -> Integer.parseInt(number) - 1),
                null,
                null,
                Balances.CHECK);

        final ReadingReport report = read(
                        "Text,Quantity,Net,Irány\nRF33141001,1,5,K\nRent,1,6,T", new KeptReading(old, false), columns())
                .report();

        assertThat(report.confirmed()).isFalse();
        assertThat(report.summary()).startsWith("1=text;2=ignore;3=amount;4=direction:k:t;");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Amount                    | an equals sign
            Amount=sum                | not a meaning
            Sum=amount                | has no column
            Amount=amount:x           | too many colons
            D/C=direction:CR:CR       | the same mark
            1=date;2=date             | only one column
            1=date;1=text             | two meanings
            """)
    void shouldNameTheCauseOfAWrongCorrection(final String statements, final String cause) {
        assertThatThrownBy(() -> read(MARKED + BOOKED, statements.split(";"))).hasMessageContaining(cause);
    }
}
