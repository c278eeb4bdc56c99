package io.unidatum.exchange.system.advisories;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** Brings the list of advisories up to date: {@code make -f Makefile.exchange advisories}. */
class AdvisoryUpdate {
    @Test
    void update() throws IOException {
        final URI archive = URI.create(System.getProperty("advisories"));
        try (InputStream zip = archive.toURL().openStream()) {
            write(zip, ProductionLibraries.read().keySet(), AdvisoryListTest.LIST);
        }
    }

    /**
     * Updates the list from an archive. Entries without a GitHub advisory are kept, because the archive has no version
     * ranges for them.
     *
     * @param archive a zip file of advisories in the Open Source Vulnerability format.
     * @throws IOException if the archive cannot be read or the list cannot be written.
     */
    static void write(final InputStream archive, final Set<String> libraries, final Path list) throws IOException {
        final List<Advisory> advisories = read(archive, libraries);
        final Set<String> found = advisories.stream()
                .map(advisory -> advisory.library() + advisory.cve())
                .collect(Collectors.toSet());
        Files.readAllLines(list).stream()
                .map(Advisory::parse)
                .filter(old -> libraries.contains(old.library()) && old.id().startsWith("CVE-"))
                .filter(old -> !found.contains(old.library() + old.cve()))
                .forEach(advisories::add);
        final Set<String> affected = advisories.stream().map(Advisory::library).collect(Collectors.toSet());
        libraries.stream()
                .filter(library -> !affected.contains(library))
                .map(Advisory::none)
                .forEach(advisories::add);
        Files.write(
                list, new TreeSet<>(advisories.stream().map(Advisory::toString).toList()));
    }

    private static List<Advisory> read(final InputStream archive, final Set<String> libraries) throws IOException {
        final ObjectMapper json = new ObjectMapper();
        final List<Advisory> advisories = new ArrayList<>();
        int records = 0;
        try (ZipInputStream zip = new ZipInputStream(archive)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().endsWith(".json")) {
                    records++;
                    advisories.addAll(OsvRecord.advisories(json.readTree(zip.readAllBytes()), libraries));
                }
            }
        }
        if (records == 0) {
            throw new IOException("no advisories in the archive: the list stays as it is");
        }
        return advisories;
    }
}
