package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.SettingsTasks;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.setting.Wording;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Answers {@code config.share} and {@code config.shared}. Any thread but the node's own. */
final class ShareCalls {
  private static final int FILE_BYTES_MAX = 64;

  private final FeatureContext context;
  private final NodeConfiguration configuration;

  ShareCalls(FeatureContext context, NodeConfiguration configuration) {
    this.context = context;
    this.configuration = configuration;
  }

  /** Answers {@code config.shared}. */
  Map<String, Object> shared(Arguments arguments) {
    NodeDriver driver = closedSwarm();
    SharedVersions versions = SharedVersions.read(driver);
    SharedReport report =
        SharedVersions.ask(driver, node -> new SharedReport(node, context.isLive(), versions));
    return report.document(configuration);
  }

  /**
   * Answers {@code config.share}: shares {@code text} of {@code file}, or the {@code previous} one,
   * or with {@code stop} none. With {@code check} it writes nothing. A text with mistakes gets an
   * answer with {@code faults}.
   */
  synchronized Map<String, Object> share(Arguments arguments) {
    NodeDriver driver = closedSwarm();
    requireOperator(driver);
    String label = label(arguments);
    SharedVersions versions = SharedVersions.read(driver);
    List<Rollout> earlier = versions.byLabel().getOrDefault(label, List.of());
    Draft draft = draft(arguments, earlier, driver);
    Row document = Documents.of("config.share").with("label", label).with("file", draft.file());
    draft.again().ifPresent(share -> document.put("again", share.number()));
    List<SortedMap<String, String>> parts = List.of();
    if (draft.yaml().isPresent()) {
      parts = TextParts.cut(draft.yaml().get());
      List<Map<String, Object>> faults = check(draft, parts.size(), document);
      document.put("faults", faults);
      if (!faults.isEmpty()) {
        return document;
      }
    }
    document.put("stop", parts.isEmpty());
    document.put("number", versions.nextNumber());
    if (!arguments.flag("check")) {
      List<TaskKey> keys = new ArrayList<>();
      for (SortedMap<String, String> part : parts) {
        keys.add(write(driver, SettingsTasks.PART, part));
      }
      String name = Utf8.clip(draft.file().replaceFirst(".*/", ""), FILE_BYTES_MAX);
      SortedMap<String, String> head = Rollout.parameters(versions.nextNumber(), label, name, keys);
      document.put("id", write(driver, SettingsTasks.HEAD, head).toString());
    }
    return document.with(
        "nodes", SharedVersions.ask(driver, swarm -> SharedReport.names(swarm, label)));
  }

  /**
   * What is to be shared.
   *
   * @param yaml empty: the sharing ends
   * @param again what had the same text before
   */
  private record Draft(String file, Optional<String> yaml, Optional<Rollout> again) {}

  private static Draft draft(Arguments arguments, List<Rollout> earlier, NodeDriver driver) {
    // Before the first text, nothing was shared.
    if (arguments.flag("stop") || (arguments.flag("previous") && earlier.size() < 2)) {
      if (earlier.isEmpty() || earlier.get(0).isStop()) {
        throw failure("nothing is shared for these machines", "see: echofield config shared");
      }
      return new Draft("", Optional.empty(), Optional.empty());
    } else if (!arguments.flag("previous")) {
      String file = arguments.optionalText("file").orElse("text");
      return new Draft(file, Optional.of(arguments.text("text")), Optional.empty());
    }
    Rollout before = earlier.get(1);
    Optional<String> yaml =
        SharedVersions.ask(driver, before::text)
            .flatMap(text -> text.fold(Optional::of, reason -> Optional.empty()));
    if (yaml.isEmpty()) {
      throw failure("this machine lacks the text of settings " + before.number(), "share its file");
    }
    return new Draft(before.file(), yaml.filter(text -> !before.isStop()), Optional.of(before));
  }

  /** Returns the faults of a text, and adds to the document what it has. */
  private List<Map<String, Object>> check(Draft draft, int parts, Map<String, Object> document) {
    String yaml = draft.yaml().orElseThrow();
    if (yaml.getBytes(StandardCharsets.UTF_8).length > SharedText.BYTES_MAX
        || parts > TextParts.PARTS_MAX) {
      return List.of(
          configuration.fileFault(
              draft.file(), "too long: at most 32 kB, and 10 kB when compressed; remove comments"));
    }
    Set<String> offered = SharedVersions.ask(context.driver(), ShareCalls::offered);
    NodeConfiguration.Checked checked =
        configuration.check(
            draft.file(), yaml, name -> offered.contains(name) || draft.again().isPresent());
    document.put("checks", checked.checks());
    document.put("rules", checked.rules());
    return checked.faults();
  }

  /** Returns the actions that members offer to tasks. */
  private static Set<String> offered(SwarmNode node) {
    return node.roster().members().stream()
        .flatMap(member -> node.card(member.author()).stream())
        .flatMap(card -> card.actions().stream())
        .map(action -> action.name().text())
        .collect(Collectors.toSet());
  }

  private static String label(Arguments arguments) {
    String label = arguments.optionalText("label").orElse("");
    if (arguments.optionalText("label").isPresent() && !Rollout.LABEL.matcher(label).matches()) {
      throw new IllegalArgumentException(
          "a label is written like site=north or node=van-1, not " + Wording.shown(label));
    }
    return label;
  }

  private NodeDriver closedSwarm() {
    if (context.swarmTitle().isEmpty()) {
      throw new CallRefusal(
          Exit.DENIED,
          "this swarm is open, so anyone could change your machines",
          "close it first: echofield swarm create TITLE");
    }
    return context.driver();
  }

  private static void requireOperator(NodeDriver driver) {
    List<Member> operators =
        SharedVersions.ask(driver, node -> node.roster().members()).stream()
            .filter(member -> member.may(Capability.OPERATOR))
            .toList();
    Author self = SharedVersions.ask(driver, SwarmNode::self);
    if (operators.stream().noneMatch(member -> member.author().equals(self))) {
      throw new CallRefusal(
          Exit.DENIED,
          "only operators share settings, and this machine is none",
          operators.stream()
              .map(member -> member.name().text())
              .sorted()
              .collect(Collectors.joining(" or ", "type the same on ", "")));
    }
  }

  private static TaskKey write(
      NodeDriver driver, ActionName action, SortedMap<String, String> parameters) {
    Reply.Result result =
        NodeAnswers.await(driver.command(new Command.RecordTask(action, parameters)));
    if (result instanceof Reply.Refused refused) {
      throw new CallRefusal(Exit.CANNOT_CREATE, "nothing was shared: " + refused.reason(), "");
    }
    return ((Reply.Accepted) result).task().orElseThrow().key();
  }

  private static CallRefusal failure(String what, String next) {
    return new CallRefusal(Exit.FAILED, what, next);
  }
}
