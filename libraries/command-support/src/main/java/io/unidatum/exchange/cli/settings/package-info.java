/**
 * The settings of the exchange. Each is declared once, as a field annotated with
 * {@link io.unidatum.exchange.runtime.settings.Setting}, from which its option and documentation are generated.
 *
 * <p>The option {@code --rest-port} corresponds to the setting {@code REST_PORT}. The order of precedence is the
 * command line, the environment, the file {@code .env.exchange}, and the default. Start with
 * {@link io.unidatum.exchange.cli.settings.SettingSource}.
 */
package io.unidatum.exchange.cli.settings;
