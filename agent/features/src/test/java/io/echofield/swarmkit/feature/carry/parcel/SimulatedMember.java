package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Sealing;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.security.Ed25519Signer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** A member with a real key, at which simulated carriers stop. Its name decides its key. */
public final class SimulatedMember implements Sealing.Keys {
  private static final Ed25519Signer AUTHORITY = Ed25519Signer.generate(new SplittableRandom(0));

  public final SimulatedRoster roster = new SimulatedRoster();
  public final Member member;
  public final List<Cargo> cargoes = new ArrayList<>();

  /** The members that it reaches without a carrier. */
  public final Set<Author> near = new HashSet<>();

  /** The disk onto which it unloads. */
  public final SimulatedTree staging = new SimulatedTree(new SplittableRandom(0));

  public final Path folder;
  public final ParcelSigner signer;

  /** Whether it is of this release. Otherwise it neither seals nor sees sealed parcels. */
  boolean seals = true;

  boolean hasLostAuthorityKey;

  private final Ed25519Signer key;

  /** Creates a member, which is a base if its name begins with that word. */
  public SimulatedMember(Path parent, String name) {
    key = Ed25519Signer.generate(new SplittableRandom(name.hashCode()));
    this.member =
        new Member(
            new NodeId(name),
            key.author(),
            key.publicKey(),
            name.startsWith("base") ? List.of(Capability.OPERATOR) : List.of());
    this.folder = parent.resolve(name);
    this.signer = new ParcelSigner(SimulatedRoster.SWARM, key);
    roster.add(member);
    declare();
  }

  /** Upgrades the member, or lets it go back to release 0.3.0. Others learn that by its roster. */
  public void setSeals(boolean isOfThisRelease) {
    seals = isOfThisRelease;
    declare();
  }

  private void declare() {
    Sealing keys = authority().isPresent() ? Sealing.OWN_AND_AUTHORITY_KEY : Sealing.OWN_KEY;
    roster.declare(author(), seals ? keys : Sealing.NONE);
  }

  @Override
  public Ed25519Signer own() {
    return key;
  }

  @Override
  public Bytes authorityPublicKey() {
    return AUTHORITY.publicKey();
  }

  @Override
  public Optional<Ed25519Signer> authority() {
    return Optional.of(AUTHORITY).filter(any -> member.hasAuthority() && !hasLostAuthorityKey);
  }

  /** Lets members know each other. */
  public static void introduce(List<SimulatedMember> all) {
    all.forEach(one -> all.forEach(other -> one.roster.learnOf(other.member, other.roster)));
  }

  public Author author() {
    return member.author();
  }

  public String name() {
    return member.name().text();
  }

  public Depot depot() {
    return new Depot(
        signer,
        new ParcelSealer(SimulatedRoster.SWARM, this, to -> seals ? roster.by(to) : Sealing.NONE),
        roster,
        cargoes,
        members -> near,
        new LoadRecords(folder.resolve("loaded"), () -> 0),
        van -> {});
  }
}
