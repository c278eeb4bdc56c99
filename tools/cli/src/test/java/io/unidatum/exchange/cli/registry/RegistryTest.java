package io.unidatum.exchange.cli.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.task.Task;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class RegistryTest {
    private final StringWriter out = new StringWriter();

    @Test
    void shouldReportAnEmptyRegistry() throws Exception {
        assertThat(run("list")).isEqualTo(2);
        assertThat(out).hasToString("There is no drill yet.\n");
    }

    @Test
    void shouldListByNameWithTheSettingsOfEach() throws Exception {
        assertThat(run("list", task("b", "second"), task("a", "first", "TURNS  how many, 3")))
                .isZero();
        assertThat(out.toString()).matches("a +first\n    TURNS  how many, 3\nb +second\n");
    }

    @Test
    void shouldRunByNameWithArgumentsAndPassOnTheExitCode() throws Exception {
        assertThat(run("a", task("a", "first"))).isEqualTo(7);
        assertThat(run("c", task("a", "first"))).isEqualTo(2);
        assertThat(out).hasToString("There is no drill c; there are: a\n");
    }

    private static Task task(final String name, final String description, final String... settings) {
        return new Task(name, description, List.of(settings), arguments -> 5 + arguments.size());
    }

    private int run(final String name, final Task... tasks) throws Exception {
        return Registry.run("drill", List.of(tasks), name, List.of("x", "y"), new PrintWriter(out, true));
    }
}
