package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.envfile.Assignment;
import io.unidatum.exchange.cli.envfile.Defect;
import io.unidatum.exchange.cli.envfile.EnvFile;
import io.unidatum.exchange.cli.envfile.SystemdSyntax;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads the settings in one file and produces warnings about them. No message contains a setting's value. */
final class SettingFile {
    private static final int MAX_BYTES = 1024 * 1024;

    /** Matches names that are safe to print. Any other text before an equals sign could be a pasted secret. */
    private static final Pattern PRINTABLE_NAME =
            Pattern.compile("[A-Z]{1,15}(_[A-Z0-9]{1,15}){0,9}|[a-z]+(_[a-z]+){1,9}");

    private final Path path;
    private final EnvFile content;

    /** Reads a file, or throws a {@link UserError}. */
    SettingFile(final Path path, final Map<String, String> environment) {
        this.path = path;
        try (InputStream in = Files.newInputStream(path)) {
            final byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new UserError(path + " is larger than 1 MiB, so it is not a settings file");
            }
            content = EnvFile.parse(bytes, environment);
        } catch (final IOException ex) {
            throw new UserError(path + " cannot be read: it must be a file that this user may read");
        }
    }

    Path path() {
        return path;
    }

    /** Returns whether this file assigns the value to the variable, as Compose or systemd reads it. */
    boolean explains(final String name, final String value) {
        return content.assignments().stream()
                .filter(assignment -> assignment.name().equals(name))
                .anyMatch(assignment -> value.equals(assignment.value())
                        || SystemdSyntax.value(assignment).equals(Optional.of(value)));
    }

    /**
     * Returns the values by name.
     *
     * @throws UserError if a line cannot be read.
     */
    Map<String, String> values(final Consumer<String> warnings) {
        final Map<String, String> values = new LinkedHashMap<>();
        for (final Assignment assignment : content.assignments()) {
            final String name = assignment.name();
            final String value = value(assignment, warnings);
            if (!name.isEmpty() && !SettingNames.isKnown(name) && !content.refersTo(name)) {
                warnings.accept(unknown(assignment));
            }
            final String earlier = value == null ? null : values.put(name, value);
            if (earlier != null && !earlier.equals(value)) {
                warnings.accept(place(assignment) + "this replaces the value of an earlier line");
            }
        }
        return values;
    }

    /** Returns the file, line and name of each statement that matches, as the beginning of a message. */
    List<String> placesOf(final Predicate<Assignment> filter) {
        return content.assignments().stream().filter(filter).map(this::place).toList();
    }

    private String value(final Assignment assignment, final Consumer<String> warnings) {
        final Defect defect = assignment.defect();
        if (defect != null) {
            if (defect.isFatal()) {
                throw new UserError(place(assignment) + defect.message());
            }
            warnings.accept(place(assignment) + defect.message());
        }
        return assignment.value();
    }

    private String unknown(final Assignment assignment) {
        final String name = assignment.name();
        final Optional<String> closest = SettingNames.closest(name);
        final boolean isPrintable = closest.isPresent()
                || assignment.value() != null && PRINTABLE_NAME.matcher(name).matches();
        return path + " sets " + (isPrintable ? name + ", which" : "a name that") + " is not a setting (line "
                + assignment.line() + ")"
                + closest.map(known -> ": did you mean " + known + "?").orElse("");
    }

    private String place(final Assignment assignment) {
        final String name = SettingNames.ALL.contains(assignment.name()) ? assignment.name() + ": " : "";
        return path + ", line " + assignment.line() + ": " + name;
    }
}
