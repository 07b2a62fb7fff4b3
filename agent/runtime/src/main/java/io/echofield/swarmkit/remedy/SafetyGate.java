package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.Roster;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.core.time.WallTime;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Decides whether this node may run a task now.
 *
 * <p>The node asks only about tasks that are targeted at it, verified and still open. A task that
 * can never become legal is refused permanently: an unknown action, a wrong parameter, an author
 * without the right, or an expired time. Any other task waits, and the node asks again.
 *
 * <p>Actions of class R0 change nothing, so a dry run of them would be useless: they run in every
 * mode but {@link RemedyMode#OFF}. {@link Orders} treat {@link RemedyMode#DRY_RUN} as {@link
 * RemedyMode#AUTO}. A setting of this node ({@link FromMembers}) decides what plain members may
 * request, and the roster what operators may. Tasks that this node wrote itself need neither a
 * right nor a correct clock, because its owner's configuration or command created them. In an open
 * swarm no other tasks run. Thread-safe, and deterministic for a given situation.
 */
public final class SafetyGate implements ExecutionGate {

  private static final Verdict WAIT_FOR_RELOAD =
      new Wait(WaitCode.WAIT_MACHINE.reason().with("text", "it reloads its settings"));

  private final ActionCatalog catalog;
  private final Supplier<Orders> orders;
  private final PrecautionPolicy policy;
  private final DryRuns dryRuns;
  private final Supplier<Situation> situation;
  private final ScriptSource scripts;
  private final InputSource inputs;

  /**
   * @param policy decides which precautions apply to an action
   * @param situation called once for each decision, on the driver thread; must not block
   * @param scripts reports scripts that may still be in transit when their orders arrive
   */
  public SafetyGate(
      ActionCatalog catalog,
      PrecautionPolicy policy,
      DryRuns dryRuns,
      Supplier<Situation> situation,
      ScriptSource scripts,
      InputSource inputs) {
    this.inputs = inputs;
    this.scripts = scripts;
    this.catalog = catalog.withoutOrders();
    this.orders = catalog::orders;
    this.policy = policy;
    this.dryRuns = dryRuns;
    this.situation = situation;
  }

  /**
   * The current state of this node, as far as it affects whether actions may run.
   *
   * @param mode applies to all tasks that run here, except for rules with a mode of their own
   * @param fromMembers what members that are not operators may request here
   * @param pauseReason why no action starts here at present; empty if actions may start
   * @param busy whether an action runs, so that a second one waits
   * @param machine reports what else the machine is doing
   */
  public record Situation(
      RemedyMode mode,
      FromMembers fromMembers,
      Optional<String> pauseReason,
      boolean busy,
      Machine machine) {
    private Situation forAction(boolean order) {
      return order && mode == RemedyMode.DRY_RUN ? withMode(RemedyMode.AUTO) : this;
    }

    private Situation withMode(RemedyMode other) {
      return new Situation(other, fromMembers, pauseReason, busy, machine);
    }
  }

  /** Reports whether scripts are still being received; must not block. */
  public interface ScriptSource {
    /** Returns why an order, or a task for an unknown action, must wait; empty if it need not. */
    Optional<String> waitReason(TaskView task, Optional<Action> order);
  }

  /** Reports whether a task's input is available; must not block. */
  public interface InputSource {
    /** Returns why a command cannot start with its input; empty if it can, or needs none. */
    Optional<Verdict> checkInput(TaskView command);

    /** See {@link ExecutionGate#inputFolder}. */
    default Optional<String> folder(ActionName action) {
      return Optional.empty();
    }
  }

  /** The machine conditions that are checked before a disruptive action. Methods must not block. */
  public interface Machine {
    /**
     * Returns why the machine must not be disturbed now; empty if it may be.
     *
     * @param restarts whether the action restarts the machine
     */
    Optional<String> holdReason(boolean restarts);

    /** Like {@link #holdReason}, but only for holds that the machine's owner requested. */
    default Optional<String> ownerHoldReason() {
      return Optional.empty();
    }

    /** Returns any additional reason for an order to wait; empty if there is none. */
    default Optional<String> orderHoldReason(boolean parallel) {
      return Optional.empty();
    }

    /** Whether a settings reload is pending, during which tasks are neither started nor refused. */
    default boolean isReloadPending() {
      return false;
    }

    /** Returns why a waiting action would be refused once its wait ends; empty if it may run. */
    default Optional<String> refusal(Action action, Precautions precautions) {
      return Optional.empty();
    }

    /** See {@link ExecutionGate#resumableJobs}. */
    default List<Job.RunAction> resumable() {
      return List.of();
    }
  }

  @Override
  public List<Job.RunAction> resumableJobs() {
    return situation.get().machine().resumable();
  }

  @Override
  public Verdict judge(Request asked, Author self, Roster roster, long wallMillis) {
    Situation now = situation.get();
    if (now.machine().isReloadPending()) {
      return WAIT_FOR_RELOAD;
    }
    return judge(
        asked,
        self,
        roster,
        asked.rule().map(rule -> now.withMode(mode(rule, now))).orElse(now),
        wallMillis);
  }

  @Override
  public Verdict judgeWithoutTask(
      ActionName name,
      SortedMap<String, String> parameters,
      boolean parallel,
      Author self,
      Roster roster) {
    if (situation.get().machine().isReloadPending()) {
      return WAIT_FOR_RELOAD;
    }
    Optional<Action> order = orders.get().action(name);
    Optional<Action> found = order.or(() -> catalog.action(name));
    if (found.isEmpty()) {
      return new Refuse(orders.get().refusal(name));
    }
    Action action = found.get();
    Situation now = situation.get().forAction(order.isPresent());
    Decoded<SortedMap<String, String>> checked = ActionCatalog.check(action, parameters);
    return checked
        .fold(
            validParameters -> checkPermission(self, action.risk(), self, roster, now),
            Optional::of)
        .<Verdict>map(Refuse::new)
        .or(() ->
            checkPausesAndMode(
                action.risk(), isUnconfirmedDryRun(action, checked), roster.isPaused(), now))
        .or(() -> checkMachine(action, order.isPresent(), parallel, now))
        .orElseGet(() -> runVerdict(checked, action, order.isPresent(), now.mode()));
  }

  /** Returns a rule's effective mode. If the node's mode is off, that overrides the rule's mode. */
  private RemedyMode mode(String rule, Situation now) {
    return now.mode() == RemedyMode.OFF ? RemedyMode.OFF : dryRuns.mode(rule).orElse(now.mode());
  }

  @Override
  public boolean isOrder(TaskView task) {
    return order(task).isPresent();
  }

  @Override
  public boolean mayChangeMachine(ActionName action) {
    return catalog.action(action).filter(known -> known.risk() == RiskClass.R0).isEmpty();
  }

  @Override
  public Optional<String> inputFolder(ActionName action) {
    return inputs.folder(action);
  }

  @Override
  public boolean isEndless(TaskView task) {
    return order(task).filter(ScriptTimeout::isUnlimited).isPresent();
  }

  /**
   * Returns the order that a task requests, if any. A task created by a rule is never an order,
   * even after the rule was removed.
   */
  private Optional<Action> order(TaskView task) {
    Optional<Action> order = orders.get().action(task.body().action());
    if (order.isPresent() && RepairNote.of(task).isEmpty()) {
      return order;
    }
    return Optional.empty();
  }

  @Override
  public Precautions precautions(ActionName action) {
    return catalog.action(action).map(policy::precautions).orElse(Precautions.NONE);
  }

  @Override
  public boolean needsApprovalPerAction(String rule) {
    return mode(rule, situation.get()) == RemedyMode.APPROVE;
  }

  @Override
  public Optional<Reason> whyPassive(String rule, ActionName action) {
    RemedyMode mode = mode(rule, situation.get());
    if (mode == RemedyMode.OFF || mode == RemedyMode.DRY_RUN) {
      return Optional.of(
          dryRuns.mode(rule).filter(mode::equals).isPresent()
              ? WaitCode.DRY_RUN_OF_RULE.reason()
              : WaitCode.DRY_RUN_OF_NODE.reason());
    }
    return catalog
        .action(action)
        .flatMap(this::pendingConfirmation)
        .map(text -> WaitCode.DRY_RUN_UNCONFIRMED.reason().with("text", text));
  }

  /**
   * Whether the action is an unconfirmed dry run, which changes nothing and so needs no approval.
   */
  private boolean isUnconfirmedDryRun(Action action, Decoded<SortedMap<String, String>> checked) {
    return checked.fold(
        validParameters -> dryRuns.pendingConfirmation(action, validParameters).isPresent(),
        reason -> false);
  }

  private Optional<String> pendingConfirmation(Action action) {
    return catalog
        .check(action.name(), new TreeMap<>())
        .fold(
            validParameters -> dryRuns.pendingConfirmation(action, validParameters),
            reason -> Optional.empty());
  }

  Verdict judge(Request asked, Author self, Roster roster, Situation now, long wallMillis) {
    TaskView task = asked.task();
    Optional<TransferKind> transfer = TransferKind.of(task);
    if (transfer.isPresent() && asked.rule().isEmpty()) {
      return judgeTransfer(asked, transfer.get(), self, roster, now.forAction(true), wallMillis);
    }
    Optional<Action> order = asked.rule().isEmpty() ? order(task) : Optional.empty();
    Optional<Action> action = order.or(() -> catalog.action(asked.action()));
    boolean own = task.creator().equals(self) && task.specEntry().author().equals(self);
    if (asked.rule().isEmpty()
        && (action.isEmpty() || order.isPresent())
        && !RemoteCommands.isRemoteCommand(task)) {
      Optional<Verdict> early = checkScriptArrived(task, order, self, roster, now, wallMillis);
      if (early.isPresent()) {
        return early.get();
      }
    }
    if (action.isEmpty() || (action.get().ownRulesOnly() && !own)) {
      return new Refuse(orders.get().refusal(asked.action()));
    }
    Decoded<SortedMap<String, String>> checked =
        ActionCatalog.check(action.get(), asked.parameters());
    if (checked instanceof Decoded.Rejected<SortedMap<String, String>> fault) {
      return new Refuse(fault.reason());
    }
    Situation situation = now.forAction(order.isPresent());
    RiskClass risk = action.get().risk();
    Optional<String> forbidden =
        checkPermission(task.creator(), risk, self, roster, situation)
            .or(() -> checkPermission(task.specEntry().author(), risk, self, roster, situation));
    if (forbidden.isPresent()) {
      return new Refuse(forbidden.get());
    }
    return checkExpiry(task, !own && risk.needsOperator(), wallMillis)
        .or(() ->
            checkPausesAndMode(
                risk,
                asked.approved() || isUnconfirmedDryRun(action.get(), checked),
                roster.isPaused(),
                situation))
        .or(() ->
            checkMachine(action.get(), order.isPresent(), false, situation)
                .map(wait -> eventualRefusal(asked, action.get(), situation).orElse(wait)))
        // Check the input last, because a node fetches the input only while nothing else holds the
        // command back.
        .or(() ->
            order.isPresent() && RemoteCommands.isRemoteCommand(task)
                ? inputs.checkInput(task)
                : Optional.empty())
        .orElseGet(() -> runVerdict(checked, action.get(), order.isPresent(), situation.mode()));
  }

  /**
   * Decides about a transfer, which only operators may request. A transfer that writes is subject
   * to the same pauses and approval as an order. One that only reads needs no approval and ignores
   * pauses, during which users investigate problems.
   */
  private static Verdict judgeTransfer(
      Request asked,
      TransferKind kind,
      Author self,
      Roster roster,
      Situation now,
      long wallMillis) {
    TaskView task = asked.task();
    Optional<String> forbidden =
        checkTransferPermission(task.creator(), self, roster, now)
            .or(() -> checkTransferPermission(task.specEntry().author(), self, roster, now));
    if (forbidden.isPresent()) {
      return new Refuse(forbidden.get());
    }
    boolean pausesApply = kind == TransferKind.PUT || now.mode() == RemedyMode.OFF;
    return checkExpiry(task, false, wallMillis)
        .or(() ->
            pausesApply
                ? checkPausesAndMode(RiskClass.R2, asked.approved(), roster.isPaused(), now)
                : Optional.empty())
        .orElseGet(() -> new Run(asked.parameters(), false));
  }

  /**
   * Returns a wait verdict if the task's script is still arriving, but only if the task could run
   * here as an order.
   */
  private Optional<Verdict> checkScriptArrived(
      TaskView task,
      Optional<Action> order,
      Author self,
      Roster roster,
      Situation now,
      long wallMillis) {
    boolean mayRun =
        (task.target().isPresent() || order.isPresent())
            && checkPermission(task.creator(), RiskClass.R2, self, roster, now).isEmpty()
            && checkExpiry(task, false, wallMillis).filter(Refuse.class::isInstance).isEmpty();
    return mayRun
        ? scripts
            .waitReason(task, order)
            .map(text -> new Wait(WaitCode.WAIT_MACHINE.reason().with("text", text)))
        : Optional.empty();
  }

  /** Returns why this author may not request a transfer here. */
  private static Optional<String> checkTransferPermission(
      Author author, Author self, Roster roster, Situation now) {
    Optional<Member> lost = roster.lostMember(author);
    if (lost.isPresent()) {
      // Its orders stay valid, but a lost node cannot be the other end of a transfer.
      return Optional.of(FailureText.removedMember(lost.get().name().text()));
    }
    Optional<String> refusal = checkPermission(author, RiskClass.R2, self, roster, now);
    return refusal.isPresent() && (roster.isOpen() || roster.member(author).isPresent())
        ? Optional.of("only operators of a closed swarm may ask for logs and files")
        : refusal;
  }

  /** Returns why this author may not request an action of this class here. */
  private static Optional<String> checkPermission(
      Author author, RiskClass risk, Author self, Roster roster, Situation situation) {
    boolean own = author.equals(self);
    if (roster.isOpen() && !own) {
      return Optional.of(FailureText.OPEN_SWARM);
    }
    if (own && risk != RiskClass.R3) {
      // The owner authorised the action in the configuration or on the command line.
      return Optional.empty();
    }
    Optional<Member> member = roster.member(author).or(() -> roster.lostMember(author));
    if (member.isEmpty()) {
      return Optional.of(FailureText.noMember(author.brief()));
    }
    boolean operator = member.get().hasCapability(Capability.OPERATOR);
    if (risk.needsOperator() && !operator) {
      return Optional.of(FailureText.noOperator(member.get().name().text(), risk.description()));
    }
    if (!member.get().hasCapability(risk.capability())) {
      return Optional.of(FailureText.noCapability(member.get().name().text(), risk.description()));
    }
    return operator
        ? Optional.empty()
        : checkAcceptSetting(member.get(), risk, situation.fromMembers());
  }

  /**
   * Returns why {@code accept.from_members} denies a non-operator an action that the roster allows;
   * empty if it is allowed.
   */
  private static Optional<String> checkAcceptSetting(
      Member member, RiskClass risk, FromMembers setting) {
    if (setting.allows(risk)) {
      return Optional.empty();
    }
    return FromMembers.minimumFor(risk)
        .map(least ->
            FailureText.bySetting(
                setting.word(), risk.description(), member.name().text(), least.word()));
  }

  private static Optional<Verdict> checkExpiry(
      TaskView task, boolean needsValidClock, long wallMillis) {
    long notAfter = task.spec().notAfterSeconds();
    if (!WallTime.isPlausible(wallMillis) && (notAfter != 0 || needsValidClock)) {
      return Optional.of(new Wait(WaitCode.WAIT_CLOCK.reason()));
    }
    return task.spec().isExpired(wallMillis)
        ? Optional.of(new Refuse(FailureText.EXPIRED))
        : Optional.empty();
  }

  private static Optional<Verdict> checkPausesAndMode(
      RiskClass risk, boolean approved, boolean paused, Situation situation) {
    if (situation.pauseReason().isPresent()) {
      return Optional.of(
          new Wait(WaitCode.WAIT_NODE_PAUSED.reason().with("text", situation.pauseReason().get())));
    }
    if (paused && risk != RiskClass.R0) {
      return Optional.of(new Wait(WaitCode.WAIT_SWARM_PAUSED.reason()));
    }
    if (situation.mode() == RemedyMode.OFF) {
      return Optional.of(new Wait(WaitCode.WAIT_MODE_OFF.reason()));
    }
    if (situation.mode() == RemedyMode.APPROVE && risk != RiskClass.R0 && !approved) {
      return Optional.of(new Wait(WaitCode.WAIT_APPROVAL.reason()));
    }
    return situation.busy()
        ? Optional.of(new Wait(WaitCode.WAIT_OTHER_ACTION.reason()))
        : Optional.empty();
  }

  private Optional<Verdict> checkMachine(
      Action action, boolean order, boolean parallel, Situation situation) {
    boolean disturbs = action.risk().needsOperator() && situation.mode() != RemedyMode.DRY_RUN;
    // Commands bypass automatic holds: a user may need one to diagnose a hung package installation.
    boolean isCommand =
        order && action.name().equals(RemoteCommands.ACTION) && !action.variable().isEmpty();
    Machine machine = situation.machine();
    if (!disturbs) {
      return Optional.empty();
    }
    Optional<String> hold =
        isCommand
            ? machine.ownerHoldReason()
            : machine.holdReason(policy.precautions(action).restartsMachine());
    return hold.or(() -> order ? machine.orderHoldReason(parallel || isCommand) : Optional.empty())
        .map(text -> new Wait(WaitCode.WAIT_MACHINE.reason().with("text", text)));
  }

  /**
   * Returns the refusal that a user's task would get after waiting, if any. Tasks of rules wait
   * until the rate limit allows them.
   */
  private Optional<Verdict> eventualRefusal(Request asked, Action action, Situation situation) {
    return asked.rule().isPresent()
        ? Optional.empty()
        : situation.machine().refusal(action, policy.precautions(action)).map(Refuse::new);
  }

  private Verdict runVerdict(
      Decoded<SortedMap<String, String>> checked, Action action, boolean order, RemedyMode mode) {
    return checked.fold(
        parameters ->
            new Run(
                parameters,
                action.risk() != RiskClass.R0
                    && (mode == RemedyMode.DRY_RUN
                        || dryRuns.pendingConfirmation(action, parameters).isPresent()),
                order),
        reason -> new Refuse(reason));
  }
}
