package io.unidatum.exchange.runtime.site;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.site.LeaseGrantor.State;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A grantor's state on disk. The main file contains only the name of the state, and its modification time is the time
 * of the last grant. The enrolled sites are stored in a second file, which is ignored if the main file is missing.
 * Releases before 0.3.0 wrote only the main file. Not thread safe.
 */
final class GrantorRecord {
    /** Stands for a site that is enrolled, but whose name is not known yet. */
    static final String UNNAMED = "unnamed";

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /**
     * The maximum number of enrolled sites; beyond it, the oldest entry is evicted. Entries can accumulate because
     * renaming a host also changes the name of its site.
     */
    private static final int MAX_SITES = 32;

    private final Path file;
    private final Path sitesFile;
    private State state = State.UNUSED;
    private Map<String, Long> epochBySite = Map.of();

    GrantorRecord(final Path file) throws IOException {
        this.file = file;
        sitesFile = file.resolveSibling(file.getFileName() + ".sites");
        if (!Files.exists(file)) {
            return;
        }
        try {
            state = State.valueOf(
                    Files.readString(file, StandardCharsets.ISO_8859_1).strip());
            if (state != State.UNUSED) {
                epochBySite = Files.exists(sitesFile)
                        ? MAPPER.readValue(sitesFile.toFile(), new TypeReference<LinkedHashMap<String, Long>>() {})
                        : Map.of(UNNAMED, LeaseHolder.FIRST_EPOCH);
            }
        } catch (final IllegalArgumentException | JsonProcessingException ex) {
            throw new IOException(file + " or " + sitesFile + " is damaged: move both away", ex);
        }
    }

    State state() {
        return state;
    }

    Map<String, Long> epochBySite() {
        return Map.copyOf(epochBySite);
    }

    /** Returns the epoch for which a site is enrolled, or 0 if it is not enrolled. */
    long epochOf(final String site) {
        return epochBySite.getOrDefault(site, 0L);
    }

    long lastGrantMs() {
        return file.toFile().lastModified();
    }

    void lastGrantMs(final long timeMs) throws IOException {
        Files.setLastModifiedTime(file, FileTime.fromMillis(timeMs));
    }

    void enrol(final String site, final long epoch) throws IOException {
        final Map<String, Long> next = new LinkedHashMap<>(epochBySite);
        next.put(site, epoch);
        if (next.size() > MAX_SITES) {
            next.remove(next.keySet().iterator().next());
        }
        write(State.GRANTING, next);
    }

    void revoke() throws IOException {
        write(State.REVOKED, epochBySite);
    }

    /** Fails if a revocation could not be written, for example because the disk is full. */
    void requireWritable() throws IOException {
        final Path probe = file.resolveSibling(file.getFileName() + ".probe");
        DurableFiles.replace(probe, new byte[1]);
        Files.delete(probe);
    }

    private void write(final State nextState, final Map<String, Long> nextSites) throws IOException {
        DurableFiles.replace(sitesFile, MAPPER.writeValueAsBytes(nextSites));
        if (nextState != state) {
            final long lastGrantMs = lastGrantMs();
            DurableFiles.replace(file, (nextState + "\n").getBytes(StandardCharsets.US_ASCII));
            state = nextState;
            lastGrantMs(lastGrantMs);
        }
        epochBySite = nextSites;
    }
}
