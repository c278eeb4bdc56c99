package io.unidatum.exchange.settlement;

import io.unidatum.exchange.settlement.decoin.DecoinAddress;
import io.unidatum.exchange.settlement.decoin.KeyPath;
import io.unidatum.exchange.settlement.decoin.Transfer;
import io.unidatum.exchange.settlement.decoin.TransferSigner;

/** Signs for each wallet with the seed that its address is of: the present one, or one that was replaced. */
record WalletKeys(TransferSigner signer) {
    /** Whether there is a seed that was replaced. */
    boolean hasOldSeeds() {
        return signer.oldSeeds() > 0;
    }

    /** The address that a wallet has by the present seed. */
    String address(final KeyPath path) {
        return DecoinAddress.of(signer.publicKey(path));
    }

    /**
     * Finds a wallet's key.
     *
     * @throws IllegalStateException if no seed has it.
     */
    KeyPath pathOf(final Wallet wallet) {
        for (int seed = 0; seed <= signer.oldSeeds(); seed++) {
            final KeyPath path = wallet.path().below(seed);
            if (address(path).equals(wallet.address())) {
                return path;
            }
        }
        throw new IllegalStateException("the custody seed is not the one that " + wallet.name()
                + " wallet was made with: set CUSTODY_SEED_FILE to the right file");
    }

    /** Signs a transfer, and returns the body to post. */
    String signedBody(final Transfer transfer, final Wallet sender) {
        final KeyPath path = pathOf(sender);
        return transfer.signedBody(signer.publicKey(path), signer.sign(path, transfer.signedBytes()));
    }
}
