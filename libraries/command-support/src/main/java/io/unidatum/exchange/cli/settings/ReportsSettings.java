package io.unidatum.exchange.cli.settings;

/** Marks a command that puts the warnings about settings into its own output. */
public interface ReportsSettings {}
