package io.unidatum.exchange.network;

/** The names that the vault, its standbys and their clients share. */
public final class VaultProtocol {
    /** The response header with the {@link RecordIdentity} of the vault that has signed. */
    public static final String RECORD_HEADER = "X-Vault-Record";

    /** The response header with the standbys that have a copy of the response's payments, separated by commas. */
    public static final String STANDBYS_HEADER = "X-Vault-Standbys";

    /** The path at which a standby is checked and promoted. */
    public static final String PROMOTE_PATH = "/internal/promote";

    /** The {@code role} in the health of a standby. */
    public static final String STANDBY_ROLE = "STANDBY";

    private VaultProtocol() {}
}
