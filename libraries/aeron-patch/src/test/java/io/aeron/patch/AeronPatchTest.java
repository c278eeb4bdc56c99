package io.aeron.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AeronPatchTest {
    @Test
    void shouldAcceptTheClassesOfThisBuild() {
        assertThat(AeronPatch.patchedClasses()).contains("io.aeron.cluster.Election", "io.aeron.archive.Archive");
        assertThatNoException().isThrownBy(AeronPatch::verify);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aeron-cluster", "aeron-archive"})
    void shouldNameAnOriginalJarThatComesFirstOnTheClassPath(final String artifact) throws IOException {
        final Path jar = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> entry.getFileName().toString().matches(artifact + "-[0-9.]+jar"))
                .findFirst()
                .orElseThrow();

        try (JarFirstLoader loader = new JarFirstLoader(jar)) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> AeronPatch.verify(loader))
                    .withMessageContainingAll(
                            "unpatched Aeron", jar.getFileName().toString());
        }
    }

    private static final class JarFirstLoader extends URLClassLoader {
        JarFirstLoader(final Path jar) throws IOException {
            super(new URL[] {jar.toUri().toURL()}, AeronPatch.class.getClassLoader());
        }

        @Override
        public URL getResource(final String name) {
            final URL own = findResource(name);
            return own != null ? own : super.getResource(name);
        }

        @Override
        protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
            final boolean isOwn = findResource(name.replace('.', '/') + ".class") != null;
            return isOwn && findLoadedClass(name) == null ? findClass(name) : super.loadClass(name, resolve);
        }
    }
}
