package io.unidatum.exchange.benchmarks.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The compiler cannot check these hooks, so a change to the ledger adapter would otherwise break only a benchmark. */
class LedgerHooksTest {
    @Test
    void shouldOfferTheStoreAsTheAdaptersJournal() throws ReflectiveOperationException {
        final Object source = LedgerHooks.source(new FrameStore(true));

        final Object feed = method(source, "open").invoke(source, JournalPoint.START, null);

        assertThat(method(feed, "poll").invoke(feed)).isEqualTo(0);
        assertThat(method(feed, "status").invoke(feed)).isInstanceOf(JournalReaderStatus.class);
    }

    @Test
    void shouldReportTheTimeBeforeTheFirstStepAsWaiting() throws ReflectiveOperationException {
        final StepTimes steps = new StepTimes();
        final Object listener = LedgerHooks.listener(steps);
        final Method reached = method(listener, "reached");

        reached.invoke(listener, reached.getParameterTypes()[0].getEnumConstants()[0]);

        assertThat(steps.toString()).startsWith("WAITING ");
    }

    private static Method method(final Object hook, final String name) {
        final Method method = Stream.of(hook.getClass().getInterfaces()[0].getMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        return method;
    }
}
