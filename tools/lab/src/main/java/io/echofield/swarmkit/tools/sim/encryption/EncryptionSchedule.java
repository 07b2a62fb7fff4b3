package io.echofield.swarmkit.tools.sim.encryption;

import io.echofield.swarmkit.api.record.MemberPoll;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.RosterChange;
import io.echofield.swarmkit.app.membership.keys.RosterComposer;
import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.app.membership.keys.SwarmKeys;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.feature.encryption.EncryptionPoll;
import io.echofield.swarmkit.lab.swarm.LinkQuality;
import io.echofield.swarmkit.lab.swarm.NodePartsBuilder;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.tools.sim.ScenarioCampaign;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Simulates a closed swarm on two brokers whose operator wants encryption while some members are
 * slow to answer its poll. Machines crash, lose links, are restored from backups, cloned and
 * removed, and the key changes. Checks that encryption begins only when all members have answered,
 * that ledgers are equal in the end, and what {@link Eavesdropper} checks.
 */
public final class EncryptionSchedule implements Tamper, SwarmWatcher {
  private static final int STEPS = 40;
  private static final int STEP_MILLIS_MAX = 6_000;

  /** Timeout for the final convergence; covers the longest backoff between two roster requests. */
  private static final long SETTLE_MILLIS = 30 * 60_000;

  private final long seed;
  private final SplittableRandom random;
  private final VirtualSwarm swarm;
  private final ClosedSwarm initialSwarm;
  private final Eavesdropper eavesdropper;
  private final Set<String> violations = new LinkedHashSet<>();
  private final Map<VirtualNode, KeyedNode> keyedByNode = new TreeMap<>();
  private final Map<VirtualNode, ClosedSwarm> keysBefore = new HashMap<>();
  private final Map<VirtualNode, Backup> backups = new HashMap<>();
  private final List<KeyedNode> members = new ArrayList<>();
  private final KeyedNode base;

  /** A copy of a whole data folder. */
  private record Backup(List<List<Write>> store, boolean keyFileEncrypts) {}

  private EncryptionSchedule(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.swarm = new VirtualSwarm(VirtualSettings.withRealKeys(seed));
    this.eavesdropper = new Eavesdropper(swarm, violations::add);
    byte[] key = new byte[SwarmCredentials.KEY_BYTES];
    random.nextBytes(key);
    this.initialSwarm =
        ClosedSwarm.of(
            "swarm",
            swarm.parts().id(),
            Bytes.copyOf(key),
            swarm.parts().authority().publicKey(),
            "sim",
            SwarmKeys.FIRST_VERSION);
    VirtualCell west = swarm.cell("west");
    VirtualCell east = swarm.cell("east");
    east.quality = random.nextBoolean() ? LinkQuality.GOOD : LinkQuality.BAD;
    this.base = register(swarm.node(west));
    members.add(register(swarm.node(west, east)));
    for (int left = random.nextInt(2, 5); left > 0; left--) {
      members.add(register(swarm.node(random.nextBoolean() ? west : east)));
    }
    members.forEach(member -> member.withholdsAnswer = random.nextInt(3) == 0);
    swarm.tamper(this);
    swarm.watch(this);
  }

  /** Runs one seed. The result counts the distinct encrypted frames as actions. */
  public static ScenarioCampaign.Result run(long seed) {
    return new EncryptionSchedule(seed).run();
  }

  private ScenarioCampaign.Result run() {
    swarm.startAll();
    for (int step = 0; step < STEPS; step++) {
      swarm.run(random.nextInt(4) == 0 ? 0 : random.nextInt(STEP_MILLIS_MAX));
      tryToEncrypt();
      injectRandomEvent(members.get(random.nextInt(members.size())));
      addTask(random.nextInt(3) == 0 ? base : members.get(random.nextInt(members.size())));
    }
    settle();
    return new ScenarioCampaign.Result(
        seed, keyedByNode.size(), eavesdropper.encryptedFrames(), List.copyOf(violations));
  }

  private KeyedNode register(VirtualNode node) {
    return keyedByNode.computeIfAbsent(
        node, given -> new KeyedNode(given, initialSwarm.credentials(), keyedByNode::get));
  }

  private void addTask(KeyedNode creator) {
    if (creator.node.isRunning()) {
      String action = creator.keys().get().encrypted() ? Eavesdropper.SECRET_ACTION : "noop";
      var _ = creator.node.add(members.get(random.nextInt(members.size())).node, action);
    }
  }

  private void injectRandomEvent(KeyedNode member) {
    VirtualNode node = member.node;
    VirtualCell cell = node.cells().get(random.nextInt(node.cells().size()));
    if (!node.isRunning()) {
      node.start();
    } else if (node.isCut(cell)) {
      node.heal(cell);
    } else if (member.withholdsAnswer && random.nextBoolean()) {
      restartAndAnswer(member);
    } else {
      switch (random.nextInt(12)) {
        case 0, 1 -> node.crash();
        case 2, 3 -> node.cut(cell);
        case 4 -> node.restart();
        case 5 -> changeRoster(RosterChange.rotate());
        case 6 -> remove(member);
        case 7, 8 -> backUpOrRestore(member);
        case 9 -> startDuplicate(member);
        case 10 -> backUpOrRestore(base);
        default -> cell.clearRetained();
      }
    }
  }

