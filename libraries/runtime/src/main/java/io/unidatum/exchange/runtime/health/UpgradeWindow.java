package io.unidatum.exchange.runtime.health;

import java.util.Objects;
import java.util.Optional;

/**
 * Decides which builds may run beside this one. A node's build is recognised by the newest encoding version that it
 * knows, which every release reports. The version number would not do, because two releases share one. Stateless.
 */
public final class UpgradeWindow {
    /** The newest encoding version of 0.6.0, the only release from which a rolling upgrade starts. */
    public static final int MIN_KNOWN_VERSION = 13;

    /** The deployments' scripts give the same advice. */
    public static final String ADVICE = "A rolling upgrade starts from 0.6.0. Stop every process of the"
            + " exchange before you upgrade, or upgrade to 0.6.0 first: see 'exchange manual upgrade#older-builds'";

    /** The reason that a process gives for not serving while the encoding version in use is too low. */
    public static final String AWAITS_UPGRADE = "the exchange's data is not at encoding version 13 yet: run"
            + " 'exchange upgrade', or 'exchange admin init' for a new exchange";

    private UpgradeWindow() {}

    /**
     * Whether a node reports a build that is too old, or the previous build at a version that this one does not serve.
     * False for a standby, and for a node that has not responded.
     */
    public static boolean excludes(final NodeHealth node) {
        final Integer known = node.knownEncodingVersion();
        if (known == null || known > MIN_KNOWN_VERSION) {
            return false;
        }
        // During an election, a node may still be replaying the older part of its log.
        return known < MIN_KNOWN_VERSION
                || !node.consensus().election() && Objects.requireNonNullElse(node.encodingVersion(), known) < known;
    }

    /** Returns the refusal, with its advice, if the node at a host:port says that it is too old. */
    public static Optional<String> refusal(final String endpoint, final NodeHealth node) {
        return excludes(node)
                ? Optional.of("the node at " + endpoint + " runs build " + node.version() + " at encoding version "
                        + node.encodingVersion() + ", which is too old to run beside this one. " + ADVICE)
                : Optional.empty();
    }
}
