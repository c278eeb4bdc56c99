package io.unidatum.exchange.benchmarks.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.dispatch.CommandRouter;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.SetAccountLimitsDecoder;
import io.unidatum.exchange.sbe.order.TestOrderDecoder;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CostRunTest {
    /** The customers' commands whose route does not name a gateway, or that have no route. */
    private static final List<Integer> SPECIAL =
            List.of(BatchDecoder.TEMPLATE_ID, TestOrderDecoder.TEMPLATE_ID, SetAccountLimitsDecoder.TEMPLATE_ID);

    @Test
    void shouldRunEveryCommandOfCustomersAcceptedAndRejected() {
        final CommandRouter router = new CostExchange().machine.router();
        final List<Integer> commands = IntStream.range(0, Long.SIZE)
                .filter(id -> router.mayBeSentBy(id, Role.GATEWAY)
                        || router.mayBeSentBy(id, Role.ACCOUNTS)
                        || SPECIAL.contains(id))
                .boxed()
                .toList();

        final List<CostRun.Result> results = CostRun.run(new Crowd(Crowd.NEARLY_EMPTY), EncodingVersions.LAST, 2);

        assertThat(results.stream().filter(CostRun.Result::isAccepted).map(CostRun.Result::templateId))
                .as("the template ids with a case that is accepted")
                .containsAll(commands);
        assertThat(results.stream().filter(result -> !result.isAccepted()).map(CostRun.Result::templateId))
                .as("the template ids with a case that is rejected")
                .containsAll(commands);
        assertThat(results).extracting(CostRun.Result::name).doesNotHaveDuplicates();
    }
}
