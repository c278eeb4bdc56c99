package io.unidatum.exchange.runtime.task;

import java.util.List;

/**
 * A named benchmark or drill. It ends by printing one result per line: {@code FIGURE name value unit}.
 *
 * @param name the task's name, which contains no spaces.
 * @param description a one-line description.
 * @param settings the environment variables it reads, one line each with name, meaning and default.
 */
public record Task(String name, String description, List<String> settings, Program program) {
    /** A task's entry point. It returns an exit code, which is 0 on success. */
    @FunctionalInterface
    public interface Program {
        int run(List<String> arguments) throws Exception;
    }
}
