package io.unidatum.exchange.system;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.util.regex.Pattern;

/** Excludes the test harness, the shared fixtures and the simulator, which may use any part of the exchange. */
public final class WithoutTestSupport implements ImportOption {
    private static final Pattern JAR_OR_FOLDER =
            Pattern.compile(".*/((test-(support|harness|exchange)|simulator)-[^/]*\\.jar|[^/]*-tests\\.jar"
                    + "|(tests/(support|harness|exchange)|tools/simulator)/target/).*");

    @Override
    public boolean includes(final Location location) {
        return !location.matches(JAR_OR_FOLDER);
    }
}
