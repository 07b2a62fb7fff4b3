package io.echofield.swarmkit.feature.carry.van;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.wire.carry.VanState;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a van remembers of its journeys, and the routes that follow from it. Not thread-safe. */
final class VanMemory {
  /**
   * Most that one step of the wall clock adds to the age of parcels, so that a corrected clock
   * deletes none.
   */
  private static final long STEP_MILLIS_MAX = 86_400_000;

  /** A member that has been near for this long stands at the same site. */
  private static final long SAME_SITE_MILLIS = 3_600_000;

  private final StateFile<VanState> file;
  private final String ownName;
  private final Set<ByteString> met = new LinkedHashSet<>();
  private final Set<ByteString> declined = new LinkedHashSet<>();
  private final Map<Author, Long> nearSinceByMember = new HashMap<>();
  private VanState saved;
  private VanPlace place = VanPlace.NOWHERE;

  VanMemory(FileTrees disk, Path path, String ownName) {
    this.file = new StateFile<>(disk, path, VanState.parser());
    this.ownName = ownName;
    this.saved = file.read().orElse(VanState.getDefaultInstance());
    met.addAll(saved.getMetList());
    declined.addAll(saved.getDeclinedList());
  }

  VanPlace place() {
    return place;
  }

  void moveTo(VanPlace next, long nowMillis) {
    place = next;
    nearSinceByMember.keySet().retainAll(next.near().members());
    next.near().members().forEach(member -> nearSinceByMember.putIfAbsent(member, nowMillis));
    next.residents().forEach(member -> met.remove(key(member)));

    if (next.near().atHome()) {
      declined.clear();
    } else {
      // Companions count too: the van may have brought a new station to its site.
      next.near().members().forEach(member -> met.add(key(member)));
    }
    save(saved.toBuilder());
  }

  /**
   * Records that a carrier has brought this machine a parcel, which suggests that it is a station.
   * It then takes nothing home for that carrier, or for the machines that stand beside it.
   */
  void onSupplied(Optional<Author> van, long nowMillis) {
    if (!place.near().atHome()) {
      van.ifPresent(member -> declined.add(key(member)));
      nearSinceByMember.keySet().stream()
          .filter(member -> nowMillis - nearSinceByMember.get(member) >= SAME_SITE_MILLIS)
          .forEach(member -> declined.add(key(member)));
      save(saved.toBuilder());
    }
  }

  boolean hasMet(Author member) {
    return met.contains(key(member));
  }

  void onDelivery() {
    if (!hasDelivered()) {
      save(saved.toBuilder().setHasDelivered(true));
    }
  }

  boolean hasDelivered() {
    return saved.getHasDelivered();
  }

  boolean hasMetAny() {
    return !met.isEmpty();
  }

  /** Whether this van takes parcels from a member that is near. */
  boolean carries(Author origin, Member destination, String via) {
    boolean homewards =
        destination.hasCapability(Capability.OPERATOR)
            && place.strangers().contains(origin)
            && !declined.contains(key(origin));
    return homewards
        || via.equals(ownName)
        || (hasMet(destination.author()) && !destination.hasAuthority());
  }

  /** Returns the clock by which parcels age. */
  long clockMillis() {
    return saved.getClock();
  }

  void countTime(long wallMillis) {
    long step = Math.clamp(wallMillis - saved.getCounted(), 0, STEP_MILLIS_MAX);
    save(saved.toBuilder().setClock(saved.getClock() + step).setCounted(wallMillis));
  }

  private void save(VanState.Builder state) {
    saved = state.clearMet().addAllMet(met).clearDeclined().addAllDeclined(declined).build();
    file.save(saved);
  }

  private static ByteString key(Author member) {
    return ProtoBytes.proto(member.bytes());
  }
}
