package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that each package of ours lies in one jar of a distribution. A class in another jar's package could use that
 * jar's package-private members, and the package's name would no longer say where to find it.
 */
class SplitPackageTest {
    private static final String OWN_POM = "META-INF/maven/io.unidatum.exchange/";

    @ParameterizedTest
    @ValueSource(strings = {"apps/launcher", "tools/cli"})
    void shouldShareNoPackageWithAnotherJar(final String module) throws IOException {
        final List<Jar> jars = jarsOf(module);
        final List<String> splits = new ArrayList<>();
        for (final Jar own : jars.stream().filter(Jar::isOwn).toList()) {
            for (final Jar other : jars) {
                own.packages().stream()
                        .filter(name -> other != own && other.packages().contains(name))
                        .forEach(name -> splits.add(name + " is in " + own.name() + " and " + other.name()));
            }
        }

        assertThat(splits).isEmpty();
    }

    /**
     * The patched classes need Aeron's package-private members, so they must stay in its packages. Their jar replaces
     * the two that it changes, and therefore splits no package either.
     */
    @ParameterizedTest
    @ValueSource(strings = {"apps/launcher", "tools/cli"})
    void shouldUseNoForeignPackageExceptInTheAeronPatch(final String module) throws IOException {
        final List<Jar> own = jarsOf(module).stream().filter(Jar::isOwn).toList();

        assertThat(own).hasSizeGreaterThan(10);
        for (final Jar jar : own) {
            final String root = jar.name().startsWith("aeron-patch-") ? "io.aeron." : "io.unidatum.exchange.";
            assertThat(jar.packages()).as(jar.name()).allMatch(name -> name.startsWith(root));
        }
    }

    private static List<Jar> jarsOf(final String module) throws IOException {
        final List<Jar> jars = new ArrayList<>();
        final Path lib = Repository.file(module + "/target/exchange/lib");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(lib, "*.jar")) {
            for (final Path file : files) {
                jars.add(read(file));
            }
        }
        return jars;
    }

    private static Jar read(final Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            final List<String> entries = zip.stream().map(ZipEntry::getName).toList();
            final Set<String> packages = entries.stream()
                    .filter(entry -> entry.endsWith(".class") && entry.contains("/") && !entry.startsWith("META-INF/"))
                    .map(entry -> entry.substring(0, entry.lastIndexOf('/')).replace('/', '.'))
                    .collect(Collectors.toSet());
            final boolean isOwn = entries.stream().anyMatch(entry -> entry.startsWith(OWN_POM));
            return new Jar(file.getFileName().toString(), isOwn, packages);
        }
    }

    private record Jar(String name, boolean isOwn, Set<String> packages) {}
}
