package io.unidatum.exchange.system;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.util.regex.Pattern;

/** Excludes the test harness and the shared fixtures, some of which are in the packages that they test. */
public final class WithoutTestSupport implements ImportOption {
    private static final Pattern JAR_OR_FOLDER =
            Pattern.compile(".*/(test-(support|harness)-[^/]*\\.jar|tests/(support|harness)/target/).*");

    @Override
    public boolean includes(final Location location) {
        return !location.matches(JAR_OR_FOLDER);
    }
}
