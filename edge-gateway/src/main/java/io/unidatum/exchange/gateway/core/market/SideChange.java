package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.gateway.core.market.FeedMessage.Levels;

/**
 * A change of the subscribed levels on one side of a book. All lists are best first.
 *
 * @param changed the difference between the two states; quantity 0 removes a level.
 */
public record SideChange(Levels before, Levels now, Levels changed) {
    /** Whether any level has changed. */
    public boolean hasChanges() {
        return changed.prices().length > 0;
    }
}
