package io.unidatum.exchange.cli.operator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Fails for a new command or table until somebody has decided what becomes of its changes in a restore. The section
 * "Lost changes" of {@code backup.md} tells operators the same.
 */
class LostChangeFatesTest {
    /** Whatever these restrict or take away is applied again. Whatever they grant is reported, or lost. */
    private static final String APPLIED_AGAIN = """
            SetApiKey SetSpendingLimit SetPrincipal KillSwitch SetAccount CloseAccount SetAccountLimits
            SetWithdrawalRules CancelWithdrawal EndWithdrawal Deposit RaiseIds
            SetInstrumentStatus SetInstrumentRules SetInstrumentTerms SetListing
            people.person people.market_key people.passkey people.recovery_code
            people.withdrawal_address people.address_book webhooks.endpoint
            withdrawal_stops withdrawal_reports withdrawal_pauses withdrawal_checks withdrawal_rules
            """;

    private static final String REPORTED = """
            AdjustBalance MoveFunds RequestWithdrawal CreateAccount CreateAsset SetAsset CreateInstrument
            SetFeeTier SetVolumeTier SetMarketFees SetEncodingVersion SetCapacity SetRetention SetConsumer
            """;
    private static final String LOST = """
            NewOrder NewOco NewOrderList MassQuote AmendOrder ReplaceOrder CancelOrder MassCancel FirmMassCancel
            Transfer SetSubAccount SetDeadManTimer SetFirmDeadManTimer SetMakerProtection
            people.customer_check people.support_request
            people.attempt people.challenge people.device people.link people.message
            people.withdrawal_confirmation people.withdrawal_mail
            desk.names desk.notes desk.imported_payments desk.column_meanings desk.imported_statements
            """;
    private static final String REPEATED_BY_THE_PROCESSES = """
            Genesis OpenSender SetConnection AcknowledgeJournal ReportJournalSpace RecordStateHash
            withdrawal_claims withdrawal_payers withdrawal_payouts
            """;

    /** These change nothing, or only carry other commands. */
    private static final String WITHOUT_EFFECT = "ClusterTimeQuery BalancesQuery TestOrder CommandGroup Batch";

    private static final Pattern MESSAGE = Pattern.compile("<sbe:message name=\"(\\w+)\" id=\"\\d{1,2}\"");
    private static final Pattern TABLE =
            Pattern.compile("CREATE TABLE ((?:people\\.|desk\\.|webhooks\\.|withdrawal_)\\w+)");

    @Test
    void shouldHaveOneFateForEveryCommandAndForEveryTableOfDecisions() throws IOException {
        final Set<String> changes = find(MESSAGE, read("sbe-schemas/src/main/resources/sbe/order-entry.xml"));
        changes.addAll(find(TABLE, read("libraries/ledger-schema/schema.sql")));

        final String fates = APPLIED_AGAIN + REPORTED + LOST + REPEATED_BY_THE_PROCESSES + WITHOUT_EFFECT;

        assertThat(fates.split("\\s+")).containsExactlyInAnyOrderElementsOf(changes);
    }

    private static Set<String> find(final Pattern pattern, final String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String read(final String file) throws IOException {
        return Files.readString(Repository.file(file));
    }
}
