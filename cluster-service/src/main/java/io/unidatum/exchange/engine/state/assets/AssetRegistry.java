package io.unidatum.exchange.engine.state.assets;

import io.unidatum.exchange.engine.base.EngineLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;

/** All assets, by id and by slot. */
public final class AssetRegistry {
    private final TreeMap<Integer, Asset> byId = new TreeMap<>();
    private final Long2ObjectHashMap<Asset> byName = new Long2ObjectHashMap<>();
    private final List<Asset> bySlot = new ArrayList<>();
    private final List<Asset> ordered = new ArrayList<>();

    public Asset get(final int id) {
        return byId.get(id);
    }

    public boolean isFull() {
        return bySlot.size() >= EngineLimits.MAX_ASSETS;
    }

    /** Returns the asset with this name, or null. */
    public Asset named(final long name) {
        return byName.get(name);
    }

    public Asset create(final int id, final long name) {
        final Asset asset = new Asset(id, name, bySlot.size());
        bySlot.add(asset);
        byId.put(id, asset);
        byName.put(name, asset);
        ordered.clear();
        ordered.addAll(byId.values());
        return asset;
    }

    public Asset inSlot(final int slot) {
        return bySlot.get(slot);
    }

    /** Returns the asset at an index in id order. */
    public Asset at(final int index) {
        return ordered.get(index);
    }

    /** All assets by ascending id. */
    public Collection<Asset> sorted() {
        return byId.values();
    }
}
