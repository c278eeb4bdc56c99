package io.unidatum.exchange.system;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;

/** Excludes {@code tools/benchmarks} and its fixtures. Benchmarks may use any part of the exchange. */
public final class WithoutBenchmarks implements ImportOption {
    public WithoutBenchmarks() {}

    @Override
    public boolean includes(final Location location) {
        return !location.contains("/tools/benchmarks/")
                && !location.contains("/benchmarks-")
                && new WithoutTestSupport().includes(location);
    }
}
