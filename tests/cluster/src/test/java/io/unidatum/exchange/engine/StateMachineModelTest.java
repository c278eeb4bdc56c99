package io.unidatum.exchange.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.property.Generator;
import io.unidatum.exchange.testing.property.Property;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The state machine does what the plain model does, to the last bit, under any commands. */
class StateMachineModelTest {
    @Test
    void shouldDoWhatTheModelDoes() {
        Property.tries(80).check(histories(), history -> {
            final ModelledExchange exchange = new ModelledExchange();
            history.forEach(exchange::step);
        });
    }

    @Test
    void shouldDoWhatTheModelDoesBeforeVersion2IsSwitchedOn() {
        Property.tries(20).check(histories(), history -> {
            final ModelledExchange exchange = new ModelledExchange(1);
            history.forEach(exchange::step);
        });
    }

    @Test
    void shouldDoWhatTheModelDoesBeforeVersion3IsSwitchedOn() {
        Property.tries(20).check(histories(), history -> {
            final ModelledExchange exchange = new ModelledExchange(2);
            history.forEach(exchange::step);
        });
    }

    @Test
    void shouldDoWhatTheModelDoesBeforeAndAfterFirmsAreSwitchedOn() {
        Property.tries(10).check(inputs -> {
            final List<Step> before = inputs.draw("before", histories());
            final List<Step> after = inputs.draw("after", histories());

            final ModelledExchange exchange = new ModelledExchange(7);
            before.forEach(exchange::step);
            exchange.switchOn(8);
            after.forEach(exchange::step);
        });
    }

    @Test
    void shouldDoWhatTheModelDoesWhenVersionsAreSwitchedOnLater() {
        Property.tries(10).check(inputs -> {
            final List<Step> before = inputs.draw("before", histories());
            final List<Step> between = inputs.draw("between", histories());
            final List<Step> after = inputs.draw("after", histories());

            final ModelledExchange exchange = new ModelledExchange(1);
            before.forEach(exchange::step);
            exchange.switchOn(2);
            between.forEach(exchange::step);
            exchange.switchOn(3);
            after.forEach(exchange::step);
        });
    }

    /** More than random histories come to. */
    @Test
    void shouldCountOpenWithdrawalsAsTheModelDoes() {
        final ModelledExchange exchange = new ModelledExchange();
        for (int i = 0; i < 20; i++) {
            exchange.step(new Step(Step.Kind.WITHDRAW, 0, 1, true, i, 0, 1, 0));
        }
        assertThat(exchange.seen)
                .containsEntry("WithdrawalRequested", 16L)
                .containsEntry("answer TOO_MANY_WITHDRAWALS", 4L);
        exchange.step(new Step(Step.Kind.END_WITHDRAWAL, 0, 1, true, 3, 0, 0, 0));
        exchange.step(new Step(Step.Kind.WITHDRAW, 0, 1, true, 0, 0, 1, 0));
        assertThat(exchange.seen).containsEntry("WithdrawalRequested", 17L);
    }

    private static Generator<List<Step>> histories() {
        return Histories.upTo(300);
    }
}
