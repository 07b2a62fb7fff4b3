package io.echofield.swarmkit.feature.transfer.answers;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.task.AbsentStation;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.PeerAbilities;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.transport.Hops;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.storage.Spool;
import io.echofield.swarmkit.feature.transfer.tasks.TransferRunner;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Handles {@code file.check}, which reports possible obstacles before a user adds a transfer. */
public final class TransferCheck {
  private final FeatureContext node;
  private final AcceptedFolders folders;
  private final Spool spool;
  private final TransferRunner runner;
  private final TransferRouter router;

  public TransferCheck(
      FeatureContext node,
      AcceptedFolders folders,
      Spool spool,
      TransferRunner runner,
      TransferRouter router) {
    this.node = node;
    this.folders = folders;
    this.spool = spool;
    this.runner = runner;
    this.router = router;
  }

  public FileCheck answer(Arguments arguments) {
    if (node.swarmTitle().isEmpty()) {
      throw new CallRefusal(
          Exit.DENIED,
          "this swarm is open, so anyone could read your logs and change your files",
          "close it first: echofield swarm create TITLE");
    }
    return node.client().query(core -> answer(arguments, core));
  }

  private FileCheck answer(Arguments arguments, SwarmNode core) {
    MachineChoice choice = MachineChoice.of(arguments);
    MachineChoice.Matched matched = choice.resolve(core);
    SortedMap<String, String> parameters = arguments.stringMap("params");
    String path = parameters.getOrDefault(Transfer.PATH, "");
    List<Author> machines = new ArrayList<>(matched.machines());
    if (choice.isSeveral()
        && machines.size() > 1
        && !choice.names().contains(node.name().text())
        && folders.acceptedFolderOf(path).isEmpty()) {
      machines.remove(core.self());
    }
    boolean operator =
        core.roster()
            .member(core.self())
            .filter(self -> self.hasCapability(Capability.OPERATOR))
            .isPresent();
    if (!operator && !machines.equals(List.of(core.self()))) {
      throw new CallRefusal(
          Exit.DENIED,
          "only operators may ask other machines for logs and files",
          "run it on an operator's machine; echofield swarm members lists them");
    }
    List<FileCheck.Machine> rows =
        machines.stream().map(machine -> machineRow(machine, path, core)).toList();
    Optional<String> same =
        runner.openTransfers().stream()
            .filter(one -> one.task().creator().equals(core.self()))
            .filter(one -> machines.equals(List.of(one.target())))
            .filter(one -> one.kind().action().text().equals(arguments.text("action")))
            .filter(one -> one.task().spec().parameters().equals(parameters))
            .filter(one -> !one.isExpired(System.currentTimeMillis()))
            .max(Comparator.comparingLong(one -> spool.arrivalMillis(one).orElse(0L)))
            .map(one -> one.task().id().toString());
    boolean leavesOutSelf = machines.size() < matched.machines().size();
    return new FileCheck(
        rows,
        leavesOutSelf ? Optional.of(node.name().text()) : Optional.empty(),
        same,
        matched.notice().flatMap(Documents::unlessEmpty),
        Optional.ofNullable(parameters.get(Transfer.VIA)).map(name -> via(name, machines, core)));
  }

  private static FileCheck.Via via(String name, List<Author> machines, SwarmNode core) {
    Member van =
        core.roster().members().stream()
            .filter(member -> member.name().text().equalsIgnoreCase(name))
            .findFirst()
            .orElseThrow(() ->
                new CallRefusal(
                    Exit.USAGE,
                    "--via: " + Wording.quote(name) + " is not a member",
                    "echofield swarm members lists them"));
    if (van.author().equals(core.self()) || machines.equals(List.of(van.author()))) {
      throw new CallRefusal(
          Exit.USAGE,
          "--via names the sender or the receiver",
          "name the machine that travels between them");
    }
    return new FileCheck.Via(
        van.name().text(),
        CarryAdvice.acceptedWords(van.author(), core)
            .map(words -> words.stream().anyMatch(Carriers::isConsent)));
  }

  /** Returns a machine's accepted folders if it is certain that none of them contains the path. */
  private static Optional<List<String>> otherFolders(Author machine, String path, SwarmNode core) {
    return core.profile(machine)
        .flatMap(NodeProfile::consent)
        .map(consent -> consent.accepts().stream().filter(word -> word.startsWith("files=")))
        .map(words -> words.flatMap(word -> Stream.of(word.split("[=,]")).skip(1)).toList())
        .filter(all ->
            all.stream().noneMatch(one -> path.startsWith(one + "/") || one.endsWith("...")));
  }

  private FileCheck.Machine machineRow(Author machine, String path, SwarmNode core) {
    TransferRoute route = route(machine, core, router);
    boolean hasLine = route == TransferRoute.FREE || route == TransferRoute.METERED;
    Optional<AbsentStation> station = AbsentStation.of(machine, core, node.api().alertIndex());
    return new FileCheck.Machine(
        core.nameOf(machine),
        Documents.unlessEmpty(new PeerAbilities(core, machine).version()),
        otherFolders(machine, path, core),
        route,
        Documents.unlessFalse(hasLine && core.isSlowToReach(machine)),
        station,
        station.isPresent() && !hasCarrier(machine, core)
            ? Optional.of(CarryAdvice.of(machine, "", core).noCarrier(!path.isEmpty()))
            : Optional.empty());
  }

  /** Whether this node fills drives, or the van that last reported the machine carries files. */
  private boolean hasCarrier(Author machine, SwarmNode core) {
    return node.driver().links().stream().anyMatch(link -> link.status().isDrive())
        || (acceptsDrives(core.self(), core) && via(machine, core).isEmpty())
        || via(machine, core)
            .flatMap(van -> CarryAdvice.acceptedWords(van, core))
            .filter(words -> words.stream().anyMatch(Carriers::isConsent))
            .isPresent();
  }

  /**
   * Returns the member that last reported a machine; empty if a drive or the machine itself did.
   */
  private static Optional<Author> via(Author machine, SwarmNode core) {
    return core.board().view(machine, core.now().wallMillis()).flatMap(PeerView::via);
  }

  private static boolean acceptsDrives(Author member, SwarmNode core) {
    return CarryAdvice.acceptedWords(member, core).orElse(List.of()).contains("drives");
  }

  static TransferRoute route(Author machine, SwarmNode core, TransferRouter router) {
    if (machine.equals(core.self())) {
      return TransferRoute.FREE;
    }
    Optional<PeerView> view = core.board().view(machine, core.now().wallMillis());
    boolean reachable =
        view.filter(core::needsNoReport).isPresent()
            || Hops.firstHop(machine, core, member -> core.hopTo(member, any -> true)).isPresent();
    return router
        .hop(machine, core)
        .map(hop -> hop.cost() == Hop.Cost.MONEY ? TransferRoute.METERED : TransferRoute.FREE)
        .orElse(reachable ? TransferRoute.NARROW : TransferRoute.AWAY);
  }
}
