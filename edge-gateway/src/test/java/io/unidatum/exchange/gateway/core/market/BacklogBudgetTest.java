package io.unidatum.exchange.gateway.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BacklogBudgetTest {
    private final BacklogBudget budget = new BacklogBudget();
    private final List<String> discarded = new ArrayList<>();

    @Test
    void shouldDiscardAQuietMarketsBacklogOnceItsShareHasShrunk() {
        budget.onChange(() -> discarded.add("quiet"), BacklogBudget.MAX_EVENTS);
        budget.enforce();
        assertThat(discarded).isEmpty();

        budget.onChange(() -> discarded.add("busy"), 1);
        budget.enforce();
        assertThat(discarded).containsExactly("quiet");
    }
}
