package io.unidatum.exchange.cli.process;

import picocli.CommandLine.IVersionProvider;

/** The version of this build. This class must stay in the launcher's jar, because it reads that jar's manifest. */
public final class Version implements IVersionProvider {
    /**
     * Returns the version and commit from the distribution's manifest, such as {@code 0.7.0+1a2b3c4d}, or "development"
     * if there is no version.
     */
    public static String text() {
        final String version = Version.class.getPackage().getImplementationVersion();
        // A build from a source archive has no commit id, so strip the unresolved placeholder.
        return version == null ? "development" : version.replaceFirst("\\+\\$.*", "");
    }

    @Override
    public String[] getVersion() {
        return new String[] {"exchange " + text()};
    }
}
