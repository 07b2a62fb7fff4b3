package io.echofield.swarmkit.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.Roster;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.ExecutionGate.Refuse;
import io.echofield.swarmkit.core.node.context.ExecutionGate.Run;
import io.echofield.swarmkit.core.node.context.ExecutionGate.Verdict;
import io.echofield.swarmkit.core.node.context.ExecutionGate.Wait;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.fixtures.TestGates;
import io.echofield.swarmkit.remedy.SafetyGate.Situation;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.EntryWire;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SafetyGateTest {
  private static final String FOR_OPERATORS =
      "other is not an operator, and only operators may ask for disruptive actions";

  private static final long NOW = 1_800_000_000_000L;
  private static final long NOW_SECONDS = (NOW - HybridTime.BASE_MILLIS) / 1_000;
  private static final Ed25519Signer SELF = Ed25519Signer.generate(new Random(1));
  private static final Ed25519Signer OTHER = Ed25519Signer.generate(new Random(2));
  private static final Situation AUTO =
      TestGates.situation(RemedyMode.AUTO, FromMembers.REPAIRS, false);

  private final SafetyGate gate = TestGates.gate(catalog(), TestGates.NO_DRY_RUNS, () -> AUTO);
  private final People closed = new People(false);

  @ParameterizedTest(name = "own {0} in mode {1} -> {2}")
  @CsvSource({
    "notify, OFF, wait-mode-off",
    "notify, DRY_RUN, run",
    "notify, APPROVE, run",
    "notify, AUTO, run",
    "clean-own-temp, OFF, wait-mode-off",
    "clean-own-temp, DRY_RUN, dry run",
    "clean-own-temp, APPROVE, wait-approval",
    "clean-own-temp, AUTO, run"
  })
  @Shows("K-3")
  void theModeDecidesHowFarAnActionGoes(String action, RemedyMode mode, String expected) {
    Situation situation = TestGates.situation(mode, FromMembers.NONE, false);
    assertThat(judge(task(action, SELF), situation)).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0} of a {1} with accept.from_members {2} in mode {3} -> {4}")
  @CsvSource({
    "notify, member, NONE, AUTO, refused until harmless",
    "notify, member, HARMLESS, DRY_RUN, run",
    "notify, member, REPAIRS, DRY_RUN, run",
    "notify, member, REPAIRS, OFF, wait-mode-off",
    "clean-own-temp, member, NONE, AUTO, refused until repairs",
    "clean-own-temp, member, HARMLESS, AUTO, refused until repairs",
    "clean-own-temp, member, REPAIRS, DRY_RUN, dry run",
    "clean-own-temp, member, REPAIRS, APPROVE, wait-approval",
    "clean-own-temp, member, REPAIRS, AUTO, run",
    "restart, member, REPAIRS, AUTO, refused until operator",
    "notify, operator, NONE, DRY_RUN, run",
    "clean-own-temp, operator, NONE, OFF, wait-mode-off",
    "clean-own-temp, operator, NONE, DRY_RUN, dry run",
    "clean-own-temp, operator, NONE, AUTO, run",
    "restart, operator, NONE, DRY_RUN, dry run",
    "restart, operator, NONE, AUTO, run"
  })
  @Shows("K-3")
  void aSettingLimitsActionsOfMembersAndTheRosterThoseOfOperators(
      String action, String role, FromMembers setting, RemedyMode mode, String expected) {
    List<Capability> capabilities =
        new ArrayList<>(List.of(Capability.R0, Capability.R1, Capability.R2));
    if (role.equals("operator")) {
      capabilities.add(Capability.OPERATOR);
    }
    closed.add("other", OTHER, capabilities.toArray(Capability[]::new));
    String verdict =
        judge(task(action, OTHER), TestGates.situation(mode, setting, false))
            .replaceFirst(
                "refuse: the setting accept.from_members is "
                    + setting.word()
                    + ", which refuses (?:harmless actions|repairs) of plain members like other; (\\w+) allows them",
                "refused until $1")
            .replace("refuse: " + FOR_OPERATORS, "refused until operator");
    assertThat(verdict).isEqualTo(expected);
  }

  @Test
  @Shows("K-3")
  void approvalLetsATaskRun() {
    Situation approve = TestGates.situation(RemedyMode.APPROVE, FromMembers.NONE, false);
    TaskView task = task("clean-own-temp", SELF);
    assertThat(judge(view(task, task.specEntry(), task.spec(), true), approve)).isEqualTo("run");
  }

  @Test
  void aMemberNeedsTheCapabilityOfTheClass() {
    String key = OTHER.author().brief();
    assertThat(judge(task("notify", OTHER), AUTO))
        .isEqualTo("refuse: key " + key + ".. is not a member");
    closed.add("other", OTHER, Capability.R1);
    assertThat(judge(task("notify", OTHER), AUTO))
        .isEqualTo("refuse: other may not ask for harmless actions");
    assertThat(judge(task("clean-own-temp", OTHER), AUTO)).isEqualTo("run");
    assertThat(judge(task("restart", OTHER), AUTO)).isEqualTo("refuse: " + FOR_OPERATORS);
  }

  @ParameterizedTest
  @EnumSource(TransferKind.class)
  void aRefusedTransferNamesTheCause(TransferKind kind) {
    TaskView task = task(kind.action().text(), OTHER, Spec.of(Map.of("path", "/srv/a")));
    assertThat(judge(task, AUTO)).endsWith(".. is not a member");
    closed.add("base", OTHER, Capability.R2);
    assertThat(judge(task, AUTO)).startsWith("refuse: only operators");
    closed.add("base", OTHER, Capability.R2, Capability.OPERATOR);
    assertThat(judge(task, AUTO)).isEqualTo("run");

    closed.lose(OTHER.author());
    assertThat(judge(task, AUTO))
        .startsWith("refuse: it was added by base, which has been removed");
    assertThat(FailureText.read(judge(task, AUTO)).kind()).isEqualTo(FailureText.Kind.NO_MEMBER);
  }

  @Test
  void disruptiveActionsNeedAnOperatorOrTheNodeItself() {
    closed.add("other", OTHER, Capability.R2);
    assertThat(judge(task("restart", OTHER), AUTO)).isEqualTo("refuse: " + FOR_OPERATORS);
    closed.add("other", OTHER, Capability.R2, Capability.OPERATOR);
    assertThat(judge(task("restart", OTHER), AUTO)).isEqualTo("run");
    assertThat(judge(task("restart", SELF), AUTO)).isEqualTo("run");
  }

  @Test
  void theAuthorOfTheParametersNeedsTheRightToo() {
    TaskView own = task("clean-own-temp", SELF);
    Entry edit = edit(own);
    assertThat(judge(view(own, edit, own.spec(), false), AUTO)).endsWith(".. is not a member");
    closed.add("other", OTHER, Capability.R1);
    assertThat(judge(view(own, edit, own.spec(), false), AUTO)).isEqualTo("run");
    Situation localOnly = TestGates.situation(RemedyMode.AUTO, FromMembers.HARMLESS, false);
    assertThat(judge(view(own, edit, own.spec(), false), localOnly))
        .startsWith("refuse: the setting accept.from_members is harmless");
  }

  @Test
  @Shows("K-1")
  void inAnOpenSwarmNoTaskOfAnotherNodeRuns() {
    People open = new People(true);
    open.add("other", OTHER, Capability.values());
    String refusal = "refuse: open swarm: nothing that others wrote is carried out";
    assertThat(judge(task("notify", OTHER), AUTO, open, NOW)).isEqualTo(refusal);
    TaskView own = task("notify", SELF);
    assertThat(judge(own, AUTO, open, NOW)).isEqualTo("run");
    Entry edit = edit(own);
    assertThat(judge(view(own, edit, own.spec(), false), AUTO, open, NOW)).isEqualTo(refusal);
    assertThat(judge(task("restart", SELF), AUTO, open, NOW)).isEqualTo("run");
  }

  @Test
  void unknownActionsAndWrongParametersAreRefusedForEver() {
    assertThat(judge(task("levitate", SELF), AUTO)).isEqualTo("refuse: unsupported");
    assertThat(judge(task("levitate", OTHER), AUTO)).isEqualTo("refuse: unsupported");
    TaskView task = task("notify", SELF, Spec.of(Map.of("text", "a", "shell", "rm")));
    assertThat(judge(task, AUTO)).isEqualTo("refuse: parameter shell is not declared here");
  }

  @Test
  void theHandlerGetsTheMergedParameters() {
    Verdict verdict =
        gate.judge(
            ExecutionGate.Request.of(task("clean-own-temp", SELF)), SELF.author(), closed, NOW);
    assertThat(((Run) verdict).parameters().toString())
        .isEqualTo("{older_than=7d, path=/data/tmp, recursive=true}");
  }

  @Test
  void anExpiredTaskIsRefusedOnceTheClockIsReliable() {
    Spec until = new Spec(1, 4, NOW_SECONDS, 1, new TreeMap<>(Map.of("text", "a")));
    TaskView task = task("notify", SELF, until);
    assertThat(judge(task, AUTO, closed, NOW)).isEqualTo("run");
    assertThat(judge(task, AUTO, closed, NOW + 1_000)).isEqualTo("refuse: expired");

    assertThat(judge(task, AUTO, closed, 0)).isEqualTo("wait-clock");
    assertThat(judge(task("notify", SELF), AUTO, closed, 0)).isEqualTo("run");
    assertThat(judge(task("restart", SELF), AUTO, closed, 0)).isEqualTo("run");
    closed.add("other", OTHER, Capability.R2, Capability.OPERATOR);
    assertThat(judge(task("restart", OTHER), AUTO, closed, 0)).isEqualTo("wait-clock");
  }

  @Test
  void aPauseStopsAllAndOneActionRunsAtATime() {
    Situation stopped =
        new Situation(
            RemedyMode.AUTO,
            FromMembers.REPAIRS,
            Optional.of("paused for a new pump"),
            false,
            restarts -> Optional.empty());
    assertThat(judge(task("notify", SELF), stopped)).isEqualTo("wait-node-paused");
    Situation busy = TestGates.situation(RemedyMode.AUTO, FromMembers.REPAIRS, true);
    assertThat(judge(task("clean-own-temp", SELF), busy)).isEqualTo("wait-other-action");
  }

  @Test
  void aTaskDoesNotWaitForTheMachineOnlyToBeRefused() {
    SafetyGate.Machine atItsLimit =
        new SafetyGate.Machine() {
          @Override
          public Optional<String> holdReason(boolean restarts) {
            return Optional.of("just started");
          }

          @Override
          public Optional<String> refusal(Action action, Precautions precautions) {
            return Optional.of("too often");
          }
        };
    Situation now =
        new Situation(RemedyMode.AUTO, FromMembers.REPAIRS, Optional.empty(), false, atItsLimit);
    assertThat(judge(task("restart", SELF), now)).isEqualTo("refuse: too often");
    assertThat(gate.judge(step("web", new ActionName("restart")), SELF.author(), closed, now, NOW))
        .isInstanceOf(Wait.class);
  }

  @Test
  void aRuleMayHaveAModeOfItsOwnButNotOnANodeThatIsOff() {
    DryRuns ofNewRule =
        new DryRuns() {
          @Override
          public Optional<RemedyMode> mode(String rule) {
            return Optional.of(RemedyMode.DRY_RUN).filter(mode -> rule.equals("new"));
          }

          @Override
          public Optional<String> pendingConfirmation(
              Action action, SortedMap<String, String> given) {
            return Optional.of("not sure").filter(why -> action.name().text().equals("restart"));
          }
        };
    AtomicReference<Situation> now = new AtomicReference<>(AUTO);
    SafetyGate strict = TestGates.gate(catalog(), ofNewRule, now::get);
    ActionName clean = new ActionName("clean-own-temp");
    assertThat(strict.judge(step("new", clean), SELF.author(), closed, NOW))
        .isEqualTo(new Run(parameters(clean), true));
    assertThat(strict.judge(step("old", clean), SELF.author(), closed, NOW))
        .isEqualTo(new Run(parameters(clean), false));
    assertThat(strict.whyPassive("new", clean)).isPresent();
    assertThat(strict.whyPassive("old", clean)).isEmpty();
    assertThat(strict.whyPassive("old", new ActionName("restart")))
        .contains(WaitCode.DRY_RUN_UNCONFIRMED.reason().with("text", "not sure"));
    assertThat(strict.judge(step("old", new ActionName("restart")), SELF.author(), closed, NOW))
        .isEqualTo(new Run(new TreeMap<>(), true));
    now.set(TestGates.situation(RemedyMode.OFF, FromMembers.NONE, false));
    assertThat(strict.judge(step("new", clean), SELF.author(), closed, NOW))
        .isInstanceOf(Wait.class);
  }

  private static ExecutionGate.Request step(String rule, ActionName action) {
    return ExecutionGate.Request.step(task(action.text(), SELF), rule, action);
  }

  private static SortedMap<String, String> parameters(ActionName action) {
    return catalog().check(action, Map.of()).fold(good -> good, reason -> new TreeMap<>());
  }

  private String judge(TaskView task, Situation situation) {
    return judge(task, situation, closed, NOW);
  }

  private String judge(TaskView task, Situation situation, Roster roster, long wallMillis) {
    Verdict verdict =
        gate.judge(ExecutionGate.Request.of(task), SELF.author(), roster, situation, wallMillis);
    if (verdict instanceof Run run) {
      return run.dryRun() ? "dry run" : "run";
    }
    return verdict instanceof Refuse refuse
        ? "refuse: " + refuse.reason()
        : ((Wait) verdict).reason().code().word();
  }

  private static ActionCatalog catalog() {
    List<Action> actions = new ArrayList<>(ActionCatalog.builtIn("/data/tmp"));
    actions.add(Action.of("restart", "restart-service", RiskClass.R2, Map.of(), List.of()));
    return new ActionCatalog(actions);
  }

  private static TaskView task(String action, Ed25519Signer creator) {
    return task(
        action, creator, Spec.of(action.equals("notify") ? Map.of("text", "hello") : Map.of()));
  }

  private static TaskView task(String action, Ed25519Signer creator, Spec spec) {
    Body.Create body =
        new Body.Create(
            Bytes.copyOf(new byte[Body.Create.SALT_BYTES]),
            new ActionName(action),
            Optional.of(SELF.author()),
            0,
            spec,
            false,
            List.of(),
            Bytes.EMPTY);
    Entry create = compose(creator, body, Bytes.EMPTY);
    return view(create, create, spec, false);
  }

  /** The same parameters, written again by the other node. */
  private static Entry edit(TaskView task) {
    Spec spec = new Spec(2, 4, 0, 1, task.spec().parameters());
    return compose(OTHER, new Body.Edit(spec), task.id().bytes());
  }

  private static Entry compose(Ed25519Signer author, Body body, Bytes task) {
    SwarmHash hash = new SwarmHash(SwarmCredentials.open("swarm").swarmId());
    LogId log = new LogId(author.author(), 7);
    Draft draft = new Draft(log, 1, 0, task, HybridTime.ofWall(NOW), body);
    return new EntryWire(hash).compose(draft, author);
  }

  private static TaskView view(TaskView task, Entry specEntry, Spec spec, boolean approved) {
    return view(task.create(), specEntry, spec, approved);
  }

  private static TaskView view(Entry create, Entry specEntry, Spec spec, boolean approved) {
    return new TaskView(
        create,
        true,
        false,
        spec,
        specEntry,
        0,
        0,
        TaskStatus.OPEN,
        Optional.empty(),
        0,
        List.of(),
        false,
        approved,
        "",
        List.of(),
        HybridTime.ofWall(NOW),
        Phase.OPEN);
  }

  /** A roster that is what the test says. */
  private static final class People implements Roster {
    private final boolean open;
    private final TreeMap<Author, Member> members = new TreeMap<>();
    private final TreeMap<Author, Member> lost = new TreeMap<>();

    People(boolean open) {
      this.open = open;
    }

    void add(String name, Ed25519Signer key, Capability... capabilities) {
      Member member =
          new Member(new NodeId(name), key.author(), key.publicKey(), List.of(capabilities));
      members.put(key.author(), member);
    }

    void lose(Author author) {
      lost.put(author, members.remove(author));
    }

    @Override
    public Optional<Member> lostMember(Author author) {
      return Optional.ofNullable(lost.get(author));
    }

    @Override
    public long version() {
      return 1;
    }

    @Override
    public boolean isOpen() {
      return open;
    }

    @Override
    public List<Member> members() {
      return new ArrayList<>(members.values());
    }

    @Override
    public Optional<Member> member(Author author) {
      return Optional.ofNullable(members.get(author));
    }

    @Override
    public Optional<Bytes> publicKey(Author author) {
      return member(author).map(Member::publicKey);
    }
  }
}
