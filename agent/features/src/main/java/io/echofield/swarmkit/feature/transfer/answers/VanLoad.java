package io.echofield.swarmkit.feature.transfer.answers;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.tasks.TransferCargo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What this node carries for others, as {@code file.list} reports it. Reports and receipts are left
 * out.
 */
public record VanLoad(
    long bytes, long limitBytes, List<Item> items, Optional<List<String>> companions) {
  /** The data of one transfer or source. */
  public record Item(String subject, String from, String to, long bytes, Optional<String> since) {}

  public static VanLoad of(Carriers.Load load, NodeClient client) {
    Map<List<Object>, List<Parcel>> shipments = new LinkedHashMap<>();
    load.parcels().stream()
        .filter(parcel -> !parcel.isStatus())
        .sorted(Comparator.comparingLong(Parcel::loadedMillis))
        .forEach(parcel ->
            shipments
                .computeIfAbsent(
                    List.of(parcel.origin(), parcel.destination(), parcel.shipment()),
                    key -> new ArrayList<>())
                .add(parcel));
    List<Item> items = new ArrayList<>();
    client.forEachSlice(
        List.copyOf(shipments.values()),
        (core, slice) -> slice.forEach(parcels -> items.add(item(parcels, core))));
    List<String> companions =
        client.query(core ->
            load.companions().stream().map(core::nameOf).sorted(NaturalOrder.NAMES).toList());
    return new VanLoad(
        items.stream().mapToLong(Item::bytes).sum(),
        load.limitBytes(),
        items,
        companions.isEmpty() ? Optional.empty() : Optional.of(companions));
  }

  private static Item item(List<Parcel> parcels, SwarmNode core) {
    Parcel first = parcels.getFirst();
    return new Item(
        TransferCargo.transferOf(first, core).map(Transfer::subject).orElse(first.name()),
        core.nameOf(first.origin()),
        core.nameOf(first.destination()),
        parcels.stream().mapToLong(Parcel::size).sum(),
        Documents.knownTime(first.loadedMillis()));
  }
}
