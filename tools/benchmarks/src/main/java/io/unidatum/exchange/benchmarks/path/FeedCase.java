package io.unidatum.exchange.benchmarks.path;

import java.util.ArrayList;
import java.util.List;

/** One measurement of the feed benchmark: a channel with a number of subscribers, alone or beside a load. */
record FeedCase(FeedChannel channel, int subscribers, boolean isLoaded) {
    /** Returns every case, those at light load first. */
    static List<FeedCase> all(final int crowd) {
        final List<FeedCase> cases = new ArrayList<>();
        for (final boolean isLoaded : new boolean[] {false, true}) {
            for (final FeedChannel channel : FeedChannel.values()) {
                cases.add(new FeedCase(channel, 1, isLoaded));
                cases.add(new FeedCase(channel, channel.audience(crowd), isLoaded));
            }
        }
        return cases;
    }

    /** Returns a name such as {@code trades_1000_light}. */
    String name() {
        return channel.label() + "_" + subscribers + (isLoaded ? "_half" : "_light");
    }

    /** Whether this case's name has every word of a part, such as {@code trades} or {@code 1_light}. */
    boolean isSelectedBy(final String part) {
        return List.of(name().split("_")).containsAll(List.of(part.split("_")));
    }
}
