package io.unidatum.exchange.cli.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.cli.running.Health;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessVerdictTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            200 | {"component":"ledger-adapter","status":"UP"}         |
            200 | {"component":"ledger-adapter","status":"DEGRADED"}   | it is DEGRADED
            503 | {"component":"ledger-adapter","status":"UP"}         | it is UP
            200 | {}                                                   | it is in an unknown state
            0   | {}                                                   | it does not answer
            200 | {"status":"degraded","code":"MARKETS_HALTED"}        | it is degraded
            200 | {"component":"node","status":"UP","damaged":true}    | it has a damaged file
            200 | {"status":"UP","snapshotMismatches":1} | it has a snapshot that differs from another node's
            """)
    void shouldJudgeTheStatusAndNotOnlyTheHttpCode(final int code, final String body, final String problem)
            throws IOException {
        final Health.Response response = new Health.Response(code, new ObjectMapper().readTree(body));

        assertThat(ProcessVerdict.problem("it", response)).isEqualTo(Optional.ofNullable(problem));
    }
}
