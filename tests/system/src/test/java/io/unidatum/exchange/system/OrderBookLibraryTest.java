package io.unidatum.exchange.system;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who reads docs/order-book.md gets a program that works, with the library and what it needs alone. */
class OrderBookLibraryTest {
    @Test
    void shouldRunTheFirstProgramAsTyped(@TempDir final Path folder) throws Exception {
        FirstProgram.of("order-book.md").shouldPrintWhatThePageSays(folder, "order-book");
    }
}
