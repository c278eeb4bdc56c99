package io.unidatum.exchange.drills.mishap;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.util.List;

/** A blockchain as customers and the drill use it: directly, and not through the faults that the exchange meets. */
interface Chain extends AutoCloseable {
    /** The name of the exchange's network for this chain. */
    String network();

    List<MishapAsset> assets();

    /** Creates the assets, and adds the chain to the entries of a networks file. */
    void install(ArrayNode networks);

    /** Waits until the exchange reads the chain, and gives it what it needs for fees. */
    void open() throws IOException;

    /** Called every two seconds, from a thread of its own, to make blocks. */
    void tick() throws IOException;

    /** Makes this percentage of the exchange's requests fail; 0 ends that. */
    void failAtRandom(int percent, long seed);

    void pay(String address, MishapAsset asset, long amount) throws IOException;

    long balance(String address, MishapAsset asset) throws IOException;

    /** Returns a valid address that nobody uses, a different one for each number. */
    String outsideAddress(int number);

    @Override
    void close();
}
