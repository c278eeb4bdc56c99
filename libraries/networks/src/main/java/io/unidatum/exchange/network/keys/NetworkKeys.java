package io.unidatum.exchange.network.keys;

/** The deposit and payout branches of a seed for one type of network: accounts 0 and 1 of BIP 44 or BIP 84. */
public record NetworkKeys(Bip32Key deposits, Bip32Key payouts) {
    private static final int HARDENED = 0x8000_0000;
    private static final int ETHEREUM_PURPOSE = 44;
    private static final int ETHER = 60;
    private static final int BITCOIN_PURPOSE = 84;

    public static NetworkKeys ofEthereum(final MasterSeed seed) {
        return new NetworkKeys(branch(seed, ETHEREUM_PURPOSE, ETHER, 0), branch(seed, ETHEREUM_PURPOSE, ETHER, 1));
    }

    public static NetworkKeys ofBitcoin(final MasterSeed seed) {
        return new NetworkKeys(branch(seed, BITCOIN_PURPOSE, 0, 0), branch(seed, BITCOIN_PURPOSE, 0, 1));
    }

    private static Bip32Key branch(final MasterSeed seed, final int purpose, final int coin, final int account) {
        return Bip32Key.master(seed).descend(purpose | HARDENED, coin | HARDENED, account | HARDENED);
    }
}
