package io.unidatum.exchange.benchmarks;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Adapts the benchmarks' jar to a build in which the classes that it uses are in other packages. A class that the build
 * lacks is replaced by the one with the same simple name, or by the nearest of several. Renamed classes and members are
 * not found, so a program that uses one fails with a {@link LinkageError}.
 */
final class MovedClasses {
    private static final String SUFFIX = ".class";

    /** A top-level class of the exchange as class files spell it. The name of a nested class begins with one. */
    private static final Pattern NAME = Pattern.compile("io/unidatum/exchange/[\\w/]+");

    /**
     * Helpers that version 0.3.0 has in the product's packages. Those in the benchmarks' jar go back there, because
     * that version hides what they use from other packages, or starts its own class of that name. Version 0.4.0
     * has two classes named {@code FreePorts}, and the nearer one lacks the method that the benchmarks call.
     */
    private static final Set<String> FORMER_HELPERS = Set.of(
            "io/unidatum/exchange/fixtures/cluster/FreePorts",
            "io/unidatum/exchange/ledger/FrameStore",
            "io/unidatum/exchange/ledger/StepTimes",
            "io/unidatum/exchange/node/BenchmarkNode",
            "io/unidatum/exchange/node/FreePorts");

    private static final int MAGIC_AND_VERSION_LENGTH = 8;
    private static final int TAG_TEXT = 1;
    private static final int TAG_LONG = 5;
    private static final int TAG_DOUBLE = 6;

    private final Set<String> own;
    private final Set<String> other;

    /**
     * Creates a translation between two sets of classes.
     *
     * @param own the classes of the benchmarks' jar, which keep their names unless they are former helpers.
     * @param other the classes of the other build.
     */
    MovedClasses(final Set<String> own, final Set<String> other) {
        this.own = own;
        this.other = other;
    }

    /** Writes a copy of a jar that refers to the classes of the given class path. */
    static void adapt(final Path jar, final String classPath, final Path copy) throws IOException {
        final MovedClasses moved = new MovedClasses(classesOf(jar.toString()), classesOf(classPath));
        try (ZipFile in = new ZipFile(jar.toFile());
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(copy))) {
            for (final ZipEntry entry : Collections.list(in.entries())) {
                final byte[] content = in.getInputStream(entry).readAllBytes();
                final boolean isClass = entry.getName().endsWith(SUFFIX);
                out.putNextEntry(new ZipEntry(isClass ? moved.translate(entry.getName()) : entry.getName()));
                out.write(isClass ? moved.rewrite(content) : content);
            }
        }
    }

    /** Replaces the names in a text of a class file, such as a method's descriptor. */
    String translate(final String text) {
        return NAME.matcher(text).replaceAll(name -> Matcher.quoteReplacement(counterpart(name.group())));
    }

    private String counterpart(final String name) {
        if (other.contains(name)) {
            return name;
        }
        final String ending = name.substring(name.lastIndexOf('/'));
        for (final String helper : FORMER_HELPERS) {
            if (helper.endsWith(ending) && other.contains(helper)) {
                return helper;
            }
        }
        if (own.contains(name)) {
            return name;
        }
        return other.stream()
                .filter(candidate -> candidate.endsWith(ending))
                .max(Comparator.comparingInt(candidate -> Arrays.mismatch(name.toCharArray(), candidate.toCharArray())))
                .orElse(name);
    }

    /** All names are texts in the constant pool, to which the rest of the file refers by index (JVMS, section 4.4). */
    private byte[] rewrite(final byte[] classFile) throws IOException {
        final DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
        final ByteArrayOutputStream result = new ByteArrayOutputStream();
        final DataOutputStream out = new DataOutputStream(result);
        out.write(in.readNBytes(MAGIC_AND_VERSION_LENGTH));
        final int count = in.readUnsignedShort();
        out.writeShort(count);

        int index = 1;
        while (index < count) {
            final int tag = in.readUnsignedByte();
            out.writeByte(tag);
            if (tag == TAG_TEXT) {
                out.writeUTF(translate(in.readUTF()));
            } else {
                out.write(in.readNBytes(constantLength(tag)));
            }
            index += tag == TAG_LONG || tag == TAG_DOUBLE ? 2 : 1;
        }
        in.transferTo(out);
        return result.toByteArray();
    }

    private static int constantLength(final int tag) throws IOException {
        return switch (tag) {
            case 7, 8, 16, 19, 20 -> 2;
            case 15 -> 3;
            case 3, 4, 9, 10, 11, 12, 17, 18 -> 4;
            case TAG_LONG, TAG_DOUBLE -> 8;
            default -> throw new IOException("a class file has a constant with the unknown tag " + tag);
        };
    }

    private static Set<String> classesOf(final String classPath) throws IOException {
        final Set<String> names = new TreeSet<>();
        for (final String jar : classPath.split(File.pathSeparator)) {
            try (ZipFile zip = new ZipFile(jar)) {
                zip.stream()
                        .map(ZipEntry::getName)
                        .filter(name -> name.endsWith(SUFFIX))
                        .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                        .filter(NAME.asMatchPredicate())
                        .forEach(names::add);
            }
        }
        return names;
    }
}
