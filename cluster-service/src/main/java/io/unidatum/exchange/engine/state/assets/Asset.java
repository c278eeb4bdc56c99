package io.unidatum.exchange.engine.state.assets;

/** An asset. Account balances are indexed by its slot. */
public final class Asset {
    public final int id;
    /** The asset's name of up to eight characters, packed little-endian and zero padded. */
    public final long name;

    public final int slot;
    private long supply;
    private AssetDescription description = AssetDescription.DEFAULT;

    Asset(final int id, final long name, final int slot) {
        this.id = id;
        this.name = name;
        this.slot = slot;
    }

    /** The total balance of all accounts in this asset. It fits into 63 bits, so no single balance can overflow. */
    public long supply() {
        return supply;
    }

    /** Notes that funds have entered the exchange or, if the amount is negative, left it. */
    public void addToSupply(final long amount) {
        supply += amount;
    }

    public AssetDescription description() {
        return description;
    }

    public void description(final AssetDescription value) {
        description = value;
    }
}
