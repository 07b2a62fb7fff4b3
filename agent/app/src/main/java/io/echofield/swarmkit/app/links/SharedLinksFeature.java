package io.echofield.swarmkit.app.links;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.DataUseSource;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.node.PolledMember;
import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.api.record.MemberAnswer.State;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.api.record.StoredRecord;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.refusal.RefusalMapper;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.security.BrokerCertificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles {@code link.share} and {@code link.shared}, and applies the addresses that operators
 * share. Uses a thread only while shared addresses exist or entries arrive.
 */
public final class SharedLinksFeature implements Feature {
  private static final String CALL = "link.share";
  private static final long POLL_MILLIS = 2_000;

  /** Interval between checks of the links to removed members. */
  private static final long SUSPEND_CHECK_MILLIS = 10_000;

  /**
   * Maximum number of recent lists whose answers are read. An offline member has only answered
   * earlier lists.
   */
  private static final int ANSWERED_LISTS_MAX = 8;

  // Set at construction.
  private final Settings settings;
  private final NodeDriver driver;
  private final NodeClient client;
  private final Optional<SpareLinks> spareLinks;
  private final KnownAddresses knownAddresses;
  private final Worker timer = new Worker("shared-links", this::poll);

  // Confined to the timer's thread.
  private long arrivals = -1;
  private Optional<StoredRecord<SharedAddresses>> currentList = Optional.empty();
  private Optional<MemberAnswer> lastAnswer = Optional.empty();

  @GuardedBy("this")
  private List<String> ownPins = List.of();

  /**
   * Creates the feature.
   *
   * @param links empty if the node does not run, or its swarm is open
   */
  public SharedLinksFeature(
      Settings settings, NodeDriver driver, Optional<LinkModule> links, DataUseSource dataUse) {
    this.settings = settings;
    this.driver = driver;
    this.client = new NodeClient(driver);
    this.knownAddresses = new KnownAddresses(new NodeFolders(settings.dataDir()).keys());
    this.spareLinks =
        links.map(module -> new SpareLinks(settings, driver, module, dataUse, knownAddresses));
  }

  @Override
  public void start() {
    if (spareLinks.isPresent()) {
      driver.addHook(timer.onEntries(POLL_MILLIS, () -> true));
    }
  }

  /** Returns the addresses that are shared with a node. Must not be called on the driver thread. */
  public static List<String> urls(NodeDriver driver) {
    return urls(SharedAddresses.lists(new NodeClient(driver)).stream().findFirst());
  }

  private static List<String> urls(Optional<StoredRecord<SharedAddresses>> list) {
    return list.map(one -> one.value().urls()).orElse(List.of());
  }

  private Optional<StoredRecord<SharedAddresses>> readCurrentList() {
    return SharedAddresses.lists(client).stream().findFirst();
  }

  private void poll() throws AgentException {
    long now = client.query(node -> node.ledger().arrivals());
    if (now != arrivals) {
      applyLists(SharedAddresses.lists(client));
      arrivals = now;
    }
    boolean refuses = settings.remediation().sharing().keeps("links");
    boolean stopped = refuses || (currentList.isPresent() && urls(currentList).isEmpty());
    SpareLinks links = spareLinks.orElseThrow();
    List<String> listed = urls(currentList).stream().filter(url -> !pointsToSelf(url)).toList();
    knownAddresses.drop(url -> stopped || pointsToSelf(url));
    List<String> urls = stopped ? List.of() : links.choose(listed);
    knownAddresses.save();
    currentList.ifPresent(list -> answer(list, refuses, !listed.containsAll(urls)));
    links.updateLinks(
        urls, currentList.filter(list -> list.value().replace()).isPresent() ? listed : List.of());
    if (!settings.links().isEmpty() && links.suspendUnneeded(ownPins())) {
      timer.schedule(SUSPEND_CHECK_MILLIS);
    }
    if (!urls.isEmpty()) {
      timer.schedule(POLL_MILLIS);
    }
  }

  private void applyLists(List<StoredRecord<SharedAddresses>> lists) {
    Optional<StoredRecord<SharedAddresses>> newest = lists.stream().findFirst();
    int unread = Math.min(lists.size(), newest.equals(currentList) ? 1 : ANSWERED_LISTS_MAX);
    for (int index = unread - 1; index >= 0; index--) {
      TaskKey list = lists.get(index).key();
      client
          .query(node -> MemberAnswer.latestByMember(list, node))
          .forEach((member, answer) ->
              knownAddresses.recordPins(member, AddressAnswer.of(answer).pins()));
    }
    knownAddresses.applyLists(lists);
    currentList = newest;
    lastAnswer = Optional.empty();
  }

  private void answer(StoredRecord<SharedAddresses> list, boolean refuses, boolean keepsEarlier) {
    MemberAnswer answer =
        new MemberAnswer(
            refuses ? State.REFUSED : State.APPLIED,
            new AddressAnswer(ownPins(), keepsEarlier).detail());
    if (!lastAnswer.equals(Optional.of(answer))) {
      // If the answer cannot be written, the node still connects to the addresses.
      answer.publish(list.key(), client);
      lastAnswer = Optional.of(answer);
    }
  }

  private boolean pointsToSelf(String url) {
    return new StoredLink(url).pin().filter(ownPins()::contains).isPresent();
  }

