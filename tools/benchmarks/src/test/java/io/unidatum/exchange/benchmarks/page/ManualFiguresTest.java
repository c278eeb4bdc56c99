package io.unidatum.exchange.benchmarks.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualFiguresTest {
    private static final String README = "# Title\n\n## Figures\n%s\n\n## Licence\nApache\n";
    private static final String PLAN = "# Sizing\n\n## Plan\n%s\n\n## Timeouts\nshort\n";
    private static final String TABLE = "[begin-rate]: #\n%s\n[end-rate]: #\n";
    private static final String PROSE = "# Benchmarks\n\n" + TABLE + "\nThe method.\n";
    private static final String SIZING = "docs/operators/capacity.md";
    private static final String PAGE = "docs/contributors/benchmarks.md";
    private static final String DRILLS = "docs/contributors/drills.md";
    private static final String PICTURE = "docs/images/" + ManualFigures.CURVE;

    private final Results results = new Results();

    @TempDir
    private Path repository;

    @BeforeEach
    void createRepository() throws IOException {
        create("README.md", README.formatted("old"));
        create(SIZING, PLAN.formatted("old"));
        create(PAGE, PROSE.formatted("old"));
        create(DRILLS, Files.readString(Path.of("../..", DRILLS)));
        create(PICTURE, "old");
        create("tools/benchmarks/page/tables.md", TABLE.formatted("{{rate}} a second"));
        create("tools/benchmarks/page/readme.template.md", "## Figures\n{{lag}} ms\n");
        create("tools/benchmarks/page/sizing.template.md", "## Plan\n{{rate * 2}} cores\n");
        results.add("FIGURE rate 7 1/s\n");
    }

    @Test
    void shouldReplaceTheTablesThePictureAndOneSectionOfTheReadmeAndOfSizing() throws IOException {
        results.add("FIGURE lag 2 ms\n");

        write();

        assertThat(repository.resolve(PAGE)).hasContent(PROSE.formatted("7 a second"));
        assertThat(repository.resolve(PICTURE)).hasContent("<svg/>");
        assertThat(repository.resolve("README.md")).hasContent(README.formatted("2 ms"));
        assertThat(repository.resolve(SIZING)).hasContent(PLAN.formatted("14 cores"));
    }

    @Test
    void shouldTakeTheRecoveryTimeFromThePageOnDrills() throws IOException {
        create(DRILLS, "## Recovery times\nFrom [version 1.2.3](x):\n| `leader-kill` | `RATE=9` | 11 and 1,200 ms |\n");
        create(
                "tools/benchmarks/page/readme.template.md",
                "## Figures\n{{recovery.version text}}: {{recovery.median_ms text}}, {{recovery.worst_ms text}}\n");

        write();

        assertThat(repository.resolve("README.md")).hasContent(README.formatted("1.2.3: 11, 1,200"));
    }

    @Test
    void shouldChangeNothingIfAFigureIsMissing() {
        assertThatThrownBy(this::write).hasMessageContaining("no figure lag");

        assertThat(repository.resolve(PAGE)).hasContent(PROSE.formatted("old"));
        assertThat(repository.resolve(PICTURE)).hasContent("old");
        assertThat(repository.resolve("README.md")).hasContent(README.formatted("old"));
        assertThat(repository.resolve(SIZING)).hasContent(PLAN.formatted("old"));
    }

    private void write() throws IOException {
        ManualFigures.above(repository.resolve("tools/cli/target")).write(results, create("run/curve.svg", "<svg/>"));
    }

    private Path create(final String name, final String content) throws IOException {
        final Path file = repository.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }
}
