package io.echofield.swarmkit.feature.transfer.answers;

import io.echofield.swarmkit.api.task.TransferProgress.Journey;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.cargo.CarrierRow;
import io.echofield.swarmkit.data.cargo.Carriers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains how a van or USB drive can serve a transfer that no link serves. Has no side effects.
 *
 * @param machine the other end of the transfer
 * @param via the van that the task names; usually empty
 * @param vans the other members that accept {@code carry}
 * @param lacking those that do not, although they meet neighbours or the task names them
 */
record CarryAdvice(String machine, String via, List<String> vans, List<String> lacking) {
  private static final int NAMES_MAX = 3;

  /** Collects what the members have last reported. Call on the driver thread. */
  static CarryAdvice of(Author machine, String via, SwarmNode core) {
    List<String> vans = new ArrayList<>();
    List<String> lacking = new ArrayList<>();
    for (Member member : core.roster().members()) {
      String name = member.name().text();
      Optional<List<String>> words = acceptedWords(member.author(), core);
      if (words.isEmpty()
          || member.author().equals(machine)
          || member.author().equals(core.self())) {
        continue;
      }
      if (words.get().stream().anyMatch(Carriers::isConsent)) {
        vans.add(name);
      } else if (words.get().contains("nearby") || name.equals(via)) {
        lacking.add(name);
      }
    }
    lacking.sort(NaturalOrder.NAMES);
    return new CarryAdvice(core.nameOf(machine), via, vans, lacking);
  }

  /** Returns a member's consent; empty if it is unknown. */
  static Optional<List<String>> acceptedWords(Author member, SwarmNode core) {
    return core.profile(member).flatMap(NodeProfile::consent).map(NodeProfile.Consent::accepts);
  }

  /** Describes data that carriers have. */
  Journey loaded(List<CarrierRow> carriers) {
    List<String> places =
        carriers.stream()
            .map(one -> one.place() + one.since().map(" since "::concat).orElse(""))
            .toList();
    return new Journey(
        Optional.of(CarrierRow.places(carriers)),
        "Its data has been " + Texts.joinWithAnd(places) + ".",
        List.of());
  }

  /** Describes data of this node that no carrier has. Only a put can name a van. */
  Journey notLoaded(boolean isPut) {
    return new Journey(Optional.empty(), "No van or USB drive has its data yet.", steps(isPut));
  }

  /** Warns before a transfer is added. Only a put can name a van. */
  String noCarrier(boolean isPut) {
    return "No van or USB drive is known to take data to "
        + machine
        + ". Next: "
        + String.join("; or ", steps(isPut));
  }

  /** Describes data that the other machine sends. */
  Journey awaited() {
    return new Journey(
        Optional.empty(),
        "A van or USB drive that visits " + machine + " can bring its data.",
        steps(false));
  }

  private List<String> steps(boolean isPut) {
    List<String> steps = new ArrayList<>();
    if (!via.isEmpty()) {
      steps.add(
          lacking.contains(via)
              ? acceptOn(via)
              : "connect "
                  + via
                  + " by a link that is neither metered nor slow, and check its room there with: echofield file list");
    } else if (!lacking.isEmpty()) {
      steps.add(acceptOn(lacking.size() > NAMES_MAX ? "a van" : String.join(" or ", lacking)));
    } else if (vans.isEmpty()) {
      steps.add("type on a van: sudo echofield config accept carry nearby, to let it carry files");
    }
    if (isPut && via.isEmpty()) {
      steps.add(
          "repeat the command with --via "
              + (vans.size() == 1 ? vans.getFirst() : "VAN")
              + ", if that van has never met "
              + machine);
    }
    steps.add("echofield sync inbox DIR, to use a USB drive");
    return steps;
  }

  private static String acceptOn(String van) {
    return "type on " + van + ": sudo echofield config accept carry, to let it carry files";
  }
}
