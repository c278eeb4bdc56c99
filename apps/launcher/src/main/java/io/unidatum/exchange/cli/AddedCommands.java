package io.unidatum.exchange.cli;

import java.util.List;

/**
 * Supplies additional commands from another module. Implementations are loaded as services, so the launcher does not
 * depend on them.
 */
public interface AddedCommands {
    /** Returns the picocli-annotated command classes, in the order in which the help lists them. */
    List<Class<?>> commands();
}
