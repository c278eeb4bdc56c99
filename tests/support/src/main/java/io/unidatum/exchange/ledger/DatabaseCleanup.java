package io.unidatum.exchange.ledger;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Drops a database after the test class that created it. Classes may run concurrently, so every class that was running
 * at the time counts as a possible owner.
 */
public final class DatabaseCleanup implements TestExecutionListener {
    private static final Set<TestIdentifier> RUNNING_CLASSES = new HashSet<>();
    private static final List<Database> DATABASES = new ArrayList<>();

    private record Database(Set<TestIdentifier> owners, BooleanSupplier drop) {}

    /**
     * Registers an action that drops a database. If it returns false, the database is still in use, and the action is
     * retried after the next test class.
     */
    static synchronized void register(final BooleanSupplier drop) {
        DATABASES.add(new Database(Set.copyOf(RUNNING_CLASSES), drop));
    }

    @Override
    public void executionStarted(final TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource) {
            synchronized (DatabaseCleanup.class) {
                RUNNING_CLASSES.add(test);
            }
        }
    }

    @Override
    public void executionFinished(final TestIdentifier test, final TestExecutionResult result) {
        synchronized (DatabaseCleanup.class) {
            if (RUNNING_CLASSES.remove(test)) {
                DATABASES.removeIf(database -> Collections.disjoint(database.owners(), RUNNING_CLASSES)
                        && database.drop().getAsBoolean());
            }
        }
    }
}
