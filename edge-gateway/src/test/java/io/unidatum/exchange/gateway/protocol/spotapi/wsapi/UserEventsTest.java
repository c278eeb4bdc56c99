package io.unidatum.exchange.gateway.protocol.spotapi.wsapi;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.account.GroupedFeeds;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.List;
import org.junit.jupiter.api.Test;

@Slow
class UserEventsTest {
    @Test
    void shouldSendTheSameEventsForGroupsAsForSingleCommands() {
        Property.tries(2).check(seeds(), seed -> GroupedFeeds.assertSameOutput(seed, UserEventsTest::subscribe));
    }

    /** The commands of a group share a time, so a list can be changed at the time of its creation. */
    @Test
    void shouldAnnounceEachListOnce() {
        assertThat(GroupedFeeds.assertSameOutput(1, UserEventsTest::subscribe))
                .filteredOn(event -> event.contains("EXEC_STARTED"))
                .hasSizeGreaterThan(10)
                .doesNotHaveDuplicates();
    }

    private static void subscribe(final AccountFeed feed, final List<String> output) {
        final UserEvents events = new UserEvents(feed, (account, listId, limitName) -> limitName, batch -> {
            for (final UserEvents.Event event : batch) {
                if (event.message() != null) {
                    // E is the time of sending, by the gateway's clock.
                    output.add(event.account() + event.message().text(false).replaceFirst("\"E\":\\d+", ""));
                }
            }
        });
        GroupedFeeds.ACCOUNTS.forEach(account -> feed.follow(account, events));
    }
}
