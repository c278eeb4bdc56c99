package io.unidatum.exchange.cli.envfile;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.property.Generators;
import io.unidatum.exchange.testing.property.Property;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvFileTest {
    static final List<String> PIECES = List.of(
            "A",
            "B",
            "HOST",
            "=",
            "\nA=",
            "\nB = ",
            "\nexport C=",
            "\nA_B=",
            "\n",
            "\r\n",
            " ",
            "\t",
            "#",
            " #",
            "'",
            "\"",
            "\\",
            "\\n",
            "\\0101",
            "$",
            "$$",
            "${",
            "${A",
            "${HOST",
            "$B",
            "}",
            ":",
            ":-",
            "-",
            ":+",
            "?",
            "é",
            "&",
            "*",
            "`",
            "%s");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            A=ab#cd                       | ab#cd
            A=T=https://a.test/l#t,H=b    | T=https://a.test/l#t,H=b
            A=#9099ff                     | `#9099ff`
            A = two words  # it's a note  | two words
            A='My Exchange' # a note      | My Exchange
            A='$HOST \\n it\\'s'          | $HOST \\n it's
            A="\\"$HOST\\" \\$ \\\\ \\q"  | "here" $ \\ \\q
            export A=x                    | x
            A: x                          | x
            A=$$1 5$                      | $1 5$
            A=${NONE:-${HOST}}/x          | here/x
            A=${EMPTY-a}${EMPTY:-b}       | b
            A=${HOST:+a}${NONE+b}         | a
            A=Börse                       | Börse
            """)
    void shouldReadAsComposeDoes(final String line, final String value) {
        assertThat(parse("\uFEFF  # indented\r\n\r\n" + line + "\r\n"))
                .containsExactly(new Assignment(3, line, "A", value, null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            no setting  | NOT_AN_ASSIGNMENT
            A='open     | UNCLOSED_QUOTE
            A="a"b      | TEXT_AFTER_QUOTE
            A=${        | INVALID_VARIABLE
            A=${NONE:?} | REQUIRED_VARIABLE
            A=a$NONE    | UNSET_VARIABLE
            A= # a note | AMBIGUOUS_COMMENT
            """)
    void shouldReportADefectAndReadTheNextLine(final String line, final Defect defect) {
        final List<Assignment> read = parse("B='two\nlines'\n" + line + "\nNEXT_ONE=${B}'");

        assertThat(read).extracting(Assignment::defect).containsExactly(null, defect, null);
        assertThat(read).extracting(Assignment::line).containsExactly(1, 3, 4);
        assertThat(read.get(2).value()).isEqualTo("two\nlines'");
    }

    @Test
    void shouldBoundWhatVariablesExpandTo() {
        assertThat(parse("A=x\n" + "A=$A$A\n".repeat(64)).get(64).defect()).isEqualTo(Defect.TOO_LONG);
        assertThat(parse("A=" + "${B-".repeat(9_000) + "}".repeat(9_000)).get(0).defect())
                .isEqualTo(Defect.TOO_LONG);
    }

    @Test
    void shouldReadBackAnyEscapedValue() {
        Property.tries(1_000).check(Generators.elementsOf(PIECES).list(0, 20), pieces -> {
            final String value = String.join("", pieces);
            final String escaped =
                    value.replaceAll("[\\\\\"$]", "\\\\$0").replace("\n", "\\n").replace("\r", "\\r");

            assertThat(parse("A=\"" + escaped + "\""))
                    .extracting(Assignment::value)
                    .containsExactly(value);
        });
    }

    @Test
    void shouldAccountForEveryStatementOfADamagedFile() {
        Property.tries(3_000).check(inputs -> {
            final List<String> pieces =
                    inputs.draw("pieces", Generators.elementsOf(PIECES).list(1, 30));
            final byte[] bytes = String.join("", pieces).getBytes(StandardCharsets.UTF_8);
            bytes[inputs.draw("at", Generators.integers(0, bytes.length - 1))] =
                    inputs.draw("damage", Generators.bytes());

            for (final Assignment assignment : EnvFile.parse(bytes, Map.of()).assignments()) {
                if (assignment.value() == null && assignment.defect() == null) {
                    assertThat(assignment.text()).doesNotContain("=");
                }
                assertThat(SystemdSyntax.value(assignment).orElse(""))
                        .hasSizeLessThan(assignment.text().length());
            }
        });
    }

    static List<Assignment> parse(final String text) {
        return EnvFile.parse(text.getBytes(StandardCharsets.UTF_8), Map.of("HOST", "here", "EMPTY", ""))
                .assignments();
    }
}
