package io.unidatum.exchange.cli.operator.payments;

import static io.unidatum.exchange.cli.operator.payments.Statements.read;
import static io.unidatum.exchange.cli.operator.payments.Statements.stops;
import static io.unidatum.exchange.cli.operator.payments.Statements.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CsvBalanceCheckTest {
    private static final String HEADER = "Date,Description,Amount,Fee,Balance\n";

    @Test
    void shouldStopIfAFeeExplainsADifferenceInAnyRow() {
        final String file = HEADER + "2027-01-01,RF33141001,100.00,0.00,100.00\n2027-01-02,Rent,-50.00,1.00,49.00\n";

        assertThat(stops(file))
                .containsExactly("the balance in line 3 is 49.00, but the rows lead to 50.00. All balances agree if the"
                        + " column \"Fee\" is a fee: --column \"Fee=fee\"");
        assertThat(stops(file, "Fee=ignore")).hasSize(1);
        assertThat(read(file, "Fee=fee").doubts()).isEmpty();
    }

    @Test
    void shouldTrustTheBalancesOverASuspiciousColumn() {
        final String file =
                HEADER + "2027-01-01,RF33141001,100.00,2.00,100.00\n2027-01-02,RF33141001,50.00,1.00,150.00\n";

        assertThat(read(file).doubts()).isEmpty();
        assertThat(stops(file, "Fee=fee")).singleElement().asString().contains("is not deducted");
    }

    @Test
    void shouldOnlyWarnOfAFilteredExport() {
        final String file = HEADER + "2027-01-01,RF33141001,100.00,,100.00\n2027-01-09,RF33141001,50.00,,120.00\n";

        assertThat(stops(file)).isEmpty();
        assertThat(warnings(file)).singleElement().asString().contains("line 3 is 120.00", "may be filtered");
    }

    @Test
    void shouldFollowTheNewestRowFirstAndOneBalanceADay() {
        final PaymentFile file = read(HEADER + """
                2027-01-02,RF33141001,7.00,,112.00
                2027-01-02,RF33141001,5.00,,
                2027-01-01,RF33141001,100.00,,100.00
                """);

        assertThat(file.doubts()).isEmpty();
        assertThat(file.closing()).isEqualByComparingTo("112");
    }

    @Test
    void shouldCompareTheRowsWithTheOpeningAndClosingBalance() {
        final String file = """
                Anfangssaldo;1.000,00 EUR
                Buchungstag;Typ;Verwendungszweck;Betrag
                01.12.26;Ein;RF33141001;100,00
                02.12.26;Aus;Erstattung RF06141002;30,00
                ;;Endsaldo;1.070,00
                """;

        assertThat(stops(file)).singleElement().asString().contains("the closing balance is 1070.00", "\"Typ\"");
        assertThat(read(file, "Typ=direction:Ein").doubts()).isEmpty();
        assertThat(read(file).closing()).isEqualByComparingTo("1070");
    }

    @Test
    void shouldStopIfEverySignIsInverted() {
        final String file = HEADER + "2027-01-01,Rent,10.00,,90.00\n2027-01-02,Refund RF33141001,20.00,,70.00\n";

        assertThat(stops(file)).singleElement().asString().contains("every credit is a debit");
        assertThat(stops(file, "Balance=ignore")).isEmpty();
    }

    @Test
    void shouldRecogniseARunningBalanceByItsValues() {
        final PaymentFile file =
                read("Date,Text,Amount,Zůstatek\n2027-01-01,RF33141001,5.00,15.00\n2027-01-02,a,-1.00,14.00");

        assertThat(file.doubts()).isEmpty();
        assertThat(file.columns().get(3).meaning()).isEqualTo("balance");
    }

    @Test
    void shouldLeaveOutOtherCurrenciesAndPendingRows() {
        assertThat(read("""
                        Date,Text,Amount,Currency,State,Balance
                        2027-01-01,RF33141001,5.00,EUR,Completed,15.00
                        2027-01-01,a,9.00,USD,Completed,900.00
                        2027-01-02,b,-3.00,EUR,Pending,
                        2027-01-02,c,-1.00,EUR,Completed,14.00
                        """).doubts()).isEmpty();
    }
}
