package io.echofield.swarmkit.feature.upgrade;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.api.record.StoredRecord;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.PeerAbilities;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.data.cargo.Sealing;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.wire.records.Installation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Writes and reads the record in which each member names its packages, its latest trial (G-7) and
 * the sealed parcels that it opens (Y-33). Thread-safe, but must not be called on the driver
 * thread.
 */
public final class Installations implements Sealing.Declared {
  static final RecordType<Installation> TYPE =
      RecordType.of(
          "installation",
          Installation.parser(),
          RecordType.Writers.MEMBERS,
          Installation::getVersion);

  /** Number of recent records that are searched for trials. */
  private static final int RECENT_MAX = 256;

  private final FeatureContext node;
  private volatile Declarations declarations = new Declarations(-1, Map.of());

  /** What the members had declared when the ledger had so many arrivals. */
  private record Declarations(long arrivals, Map<Author, Sealing> byMember) {}

  public Installations(FeatureContext node) {
    this.node = node;
  }

  /**
   * Records this machine's installation, unless nothing has changed.
   *
   * @param packages the installed packages; empty if the machine accepts no upgrades
   * @param trial the attempt in which this version is on trial
   */
  public void publish(List<String> packages, Optional<Installation.Trial> trial, Sealing sealing) {
    Author self = node.signer().author();
    if (!node.client().query(core -> core.ledger().mayWrite(self))) {
      return;
    }
    Installation.Builder next =
        current().stream()
            .filter(one -> one.author().equals(self))
            .map(one -> one.value().toBuilder())
            .findFirst()
            .orElseGet(Installation::newBuilder);
    next.setVersion(node.client().query(SwarmNode::version))
        .setOpensSealed(sealing != Sealing.NONE)
        .setHasAuthorityKey(sealing == Sealing.OWN_AND_AUTHORITY_KEY)
        .clearPackages()
        .addAllPackages(packages);
    trial.ifPresent(next::setTrial);
    node.records().write(TYPE, "", next.build());
  }

  /** Ignores the version in a member's beacons, because a van could relay a false one. */
  @Override
  public Sealing by(Author member) {
    long arrivals = node.client().query(core -> core.ledger().arrivals());
    Declarations known = declarations;
    if (known.arrivals() != arrivals) {
      Map<Author, Sealing> byMember = new HashMap<>();
      node.records().current(TYPE).forEach(one -> byMember.put(one.author(), sealing(one.value())));
      known = new Declarations(arrivals, byMember);
      declarations = known;
    }
    return known.byMember().getOrDefault(member, Sealing.NONE);
  }

  private static Sealing sealing(Installation record) {
    if (!record.getOpensSealed()) {
      return Sealing.NONE;
    }
    return record.getHasAuthorityKey() ? Sealing.OWN_AND_AUTHORITY_KEY : Sealing.OWN_KEY;
  }

  /** Returns the trial identifier for a task attempt. */
  public static Installation.Trial trial(TaskKey task, int gen, int term) {
    return Installation.Trial.newBuilder()
        .setTask(ByteString.copyFrom(task.bytes().toArray()))
        .setGen(gen)
        .setTerm(term)
        .build();
  }

  InstallationList list() {
    return new InstallationList(
        current().stream()
            .filter(one -> one.value().getPackagesCount() > 0)
            .map(one ->
                new InstallationList.Installed(
                    one.authorName(), List.copyOf(one.value().getPackagesList())))
            .toList(),
        OldMembers.find(node));
  }

  /** Returns the records whose authors still run the version that wrote them. */
  private List<StoredRecord<Installation>> current() {
    List<StoredRecord<Installation>> all = node.records().current(TYPE);
    return node.client()
        .query(core ->
            all.stream()
                .filter(one ->
                    new PeerAbilities(core, one.author())
                        .version()
                        .equals(one.value().getVersion()))
                .toList());
  }

  /** Returns a test of whether a running upgrade has begun its trial. */
  public Predicate<TaskView> onTrial() {
    // Read only recent records. A full read would delay a roll leader that has just restarted after
    // its own upgrade.
    node.client().repeatUntilDone(core -> core.ledger().index().advanceRecent());
    List<StoredRecord<Installation>> recent =
        node.client().query(core -> TYPE.recent(core, RECENT_MAX));
    return task -> {
      Installation.Trial attempt = trial(task.id().key(), task.gen(), task.term());
      return recent.stream()
          .filter(one -> task.target().equals(Optional.of(one.author())))
          .map(one -> one.value().getTrial())
          .filter(trial -> trial.getTask().equals(attempt.getTask()))
          .findFirst()
          .map(attempt::equals)
          .orElse(false);
    };
  }
}
