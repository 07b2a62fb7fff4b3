package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.api.task.TaskShow.Machine;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.TerminalSize;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.FittedText;
import io.echofield.swarmkit.tools.show.GroupFormatter;
import io.echofield.swarmkit.tools.show.ScreenSize;
import io.echofield.swarmkit.tools.show.TerminalRedraw;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Prints the progress of a group: one line per machine as its task ends, and finally the unfinished
 * ones. On a terminal, active machines are shown live below these lines.
 */
final class GroupProgress {
  private static final List<ReportedStatus> OPEN_STATUSES =
      List.of(ReportedStatus.WAITING, ReportedStatus.RUNNING);

  private final Globals globals;
  private final Optional<TerminalRedraw> screen;
  private final SilenceReport silence;
  private final Set<String> printedStates = new HashSet<>();
  private final Set<String> printedHints = new HashSet<>();

  GroupProgress(Globals globals) {
    this.globals = globals;
    boolean live =
        globals.format() == Format.TABLE && globals.terminal().canRedraw() && !globals.isQuiet();
    this.screen =
        live
            ? Optional.of(new TerminalRedraw(globals.terminal().out(), new TerminalSize()))
            : Optional.empty();
    this.silence =
        new SilenceReport(
            globals, () -> screen.ifPresent(one -> one.draw(List.of(), size -> List.of())));
  }

  /**
   * Shows an answer of {@code task.show} while the group runs.
   *
   * @param explainWaits whether to print why machines are waiting, if there is no live display
   */
  void show(TaskShow answer, boolean explainWaits) {
    silence.update(answer.allMachines());
    if (globals.format() != Format.TABLE) {
      return;
    }
    List<Machine> open = answer.allMachines().stream().filter(GroupProgress::isOpen).toList();
    print(
        answer,
        answer.allMachines().stream().filter(one -> !isOpen(one)).toList(),
        size -> frame(answer, open, size));
    if (explainWaits && screen.isEmpty()) {
      Stream<String> reasons =
          open.stream()
              .filter(one -> one.id().or(one::transfer).isPresent() && !one.text().isEmpty())
              .filter(one -> !silence.isSilent(one.node()))
              .map(one -> one.node() + ": " + one.text());
      // Suggest only an approval now. Other next steps appear in the summary.
      Stream<String> approval =
          answer.task().next().stream().filter(next -> next.startsWith("echofield task approve "));
      HintPrinter.print(
          globals,
          Stream.concat(reasons, approval)
              .filter(line -> !line.isEmpty() && printedHints.add(line))
              .toList());
    }
  }

  /**
   * Prints the remaining machines and the summary. Returns 0 if all are done, 2 if some are pending
   * and none failed, and otherwise 1.
   */
  int finish(ApiAnswer last) {
    TaskShow answer = AnswerFields.of(last).as(TaskShow.class);
    silence.update(answer.allMachines());
    if (globals.format() == Format.TABLE) {
      print(answer, answer.allMachines(), size -> List.of());
    }
    Map<ReportedStatus, Integer> counts = answer.row().counts().orElse(Map.of());
    long open = OPEN_STATUSES.stream().mapToLong(status -> counts.getOrDefault(status, 0)).sum();
    boolean failed =
        answer.row().roll().filter(TaskRow.Roll::stopped).isPresent()
            || counts.getOrDefault(ReportedStatus.DONE, 0) + open < answer.allMachines().size();
    int exit = Exit.OK;
    if (failed) {
      exit = Exit.FAILED;
    } else if (open > 0) {
      exit = Exit.DEGRADED;
    }
    return AnswerPrinter.print(
        globals,
        new ApiAnswer(exit, last.document()),
        "machines",
        (doc, colours, now) -> GroupFormatter.summary(answer, true, colours));
  }

  static boolean isOpen(Machine machine) {
    return OPEN_STATUSES.contains(machine.status()) || machine.isCancelling();
  }

  private void print(
      TaskShow answer, List<Machine> machines, Function<ScreenSize, List<String>> frame) {
    List<Machine> fresh =
        machines.stream()
            .filter(one -> printedStates.add(one.node() + " " + one.status()))
            .toList();
    if (screen.isPresent()) {
      FittedText lines =
          columns ->
              GroupFormatter.machines(
                  answer, fresh, false, new Colours(globals.colours().enabled(), columns));
      screen.get().draw(fresh.isEmpty() ? List.of() : List.of(lines), frame);
    } else {
      GroupFormatter.machines(answer, fresh, false, globals.colours())
          .forEach(globals.terminal().out()::println);
      globals.terminal().out().flush();
    }
  }

  private List<String> frame(TaskShow answer, List<Machine> open, ScreenSize size) {
    Colours colours = new Colours(globals.colours().enabled(), size.textColumns());
    List<String> summary = GroupFormatter.summary(answer, true, colours);
    List<Machine> first =
        open.stream()
            .sorted(
                Comparator.comparing((Machine one) -> one.status() != ReportedStatus.RUNNING)
                    .thenComparing(one -> one.id().isEmpty()))
            .limit(size.lines())
            .toList();
    return Stream.concat(
            GroupFormatter.machines(answer, first, false, colours).stream()
                .limit(Math.max(0, size.lines() / 2 - summary.size())),
            summary.stream())
        .toList();
  }
}