  /** Returns the key pins of this node's broker and hub, starting with the node's own key. */
  private synchronized List<String> ownPins() {
    if (ownPins.isEmpty() && (serves("mqtts") || serves("https"))) {
      ownPins =
          RefusalMapper.runForCall(() ->
                  BrokerCertificate.loadOrCreate(new NodeFolders(settings.dataDir()).keys())
                      .allPins())
              .stream()
              .map(Bytes::base64Url)
              .toList();
    }
    return ownPins;
  }

  private boolean serves(String kind) {
    return kind.equals("https") ? settings.hub().tls() : settings.broker().tls().isPresent();
  }

  @Override
  public List<Call> calls() {
    CallSignature share = CallSignature.of(CALL, Argument.list("urls"), Argument.flag("replace"));
    return List.of(
        Call.of(
            share.mutating("set the addresses that members connect to while they are cut off"),
            given -> share(given.list("urls"), given.flag("replace"))),
        Call.of(CallSignature.of("link.shared"), given -> state(readCurrentList())));
  }

  private Map<String, Object> share(List<String> input, boolean replace) {
    if (!client.query(node -> !node.roster().isOpen() && node.ledger().isOperator(node.self()))) {
      throw new CallRefusal(
          Exit.DENIED,
          "only an operator of a closed swarm can share addresses",
          "list the operators: echofield swarm members");
    } else if (input.size() > SharedAddresses.URLS_MAX) {
      throw new CallRefusal(
          Exit.USAGE, "at most " + SharedAddresses.URLS_MAX + " addresses can be shared", "");
    }
    List<String> urls = input.stream().map(this::withPin).distinct().toList();
    Optional<StoredRecord<SharedAddresses>> present = readCurrentList();
    SharedAddresses wanted = new SharedAddresses(urls, replace);
    if (!present
        .map(now -> now.value().equals(wanted))
        .orElse(urls.isEmpty() && knownAddresses.keptUrls().isEmpty())) {
      client.write(wanted.share(present));
    }
    Optional<StoredRecord<SharedAddresses>> now = readCurrentList();
    MemberAnswer.await(() -> spareLinks.isPresent() && awaitsAnswer(now));
    return state(now)
        .with("dropped", urls(present).stream().filter(url -> !urls.contains(url)).toList());
  }

  /**
   * Adds the base's pin to an address that has none, and validates the result. Users normally enter
   * only the address.
   */
  private String withPin(String input) {
    StoredLink bare = new StoredLink(input);
    Optional<String> own =
        serves(bare.scheme()) ? ownPins().stream().findFirst() : Optional.empty();
    List<LinkSetting> links =
        settings.links().stream()
            .filter(one -> one.address().startsWith(bare.scheme() + ":"))
            .toList();
    StoredLink link =
        client
            .query(node -> BaseKey.find(node, own, links, knownAddresses))
            .map(bare::withKey)
            .orElse(bare);
    if (!SharedAddresses.isLegal(link.text())) {
      // The error does not quote the address, because it may contain a password.
      throw new CallRefusal(
          Exit.USAGE,
          "a shared address must be mqtts://HOST[:PORT] or https://HOST:PORT, with no user"
              + " and no option but ?pin=KEY",
          "to get the KEY, run on the machine at that address: echofield broker certificate"
              + " -o json");
    }
    return link.text();
  }

  private boolean awaitsAnswer(Optional<StoredRecord<SharedAddresses>> given) {
    return client.query(node ->
        members(node, given, State.WAITING).stream()
            .anyMatch(one -> Contact.viewIfReachable(node, one).isPresent()));
  }

  /**
   * Returns the other members whose answer has the given state. A missing answer counts as waiting.
   */
  private static List<Author> members(
      SwarmNode node, Optional<StoredRecord<SharedAddresses>> given, State answer) {
    Map<Author, MemberAnswer> answers =
        given.map(one -> MemberAnswer.latestByMember(one.key(), node)).orElse(Map.of());
    if (given.isEmpty()) {
      return List.of();
    }
    return node.roster().members().stream()
        .map(Member::author)
        .filter(member -> !member.equals(node.self()))
        .filter(member ->
            answer == (answers.containsKey(member) ? answers.get(member).state() : State.WAITING))
        .toList();
  }

  private static List<Author> membersKeepingOldAddresses(
      SwarmNode node, Optional<StoredRecord<SharedAddresses>> given) {
    Map<Author, MemberAnswer> answers =
        given.map(one -> MemberAnswer.latestByMember(one.key(), node)).orElse(Map.of());
    return members(node, given, State.APPLIED).stream()
        .filter(member -> AddressAnswer.of(answers.get(member)).keepsEarlier())
        .toList();
  }

  private Row state(Optional<StoredRecord<SharedAddresses>> given) {
    return client.query(node ->
        Documents.of(CALL)
            .with("urls", urls(given))
            .with(
                "of_removed",
                urls(given).stream()
                    .filter(url ->
                        knownAddresses.removedOwner(new StoredLink(url), node.roster()).isPresent())
                    .toList())
            .with("keeping_earlier", rows(node, membersKeepingOldAddresses(node, given)))
            .with("replace", given.filter(one -> one.value().replace()).isPresent())
            .with("applied", rows(node, members(node, given, State.APPLIED)))
            .with("refused", rows(node, members(node, given, State.REFUSED)))
            .with("waiting_for", rows(node, members(node, given, State.WAITING))));
  }

  @Override
  public List<RecordType<?>> records() {
    return List.of(SharedAddresses.TYPE);
  }

  @Override
  public void stop() {
    timer.close();
  }

  private static List<Row> rows(SwarmNode node, List<Author> members) {
    return PolledMember.of(node, members).stream().map(JsonRecords::write).toList();
  }
}
