package io.echofield.swarmkit.feature.carry.parcel;

import com.google.common.collect.Iterables;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.cargo.Sealing;
import io.echofield.swarmkit.feature.carry.drive.DriveKeys;
import io.echofield.swarmkit.wire.KeyPurpose;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What one machine or drive knows of the swarm's members and frame keys. */
public final class SimulatedRoster implements SwarmFacts, DriveKeys, Sealing.Declared {
  public static final SwarmId SWARM = new SwarmId(Bytes.copyOf(new byte[SwarmId.BYTES]));

  private final Map<Author, Member> members = new HashMap<>();
  private final Set<Author> removed = new HashSet<>();
  private final Map<Author, Member> everKnown = new HashMap<>();
  private final Map<Author, List<Sealing>> declarations = new HashMap<>();
  private int newestKey;

  /** How many parcels were compared with the ledger. */
  public long comparedParcels;

  public void add(Member member) {
    members.put(member.author(), member);
    everKnown.put(member.author(), member);
  }

  void declare(Author member, Sealing sealing) {
    declarations.merge(
        member,
        List.of(sealing),
        (earlier, last) -> Stream.concat(earlier.stream(), last.stream()).toList());
  }

  void learnOf(Member member, SimulatedRoster own) {
    add(member);
    learnDeclarations(own);
  }

  private void learnDeclarations(SimulatedRoster other) {
    Map.copyOf(other.declarations)
        .forEach((member, all) ->
            declarations.merge(member, all, (a, b) -> a.size() > b.size() ? a : b));
  }

  @Override
  public Sealing by(Author member) {
    return Iterables.getLast(declarations.getOrDefault(member, List.of()), Sealing.NONE);
  }

  public void remove(Author member) {
    members.remove(member);
    removed.add(member);
  }

  public void changeKey() {
    newestKey++;
  }

  /** Lets both sides learn what the other knows. */
  public void syncWith(SimulatedRoster other) {
    learn(other);
    other.learn(this);
  }

  private void learn(SimulatedRoster other) {
    members.putAll(other.members);
    learnDeclarations(other);
    everKnown.putAll(other.everKnown);
    other.removed.forEach(this::remove);
    members.keySet().removeAll(removed);
    newestKey = Math.max(newestKey, other.newestKey);
  }

  @Override
  public boolean isNewestBase(Author member) {
    return members.values().stream()
        .filter(Member::hasAuthority)
        .max(Comparator.comparing(base -> base.name().text()))
        .map(Member::author)
        .equals(Optional.of(member));
  }

  public Author base() {
    return members.values().stream().filter(Member::hasAuthority).findAny().orElseThrow().author();
  }

  @Override
  public Map<Author, Member> members() {
    return Collections.unmodifiableMap(members);
  }

  @Override
  public Optional<Member> formerMember(Author author) {
    return Optional.of(author).filter(removed::contains).map(everKnown::get);
  }

  @Override
  public List<SignedParcel> ended(List<SignedParcel> parcels) {
    comparedParcels += parcels.size();
    return parcels.stream().filter(parcel -> removed.stream().anyMatch(parcel::concerns)).toList();
  }

  @Override
  public Bytes newest() {
    return key(newestKey);
  }

  @Override
  public Optional<Bytes> find(Bytes keyId) {
    return IntStream.rangeClosed(0, newestKey)
        .mapToObj(SimulatedRoster::key)
        .filter(key -> KeyPurpose.idOf(key).equals(keyId))
        .findAny();
  }

  private static Bytes key(int number) {
    return Bytes.copyOf(SwarmHash.sha256().digest(SwarmHash.encodeInt(number).toArray()));
  }
}
