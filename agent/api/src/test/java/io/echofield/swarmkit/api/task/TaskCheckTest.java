package io.echofield.swarmkit.api.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.ActionProfiles;
import io.echofield.swarmkit.remedy.FromMembers;
import io.echofield.swarmkit.remedy.KnownActions;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RiskClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code task add} refuses a task only if no known node can run it. */
class TaskCheckTest {
  private static final ActionCatalog BUILT_IN = new ActionCatalog(ActionCatalog.builtIn("/tmp/x"));

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell cell = swarm.cell("lan");
  private final VirtualNode base = swarm.node("base", cell);
  private final VirtualNode van = swarm.node("van", cell);
  private final VirtualNode old = swarm.node("old", cell);
  private String remediation = "auto";

  /** A van with more actions than the others, and a node of an earlier version. */
  private void begin() {
    List<Action> actions = new ArrayList<>(BUILT_IN.actions());
    Parameter port = Parameter.optional("port", new Parameter.OneOf(List.of("a", "b")), "a");
    actions.add(Action.of("reset-modem", "command", RiskClass.R2, Map.of(), List.of(port)));
    van.profile = profile("north", new ActionCatalog(actions));
    base.profile = profile("south", BUILT_IN);
    swarm.startAll();
    swarm.run(60_000);
  }

  private Optional<NodeProfile> profile(String site, ActionCatalog catalog) {
    TreeMap<String, String> labels = new TreeMap<>(Map.of("site", site));
    List<NodeProfile.Action> told = ActionProfiles.toProfile(catalog, FromMembers.HARMLESS);
    return Optional.of(new NodeProfile(labels, remediation, "", told, false));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      value = {
        "reset-modm | - | - | van has no action \"reset-modm\" | did you mean \"reset-modem\"? All:"
            + " echofield task actions van",
        "frobnicate | - | - | van has no action \"frobnicate\" | on van, put a script at "
            + "/etc/echofield/actions.d/frobnicate (if not run as a service: actions.d in"
            + " its data folder; for all machines: echofield config share) and wait up to 30"
            + " s; if it is there, echofield status on van says what is wrong with it; all:"
            + " echofield task actions van",
        "reset-modem | prot | a | reset-modem has no parameter \"prot\" | did you mean \"port\"? "
            + "All: echofield task actions van",
        "reset-modem | port | c | port must be one of a, b, but this is \"c\" | "
            + "see echofield task actions van",
        "collect-diagnostics | x | 1 | collect-diagnostics takes no parameters | "
            + "omit --param x",
        "notify | - | - | notify needs the parameter text | "
            + "add --param text=..., text of up to 512 bytes",
        "clean-own-temp | older_than | 5m | older_than must be 1h to 366d, but this is \"5m\" | "
            + "see echofield task actions van",
      })
  void aTaskThatItsNodeCannotRunIsRefusedWithASuggestion(
      String action, String name, String value, String fault, String next) {
    begin();
    TaskCheck.Result found =
        check(base, action, name == null ? Map.of() : Map.of(name, value), van.author());
    assertThat(found).isEqualTo(TaskCheck.Result.invalid(named(fault, van), named(next, van)));
  }

  @Test
  void aTaskThatItsNodeCanRunIsAccepted() {
    begin();
    assertThat(check(base, "collect-diagnostics", Map.of(), van.author()))
        .isEqualTo(TaskCheck.Result.OK);
    assertThat(check(base, "reset-modem", Map.of("port", "b"), van.author()).isError()).isFalse();
    assertThat(check(base, "notify", Map.of("text", "x"), base.author()))
        .isEqualTo(TaskCheck.Result.OK);
    assertThat(check(base, "reset-modem", Map.of(), base.author()).error())
        .isEqualTo("base has no action \"reset-modem\"");
  }

  @Test
  void aRestartOfAServiceThatIsNotNamedPointsToConsent() {
    Parameter service = Parameter.required("service", new Parameter.OneOf(List.of("web")));
    Action restart = Action.of("restart", "restart", RiskClass.R2, Map.of(), List.of(service));
    Orders orders = new Orders(true, List.of(restart), new TreeMap<>());
    KnownActions known = new KnownActions(new ActionCatalog(List.of(), () -> orders), true);
    Spec spec = Spec.of(new TreeMap<>(Map.of("service", "db")));
    Command.AddTask task = new Command.AddTask(restart.name(), van.author(), spec, false);

    assertThat(OrderAdvice.forPeer(task, "van", known, false, List.of()))
        .contains(
            TaskCheck.Result.invalid(
                "van restarts only web",
                "for another one, on van, run sudo echofield config accept repairs=db"));
  }

