package io.echofield.swarmkit.data.delivery.carried;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.base.SinkExchange;
import io.echofield.swarmkit.data.delivery.station.RunningSource;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The node as a {@link SourceCargo} sees it. Thread-safe. */
public interface DeliveryHost {

  Optional<Member> member(Author author);

  /** Whether a member has the authority key. After a takeover, two may have it. */
  default boolean isBase(Author author) {
    return member(author).filter(Member::hasAuthority).isPresent();
  }

  /** Returns the base to which this node sends its data; empty while the node is starting. */
  Optional<Author> currentBase();

  /** Whether this node has joined a swarm, but lost its link before it learned who the base is. */
  default boolean lacksBase() {
    return false;
  }

  /** Returns a member that was removed. */
  default Optional<Member> formerMember(Author author) {
    return Optional.empty();
  }

  /**
   * Returns the owner's decision about a removed station's data; {@code LATER} until there is one.
   */
  default Cargo.Need needFromRemoved(String station) {
    return Cargo.Need.LATER;
  }

  /** Takes the sources of removed stations off {@link #receivedSources}. */
  default void forgetRemovedStations() {}

  /** Returns the source that has sent a parcel. */
  default SourceKey keyOf(Parcel parcel) throws IOException {
    Member station =
        member(parcel.origin())
            .or(() -> formerMember(parcel.origin()))
            .orElseThrow(() -> new IOException("a station is unknown"));
    return new SourceKey(station.name().text(), parcel.name());
  }

  /** Whether {@link #sources} is complete. */
  boolean isReady();

  /** Whether the settings have this source, which may not be running yet. */
  boolean hasSource(SourceKind kind, String name);

  /** Returns this node's own sources. Never blocks. */
  List<RunningSource> sources();

  /** Returns the last reports of the sources that were removed from the settings. Never blocks. */
  List<Shipment> retirements(Author base);

  /** Returns the sources that report to this node. Never blocks. */
  List<KnownSource> receivedSources();

  /** Returns a sink, and starts it if necessary; empty unless this node runs as a base. */
  Optional<Confined<SinkExchange>> sink(SourceKind kind);
}
