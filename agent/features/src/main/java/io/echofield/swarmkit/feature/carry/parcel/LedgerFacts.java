package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.wire.carry.ParcelLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Answers questions about parcels from a running node's ledger. */
public final class LedgerFacts implements SwarmFacts {
  private final FeatureContext node;

  public LedgerFacts(FeatureContext node) {
    this.node = node;
  }

  @Override
  public Map<Author, Member> members() {
    return node.client().query(core -> core.roster().members()).stream()
        .collect(Collectors.toMap(Member::author, member -> member));
  }

  @Override
  public Optional<Member> formerMember(Author author) {
    return node.client().query(core -> core.roster().formerMember(author));
  }

  @Override
  public List<SignedParcel> ended(List<SignedParcel> parcels) {
    List<SignedParcel> ended = new ArrayList<>();
    node.client()
        .forEachSlice(
            parcels,
            (core, slice) ->
                slice.stream().filter(parcel -> hasEnded(parcel, core)).forEach(ended::add));
    return ended;
  }

  @Override
  public boolean isNewestBase(Author member) {
    return node.client()
        .query(core -> core.roster().base().map(Member::author).equals(Optional.of(member)));
  }

  /** Expiry is left to the origin, because a carrier's clock may be wrong. */
  private static boolean hasEnded(SignedParcel parcel, SwarmNode core) {
    if (isRemoved(parcel.origin(), core) || isRemoved(parcel.destination(), core)) {
      return true;
    }
    ParcelLabel label = parcel.label();
    return !label.getTask().isEmpty()
        && core.ledger()
            .task(new TaskId(ProtoBytes.bytes(label.getTask())).key())
            .filter(task ->
                task.gen() > label.getGeneration()
                    || (task.gen() == label.getGeneration() && task.isSettled()))
            .isPresent();
  }

  private static boolean isRemoved(Author author, SwarmNode core) {
    return core.roster().member(author).isEmpty() && core.roster().revoked().containsKey(author);
  }
}
