/**
 * Parses settings files, which use the syntax of Docker Compose's env files. This package is independent of specific
 * settings. Start with {@link io.unidatum.exchange.cli.envfile.EnvFile}. {@code deploy/settings.sh} is the same parser
 * for machines without Java, and a test compares the two.
 */
package io.unidatum.exchange.cli.envfile;
