package io.unidatum.exchange.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Searches the tests of all modules for calls that affect the other tests in the same process. */
class IsolationTest {
    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
    private static final List<String> PROCESS_WIDE = List.of(
            "System.setProperty(",
            "System.setOut(",
            "System.setErr(",
            "System.setIn(",
            ".setDefault(",
            "Awaitility.setDefault",
            "Thread.setDefaultUncaughtExceptionHandler(",
            "new FixClock(",
            ".addAppender(");

    /** {@code LoggedErrors} ignores the threads of other classes. */
    private static final List<String> EXEMPT = List.of("IsolationTest.java", "LoggedErrors.java");

    private static final List<Source> TESTS = new ArrayList<>();

    private record Source(Path file, String text) {}

    @BeforeAll
    static void readTests() throws IOException {
        final Matcher modules = MODULE.matcher(Files.readString(Repository.file("pom.xml")));
        while (modules.find()) {
            final Path folder = Repository.file(modules.group(1)).resolve("src/test/java");
            try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
                for (final Path file : files.filter(Files::isRegularFile).toList()) {
                    if (!EXEMPT.contains(file.getFileName().toString())) {
                        TESTS.add(new Source(file, Files.readString(file)));
                    }
                }
            }
        }
        assertThat(TESTS).isNotEmpty();
    }

    @Test
    void shouldIsolateEveryClassThatChangesOrObservesTheWholeProcess() {
        assertThat(TESTS.stream()
                        .filter(test -> PROCESS_WIDE.stream().anyMatch(test.text()::contains))
                        .filter(test -> !test.text().contains("@Isolated"))
                        .map(Source::file))
                .as("these classes must be @Isolated, and must undo their changes")
                .isEmpty();
    }

    @Test
    void shouldLetNoWaitCatchTheErrorsOfOtherTests() {
        assertThat(TESTS.stream()
                        .filter(test -> test.text().contains("catchUncaughtExceptions"))
                        .map(Source::file))
                .as("ThreadErrors reports an uncaught error to the test that started the thread")
                .isEmpty();
    }
}
