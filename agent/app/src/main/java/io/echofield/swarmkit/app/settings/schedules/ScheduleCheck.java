package io.echofield.swarmkit.app.settings.schedules;

import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.OrderSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.orders.OrderRegistry;
import io.echofield.swarmkit.app.root.RootActions;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.feature.schedules.ScheduledAction;
import io.echofield.swarmkit.feature.schedules.SchedulesModule;
import io.echofield.swarmkit.feature.schedules.Timetable;
import io.echofield.swarmkit.machine.MachineZone;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.PrecautionPolicy;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the schedules that a machine would not run as written.
 *
 * <p>Scripts and consent change while a node runs, so they never keep it from starting: {@code
 * config check} reports them, and otherwise the run fails.
 */
public final class ScheduleCheck {
  private static final DateTimeFormatter RUN_TIME_FORMAT =
      DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm", Locale.ENGLISH);

  private final Settings settings;
  private final ActionCatalog catalog;

  private ScheduleCheck(Settings settings, Orders orders) {
    this.settings = settings;
    this.catalog = new ActionCatalog(settings.remediation().actions(), () -> orders);
  }

  /** Creates a check that includes the machine's current scripts. */
  public static ScheduleCheck withScripts(Settings settings) {
    return new ScheduleCheck(settings, OrderRegistry.read(settings));
  }

  /**
   * Reports an error for each schedule that exceeds the file's own rate limits, regardless of the
   * installed scripts.
   */
  public static void refuseOverLimit(
      Settings settings, List<SourcedValue<ScheduledAction>> schedules, Faults faults) {
    OrderSetting orders = settings.remediation().orders();
    ScheduleCheck check =
        new ScheduleCheck(
            settings, new Orders(orders.accepted(), orders.actions(), new TreeMap<>()));
    for (SourcedValue<ScheduledAction> each : schedules) {
      check
          .overLimit(each.value(), schedulesOf(settings))
          .ifPresent(why ->
              faults.add(each.origin(), SchedulesModule.SCHEDULES.key(each.value()) + ": " + why));
    }
  }

  static List<ScheduledAction> schedulesOf(Settings settings) {
    return settings.features().get(SchedulesModule.SCHEDULES);
  }

  /** Returns a fault for each schedule that the machine would refuse. */
  public List<Fault> faults(Map<String, EffectiveSetting> effectiveByKey) {
    List<Fault> faults = new ArrayList<>();
    for (ScheduledAction schedule : schedulesOf(settings)) {
      String key = SchedulesModule.SCHEDULES.key(schedule);
      refusal(schedule, schedulesOf(settings))
          .ifPresent(
              why -> faults.add(new Fault(effectiveByKey.get(key).origin(), key + ": " + why)));
    }
    return faults;
  }

  /** Returns why runs of a schedule would be refused. {@code all} must include that schedule. */
  Optional<String> refusal(ScheduledAction schedule, List<ScheduledAction> all) {
    Optional<Action> action = catalog.action(schedule.action());
    if (schedule.when().cron().filter(line -> !line.atBoot()).isPresent()
        && nextRuns(schedule, 0).isEmpty()) {
      return Optional.of(
          "it never fires, as daylight saving skips all its times; choose another hour");
    } else if (action.isEmpty()) {
      if (!Orders.isBuiltIn(schedule.action().text())) {
        return Optional.empty();
      }
      return Optional.of(
          catalog.orders().accepted()
              ? "this machine's own file names no service; check it under health.checks.service, or type: sudo echofield config accept repairs=SERVICE"
              : schedule.action()
                  + " is an order, which needs "
                  + Orders.SETTING
                  + ": true; type: sudo echofield config accept orders");
    }
    return schedule
        .refusalReason(action.get())
        .or(() ->
            ActionCatalog.check(action.get(), schedule.parameters())
                .fold(good -> Optional.empty(), Optional::of))
        .or(() -> overLimit(schedule, all));
  }

