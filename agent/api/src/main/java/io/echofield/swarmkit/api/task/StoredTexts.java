package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.RepairNote;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Words for people what nodes store for each other: the parameters of {@link InternalTasks}, and
 * notes. Any node may have written them, so each value may be missing or unknown. For one answer.
 */
final class StoredTexts {
  private static final String KEY_FORM = "\\b[0-9a-f]{" + 2 * Author.BYTES + "}\\b";
  private static final Pattern KEY = Pattern.compile(KEY_FORM);

  /** The beginning of a note on an incident, if the text of the alert follows it. */
  private static final Pattern BEFORE_ALERT =
      Pattern.compile("^(?:(?:lasts|[a-z ]{1,20}(?: " + KEY_FORM + "){1,99}); ){1,4}(?=.)");

  private final NodeNames names;

  StoredTexts(NodeNames names) {
    this.names = names;
  }

  /** Returns a note with names in place of keys, and with its reading in words. */
  String note(String stored) {
    return named(BEFORE_ALERT.matcher(RepairNote.plain(stored)).replaceFirst(""));
  }

  /** Returns what an internal task says; empty for any other task. */
  Optional<String> summary(TaskView task, long nowMillis) {
    return Optional.of(task)
        .filter(InternalTasks::has)
        .map(
            any ->
                summary(
                    task.body().action().text(),
                    names.of(task.creator()),
                    task.spec().parameters(),
                    nowMillis));
  }

  String summary(String action, String creator, Map<String, String> facts, long nowMillis) {
    return switch (action) {
      case "swarm-alarm" -> facts.getOrDefault("alarm", "an alert was sent");
      case "swarm-notices" ->
          creator + ("yes".equals(facts.get("sends")) ? " sends alerts" : " sends no alerts");
      case "swarm-notify" -> "alert of a rule" + after(": ", facts, "text");
      case "swarm-presence" -> presence(facts, nowMillis) + after(": ", facts, "reason");
      case "swarm-group" -> "tasks for several machines" + after(": ", facts, "action");
      case "swarm-group-part" -> "a part of a list of machines";
      case "swarm-pause" ->
          creator
              + ("yes".equals(facts.get("paused")) ? " paused " : " resumed ")
              + named(facts.getOrDefault("machines", "machines"))
              + after(": ", facts, "reason");
      case "swarm-settings" ->
          (facts.containsKey("text")
                  ? "shared settings" + after(" ", facts, "number") + after(" from ", facts, "file")
                  : "no more shared settings")
              + after(" for ", facts, "label");
      case "swarm-links" ->
          facts.containsKey("a") ? "shared addresses" : "no more shared addresses";
      default -> "a part of the shared settings";
    };
  }

  private String presence(Map<String, String> facts, long nowMillis) {
    String machine = named(facts.getOrDefault("machine", "a machine"));
    String seconds = facts.getOrDefault("until", "");
    String until =
        seconds.matches("[0-9]{1,11}")
            ? " until "
                + ReturnTimeFormat.text(
                    Instant.ofEpochSecond(Long.parseLong(seconds)),
                    Instant.ofEpochMilli(nowMillis),
                    ZoneId.systemDefault())
            : "";
    return switch (facts.getOrDefault("is", "")) {
      case "always" -> machine + " is expected to be always on";
      case "sometimes" -> machine + " comes and goes";
      case "away" -> machine + " is away" + until;
      case "here" -> machine + " is not away any more";
      case "off" -> machine + " switches itself off" + until;
      case "restart" -> machine + " restarts";
      case "stays" -> machine + " keeps running";
      case "paused" -> machine + " was paused" + until;
      case "paused_swarm" -> machine + " paused the swarm" + until;
      case "known" ->
          "a problem of "
              + machine
              + (until.isEmpty() ? " needs a person again" : " is known" + until);
      default -> "news about the presence of " + machine;
    };
  }

  private static String after(String words, Map<String, String> facts, String name) {
    return facts.containsKey(name) ? words + facts.get(name) : "";
  }

  private String named(String text) {
    return KEY.matcher(text)
        .replaceAll(
            key -> Matcher.quoteReplacement(names.of(new Author(Bytes.ofHex(key.group())))));
  }
}
