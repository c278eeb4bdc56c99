package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * Tests user accounts in a browser and over HTTP. The cases are nested classes that share a cluster and PostgreSQL, and
 * run in any order. They need their own cluster because they change fee tiers.
 */
class PeopleTest {
    @BeforeAll
    static void start() throws IOException {
        PeopleExchange.launch();
    }

    @AfterAll
    static void stop() {
        PeopleExchange.close();
    }

    /** JUnit runs this before the nested classes, which would use up the accounts that may hold play money. */
    @Test
    void shouldGiveTheFirstPersonAPreparedAccount() {
        PeopleExchange.exchange.operate(TestCommands.createAccount(ReservedAccounts.FIRST_PERSON));

        assertThat(PeopleExchange.signUp("amy@example.com").account())
                .isEqualTo(Long.toString(ReservedAccounts.FIRST_PERSON));
    }

    @Nested
    @Slow
    class Page extends PeoplePageCases {}

    @Nested
    class Sessions extends PeopleSessionCases {}

    @Nested
    class Undo extends PeopleUndoCases {}

    @Nested
    class Keys extends PeopleKeyCases {}

    @Nested
    @Slow
    class FullExchange extends PeopleCapacityCases {}

    @Nested
    class Addresses extends PeopleAddressCases {}

    @Nested
    class Firms extends PeopleFirmCases {}

    @Nested
    @Slow
    class FirmPage extends PeopleFirmPageCases {}

    @Nested
    class Withdrawals extends PeopleWithdrawalCases {}

    @Nested
    class Bank extends PeopleBankCases {}

    @Nested
    class Funds extends PeopleFundsCases {}

    @Nested
    @Slow
    class SecurityPages extends PeopleSecurityPageCases {}

    @Nested
    @Slow
    class PublicPages extends PeoplePublicPageCases {}

    @Nested
    @Slow
    class Support extends PeopleSupportCases {}

    @Nested
    @Slow
    class Closing extends PeopleClosingCases {}

    @Nested
    @Slow
    class Webhooks extends PeopleWebhookCases {}

    @Nested
    @Slow
    class TwoInstances extends PeopleRedundancyCases {}
}
