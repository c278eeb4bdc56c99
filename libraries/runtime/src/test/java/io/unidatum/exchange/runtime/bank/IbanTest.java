package io.unidatum.exchange.runtime.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IbanTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "GB82WEST12345698765432",
                "Gb82west12345698765432",
                " IBAN: GB82 WEST 1234 5698 7654 32 ",
                "gb82-west-1234-5698-7654-32",
                "\u202aGB82\u00a0WEST\u00a01234\u00a05698\u00a07654\u00a032\u202c"
            })
    void shouldReadAnIbanAsPeopleTypeIt(final String typed) {
        assertThat(Iban.normalise(typed, true)).isEqualTo("GB82WEST12345698765432");
    }

    @Test
    void shouldRefuseAMistypedIban() {
        assertThatThrownBy(() -> Iban.normalise("GB82 WEST 1234 5698 7654 23", false))
                .hasMessageContaining("check digits");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DEB9370400440532013000 | it has a letter where those that begin with DE have a digit, or the reverse",
                "DE8937O400440532013000 | it has a letter where those that begin with DE have a digit, or the reverse",
                "GB82W3ST12345698765432 | it has a letter where those that begin with GB have a digit, or the reverse",
                "NL91AbNA0417164301 | its check digits do not match",
                "gb00west12345698765432 | its check digits do not match",
                "DE8937040044053201300 | it has 21 characters, but those that begin with DE have 22",
                "NO938601111794 | it has 14 characters, but those that begin with NO have 15"
            })
    void shouldSayHowAnIbanIsMistypedWithOrWithoutABeneficiary(final String typed, final String fault) {
        for (final boolean isToBank : List.of(true, false)) {
            assertThatThrownBy(() -> Iban.normalise(typed, isToBank)).hasMessage("this IBAN is mistyped: " + fault);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3704004405320130", "37040044053201300000", "37040044O532013000"})
    void shouldRefuseAWrongFormatWhoseCheckDigitsMatch(final String body) {
        assertThatThrownBy(() -> Iban.normalise(withCheckDigits("DE", body), true))
                .hasMessageContaining("those that begin with DE");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NO9386011117947",
                "CH9300762011623852957",
                "FR1420041010050500013M02606",
                "IT60X0542811101000000123456",
                "MU17BOMM0101101030300200000MUR",
                "BR1800360305000010009795493C1",
                "XK051212012345678906"
            })
    void shouldAcceptEachKindOfFormat(final String iban) {
        assertThat(Iban.normalise(iban.replaceAll("....", "$0 "), true)).isEqualTo(iban);
    }

    @Test
    void shouldAcceptLettersInABrazilianBankCode() {
        assertThat(Iban.isValid(withCheckDigits("BR", "0A36B305000010009795493C1")))
                .isTrue();
    }

    @Test
    void shouldCheckOnlyTheDigitsOfACountryWithoutAFormat() {
        final String iban = withCheckDigits("MA", "011519000001205000534921");

        assertThat(Iban.normalise("IBAN " + iban, true)).isEqualTo(iban);
        assertThatThrownBy(() -> Iban.normalise(iban.replace("4921", "4912"), true))
                .hasMessageContaining("check digits");
    }

    /** An address book has these as they were typed, and must still match them. */
    @Test
    void shouldKeepTheCaseOfAnIbanThatCouldBeACoinsAddress() {
        assertThat(Iban.normalise("gb82west12345698765432", false)).isEqualTo("gb82west12345698765432");
        assertThat(Iban.normalise("NL91AbNA0417164300", true)).isEqualTo("NL91AbNA0417164300");
    }

    @Test
    void shouldLeaveOtherAddressesAsTheyAre() {
        for (final String other : List.of("", "DE03", "ZZ0123456789012345", "rU6K7V3Po4snVhBBaU29sesqs2qTQJWDw1")) {
            assertThat(Iban.normalise(other, true)).isEqualTo(other);
        }
        assertThat(Iban.normalise("de12" + "ab".repeat(14), false)).isEqualTo("de12" + "ab".repeat(14));
        assertThat(Iban.normalise("LT12hQkVn5uYw3ZpXcR8aGd7JmE4sBfN9t", true))
                .isEqualTo("LT12hQkVn5uYw3ZpXcR8aGd7JmE4sBfN9t");
        assertThat(Iban.normalise("021000021123456789", true)).isEqualTo("021000021123456789");
    }

    private static String withCheckDigits(final String country, final String body) {
        final String digits = (body + country + "00")
                .chars()
                .mapToObj(each -> Integer.toString(Character.digit(each, Character.MAX_RADIX)))
                .collect(Collectors.joining());
        return "%s%02d%s"
                .formatted(
                        country,
                        98 - new BigInteger(digits).mod(BigInteger.valueOf(97)).intValue(),
                        body);
    }
}