  @ParameterizedTest
  @CsvSource({
    "debug-shell, it is a shell or login",
    "echofield.service, it belongs to EchoField",
    "multi-user.target, it is no service"
  })
  void nobodyIsAdvisedToAcceptADangerousUnit(String unit, String why) {
    Parameter service = Parameter.required("service", new Parameter.OneOf(List.of("web")));
    Action restart = Action.of("restart", "restart", RiskClass.R2, Map.of(), List.of(service));
    Orders orders = new Orders(true, List.of(restart), new TreeMap<>());
    KnownActions known = new KnownActions(new ActionCatalog(List.of(), () -> orders), true);
    Spec spec = Spec.of(new TreeMap<>(Map.of("service", unit)));
    Command.AddTask task = new Command.AddTask(restart.name(), van.author(), spec, false);

    assertThat(OrderAdvice.forPeer(task, "van", known, false, List.of()))
        .contains(
            TaskCheck.Result.invalid(
                "van does not restart " + unit + ": " + why, "specify an ordinary service"));
  }

  @Test
  void aTaskForAPausedNodeIsAddedWithANotice() {
    van.machine = () -> Findings.of(List.of(new Reading("pause", 0, HealthState.OK)));
    begin();
    assertThat(check(base, "collect-diagnostics", Map.of(), van.author()))
        .isEqualTo(
            TaskCheck.Result.notice(
                named("van is paused: the task waits until the pause ends", van)));
  }

  @Test
  void aTaskForANodeThatReportedNoActionsIsNotChecked() {
    begin();
    assertThat(check(base, "frobnicate", Map.of(), old.author()))
        .isEqualTo(
            TaskCheck.Result.notice(
                named("old", old) + " has not reported its actions, so this was not checked"));
    assertThat(check(base, "frobnicate", Map.of(), List.of())).isEqualTo(TaskCheck.Result.OK);
  }

  @Test
  void anAnyNodeTaskNeedsACapableNode() {
    old.profile = profile("east", BUILT_IN);
    begin();
    assertThat(check(base, "reset-modem", Map.of(), List.of()).isError()).isFalse();
    assertThat(check(base, "reset-modem", Map.of(), List.of("site=north")).isError()).isFalse();
    TaskCheck.Result south = check(base, "reset-modem", Map.of(), List.of("site=south"));
    assertThat(south.error())
        .isEqualTo("no known node with site=south has an action \"reset-modem\"");
  }

  @Test
  void aLabelThatNoNodeHasYetIsNotAnError() {
    old.profile = profile("east", BUILT_IN);
    begin();
    assertThat(check(base, "frobnicate", Map.of(), List.of("site=west")))
        .isEqualTo(
            TaskCheck.Result.notice(
                "no known node has site=west: the task waits for a matching node"));
    assertThat(check(base, "notify", Map.of("text", "x"), List.of("node=van-9")))
        .isEqualTo(
            TaskCheck.Result.notice("van-9 has not been reachable yet: the task waits for it"));
    assertThat(check(base, "notify", Map.of("text", "x"), List.of("node=" + named("van", van))))
        .isEqualTo(TaskCheck.Result.OK);
  }

  @Test
  void anOperatorOnlyActionIsRefusedToOtherMembers() {
    begin();
    TaskCheck.Result found = check(old, "reset-modem", Map.of(), van.author());
    assertThat(found.exit()).isEqualTo(Exit.DENIED);
    assertThat(found.error())
        .isEqualTo(named("van runs reset-modem for operators only, and this node is not one", van));
    assertThat(found.nextStep())
        .startsWith("ask an operator, such as ")
        .endsWith(", to add it; or add it anyway with --unchecked");
    assertThat(check(old, "notify", Map.of("text", "x"), van.author()))
        .isEqualTo(TaskCheck.Result.OK);
  }

  @Test
  void inAnOpenSwarmATaskForAnotherNodeIsRefused() {
    VirtualSwarm open = VirtualSwarm.open(1);
    VirtualCell air = open.cell("lan");
    VirtualNode one = open.node("one", air);
    VirtualNode two = open.node("two", air);
    two.profile = profile("north", BUILT_IN);
    open.startAll();
    open.run(60_000);
    String name = one.core().nameOf(two.author());
    TaskCheck.Result found = check(one, "notify", Map.of("text", "x"), two.author());
    assertThat(found)
        .isEqualTo(
            new TaskCheck.Result(
                Exit.DENIED,
                name + " will refuse it: in an open swarm each node runs only its own tasks",
                "close the swarm: echofield swarm create NAME;"
                    + " or add it anyway with --unchecked",
                ""));
    assertThat(check(one, "notify", Map.of("text", "x"), List.of("site=north")).error())
        .startsWith("it is for " + name + ", which will refuse it");
    assertThat(check(one, "notify", Map.of("text", "x"), List.of("site=south")).notice())
        .isEqualTo("no known node has site=south: the task waits for a matching node");
    assertThat(check(one, "notify", Map.of("text", "x"), List.of())).isEqualTo(TaskCheck.Result.OK);
  }

