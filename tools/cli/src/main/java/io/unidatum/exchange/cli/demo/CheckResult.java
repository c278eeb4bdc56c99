package io.unidatum.exchange.cli.demo;

/** The result of a check. The detail describes the observation or, after a failure, what to investigate. */
record CheckResult(String name, boolean passed, String detail) {
    static CheckResult passed(final String name, final String detail) {
        return new CheckResult(name, true, detail);
    }

    static CheckResult failed(final String name, final String detail) {
        return new CheckResult(name, false, detail);
    }
}
