package io.unidatum.exchange.cli.settings;

/** Marks a command that inspects other commands. The full command model is built only when it is needed. */
public interface NeedsAllCommands {}
