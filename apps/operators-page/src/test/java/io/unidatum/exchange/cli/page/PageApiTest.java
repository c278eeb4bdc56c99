package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.driver.RestDriver;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** Tests the API behind the operators' page against a real exchange. {@link OperatorsPageTest} uses it in a browser. */
class PageApiTest {
    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException {
        ApiCases.dataDir = folder;
        ApiCases.exchange = new PageExchange(folder.resolve("desk"), 3);
        ApiCases.rest = new RestDriver(
                RestDriver.newHttp1Client(ApiCases.TIMEOUT), "127.0.0.1", ApiCases.exchange.port(), ApiCases.TIMEOUT);
    }

    @AfterAll
    static void stop() {
        ApiCases.exchange.close();
    }

    @Nested
    class Overview extends ApiOverviewCases {}

    @Nested
    class Withdrawals extends ApiWithdrawalCases {}

    @Nested
    class Access extends ApiAccessCases {}

    @Nested
    class Accounts extends ApiAccountCases {}
}
