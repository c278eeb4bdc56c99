package io.unidatum.exchange.system;

import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the example in docs/contributors/order-book.md runs with only the library and its dependencies. */
@Slow
class OrderBookLibraryTest {
    @Test
    void shouldRunTheFirstProgramAsTyped(@TempDir final Path folder) throws Exception {
        FirstProgram.of("docs/contributors/order-book.md").shouldPrintTheDocumentedOutput(folder, "order-book");
    }
}
