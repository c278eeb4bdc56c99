package io.unidatum.exchange.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionEvaluationListener;
import org.awaitility.core.EvaluatedCondition;
import org.awaitility.core.StartEvaluationEvent;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Configures Awaitility in every test process. A wait ends as soon as its condition holds, and its limit is generous
 * because it only has to detect a hang: tests do not assert speed.
 */
public final class AwaitilityDefaults implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(final LauncherSession session) {
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval(Duration.ofMillis(20));
        Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
        // Awaitility would catch the errors of all threads, including those of other tests. See ThreadErrors.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
        Awaitility.setDefaultConditionEvaluationListener(new WaitRecorder());
    }

    private static final class WaitRecorder implements ConditionEvaluationListener<Object> {
        /** The waiting thread starts a new thread to evaluate each wait's condition. */
        private final ThreadLocal<WaitUsage> usage = new InheritableThreadLocal<>();

        @Override
        public void beforeEvaluation(final StartEvaluationEvent<Object> start) {
            usage.set(WaitUsage.ofCaller());
        }

        @Override
        public void conditionEvaluated(final EvaluatedCondition<Object> condition) {
            if (!condition.isConditionRunningForever()) {
                final Duration used = Duration.ofMillis(condition.getElapsedTimeInMS());
                usage.get().record(used, used.plusMillis(condition.getRemainingTimeInMS()));
            }
        }
    }
}
