package io.unidatum.exchange.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MovedClassesTest {
    private static final String ROOT = "io/unidatum/exchange/";

    @TempDir
    private Path folder;

    @Test
    void shouldChooseTheNearestClassWithTheSameName() {
        final MovedClasses moved = new MovedClasses(Set.of(), Set.of(ROOT + "client/Sink", ROOT + "engine/Sink"));

        assertThat(moved.translate("(L" + ROOT + "engine/journal/Sink$Frame;J)V"))
                .isEqualTo("(L" + ROOT + "engine/Sink$Frame;J)V");
    }

    @Test
    void shouldKeepNamesThatExistOrHaveNoCounterpart() {
        final MovedClasses moved = new MovedClasses(Set.of(ROOT + "own/Sink"), Set.of(ROOT + "engine/Sink"));
        final String text = ROOT + "own/Sink;" + ROOT + "engine/Sink;" + ROOT + "engine/FrameSink;other/Sink";

        assertThat(moved.translate(text)).isEqualTo(text);
    }

    @Test
    void shouldPutAFormerHelperBackIntoTheProductsPackage() {
        final String helper = ROOT + "benchmarks/ledger/FrameStore";
        final MovedClasses moved = new MovedClasses(Set.of(helper), Set.of(ROOT + "ledger/FrameStore"));

        assertThat(moved.translate(helper + "$Feed.class")).isEqualTo(ROOT + "ledger/FrameStore$Feed.class");
    }

    @Test
    void shouldWriteAJarThatUsesTheOtherBuildsClasses() throws IOException, ReflectiveOperationException {
        final Path programs = jar("programs.jar", ROOT + "benchmarks/TurnResults", classFile(TurnResults.class));
        final Path other = jar("other.jar", ROOT + "former/Figure", new byte[0]);
        final Path copy = folder.resolve("copy.jar");

        MovedClasses.adapt(programs, other.toString(), copy);

        try (URLClassLoader loader = new URLClassLoader(new URL[] {copy.toUri().toURL()}, null)) {
            final Class<?> adapted = loader.loadClass(TurnResults.class.getName());
            assertThat(adapted.getRecordComponents()[0].getGenericSignature()).contains(ROOT + "former/Figure;");
        }
    }

    private Path jar(final String file, final String className, final byte[] content) throws IOException {
        final Path jar = folder.resolve(file);
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry(className + ".class"));
            out.write(content);
        }
        return jar;
    }

    private static byte[] classFile(final Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream(type.getSimpleName() + ".class")) {
            return in.readAllBytes();
        }
    }
}
