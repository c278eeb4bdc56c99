package io.unidatum.exchange.system.advisories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdvisoryUpdateTest {
    @TempDir
    private Path folder;

    @Test
    void shouldListEachAffectedRangeOfOurLibraries() throws IOException {
        final Path list = Files.writeString(folder.resolve("advisories.tsv"), """
                g:a\tCVE-2\tCVE-2\t0\t1.4
                g:a\tCVE-9\tCVE-9\t0\t1.1
                g:a\tGHSA-old\tCVE-8\t0\t1.2
                g:gone\tCVE-9\tCVE-9\t0\t1.1
                """);

        AdvisoryUpdate.write(archive("""
                        {"id": "GHSA-b", "aliases": ["CVE-2"], "affected": [
                          {"package": {"ecosystem": "Maven", "name": "g:a"}, "ranges": [{"type": "ECOSYSTEM",
                            "events": [{"introduced": "0"}, {"fixed": "1.4"}, {"introduced": "2"}, {"fixed": "2.1"}]}]},
                          {"package": {"ecosystem": "Maven", "name": "g:other"}, "ranges": [{"type": "ECOSYSTEM",
                            "events": [{"introduced": "0"}]}]}]}""", """
                        {"id": "GHSA-e", "affected": [
                          {"package": {"ecosystem": "Maven", "name": "g:a"}, "versions": ["5.1"]}]}""", """
                        {"id": "GHSA-a", "affected": [
                          {"package": {"ecosystem": "Maven", "name": "g:a"}, "ranges": [
                            {"type": "ECOSYSTEM", "events": [{"introduced": "3"}, {"last_affected": "3.2"}]},
                            {"type": "ECOSYSTEM", "events": [{"introduced": "4"}]}]}]}""", """
                        {"id": "GHSA-c", "withdrawn": "2026-01-01T00:00:00Z", "affected": [
                          {"package": {"ecosystem": "Maven", "name": "g:a"}, "ranges": [{"type": "ECOSYSTEM",
                            "events": [{"introduced": "0"}]}]}]}""", """
                        {"id": "GHSA-d", "affected": [
                          {"package": {"ecosystem": "npm", "name": "g:a"}, "ranges": [{"type": "ECOSYSTEM",
                            "events": [{"introduced": "0"}]}]}]}"""), Set.of("g:a", "g:b"), list);

        assertThat(list).hasContent("""
                        g:a\tCVE-9\tCVE-9\t0\t1.1
                        g:a\tGHSA-a\t-\t3\t>3.2
                        g:a\tGHSA-a\t-\t4\t-
                        g:a\tGHSA-b\tCVE-2\t0\t1.4
                        g:a\tGHSA-b\tCVE-2\t2\t2.1
                        g:a\tGHSA-e\t-\t5.1\t>5.1
                        g:b\t-\t-\t-\t-""");
    }

    @Test
    void shouldKeepTheListIfTheArchiveHasNoAdvisories() throws IOException {
        final Path list = Files.writeString(folder.resolve("advisories.tsv"), "as it was");

        assertThatThrownBy(() -> AdvisoryUpdate.write(
                        new ByteArrayInputStream("<html>".getBytes(StandardCharsets.UTF_8)), Set.of("g:a"), list))
                .hasMessageContaining("no advisories");
        assertThat(list).hasContent("as it was");
    }

    private static InputStream archive(final String... records) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (int i = 0; i < records.length; i++) {
                zip.putNextEntry(new ZipEntry(i + ".json"));
                zip.write(records[i].getBytes(StandardCharsets.UTF_8));
                zip.closeEntry();
            }
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }
}
