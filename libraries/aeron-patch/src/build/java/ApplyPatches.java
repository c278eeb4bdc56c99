import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Applies the patches to Aeron's sources during the build.
 *
 * <p>A patch is named after its class. It is a unified diff without context and without the removed lines, so that it
 * holds none of Aeron's text; patch tools reject that form. Line numbers suffice, because the build has verified the
 * checksum of the sources.
 */
final class ApplyPatches {
    private static final String SUFFIX = ".patch";
    private static final Pattern HUNK = Pattern.compile("@@ -(\\d+)(?:,(\\d+))? @@.*");

    private ApplyPatches() {}

    /** Takes the folders of the patches, the original sources and the patched sources, and the class list to write. */
    public static void main(final String[] args) throws IOException {
        final Path patches = Path.of(args[0]);
        final Path originals = Path.of(args[1]);
        final Path output = Path.of(args[2]);
        final Path classList = Path.of(args[3]);

        final List<String> classNames = new ArrayList<>();
        final List<Path> written = new ArrayList<>();
        for (final Path patch : filesIn(patches, SUFFIX)) {
            final String fileName = patch.getFileName().toString();
            final String className = fileName.substring(0, fileName.length() - SUFFIX.length());
            final String source = className.replace('.', '/') + ".java";
            writeIfChanged(output.resolve(source), apply(patch, Files.readAllLines(originals.resolve(source))));
            written.add(output.resolve(source));
            classNames.add(className);
        }
        writeIfChanged(classList, classNames);

        for (final Path source : filesIn(output, ".java")) {
            if (!written.contains(source)) {
                Files.delete(source);
            }
        }
    }

    private static List<String> apply(final Path patch, final List<String> original) throws IOException {
        final List<String> result = new ArrayList<>();
        int consumed = 0;
        for (final String line : Files.readAllLines(patch)) {
            final Matcher hunk = HUNK.matcher(line);
            if (line.startsWith("+")) {
                result.add(line.substring(1));
            } else if (hunk.matches()) {
                final int removed = hunk.group(2) == null ? 1 : Integer.parseInt(hunk.group(2));
                // A hunk that removes nothing names the line before its insertion.
                final int start = Integer.parseInt(hunk.group(1)) - (removed == 0 ? 0 : 1);
                if (start < consumed || start + removed > original.size()) {
                    throw new IllegalArgumentException(patch + ": hunk is out of order or beyond the file: " + line);
                }
                result.addAll(original.subList(consumed, start));
                consumed = start + removed;
            } else {
                throw new IllegalArgumentException(patch + ": neither a hunk header nor an added line: " + line);
            }
        }
        result.addAll(original.subList(consumed, original.size()));
        return result;
    }

    /** An unchanged file keeps its time, so that the modules which depend on this one are not compiled again. */
    private static void writeIfChanged(final Path file, final List<String> lines) throws IOException {
        if (!Files.exists(file) || !Files.readAllLines(file).equals(lines)) {
            Files.createDirectories(file.getParent());
            Files.write(file, lines);
        }
    }

    private static List<Path> filesIn(final Path folder, final String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }
}
