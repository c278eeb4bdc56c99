package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.envfile.Assignment;
import io.unidatum.exchange.cli.envfile.Defect;
import io.unidatum.exchange.cli.envfile.SystemdSyntax;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds the lines to which 0.6.0 gave another value unless SETTINGS_SYNTAX was set. Database passwords, API key secrets
 * and the location of the data may depend on that value, so such a line is refused.
 */
final class SyntaxCheck {
    /** The setting by which an operator declares that the files mean what Compose reads. */
    static final String SETTING = "SETTINGS_SYNTAX";

    static final String COMPOSE = "compose";

    /** 0.6.0 left this file in the data folders that it created. It has the effect of the setting. */
    static final String MARKER = ".settings-syntax";

    static final String REFUSAL = "version 0.6.0 read its quotes, #, $ or \\ differently. In a new deployment, set "
            + SETTING + "=" + COMPOSE + ". In an existing one, first rewrite the line:"
            + " see 'exchange manual configuration#migrating-a-file'";

    private static final String BEFORE_COMMENT = "(?s)^('[^']*+'|\"[^\"]*+\"|[^#]*+)\\s*+(#.*)?\\z";
    private static final String IN_DOUBLE_QUOTES = "(?s)^\"(.*)\"\\z";

    private final Path dataDir;

    /** Creates a check that resolves paths beginning with DATA_DIR against the given folder. */
    SyntaxCheck(final Path dataDir) {
        this.dataDir = dataDir;
    }

    boolean changesInHostFile(final Assignment assignment) {
        return changes(assignment, SystemdSyntax.value(assignment));
    }

    /** In the settings file, any unquoted # began a comment, and only double quotes were removed. */
    boolean changesInSettingsFile(final Assignment assignment) {
        final Optional<String> old = assignment
                .written()
                .map(text -> text.replaceFirst(BEFORE_COMMENT, "$1").trim().replaceFirst(IN_DOUBLE_QUOTES, "$1"));
        return changes(assignment, old);
    }

    private boolean changes(final Assignment assignment, final Optional<String> old) {
        return old.isPresent() && !old.get().equals(assignment.value()) && wasInUse(assignment, old.get());
    }

    private boolean wasInUse(final Assignment assignment, final String old) {
        final String name = assignment.name();
        if (assignment.defect() == Defect.UNSET_VARIABLE) {
            return true;
        }
        if (SettingNames.isSecret(name)) {
            // A MAIL_SERVER with literal quotes was always rejected, so no deployment depends on that value.
            return !name.equals("MAIL_SERVER") || !old.startsWith("'");
        }
        if (SettingNames.isPath(name)) {
            final Path file = DataSettings.resolve(dataDir, SettingLoader.path(old));
            // A vault stores other files beside the one that is named, so a folder with a quote counts by itself.
            return !Files.notExists(old.startsWith("'") && old.contains("/") ? file.getParent() : file);
        }
        final boolean mayHaveHash =
                name.equals("BRAND_NAME") || name.equals("BRAND_LINKS") || name.endsWith("_COLOUR") && old.isEmpty();
        return !mayHaveHash && assignment.value().startsWith(old + "#");
    }
}
