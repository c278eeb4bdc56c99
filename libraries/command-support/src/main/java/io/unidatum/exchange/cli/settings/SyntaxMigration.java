package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.envfile.Assignment;
import io.unidatum.exchange.cli.envfile.Defect;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Decides which lines of a settings file keep the value that earlier versions parsed. Database passwords, API key
 * secrets and the location of the data may depend on that value.
 *
 * <p>A deployment is treated as existing unless it is known to be new. An empty folder is not sufficient evidence: some
 * processes store nothing, and a replacement host must parse a shared secret as the other hosts do.
 */
public final class SyntaxMigration {
    /** The setting by which an operator declares that the files are migrated. */
    static final String SETTING = "SETTINGS_SYNTAX";

    static final String COMPOSE = "compose";

    private static final String MARKER = ".settings-syntax";

    private final Path dataDir;

    /** Creates an instance that resolves paths beginning with DATA_DIR against the given folder. */
    SyntaxMigration(final Path dataDir) {
        this.dataDir = dataDir;
    }

    /** Records that the deployment in a folder was created with Compose's syntax. */
    public static void markAsNew(final Path folder) {
        try {
            DurableFiles.replace(folder.resolve(MARKER), (COMPOSE + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (final IOException ex) {
            throw new UserError("the file " + folder.resolve(MARKER) + " cannot be written");
        }
    }

    static boolean isMarkedAsNew(final Path folder) {
        return Files.exists(folder.resolve(MARKER));
    }

    static boolean isUnused(final Path folder) {
        final String[] entries = folder.toFile().list();
        return entries == null ? Files.notExists(folder) : entries.length == 0;
    }

    /** Whether a statement keeps its legacy value, which differs from its value in Compose's syntax. */
    boolean keeps(final Assignment assignment, final String legacy) {
        final String name = assignment.name();
        final String value = assignment.value();
        if (value != null && name.equals("DATA_DIR") && isMarkedAsNew(SettingLoader.path(value))) {
            return false;
        }
        if (value == null || assignment.defect() == Defect.UNSET_VARIABLE) {
            return true;
        }
        if (SettingNames.isSecret(name)) {
            // A MAIL_SERVER with literal quotes was always rejected, so no deployment depends on that value.
            return !name.equals("MAIL_SERVER") || !legacy.startsWith("'");
        }
        if (SettingNames.isPath(name)) {
            return legacy.isBlank() ? !mayExist(value) : mayExist(legacy);
        }
        final boolean mayHaveHash =
                name.equals("BRAND_NAME") || name.equals("BRAND_LINKS") || name.endsWith("_COLOUR") && legacy.isEmpty();
        return !mayHaveHash && value.startsWith(legacy + "#");
    }

    /** Describes a legacy value without revealing it. */
    static String describe(final Assignment assignment, final String legacy) {
        if (legacy.startsWith("'")) {
            return "its single quotes are part of it";
        }
        if (assignment.text().contains(legacy + "#")) {
            return "it ends before the #";
        }
        return "its quotes, dollar signs, backslashes or comment are not read by Compose's rules";
    }

    private boolean mayExist(final String path) {
        final Path file = DataSettings.resolve(dataDir, SettingLoader.path(path));
        // A folder whose name starts with a quote can only have been created under the legacy syntax. In that case test
        // for the folder rather than the file, because a vault stores other files in it.
        return !Files.notExists(path.startsWith("'") && path.contains("/") ? file.getParent() : file);
    }
}
