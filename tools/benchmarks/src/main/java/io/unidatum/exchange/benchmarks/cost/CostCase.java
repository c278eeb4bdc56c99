package io.unidatum.exchange.benchmarks.cost;

import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One way in which a customer can use the state machine, which can be repeated any number of times.
 *
 * @param preparation sends whatever the command needs, which is not timed, and returns the command.
 * @param cleanUp undoes the command, and is not timed either.
 */
record CostCase(
        String name,
        RejectReason expected,
        Function<CostExchange, CostExchange.Request> preparation,
        Consumer<CostExchange> cleanUp) {

    /** A command that a gateway sends for an account. The function may first send others. */
    static CostCase of(
            final String name,
            final RejectReason expected,
            final long account,
            final Function<CostExchange, Function<Commands, byte[]>> command) {
        return new CostCase(name, expected, x -> x.request(EngineFixture.GATEWAY, account, command.apply(x)), x -> {});
    }

    static CostCase accepted(final String name, final Function<CostExchange, Function<Commands, byte[]>> command) {
        return of(name, RejectReason.NONE, Crowd.CALLER, command);
    }

    static CostCase rejected(final String name, final RejectReason reason, final Function<Commands, byte[]> command) {
        return of(name + "_rejected", reason, Crowd.CALLER, x -> command);
    }

    CostCase then(final Consumer<CostExchange> action) {
        return new CostCase(name, expected, preparation, action);
    }

    /** Cancels the caller's orders after each command. */
    CostCase thenCancel() {
        return then(x -> x.trade(Crowd.CALLER, c -> c.massCancel(0, Side.NULL_VAL)));
    }
}