  private void restartAndAnswer(KeyedNode member) {
    member.node.leave();
    member.withholdsAnswer = false;
    member.node.start();
  }

  private void backUpOrRestore(KeyedNode member) {
    Backup backup = backups.remove(member.node);
    if (backup == null) {
      backups.put(member.node, new Backup(member.node.backup(), member.keyFileEncrypts));
    } else {
      member.node.crash();
      member.node.restore(backup.store());
      member.keyFileEncrypts = backup.keyFileEncrypts();
      member.node.start();
    }
  }

  /** Starts a second machine from a copy of the SD card; both run until the end. */
  private void startDuplicate(KeyedNode member) {
    if (!member.withholdsAnswer && keyedByNode.size() < members.size() + 3) {
      member.node.crash();
      KeyedNode clone = register(swarm.copyOf(member.node, swarm.cell(random.nextInt(2))));
      clone.keyFileEncrypts = member.keyFileEncrypts;
      member.node.start();
      clone.node.start();
      addTask(clone);
    }
  }

  /**
   * Removes a member, whose machine keeps running. The gateway is never removed, because nothing
   * else connects the brokers.
   */
  private void remove(KeyedNode member) {
    Author author = member.node.author();
    if (members.size() > 2 && member.node.cells().size() == 1 && isMember(member)) {
      changeRoster(
          RosterChange.remove(
              List.of(
                  new Body.RosterItem.Revoke(author, base.node.core().ledger().headsOf(author)))));
    }
  }

  private boolean isMember(KeyedNode one) {
    return base.node.core().roster().member(one.node.author()).isPresent();
  }

  /** Advances the encryption poll, as the members' agents and {@code swarm encrypt} would. */
  private void tryToEncrypt() {
    keyedByNode.values().stream()
        .filter(one -> one.node.isRunning() && !one.keys().get().encrypted())
        .forEach(KeyedNode::answerPoll);
    if (base.node.core().roster().encrypts()) {
      return;
    }
    MemberPoll poll = base.poll();
    if (!poll.isAsked()) {
      base.node.command(EncryptionPoll.question());
    } else if (poll.membersWithoutAnswer().isEmpty()) {
      members.stream()
          .filter(one -> one.withholdsAnswer && isMember(one))
          .forEach(one -> violations.add("encryption began without an answer of " + one.node));
      changeRoster(RosterChange.encryption());
    }
  }

  private void changeRoster(RosterChange change) {
    SwarmNode core = base.node.core();
    RosterComposer composer =
        new RosterComposer(
            initialSwarm.credentials().swarmId(),
            KeyedNode.signer("authority"),
            swarm.parts().codec(),
            random);
    try {
      base.node.importEntries(
          composer.compose(
              composer.readBase(core.roster(), core.ledger(), base.keys()),
              change,
              HybridTime.ofWall(base.node.wallMillis())));
    } catch (KeyException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Ends all failures, and lets every member write once more. */
  private void settle() {
    swarm.cells().forEach(cell -> cell.quality = LinkQuality.GOOD);
    keyedByNode.values().stream()
        .filter(one -> !one.equals(base) && !members.contains(one))
        .forEach(clone -> clone.node.crash());
    for (KeyedNode member : members) {
      member.node.cells().forEach(member.node::heal);
      member.node.crash();
      member.withholdsAnswer = false;
      member.node.start();
    }
    long end = swarm.nowMillis() + SETTLE_MILLIS;
    for (int round = 0; round < 2; round++) {
      do {
        members.stream().filter(one -> one.node.isRunning()).forEach(this::stopIfRemoved);
        tryToEncrypt();
        swarm.run(STEP_MILLIS_MAX);
      } while (!isSettled() && swarm.nowMillis() < end);
      if (!isSettled()) {
        violations.add(
            base.node.core().roster().encrypts() ? "ledgers differ" : "encryption never began");
      }
      members.forEach(this::addTask);
    }
  }

  private void stopIfRemoved(KeyedNode member) {
    if (!isMember(member)) {
      member.node.crash();
    }
  }

  private boolean isSettled() {
    return base.node.core().roster().encrypts() && swarm.converged();
  }

  @Override
  public NodeParts parts(VirtualNode node, NodeParts parts) {
    return new NodePartsBuilder(parts).frameCodec(keyedByNode.get(node).startSession()).build();
  }

  @Override
  public Event event(VirtualNode node, Event event) {
    SwarmKeys keys = keyedByNode.get(node).keys();
    keys.initialise(node.core().roster());
    ClosedSwarm known = keysBefore.get(node);
    if (known == null
        || known.encrypted() != keys.get().encrypted()
        || !known.credentials().accountKey().equals(keys.currentSwarmKey())) {
      keysBefore.put(node, initialSwarm.withKey(keys));
      eavesdropper.learnKey(keysBefore.get(node));
    }
    return event;
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    keyedByNode.get(node).afterCommit();
  }

  @Override
  public void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
    eavesdropper.check(node, keysBefore.get(node), frame);
  }

  @Override
  public void onCoreFailure(VirtualNode node, Event event, RuntimeException why) {
    violations.add(node + " failed: " + why);
  }
}
