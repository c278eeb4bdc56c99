package io.unidatum.exchange.engine;

import static io.unidatum.exchange.testing.property.Generators.elementsOf;
import static io.unidatum.exchange.testing.property.Generators.integers;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.Histories;
import io.unidatum.exchange.engine.fixture.ModelledExchange;
import io.unidatum.exchange.engine.fixture.RandomStep;
import io.unidatum.exchange.engine.fixture.StepWriter;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Generator;
import io.unidatum.exchange.testing.property.Property;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the state machine matches the reference model exactly for random commands. */
class StateMachineModelTest {
    @Test
    void shouldDoWhatTheModelDoesInAShortRun() {
        Property.tries(3).check(histories(), StateMachineModelTest::compare);
    }

    @Test
    @Slow
    void shouldDoWhatTheModelDoes() {
        Property.tries(77).check(histories(), StateMachineModelTest::compare);
    }

    /** The first account has a sub-account. It is blocked just before the switch, so that it still has its orders. */
    @Test
    @Slow
    void shouldDoWhatTheModelDoesBeforeAndAfterSafeguardsAreSwitchedOn() {
        Property.tries(30).check(inputs -> {
            final ModelledExchange exchange = new ModelledExchange(EncodingVersions.CUTOFFS);
            inputs.draw("before", Histories.upTo(150)).forEach(exchange::step);
            exchange.operate(commands -> {
                commands.account = StepWriter.FIRST_ACCOUNT;
                return commands.setAccount(AccountStatus.BLOCKED, 0, 0, 0, "");
            });
            exchange.switchOn(EncodingVersions.SAFEGUARDS);
            assertThat(exchange.model.openOrders()).noneMatch(order -> order.account() == StepWriter.FIRST_ACCOUNT);
            inputs.draw("after", Histories.upTo(60)).forEach(exchange::step);
        });
    }

    /**
     * Sets the capacity limits close to the current usage, so that they are reached often. An engine that is restored
     * partway through must make the same decisions.
     */
    @Test
    @Slow
    void shouldDoWhatTheModelDoesAtItsCapacity() {
        Property.tries(30).check(inputs -> {
            final ModelledExchange exchange = new ModelledExchange();
            inputs.draw("before", Histories.upTo(40)).forEach(exchange::step);
            final int resources = Resource.values().length;
            final List<Integer> room = inputs.draw("room", integers(0, 11).list(resources, resources));
            exchange.operate(c -> c.setCapacity(Capacity.of(resource -> {
                final int more = room.get(resource.ordinal());
                return more > 7 ? 0 : exchange.engine.machine.usage(resource) + more;
            })));
            inputs.draw("between", Histories.upTo(150)).forEach(exchange::step);

            final EngineUnderTest restored = new EngineUnderTest();
            restored.restore(exchange.engine.snapshot());
            final int restoredAt = exchange.log.size();
            inputs.draw("after", Histories.upTo(150)).forEach(exchange::step);
            exchange.log.stream().skip(restoredAt).forEach(restored::apply);
            assertThat(restored.machine.stateHash()).isEqualTo(exchange.engine.machine.stateHash());
        });
    }

    /** Slices are tiny here, so that most mass cancels and expiries leave purges for the later steps to meet. */
    @Test
    @Slow
    void shouldDoWhatTheModelDoesWhileMarketsArePurged() {
        Property.tries(40).check(inputs -> {
            final int sliceSize = inputs.draw("slice", integers(1, 3));
            final ModelledExchange exchange = new ModelledExchange();
            exchange.sliceSize(sliceSize);
            inputs.draw("before", Histories.upTo(150)).forEach(exchange::step);
            final Side side = inputs.draw("side", elementsOf(List.of(Side.NULL_VAL, Side.BUY, Side.SELL)));
            exchange.operate(c -> c.massCancel(0, side));
            inputs.draw("between", Histories.upTo(30)).forEach(exchange::step);

            final EngineUnderTest restored = new EngineUnderTest();
            restored.machine.state().purges.threshold(sliceSize);
            restored.machine.state().purges.sliceSize(sliceSize);
            restored.machine.state().overdue.searchLimit(sliceSize);
            restored.restore(exchange.engine.snapshot());
            final int restoredAt = exchange.log.size();
            for (final RandomStep step : inputs.draw("after", Histories.upTo(100))) {
                exchange.fireTimer();
                exchange.step(step);
            }
            exchange.log.stream().skip(restoredAt).forEach(restored::apply);
            assertThat(restored.machine.stateHash()).isEqualTo(exchange.engine.machine.stateHash());
        });
    }

