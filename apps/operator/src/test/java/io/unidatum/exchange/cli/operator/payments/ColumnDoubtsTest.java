package io.unidatum.exchange.cli.operator.payments;

import static io.unidatum.exchange.cli.operator.payments.Statements.outcomes;
import static io.unidatum.exchange.cli.operator.payments.Statements.read;
import static io.unidatum.exchange.cli.operator.payments.Statements.stops;
import static io.unidatum.exchange.cli.operator.payments.Statements.warnings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ColumnDoubtsTest {
    @Test
    void shouldStopForAnUnknownColumnOfCurrencies() {
        final String file = """
                Date,Text,Pénznem,Amount
                2027-01-02,RF33141001,EUR,100.00
                2027-01-02,RF06141002,HUF,400000.00
                """;

        assertThat(stops(file))
                .singleElement()
                .asString()
                .contains("\"Pénznem\" has \"HUF\" in line 3", "\"3=currency\"");
        assertThat(stops(file, "pénznem=currency")).isEmpty();
        assertThat(outcomes(file, "3=currency")).containsExactly("100", "it is in \"HUF\", not in EUR");
    }

    @Test
    void shouldOnlyWarnOfADoubtThatChangesNoCredit() {
        final String file = """
                Date,Text,Pénznem,Amount
                2027-01-02,RF33141001,EUR,100.00
                2027-01-02,Interest,HUF,4.00
                """;

        assertThat(stops(file)).isEmpty();
        assertThat(warnings(file)).singleElement().asString().contains("\"HUF\" in line 3");
    }

    @ParameterizedTest
    @CsvSource({"K,D", "Jóváírás,Terhelés", "1,2", "D,M", "Pengar in,Pengar ut"})
    void shouldStopForUnknownMarksBesideUnsignedAmounts(final String credit, final String debit) {
        final String file = """
                Date,Text,Amount,Mark
                2027-01-02,RF33141001,10.00,%s
                2027-01-02,RF06141002,20.00,%<s
                2027-01-02,RF06141002,25.00,%<s
                2027-01-03,Refund RF76141003,30.00,%s
                """.formatted(credit, debit);

        assertThat(stops(file)).singleElement().asString().contains("\"Mark\"");
        assertThat(stops(file, "Mark=direction:" + credit)).isEmpty();
        assertThat(outcomes(file, "Mark=direction:" + credit)).containsExactly("10", "20", "25", "debit");
    }

    @Test
    void shouldNotSuspectMarksThatOnlyRepeatTheSigns() {
        final String file = "Date,Text,Amount,Mark\n2027-01-02,RF33141001,10.00,Be\n2027-01-02,Rent,-5.00,Ki";

        assertThat(read(file).doubts()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"15.00", "15", "-15.00", "15.00 eur", "€15"})
    void shouldStopForAFee(final String fee) {
        final String file = "Date,Text,Amount,Díj\n2027-01-02,RF33141001,1000.00," + fee;

        assertThat(stops(file)).singleElement().asString().contains("\"Díj\"", "may be a fee");
        assertThat(outcomes(file, "Díj=fee")).containsExactly("985");
        assertThat(outcomes(file, "Díj=ignore")).containsExactly("1000");
        assertThat(read(file, "Díj=ignore").doubts()).isEmpty();
    }

    @Test
    void shouldStopIfAQuantityStandsBesideOtherAmounts() {
        final String file = "Date,Gross,Net,Quantity,Note\n2027-01-02,500,485,1,RF33141001";

        assertThat(stops(file)).hasSize(2);
        assertThat(stops("Date,Quantity,Value,Note\n2027-01-02,1,500.00,RF33141001"))
                .hasSize(1);
        assertThat(stops(file, "Net=amount", "Gross=ignore")).isEmpty();
        assertThat(outcomes(file, "Net=amount")).containsExactly("485");
    }

    @Test
    void shouldStopIfACustomersRowHasItsAmountOnlyInAnUnknownColumn() {
        assertThat(stops("Date,Gross,Quantity,Note\n2027-01-02,500.00,,RF33141001"))
                .singleElement()
                .asString()
                .contains("missing amount");
    }

    @Test
    void shouldStopForUnknownDatesEvenIfNoRowIsNew() {
        final String file = "Data księgowania;Tytuł;Kwota\n2026-01-05;RF33141001;5,00";

        assertThat(read(file).doubts()).singleElement().matches(doubt -> doubt.stops(Set.of()));
        assertThat(read(file, "1=date").rows().get(0).date()).isEqualTo("2026-01-05");
    }

    @Test
    void shouldStopForTheBanksOwnAccountNumber() {
        final String file = """
                Account Number,Date,Description,Amount
                1003,2027-01-02,Interest,1.00
                1003,2027-01-02,Rent,-5.00
                """;

        assertThat(stops(file)).singleElement().asString().contains("a bank account's number");
        assertThat(outcomes(file, "1=ignore")).containsExactly("it has no customer's reference", "debit");
        assertThat(outcomes(file, "1=account")).containsExactly("1", "debit");
    }

    @ParameterizedTest
    @CsvSource({"Completed,Reverted", "false,true"})
    void shouldStopForAnUnknownColumnOfStatuses(final String booked, final String other) {
        final String file = """
                Date,Text,Amount,Stav
                2027-01-02,Rent,-5.00,%s
                2027-01-02,RF33141001,6.00,%<s
                2027-01-02,RF33141001,7.00,%s
                """.formatted(booked, other);

        assertThat(stops(file)).singleElement().asString().contains("\"Stav\"", "may be a status");
        assertThat(outcomes(file, "Stav=status:" + booked))
                .containsExactly("debit", "6", "its status is \"" + other + "\", not booked");
    }

    @Test
    void shouldAskForAnUnknownStatusOnlyIfNoneIsKnown() {
        final String file = "Date,Text,Amount,Status\n2027-01-02,RF33141001,6.00,Sent\n";

        assertThat(stops(file)).singleElement().asString().contains("--column \"Status=status:sent\"");
        assertThat(outcomes(file, "Status=status:Sent")).containsExactly("6");
        assertThat(stops(file + "2027-01-02,RF33141001,7.00,Booked")).isEmpty();
        assertThat(read(file.replace("Sent", "Reverted")).doubts()).isEmpty();
    }

    @Test
    void shouldReadValutaAsACurrencyIfItHasCurrencies() {
        final String file = "Belopp;Rubrik;Valuta;Dag\n5,00;RF33141001;EUR;2027/01/02\n5,00;RF33141001;SEK;2027/01/02";

        assertThat(outcomes(file, "Dag=date")).containsExactly("5", "it is in \"SEK\", not in EUR");
    }

    @Test
    void shouldFindAHeaderOfWhichNoHeadingIsKnown() {
        final String file = "Kivonat\nDátuma,Összege,Irány,Közlemény\n2027.01.02.,5.00,inflow,RF33141001";

        assertThat(stops(file)).singleElement().asString().contains("line 2 names no column of amounts");
        assertThat(read(file).columns()).extracting(ColumnReport::heading).contains("Összege");
        assertThat(outcomes(file, "1=date", "2=amount")).containsExactly("5");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "account,quantity,value\n1001,5,700.25",
                "account,date,credit,debit\n1001,2027-01-02,5,\n1002,2027-01-02,,6",
                "Date,Text,Amount,Status\n2027-01-02,RF33141001,5,Pending approval",
                "Date,Text,Amount,Status,Balance\n2027-01-02,RF33141001,5,Booked,0\n2027-01-03,RF33141001,6,Booked,0",
                "Date,Text,Amount,Balance\n2027-01-02,RF33141001,5,10\n2027-01-03,RF33141001,6,15\n2027-01-04,a,1,21",
                "Date,Text,Amount,Value\n2027-01-02,RF33141001,100.00,92.00",
                "account,amount,memo\n1001,5,Prize\n1001,6,Bonus",
                "date,account,amount\n2027-01-02,1001,5\n2027-01-02,1002,-6",
                "Date,Type,Description,Amount\n2027-01-02,Wire,RF33141001,5\n2027-01-02,ACH,RF33141001,6",
                "Date,Value date,Description,Amount,Balance\n2027-01-02,2027-01-03,RF33141001,5,5\n"
                        + "2027-01-04,2027-01-04,RF33141001,6,900",
                "No,Date,Text,Amount,IBAN,Sort code,Time\n1,2027-01-02,RF33141001,5,DE02100,20-11-33,10:30\n"
                        + "2,2027-01-02,RF33141001,5,DE02100,20-11-33,10:31\n"
                        + "3,2027-01-02,Rent,-5,DE02100,20-11-33,10:32"
            })
    void shouldNeedNoMeaningsForAHarmlessFile(final String file) {
        assertThat(stops(file)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Type             | Received    | Sent     | Received
            Type             | Wire        | Declined | Wire
            Art              | ''          | Uttag    | ''
            Art              | ''          | -        | ''
            Art              | Outflow     | Outflow  | Outflow
            Balance (USD)    | 1000        | 2000     | 2001
            Balance          | $1000       | $2000    | $2001
            Symbol           | DOGE        | DOGE     | DOGE
            Payment currency | 978         | 348      | 978
            Charge           | 15          | 15       | 15
            Charge           | 15.00       | N/A      | N/A
            Returned on      | ''          | 1.1.2027 | ''
            Payment status   | Succeeded   | Succeeded | Succeeded
            Settled          | false       | false    | false
            Customer number  | 1001        | 1001     | 1001
            """)
    void shouldStopForAColumnThatCouldChangeACredit(
            final String heading, final String first, final String second, final String third) {
        final String text = heading.startsWith("Customer") ? "Interest" : "RF33141001";
        final String file = """
                Date,Text,Amount,%s
                2027-01-02,%s,1000,%s
                2027-01-03,%2$s,1000,%s
                2027-01-04,%2$s,%s,%s
                """.formatted(heading, text, first, second, text.equals("Interest") ? "-1" : "1", third);

        assertThat(stops(file)).singleElement().asString().contains('"' + heading + '"');
    }

    @Test
    void shouldQuestionWordsThatAreStatedForTheWrongRows() {
        final String file = "Date,Text,Amount,Mark\n2027-01-02,RF33141001,5,D";

        assertThat(warnings(file, "Mark=direction:D"))
                .singleElement()
                .asString()
                .contains("most banks mark debits so");
        assertThatThrownBy(() -> read(file, "Mark=status:Reversed"))
                .hasMessageContaining("statuses of booked payments");
    }

    @Test
    void shouldShowEveryColumn() {
        final String file =
                "Date,Payer,Amount,Value date,Branch,Code\n2027-01-02,Ann,5,2027-01-03,Ulm,\n2027-01-02,Bo,6,,,";

        assertThat(read(file, "Branch=ignore").columns())
                .extracting(ColumnReport::text)
                .containsExactly(
                        "Column 1 \"Date\": date; for example \"2027-01-02\"",
                        "Column 2 \"Payer\": payer; for example \"Ann\", \"Bo\"",
                        "Column 3 \"Amount\": amount; for example \"5\", \"6\"",
                        "Column 4 \"Value date\": not used; for example \"2027-01-03\"",
                        "Column 5 \"Branch\": ignore (stated); for example \"Ulm\"",
                        "Column 6 \"Code\": not used; empty");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Fee            | an equals sign
            Charge=fee     | no column "Charge"
            9=fee          | from 1 to 4
            Fee=toll       | "toll" is not a meaning
            Fee=fee:x      | only the meanings direction and status
            Memo=text      | several columns "Memo"
            1=date;1=fee   | two meanings
            1=date;2=date  | only one column can mean date
            """)
    void shouldRefuseAStatementThatDoesNotFit(final String statements, final String message) {
        assertThatThrownBy(() -> read("Amount,Fee,Memo,Memo\n5,1,a,b", statements.split(";")))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(message);
    }

    @Test
    void shouldReplaceAKeptMeaningThatOnlyOneColumnCanHave() {
        final Meanings kept = Meanings.parse("1=amount;3=direction:k,+");

        assertThat(kept.with(List.of("2=amount"), name -> 1).text()).isEqualTo("2=amount;3=direction:+,k");
    }
}
