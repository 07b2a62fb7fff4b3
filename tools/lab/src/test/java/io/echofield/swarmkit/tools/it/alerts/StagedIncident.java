package io.echofield.swarmkit.tools.it.alerts;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.it.alerts.AlertReceiver.Channel;
import io.echofield.swarmkit.tools.it.alerts.AlertReceiver.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Something that happened, and what people must be told of it: on each way, every silence and every
 * return once. A second message needs an excuse, and has the same number.
 */
final class StagedIncident {
  /** Any number of messages. */
  static final int ANY = -1;

  /** Begins each verdict that is not good. */
  static final String FAULT = "FAULT";

  private final String what;
  private final List<Expected> expected = new ArrayList<>();
  private final List<String> others = new ArrayList<>();
  private final List<Message> messages = new ArrayList<>();
  private long beganMillis = System.currentTimeMillis();
  private String excuse = "";

  /**
   * What people must be told.
   *
   * @param name of a machine or a speaker
   * @param begins how often they hear of a silence, or {@link #ANY}
   * @param ends how often they hear of a return, or {@link #ANY}
   */
  private record Expected(String name, Predicate<Message> about, int begins, int ends) {}

  StagedIncident(String what) {
    this.what = what;
  }

  /** Call when it happens. */
  void begin() {
    beganMillis = System.currentTimeMillis();
  }

  long beganMillis() {
    return beganMillis;
  }

  /** Expects so many messages that a machine is silent, and that it is back. */
  void expect(String machine, int begins, int ends) {
    expected.add(new Expected(machine, each -> each.isAbout(machine), begins, ends));
  }

  /** Expects one message that machines are silent from this speaker, and one that they are back. */
  void expectFrom(String speaker) {
    expected.add(new Expected(speaker, each -> each.sender().equals(speaker), 1, 1));
  }

  /** Messages may be about this machine too. */
  void allow(String machine) {
    others.add(machine);
  }

  /** Names the reason for which one message may be repeated. */
  void excuse(String reason) {
    excuse = reason;
  }

  void add(Message message) {
    messages.add(message);
  }

  /** Returns a line with the verdict, and one for each message. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    String first = messages.isEmpty() ? "-" : Texts.format("%.0f s", seconds(messages.get(0)));
    lines.add(Texts.format("%-40s%3d messages %6s  %s", what, messages.size(), first, verdict()));
    for (Message each : messages) {
      lines.add(
          Texts.format(
              "  %6.0f s  %-5s  %-4s  %s",
              seconds(each), each.channel(), each.sender(), each.text()));
    }
    return lines;
  }

  private double seconds(Message message) {
    return (message.wallMillis() - beganMillis) / 1e3;
  }

  private String verdict() {
    List<String> faults = new ArrayList<>();
    boolean repeated = false;
    for (Expected each : expected) {
      for (Channel channel : Channel.values()) {
        List<Message> about =
            messages.stream().filter(m -> m.channel() == channel && each.about().test(m)).toList();
        String where = " by " + channel + " about " + each.name();
        repeated |= count(about, Message::begins, each.begins(), "silence" + where, faults);
        repeated |= count(about, Message::ends, each.ends(), "return" + where, faults);
      }
    }
    for (Message each : messages) {
      if (expected.stream().noneMatch(one -> one.about().test(each))
          && others.stream().noneMatch(each::isAbout)) {
        faults.add("unexpected: " + each.text());
      }
    }
    return faults.isEmpty()
        ? repeated ? "ok, repeated: " + excuse : "ok"
        : FAULT + " " + String.join("; ", faults);
  }

  /** Returns whether there is one more than necessary, with an excuse. */
  private boolean count(
      List<Message> about, Predicate<Message> kind, int count, String what, List<String> faults) {
    List<Message> told = about.stream().filter(kind).toList();
    if (count == ANY || told.size() == count) {
      return false;
    }
    long numbers = told.stream().map(Message::number).distinct().count();
    boolean excused = !excuse.isEmpty() && told.size() == count + 1 && numbers == count;
    if (!excused) {
      faults.add(what + ": " + told.size() + " instead of " + count);
    }
    return excused;
  }
}