    /** Most resting orders have an expiry time here, and slices of one order leave them overdue for many steps. */
    @Test
    @Slow
    void shouldDoWhatTheModelDoesWhileOrdersAreOverdue() {
        Property.tries(20).check(Histories.upTo(300), history -> {
            final ModelledExchange exchange = new ModelledExchange();
            exchange.sliceSize(1);
            for (final RandomStep step : history) {
                exchange.step(
                        switch (step.kind()) {
                            case LIMIT, ICEBERG -> step.with(RandomStep.Kind.GTD, 0);
                            case RETENTION, KILL_SWITCH -> step.with(RandomStep.Kind.DEAD_MAN, 0);
                            case ADMIN -> step.with(RandomStep.Kind.TIMER, 0);
                            default -> step;
                        });
            }
        });
    }

    /** Most changes of terms and status are rare in the other histories, and so would seldom meet each other. */
    @Test
    @Slow
    void shouldDoWhatTheModelDoesWhileMarketsChangeOften() {
        Property.tries(30).check(Histories.upTo(250), history -> {
            final ModelledExchange exchange = new ModelledExchange();
            for (final RandomStep step : history) {
                exchange.step(
                        switch (step.kind()) {
                            case RETENTION, WITHDRAW -> step.with(RandomStep.Kind.TERMS, 0);
                            case SPENDING, FEES -> step.with(RandomStep.Kind.LISTING, 0);
                            case ADMIN, REPLACE -> step.with(RandomStep.Kind.STATUS, 0);
                            default -> step;
                        });
            }
        });
    }

    /** The rules give the markets bands of a few ticks, so that their reference prices often stop market orders. */
    @Test
    @Slow
    void shouldDoWhatTheModelDoesWhileBandsAreNarrow() {
        Property.tries(20).check(Histories.upTo(250), history -> {
            final ModelledExchange exchange = new ModelledExchange();
            for (final RandomStep step : history) {
                exchange.step(
                        switch (step.kind()) {
                            case RETENTION, WITHDRAW, ADMIN -> step.with(RandomStep.Kind.RULES, 0);
                            case SPENDING, FEES, STATUS -> step.with(RandomStep.Kind.MARKET, 0);
                            case KILL_SWITCH, ODD -> step.with(RandomStep.Kind.TIMER, 0);
                            default -> step;
                        });
            }
        });
    }

    /** Random histories never open this many withdrawals. */
    @Test
    @Slow
    void shouldCountOpenWithdrawalsAsTheModelDoes() {
        final ModelledExchange exchange = new ModelledExchange();
        for (int i = 0; i < 20; i++) {
            exchange.step(new RandomStep(RandomStep.Kind.WITHDRAW, 0, 1, true, i, 0, 1, 0));
        }
        assertThat(exchange.seen)
                .containsEntry("WithdrawalRequested", 16L)
                .containsEntry("answer TOO_MANY_WITHDRAWALS", 4L);
        exchange.step(new RandomStep(RandomStep.Kind.END_WITHDRAWAL, 0, 1, true, 3, 0, 0, 0));
        exchange.step(new RandomStep(RandomStep.Kind.WITHDRAW, 0, 1, true, 0, 0, 1, 0));
        assertThat(exchange.seen).containsEntry("WithdrawalRequested", 17L);
    }

    private static void compare(final List<RandomStep> history) {
        final ModelledExchange exchange = new ModelledExchange();
        history.forEach(exchange::step);
    }

    private static Generator<List<RandomStep>> histories() {
        return Histories.upTo(300);
    }
}
