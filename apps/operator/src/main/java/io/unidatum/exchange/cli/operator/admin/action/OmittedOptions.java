package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.EncodingVersions;

/**
 * Chooses what a command carries for an option that was left out. The null value makes the cluster keep the setting,
 * even if another operator has just changed it. A cluster below encoding version 14 needs the value that was read.
 */
public record OmittedOptions(boolean areKeptByCluster) {
    public static OmittedOptions of(final ExchangeView view) {
        return new OmittedOptions(view.encodingVersion() >= EncodingVersions.SAFEGUARDS);
    }

    /**
     * Returns the value of a command's field.
     *
     * @param option null if it was left out.
     * @param value the option's value, or else the value that was read.
     */
    public <T> T field(final Object option, final T value, final T nullValue) {
        return option == null && areKeptByCluster ? nullValue : value;
    }
}