  @Test
  void anUnknownLabelGivesANoticeEvenIfANodeIsSilent() {
    begin();
    assertThat(check(base, "notify", Map.of("text", "x"), List.of("site=west")))
        .isEqualTo(
            TaskCheck.Result.notice(
                "no known node has site=west: the task waits for a matching node"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dry-run | van is in dry-run mode: orders run, but this only reports what it would do;"
            + " set remediation.mode: auto there",
        "approve | van runs changes only after approval: the task waits for echofield task approve",
        "off | remediation is off on van: the task waits until remediation.mode is set",
        "auto | ''",
      })
  void aTargetThatWouldNotActGivesANoticeImmediately(String mode, String notice) {
    remediation = mode;
    begin();
    assertThat(check(base, "clean-own-temp", Map.of(), van.author()))
        .isEqualTo(TaskCheck.Result.notice(named(notice, van)));
    boolean off = mode.equals("off");
    assertThat(check(base, "collect-diagnostics", Map.of(), van.author()).notice().isEmpty())
        .isEqualTo(!off);
  }

  @Test
  void whatAStationWouldRefuseIsRefusedBeforeTheJourney() {
    begin();
    van.cut(cell);
    swarm.run(1_000_000);
    assertThat(check(base, "frobnicate", Map.of(), van.author()).isError()).isFalse();

    base.command(new Command.ImportReport(van.core().asPeer()));
    swarm.run(120_000);

    TaskCheck.Result result = check(base, "frobnicate", Map.of(), van.author());
    assertThat(result.exit()).isEqualTo(Exit.DENIED);
    assertThat(result.error())
        .endsWith("has no action \"frobnicate\", as of its report from 2 min ago");
    assertThat(result.nextStep()).endsWith("or add it anyway with --unchecked");
    TaskCheck.Result invalid =
        check(base, "collect-diagnostics", Map.of("x--unchecked", "1"), van.author());
    assertThat(invalid.exit()).isEqualTo(Exit.USAGE);
    assertThat(invalid.nextStep()).endsWith("or add it anyway with --unchecked");
  }

  @Test
  void aTaskThatExpiresGetsAWarningIfADriveCameFromAStationWithoutAClock() {
    van.clock.skewMillis = -VirtualSwarm.WALL_START_MILLIS;
    begin();
    van.cut(cell);
    swarm.run(1_000_000);
    base.command(new Command.ImportReport(van.core().asPeer()));
    swarm.run(120_000);
    long inAYear = (base.wallMillis() - HybridTime.BASE_MILLIS) / 1_000 + 365 * 86_400;
    Spec expiring = new Spec(1, Spec.PRIORITY_DEFAULT, inAYear, 1, new TreeMap<>());

    assertThat(
            check(base, "collect-diagnostics", expiring, Optional.of(van.author()), List.of())
                .notice())
        .contains("is not set, as of its report from")
        .endsWith("give --expires never");
    assertThat(check(base, "collect-diagnostics", Map.of(), van.author()).notice()).isEmpty();
  }

  /** The roster of a virtual swarm has its own names. */
  private String named(String text, VirtualNode node) {
    String name = base.core().nameOf(node.author());
    return text.replaceAll("\\b" + node.id() + "\\b", name);
  }

  private static TaskCheck.Result check(
      VirtualNode by, String action, Map<String, String> parameters, Author target) {
    return check(by, action, parameters, Optional.of(target), List.of());
  }

  private static TaskCheck.Result check(
      VirtualNode by, String action, Map<String, String> parameters, List<String> labels) {
    return check(by, action, parameters, Optional.empty(), labels);
  }

  private static TaskCheck.Result check(
      VirtualNode by,
      String action,
      Map<String, String> parameters,
      Optional<Author> target,
      List<String> labels) {
    return check(by, action, Spec.of(new TreeMap<>(parameters)), target, labels);
  }

  private static TaskCheck.Result check(
      VirtualNode by, String action, Spec spec, Optional<Author> target, List<String> labels) {
    Command.AddTask task =
        new Command.AddTask(
            new ActionName(action),
            target,
            labels,
            Optional.empty(),
            spec,
            false,
            false,
            Optional.empty());
    return new TaskCheck(by.core(), new KnownActions(BUILT_IN, true), new AlertIndex()).check(task);
  }
}
