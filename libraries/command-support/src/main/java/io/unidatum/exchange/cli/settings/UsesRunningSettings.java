package io.unidatum.exchange.cli.settings;

/**
 * Marks a command that inspects or controls the exchange running on this machine. Unspecified settings default to that
 * exchange's values, so the command finds it on any ports.
 */
public interface UsesRunningSettings {}
