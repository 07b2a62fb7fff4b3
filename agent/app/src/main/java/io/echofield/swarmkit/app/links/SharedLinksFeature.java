package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.DataUseSource;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.api.record.MemberAnswer.State;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.api.record.StoredRecord;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.refusal.RefusalMapper;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.MemberRows;
import io.echofield.swarmkit.feature.OnDemandTimer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Answers {@code link.share} and {@code link.shared}, and follows what operators have shared. It
 * has a thread only while there are such addresses, or entries arrive.
 */
public final class SharedLinksFeature implements Feature {
  private static final String CALL = "link.share";
  private static final long LOOK_MILLIS = 2_000;

  // fixed
  private final Settings settings;
  private final NodeDriver driver;
  private final NodeClient client;
  private final Optional<SpareLinks> spares;
  private final Supplier<List<String>> ownLinks;
  private final OnDemandTimer timer = new OnDemandTimer("shared-links", this::look);

  // the timer's thread
  private long arrivals = -1;
  private Optional<StoredRecord<SharedAddresses>> shared = Optional.empty();

  /**
   * Creates the feature.
   *
   * @param links empty if the node does not run, or its swarm is open
   * @param ownLinks those by which others reach this node's broker and hub
   */
  public SharedLinksFeature(
      Settings settings,
      NodeDriver driver,
      Optional<LinkModule> links,
      DataUseSource dataUse,
      Supplier<List<String>> ownLinks) {
    this.settings = settings;
    this.driver = driver;
    this.client = new NodeClient(driver);
    this.spares = links.map(made -> new SpareLinks(settings, driver, made, dataUse));
    this.ownLinks = ownLinks;
  }

  @Override
  public void start() {
    if (spares.isPresent()) {
      driver.addHook(timer.onEntries(LOOK_MILLIS, () -> true));
    }
  }

  private Optional<StoredRecord<SharedAddresses>> read() {
    client.untilTrue(node -> node.ledger().index().recentNext());
    return client.ask(SharedAddresses::of);
  }

  private void look() throws AgentException {
    boolean refuses = settings.remediation().sharing().keeps("links");
    boolean had = shared.isPresent();
    long now = client.ask(node -> node.ledger().arrivals());
    if (now != arrivals) {
      shared = read();
      arrivals = now;
      // A node that cannot write still dials.
      MemberAnswer answer = new MemberAnswer(refuses ? State.REFUSED : State.APPLIED, "");
      shared.ifPresent(given -> answer.give(given.key(), client));
    }
    if (!refuses && (had || shared.isPresent())) {
      List<String> urls = shared.map(given -> given.value().urls()).orElse(List.of());
      spares
          .orElseThrow()
          .look(
              urls.stream().filter(url -> !leadsHere(url)).toList(),
              shared.filter(given -> given.value().replace()).isPresent());
      if (!urls.isEmpty()) {
        timer.plan(LOOK_MILLIS);
      }
    }
  }

  private boolean leadsHere(String url) {
    return ownLinks.get().stream()
        .anyMatch(own -> new StoredLink(url).hasKeyOf(new StoredLink(own)));
  }

  @Override
  public List<Call> calls() {
    CallSignature share = CallSignature.of(CALL, Argument.list("urls"), Argument.flag("replace"));
    return List.of(
        Call.of(
            share.changing("set the addresses that members dial while they are cut off"),
            given -> share(given.list("urls"), given.flag("replace"))),
        Call.of(CallSignature.of("link.shared"), given -> state(read())));
  }

  private Map<String, Object> share(List<String> typed, boolean replace) {
    if (!client.ask(node -> !node.roster().open() && node.ledger().operator(node.self()))) {
      throw new CallRefusal(
          Exit.DENIED,
          "only an operator of a closed swarm can share addresses",
          "see who is one: echofield swarm members");
    } else if (typed.size() > SharedAddresses.URLS_MAX) {
      throw new CallRefusal(
          Exit.USAGE, "at most " + SharedAddresses.URLS_MAX + " addresses can be shared", "");
    }
    List<String> urls = typed.stream().map(this::pinned).distinct().toList();
    Optional<StoredRecord<SharedAddresses>> present = read();
    SharedAddresses wanted = new SharedAddresses(urls, replace);
    if (!present.map(now -> now.value().equals(wanted)).orElse(urls.isEmpty())) {
      client.write(wanted.share(present));
    }
    Optional<StoredRecord<SharedAddresses>> now = read();
    MemberAnswer.await(() -> spares.isPresent() && awaitsAnswer(now));
    return state(now);
  }

  /** People type only the address: the key is that of this node's own broker, or of its base. */
  private String pinned(String typed) {
    StoredLink link = new StoredLink(typed);
    List<String> known = new ArrayList<>(ownLinks.get());
    known.addAll(
        RefusalMapper.inCall(() -> StoredSettings.read(new NodeFolders(settings.dataDir())))
            .links());
    for (String other : known) {
      link =
          link.kind().equals(new StoredLink(other).kind())
              ? link.withKeyOf(new StoredLink(other))
              : link;
    }
    if (!SharedAddresses.isLegal(link.text())) {
      // The text is not repeated, because it may hold a password.
      throw new CallRefusal(
          Exit.USAGE,
          "a shared address is mqtts://HOST[:PORT] or https://HOST:PORT, with no user and no option but ?pin=KEY",
          "for the KEY, type on the machine at that address: echofield broker certificate -o json");
    }
    return link.text();
  }

  private boolean awaitsAnswer(Optional<StoredRecord<SharedAddresses>> given) {
    return client.ask(
        node ->
            members(node, given, State.WAITING).stream()
                .anyMatch(one -> Contact.present(node, one).isPresent()));
  }

  /** Returns the other members with this answer; those without any are waiting. */
  private static List<Author> members(
      SwarmNode node, Optional<StoredRecord<SharedAddresses>> given, State answer) {
    Map<Author, MemberAnswer> answers =
        given.map(one -> MemberAnswer.to(one.key(), node)).orElse(Map.of());
    return node.roster().members().stream()
        .map(Member::author)
        .filter(member -> given.isPresent() && !member.equals(node.self()))
        .filter(
            member ->
                answer
                    == (answers.containsKey(member) ? answers.get(member).state() : State.WAITING))
        .toList();
  }

  private Row state(Optional<StoredRecord<SharedAddresses>> given) {
    return client.ask(
        node ->
            Documents.of(CALL)
                .with("urls", given.map(one -> one.value().urls()).orElse(List.of()))
                .with("replace", given.filter(one -> one.value().replace()).isPresent())
                .with("applied", MemberRows.of(node, members(node, given, State.APPLIED)))
                .with("refused", MemberRows.of(node, members(node, given, State.REFUSED)))
                .with("waiting_for", MemberRows.of(node, members(node, given, State.WAITING))));
  }

  @Override
  public List<RecordType<?>> records() {
    return List.of(SharedAddresses.TYPE);
  }

  @Override
  public void stop() {
    timer.close();
  }
}