  /**
   * Returns an error if the schedules of an action together exceed its rate limit. Only actions
   * that need root are limited as orders.
   */
  private Optional<String> overLimit(ScheduledAction schedule, List<ScheduledAction> all) {
    Optional<Action> action = catalog.action(schedule.action()).filter(RootActions::needsRoot);
    if (action.isEmpty()) {
      return Optional.empty();
    }
    List<Timetable> same =
        all.stream()
            .filter(other -> other.action().equals(schedule.action()))
            .map(ScheduledAction::when)
            .toList();
    PrecautionPolicy policy = new PrecautionPolicy(settings.own().remediation().repairs().limits());
    for (Allowance limit : policy.precautions(action.get()).limits()) {
      long starts = Timetable.startsMax(same, limit.millis(), settings.nodeId());
      if (starts > limit.times()) {
        String key =
            action.get().handler().equals(Orders.SCRIPT) ? Orders.SCRIPT : schedule.action().text();
        return Optional.of(
            Texts.format(
                "%s would start up to %d times in %s, but its limit is %d; run it less often, or write remediation.limits: {%s: %d in %s}",
                schedule.action(),
                starts,
                Spans.text(limit.millis()),
                limit.times(),
                key,
                starts,
                Spans.text(limit.millis())));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns warnings for the schedules that would currently fail, each prefixed with its location
   * in the file.
   */
  public List<String> warnings(Map<String, EffectiveSetting> effectiveByKey) {
    List<String> lines = new ArrayList<>();
    for (ScheduledAction schedule : schedulesOf(settings)) {
      String place = effectiveByKey.get(SchedulesModule.SCHEDULES.key(schedule)).origin().text();
      warning(schedule)
          .ifPresent(why -> lines.add(place + ": the schedule " + schedule.name() + " " + why));
    }
    return lines;
  }

  private Optional<String> warning(ScheduledAction schedule) {
    Optional<Action> action = catalog.action(schedule.action());
    RemedyMode mode = settings.remediation().mode();
    if (action.isEmpty() && Orders.isBuiltIn(schedule.action().text())) {
      return refusal(schedule, List.of()).map("will fail: "::concat);
    } else if (action.isEmpty() && catalog.orders().scriptError(schedule.action()).isPresent()) {
      return catalog.orders().scriptError(schedule.action()).map("will fail: "::concat);
    } else if (action.isEmpty()) {
      List<String> known = catalog.actions().stream().map(each -> each.name().text()).toList();
      Path folder = settings.remediation().orders().scripts(settings.dataDir());
      return Optional.of(
          "will fail: this machine has no script or action "
              + schedule.action()
              + "; "
              + Wording.correctionFor(schedule.action().text(), known)
                  .map(name -> "the nearest is " + name)
                  .orElse("put the script into " + folder));
    } else if (mode == RemedyMode.OFF) {
      return Optional.of("will not run: remediation.mode is off");
    }
    boolean isDryRun =
        mode == RemedyMode.DRY_RUN
            && action.get().risk() != RiskClass.R0
            && !catalog.isOrder(schedule.action());
    return isDryRun
        ? Optional.of(
            "will only make dry runs, which count as failed; write remediation.mode: auto")
        : Optional.empty();
  }

  /** Returns one sentence for each schedule. */
  public static List<String> sentences(Settings settings) {
    return schedulesOf(settings).stream()
        .map(schedule -> sentence(schedule, schedule.when().delayMillis(settings.nodeId())))
        .toList();
  }

  /** Describes a schedule whose starts this machine delays by the given time. */
  public static String sentence(ScheduledAction schedule, long delayMillis) {
    String text = "Runs " + schedule.text();
    if (schedule.when().timesOfDay().isEmpty()) {
      return text + ".";
    }
    text += " (" + MachineZone.nameOf(ZoneId.systemDefault().getId()) + ")";
    if (delayMillis > 0) {
      text +=
          ", "
              + Spans.approximate(delayMillis)
              + " later on this machine to stagger start times across the fleet";
    }
    List<String> next = nextRuns(schedule, delayMillis);
    return text + (next.isEmpty() ? "." : ". Next runs: " + String.join(", ", next) + ".");
  }

  private static List<String> nextRuns(ScheduledAction schedule, long delayMillis) {
    return schedule
        .when()
        .nextRuns(System.currentTimeMillis(), ZoneId.systemDefault(), delayMillis)
        .stream()
        .map(RUN_TIME_FORMAT::format)
        .toList();
  }
}
