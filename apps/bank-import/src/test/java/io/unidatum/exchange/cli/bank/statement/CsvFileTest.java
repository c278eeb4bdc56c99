package io.unidatum.exchange.cli.bank.statement;

import static io.unidatum.exchange.cli.bank.statement.Statements.outcomes;
import static io.unidatum.exchange.cli.bank.statement.Statements.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Generators;
import io.unidatum.exchange.testing.property.Property;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CsvFileTest {
    private static final String GERMAN = """
            Kontoauszug Dezember;;
            Kontostand;1.000,00

            Buchungstag;Valuta;Verwendungszweck;Betrag (€);Soll/Haben;Währung
            01.12.26;02.12.26;"Miete; rf33 1410
            01 Müller";1.234,50;H;EUR
            02.12.26;02.12.26;Erstattung RF33141001;20,00;S;EUR
            03.12.26;03.12.26;RF06141002;1.500;H;EUR
            """;

    @Test
    void shouldReadAStatementWithATitle() {
        final LocalDate first = LocalDate.of(2026, 12, 1);

        assertThat(rows(GERMAN))
                .extracting(
                        PaymentRow::line,
                        PaymentRow::isDebit,
                        PaymentRow::amount,
                        PaymentRow::account,
                        PaymentRow::date,
                        row -> row.remittance().text())
                .containsExactly(
                        tuple(5L, false, 123_450_000_000L, 1001L, first, "mieterf33141001mller"),
                        tuple(7L, true, 2_000_000_000L, 1001L, first.plusDays(1), "erstattungrf33141001"),
                        tuple(8L, false, 150_000_000_000L, 1002L, first.plusDays(2), "rf06141002"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1234.5          | 1234.5
            1.234,50 €      | 1234.5
            EUR +1'234.50   | 1234.5
            1 234,5 CR      | 1234.5
            12,34,567.00    | 1234567
            1,234,567       | 1234567
            1.2345E+03      | 1234.5
            -5              | debit
            −5,00           | debit
            5.00-           | debit
            (€5.00)         | debit
            5.00 DR         | debit
            $5              | the amount "$5" is not in EUR
            0.125           | 0.125 is no amount of EUR, which has 2 decimals
            1.23E+05        | "1.23E+05" may have been rounded by a spreadsheet: write the amount in full
            1,23,4          | "1,23,4" is not an amount
            5k              | "5k" is not an amount
            0               | it has no amount
            100000000000    | 100000000000 is no amount of EUR, which has 2 decimals
            """)
    void shouldReadAnAmountOrSayWhyNot(final String amount, final String result) {
        assertThat(outcomes("account;amount\n1001;" + amount)).containsExactly(result);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-31T23:30:00Z",
                "20261231",
                "31.12.26",
                "31/12/2026 09:15",
                "12/31/2026",
                "31-Dec-26",
                "Thu, 31 December 2026",
                "Dec 31, 2026",
                "46387"
            })
    void shouldReadTheSameDayHoweverItIsWritten(final String date) {
        assertThat(rows("date;account;amount\n" + date + ";1001;5").get(0).date())
                .isEqualTo("2026-12-31");
    }

    @Test
    void shouldNotCreditDebitsOfAnyLayout() {
        assertThat(rows("Memo,Paid out,Paid in\nRF33141001,5,\nRF33141001,,5"))
                .extracting(PaymentRow::isDebit)
                .containsExactly(true, false);
        assertThat(rows("Memo,Amount,Ind\nRF33141001,5,DBIT\nRF33141001,5,CRDT"))
                .extracting(PaymentRow::isDebit)
                .containsExactly(true, false);
        assertThat(rows("Memo,Amount,Type\nRF33141001,5,ACH_DEBIT\nRF33141001,5,Wire", "Type=direction:Wire"))
                .extracting(PaymentRow::isDebit)
                .containsExactly(true, false);
    }

    @Test
    void shouldNotCreditDebitsBecauseOneRowHasNoDirection() {
        assertThat(outcomes("Memo,Amount,Ind\nRF33141001,5,DBIT\nRF33141001,6,CRDT\nTotal,1,net"))
                .containsExactly(
                        "debit", "6", "its mark is \"net\", which the reading does not name (3=direction:crdt:dbit)");
        assertThat(outcomes("Memo,Amount,Cheque\nRF33141001,5,-\nRF33141001,6,-\nRF33141001,7,104"))
                .containsExactly("5", "6", "7");
    }

    @Test
    void shouldReadDirectionsFromAColumnWithoutAHeading() {
        final String credit = "Vorgang/Verwendungszweck;Umsatz; \nRF33141001;8,50;H\n";

        assertThat(outcomes(credit)).containsExactly("8.5");
        assertThat(outcomes(credit + "RF33141001;9,00;S\nRF33141001;1;50"))
                .containsExactly(
                        "8.5", "debit", "its mark is \"50\", which the reading does not name (3=direction:h:s)");
    }

    @Test
    void shouldTakeAValueForTheAmountOnlyIfThereIsNoOther() {
        assertThat(outcomes("Description, Value, Balance\n'RF33141001,8.50,20.00,\n'RF33141001,-9.00,11.00,"))
                .containsExactly("8.5", "debit");
        assertThat(outcomes("account,amount,value\n1001,5,700")).containsExactly("5");
    }

    @Test
    void shouldPreferTheCreditToAnAmountBesideIt() {
        assertThat(outcomes("""
                        Amount,Description,Money Out,Money In
                        8.50,RF33141001,,8.50
                        -9.00,RF33141001,-9.00,
                        7.00,RF33141001,,6.50
                        """)).containsExactly("8.5", "debit", "6.5");
    }

    @Test
    void shouldSayWhyARowIsNotMatched() {
        assertThat(rows("""
                        Description,Currency,Status,Amount
                        RF33141001,USD,Booked,5
                        RF33141001,EUR,Reverted,5
                        RF33141001,EUR,Booked,12,50
                        """))
                .extracting(PaymentRow::problem)
                .containsExactly(
                        "its currency is \"USD\", which the reading does not name (2=currency:eur)",
                        "its status is \"Reverted\", which the reading does not name (3=status:booked)",
                        "it has more cells than the header: name every column, and "
                                + "put cells with the delimiter in quotation marks");
    }

    @Test
    void shouldFindNoAccountInAMistypedOrContradictoryRow() {
        assertThat(rows("Customer,Text,Amount\n,RF33141002,5\n,RF33141001 RF06141002,5\n"
                        + "1002,RF33141001,5\n1001,RF33141001,5"))
                .extracting(PaymentRow::account)
                .containsExactly(0L, 0L, 0L, 1001L);
    }

    @Test
    void shouldDoubtWhatJoinedFilesRepeatAndLoseNoRow() {
        final String header = "Date,Text,Amount\n";
        final String row = "2027-01-02,RF33141001,5\n";

        assertThat(outcomes(header + row + row + header + row + row.replace("5", "6")))
                .containsExactly("5", "5", "it may repeat a row above the repeated header", "6");
        assertThat(Statements.stops(header + row + "Statement in HUF\n" + header))
                .singleElement()
                .asString()
                .startsWith("line 3 names the currency HUF");
        assertThat(Statements.stops(header + row + "Date,Amount,Text\n"))
                .containsExactly("line 3 is another header: split the file there");
        assertThat(Statements.stops(row + header + row))
                .containsExactly("line 1 is a payment above the header: move it below");
    }

    @Test
    void shouldCreditNoRowsThatStrayQuotationMarksHaveMerged() {
        final String file = """
                Date,Text,Amount
                2027-01-02,"Big RF33141001,10.00
                2027-01-02,Rent,11.00
                2027-01-02,TV 55",%s
                2027-01-03,"Ann Lee,
                RF06141002",13.00
                """;

        for (final String amount : List.of("12.00", "-12.00")) {
            assertThat(outcomes(file.formatted(amount)))
                    .containsExactly("its quotation marks may enclose other rows: check them", "13");
        }
    }

    @Test
    void shouldSuspectAReturnedRowOfBeingADebit() {
        assertThat(rows("Text,Amount,Status\nRF33141001,5,Booked\nRF33141001,5,Returned\nRF33141001,5,Pending"))
                .extracting(PaymentRow::kind)
                .containsExactly(PaymentRow.Kind.CREDIT, PaymentRow.Kind.UNMARKED, PaymentRow.Kind.OTHER);
    }

    @Test
    void shouldNotTakeTheBanksOwnAccountNumberForACustomers() {
        assertThat(rows("Account Number,Reference,Amount\n1003,RF33141001,5\n1003,Rent,5"))
                .extracting(PaymentRow::account)
                .containsExactly(1001L, 0L);
    }

    @Test
    void shouldNameTheCauseOfAFileThatItCannotRead() {
        assertThatThrownBy(() -> rows("1001,5\n1002,6")).hasMessageContaining("no header");
        assertThatThrownBy(() -> rows("account,amount\n1001,\"5")).hasMessageContaining("line 2 opens a quotation");
        assertThatThrownBy(() -> rows("account,amount\n" + "1001,5\n".repeat(Statement.MAX_ROWS + 1)))
                .hasMessageContaining("more than 10000 rows");
    }

    @Test
    @Slow
    void shouldFailOnlyWithACauseForADamagedFile() {
        Property.tries(300).check(inputs -> {
            final byte[] file = GERMAN.getBytes(StandardCharsets.UTF_8);
            for (int i = inputs.draw("changes", Generators.integers(1, 8)); i > 0; i--) {
                file[inputs.draw("position", Generators.uniformIntegers(0, file.length - 1))] =
                        inputs.draw("byte", Generators.bytes());
            }
            final Throwable failure = catchThrowable(() -> rows(new String(file, StandardCharsets.UTF_8)));
            if (failure != null) {
                assertThat(failure).isInstanceOf(UserError.class);
            }
        });
    }
}
