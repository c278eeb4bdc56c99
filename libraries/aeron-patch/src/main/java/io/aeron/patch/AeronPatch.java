package io.aeron.patch;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Detects an original Aeron jar that shadows the patched classes on the class path. */
public final class AeronPatch {
    /** Written by the build, with one class name for each patch. */
    private static final String CLASS_LIST = "patched-classes.txt";

    private AeronPatch() {}

    /**
     * Checks that every class with a patch is loaded in its patched form.
     *
     * @throws IllegalStateException if one is not; the message names the jar to remove.
     */
    public static void verify() {
        verify(AeronPatch.class.getClassLoader());
    }

    static void verify(final ClassLoader loader) {
        for (final String name : patchedClasses()) {
            if (!load(name, loader).isAnnotationPresent(Patched.class)) {
                throw new IllegalStateException(name + " is loaded from an unpatched Aeron, which can lose acknowledged"
                        + " orders: remove that jar from the class path: "
                        + loader.getResource(name.replace('.', '/') + ".class"));
            }
        }
    }

    static List<String> patchedClasses() {
        try (InputStream list = AeronPatch.class.getResourceAsStream(CLASS_LIST)) {
            if (list == null) {
                throw new IllegalStateException("the aeron-patch jar is incomplete: it lacks " + CLASS_LIST);
            }
            return new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static Class<?> load(final String name, final ClassLoader loader) {
        try {
            return Class.forName(name, false, loader);
        } catch (final ClassNotFoundException ex) {
            throw new IllegalStateException("the aeron-patch jar is incomplete: it lacks " + name, ex);
        }
    }
}
