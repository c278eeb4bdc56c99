package io.unidatum.exchange.cli.bank.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BankFileTest {
    private static final Asset EUR = new Asset(5, "EUR", 2);
    private static final Corrections NONE = new Corrections();

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "windows-1252", "UTF-16", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM"})
    void shouldDecodeEvenAShortFileExactly(final String encoding) throws IOException {
        for (final String text :
                List.of("", "a;5 €", "Währung;O’Brien – “x”\n".repeat(500), "a;b\n".repeat(9000) + "é")) {
            assertThat(IOUtils.toString(BankFile.open(text.getBytes(Charset.forName(encoding)))))
                    .isEqualTo(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void shouldDecodeWesternLettersWithoutAByteOrderMark(final String encoding) throws IOException {
        assertThat(IOUtils.toString(BankFile.open("Müller;5,00".getBytes(Charset.forName(encoding)))))
                .isEqualTo("Müller;5,00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "windows-1250", "ISO-8859-2", "UTF-16"})
    void shouldIdentifyATextAlikeInEveryEncoding(final String encoding) throws IOException {
        final String text = IOUtils.toString(BankFile.open("Wpłata Łukasz ş 7".getBytes(Charset.forName(encoding))));

        assertThat(Texts.identity(text)).isEqualTo("wpataukasz7");
    }

    @Test
    void shouldFindXmlAfterBlanksAndAByteOrderMark() throws SQLException {
        final String file = "\uFEFF\n <?xml version=\"1.0\" encoding=\"UTF-8\"?><Document><BkToCstmrStmt/></Document>";

        assertThat(read(file, NONE).isConfirmed()).isTrue();
        assertThatThrownBy(() -> read(file, Statements.columns("1=fee"))).hasMessageContaining("fixed meanings");
    }

    @Test
    void shouldRefuseOtherFormatsAndOversizedFiles() {
        assertThatThrownBy(() -> read("PK\u0003\u0004\u0014\u0000\u0006", NONE)).hasMessageContaining("not CSV");
        assertThatThrownBy(() -> read("a,b\n".repeat(1 << 20), NONE)).hasMessageContaining("2 MiB");
        assertThatThrownBy(() -> BankFile.read(null, new byte[BankFile.MAX_BYTES + 1], EUR, NONE))
                .hasMessageContaining("64 MiB");
    }

    private static BankFile read(final String text, final Corrections corrections) throws SQLException {
        return BankFile.read(null, text.getBytes(StandardCharsets.UTF_8), EUR, corrections);
    }
}
