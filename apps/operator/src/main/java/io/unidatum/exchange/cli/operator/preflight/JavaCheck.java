package io.unidatum.exchange.cli.operator.preflight;

import java.lang.management.ManagementFactory;

/**
 * Checks that processes get the JDK and the class cache with which the exchange is measured. The launcher script
 * chooses them for this command as it does for the processes.
 *
 * @param isChosenByVariable whether {@code JAVA_HOME} is set, which the launcher prefers to the package's runtime.
 */
record JavaCheck(Runtime.Version version, String home, boolean isChosenByVariable, boolean usesCache) {
    private static final String JAVA = "Java";
    private static final int MEASURED_VERSION = 25;

    static JavaCheck ofThisJvm() {
        // A JVM that rejects the cache it was given shares no classes at all.
        final boolean usesCache = System.getProperty("java.vm.info", "").contains("sharing")
                && ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .anyMatch(option -> option.startsWith("-XX:AOTCache="));
        return new JavaCheck(
                Runtime.version(),
                System.getProperty("java.home"),
                !System.getenv().getOrDefault("JAVA_HOME", "").isEmpty(),
                usesCache);
    }

    void run(final Findings findings) {
        final String jdk = "JDK " + version + " in " + home;
        if (version.feature() < MEASURED_VERSION) {
            findings.warn(
                    JAVA,
                    jdk + " is slower than JDK " + MEASURED_VERSION + ", above all after a start: "
                            + (isChosenByVariable ? "unset JAVA_HOME, and " : "")
                            + "install the package exchange-runtime or, for a clone of the repository, JDK "
                            + MEASURED_VERSION + " (see 'exchange manual runtime')");
        } else if (!usesCache) {
            findings.warn(
                    JAVA,
                    jdk + " has no class cache that fits these jars and options, so processes start more slowly: "
                            + "run 'exchange prepare-classes' as root (see 'exchange manual runtime')");
        } else {
            findings.ok(JAVA, jdk + ", with its class cache");
        }
    }
}
