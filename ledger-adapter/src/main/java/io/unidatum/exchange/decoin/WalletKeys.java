package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.decoin.node.TransferSigner;

/** Signs for each wallet with the seed from which its address derives, whether current or retired. */
record WalletKeys(TransferSigner signer) {
    /** Whether the signer has any retired seeds. */
    boolean hasOldSeeds() {
        return signer.oldSeeds() > 0;
    }

    /** Derives the address for a key path. */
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
