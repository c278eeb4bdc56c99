package io.unidatum.exchange.cli.settings;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/**
 * The names of all settings. They are listed in a resource, because to collect them from every command would slow down
 * each start, and production lacks the development commands. A test keeps the list complete.
 */
final class SettingNames {
    static final List<String> ALL =
            SettingTable.resource("setting-names.txt").lines().toList();

    private static final Pattern SECRET =
            Pattern.compile(".*_(PASSWORD|SECRET|ACCESS_KEY)|MAIL_SERVER|BACKUP_REPOSITORY");
    private static final Pattern PATH = Pattern.compile(".*_(FILE|DIR|FOLDER)|ANVIL|PROCESS_WRAPPER");

    /** Matches the environment variables of other programs, such as Compose, Java, restic and PostgreSQL's clients. */
    private static final Pattern FOREIGN =
            Pattern.compile("(COMPOSE|DOCKER|JAVA|MALLOC|RESTIC|RCLONE|AWS|AZURE|B2|GOOGLE|OS|LC|SSL)_\\w+"
                    + "|PG[A-Z]+|TZ|LANG|TMPDIR|PATH");

    /**
     * A name shorter than this counts as a misspelling only at an edit distance of 1. A distance of 2 would often match
     * another program's variable.
     */
    private static final int SHORT_NAME = 16;

    private static final DamerauLevenshteinDistance EDITS = new DamerauLevenshteinDistance();

    private SettingNames() {}

    static boolean isKnown(final String name) {
        return ALL.contains(name) || FOREIGN.matcher(name).matches();
    }

    /** Returns whether the launcher script or an external program reads this environment variable. */
    static boolean isReadByOthers(final String name) {
        return name.equals("JVM_PROFILE")
                || name.equals("EXCHANGE_JAVA_OPTS")
                || isHeap(name)
                || FOREIGN.matcher(name).matches();
    }

    static boolean isHeap(final String name) {
        return name.endsWith("_HEAP_MB");
    }

    static boolean isSecret(final String name) {
        return SECRET.matcher(name).matches();
    }

    static boolean isPath(final String name) {
        return PATH.matcher(name).matches();
    }

    /** Returns the setting that the name most likely misspells, if any. */
    static Optional<String> closest(final String name) {
        final String normal = name.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_');
        final int limit = name.length() < SHORT_NAME ? 1 : 2;
        return ALL.stream()
                .filter(known -> Math.abs(known.length() - normal.length()) <= limit)
                .filter(known -> EDITS.apply(known, normal) <= limit)
                .min(Comparator.comparingInt(known -> EDITS.apply(known, normal)));
    }
}
