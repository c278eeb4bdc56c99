package io.unidatum.exchange.drills.mishap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.unidatum.exchange.drills.exchange.DecoinNode;
import java.io.IOException;
import java.util.List;
import java.util.Random;

/** The exchange's development DeCoin node. It has no proxy, so all of its reads fail together, for one tick. */
final class DecoinChain implements Chain {
    static final MishapAsset DEC = new MishapAsset(1, "DEC", false);

    private static final int TICKS_PER_FAULT = 8;

    private final DecoinNode node;
    private Random faults;
    private boolean isFailing;

    DecoinChain(final DecoinNode node) {
        this.node = node;
    }

    DecoinNode node() {
        return node;
    }

    @Override
    public String network() {
        return "decoin";
    }

    @Override
    public List<MishapAsset> assets() {
        return List.of(DEC);
    }

    @Override
    public void install(final ArrayNode networks) {
        // A development exchange has DEC from the start.
    }

    @Override
    public void open() {
        // The exchange was reading this chain when it reported that it is ready.
    }

    @Override
    public synchronized void tick() {
        if (isFailing) {
            heal();
        } else if (faults != null && faults.nextInt(TICKS_PER_FAULT) == 0) {
            isFailing = true;
            node.fault(faults.nextBoolean() ? "reads=answer_500" : "reads=gone");
        }
    }

    @Override
    public synchronized void failAtRandom(final int percent, final long seed) {
        faults = percent == 0 ? null : new Random(seed);
        heal();
    }

    @Override
    public void pay(final String address, final MishapAsset asset, final long amount) {
        node.paySigned(address, amount);
    }

    @Override
    public long balance(final String address, final MishapAsset asset) throws IOException {
        final JsonNode balance = node.get("/balance/" + address).path("balance");
        if (!balance.isNumber()) {
            throw new IOException("the DeCoin node does not tell the balance of " + address);
        }
        return balance.decimalValue().longValueExact();
    }

    @Override
    public String outsideAddress(final int number) {
        return "DEC5eed%036x".formatted(number);
    }

    @Override
    public void close() {
        // The node ends with the exchange.
    }

    private void heal() {
        node.fault("reads=none");
        isFailing = false;
    }
}
