package io.unidatum.exchange.cli.operator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Fails for a new table until somebody has decided what becomes of its changes in a restore. The section "Lost changes"
 * of {@code backup.md} tells operators the same. An operator's action declares its own fate.
 */
class LostChangeFatesTest {
    /** Whatever these restrict or take away is applied again. Whatever they grant is reported, or lost. */
    private static final String APPLIED_AGAIN = """
            people.person people.market_key people.passkey people.recovery_code
            people.withdrawal_address people.address_book webhooks.endpoint
            withdrawal_stops withdrawal_reports withdrawal_pauses withdrawal_checks withdrawal_rules
            """;

    private static final String LOST = """
            people.customer_check people.support_request
            people.attempt people.challenge people.device people.link people.message
            people.withdrawal_confirmation people.withdrawal_mail
            desk.names desk.notes desk.imported_payments desk.column_meanings desk.imported_statements
            """;
    private static final String REPEATED_BY_THE_PROCESSES = "withdrawal_claims withdrawal_payers withdrawal_payouts";

    private static final Pattern TABLE =
            Pattern.compile("CREATE TABLE ((?:people\\.|desk\\.|webhooks\\.|withdrawal_)\\w+)");

    @Test
    void shouldHaveOneFateForEveryTableOfDecisions() throws IOException {
        final String schema = Files.readString(Repository.file("libraries/ledger-schema/schema.sql"));
        final List<String> tables =
                TABLE.matcher(schema).results().map(match -> match.group(1)).toList();

        final String fates = APPLIED_AGAIN + LOST + REPEATED_BY_THE_PROCESSES;

        assertThat(fates.split("\\s+")).containsExactlyInAnyOrderElementsOf(tables);
    }
}
