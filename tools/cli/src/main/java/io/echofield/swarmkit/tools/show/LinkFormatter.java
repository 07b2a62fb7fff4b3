package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.task.Remark;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.time.Spans;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Formats a link, its pending entries, and the test of a broker. */
public final class LinkFormatter {
  private static final Map<String, String> VERDICTS =
      Map.of("good", "ok", "limited", "limited", "bad", "failed");

  private static final String AIRTIME =
      "{hour_seconds} s in the last hour, {hour_budget_pct} % of this node's budget, which is"
          + " {budget_pct} % of the channel; {all_seconds} s since the start";

  private LinkFormatter() {}

  /** Shows everything about a link. */
  public static List<String> link(AnswerFields answer, Colours colours, Instant now) {
    AnswerFields link = answer.doc("link");
    boolean known = !answer.has("limits_known") || answer.flag("limits_known");
    String carries = "up to " + Lists.bytes(answer.number("frame_bytes_max")) + " at once";
    String retains = answer.flag("retained") ? ", and stores retained messages" : "";
    String unknown = "not known yet: it has not been up since the node started";
    String silent = Spans.exact(answer.number("silent_after_s") * 1_000);
    String peers = String.join(" ", link.texts("listeners"));
    String outbox = link.number("owed") > 0 ? link.fill(": echofield outbox show {name}") : "";
    return new Lines()
        .add(link.fill("{name} is {state} for ") + TimeText.age(link.text("since"), now))
        .labelled("  reason    ", link.text("reason"))
        .labelled("  next      ", link.text("next"))
        .add("  address   " + link.text("address"))
        .all(answer.has("radio") ? radio(answer.doc("radio"), link.number("owed")) : List.of())
        .add("  carries   " + (known ? carries + retains : unknown))
        .add("  sent      " + traffic(link, "sent"))
        .add("  received  " + traffic(link, "received"))
        .all(DataUseLines.of(link))
        .addIf(answer.has("airtime"), "  airtime   " + answer.doc("airtime").fill(AIRTIME))
        .addIf(answer.has("silent_after_s"), "  silence   a machine is missed after " + silent)
        .addIf(
            link.number("refused_frames") > 0,
            "  refused   " + link.counted("refused_frames", "frame"))
        .add("  peers     " + (peers.isEmpty() ? "none reachable" : peers))
        .add("  pending   " + link.counted("owed", "entry") + outbox)
        .all(visible(answer.texts("visible")))
        .all(setAside(answer, colours))
        .fit(colours);
  }

  /** Lists what the owner of the transport can read. */
  private static List<String> visible(List<String> kinds) {
    Lines lines = new Lines();
    for (int i = 0; i < kinds.size(); i++) {
      lines.labelled(i == 0 ? "  visible   " : " ".repeat(12), kinds.get(i));
    }
    return lines.list();
  }

  private static List<String> radio(AnswerFields radio, long pending) {
    String allowed = radio.real("allowed_pct") < 100 ? ", allowed {allowed_pct} %" : "";
    long hours = Math.round((double) pending / radio.number("frames_per_hour"));
    String own = ", added by EchoField; to remove it, stop the agent and run";
    String skipped = Lists.bytes(radio.number("skipped_bytes")) + " of log text or junk, ";
    return new Lines()
        .add(radio.fill("  radio     {device}"), radio.fill("  air       {air}"))
        .add(
            radio.fill("  channel   number {channel_index}")
                + (radio.has("remove_channel") ? own : ""))
        .labelled("            ", radio.text("remove_channel"))
        .add(radio.fill("  busy      {busy_pct} %, sent {sent_pct} % of the last hour" + allowed))
        .add(
            radio.fill(
                "  pace      {share_pct} % of the channel: {frames_per_hour} full frames an hour"))
        .addIf(
            hours > 0,
            "            at one frame each, the pending entries take " + Plural.of(hours, "hour"))
        .addIf(
            radio.number("skipped_bytes") > 0,
            "  skipped   " + skipped + radio.counted("broken_reports", "broken message"))
        .list();
  }

  /** Shows the entries that are pending on a link, and the reason. */
  public static List<String> outbox(AnswerFields answer, Colours colours, Instant now) {
    Lines lines = new Lines();
    long pending = answer.number("pending");
    if (pending == 0) {
      lines.add(answer.fill("Nothing is pending on the link {link}."));
    } else {
      String entries = (answer.flag("complete") ? "" : "at least ") + Plural.of(pending, "entry");
      String waits = Lists.bytes(answer.number("bytes")) + (pending == 1 ? ", waits" : ", wait");
      lines.add(entries + ", " + waits + answer.fill(" for the link {link}: {reason}"));
      for (AnswerFields peer : answer.docs("peers")) {
        lines.add(peer.fill("  {node} has not confirmed ") + peer.counted("not_shown", "entry"));
      }
      long more = pending - answer.docs("entries").size();
      lines.section(entries(answer.docs("entries"), colours, now));
      lines.addIf(more > 0, "and " + more + " more");
    }
    return lines.all(setAside(answer, colours)).fit(colours);
  }

  /** Shows the features of a broker. */
  public static List<String> broker(AnswerFields answer, Colours colours, Instant now) {
    Lines lines = new Lines();
    Lines advice = new Lines();
    for (AnswerFields finding : answer.docs("findings")) {
      String what = finding.text("what");
      String start = "%-18s %-8s ".formatted(what, VERDICTS.get(finding.text("verdict")));
      String found = finding.fill("{found}");
      lines.all(Paragraph.broken(start, " ".repeat(start.length()), found, colours.columns()));
      advice.labelled(what + ": ", finding.text("next"));
    }
    String link = answer.text("link");
    String usable = "Nodes can use it" + (link.isEmpty() ? "." : ": --link " + ShellWord.of(link));
    String end = answer.flag("usable") ? usable : answer.fill("Nodes cannot use {broker}");
    return lines.section(advice.fit(colours)).add("", end).list();
  }

  private static List<String> entries(List<AnswerFields> entries, Colours colours, Instant now) {
    Table table = new Table(colours, ">AGE", ">BYTES", "TASK", "KIND", "~BY", "~TEXT");
    for (AnswerFields entry : entries) {
      table.row(
          TimeText.age(entry.text("time"), now),
          entry.number("bytes"),
          entry.has("task") ? entry.text("task").substring(0, 8) : "-",
          entry.text("kind"),
          entry.text("author"),
          entry.as(Remark.class).plainText());
    }
    return table.lines();
  }

  private static List<String> setAside(AnswerFields answer, Colours colours) {
    Lines lines = new Lines();
    for (AnswerFields aside : answer.docs("set_aside")) {
      String size = aside.counted("frames", "frame") + ", " + Lists.bytes(aside.number("bytes"));
      String why = Table.printable(aside.joined("; ", "reason", "next"));
      lines.section(List.of(colours.red("set aside") + ": " + size + ": " + why));
    }
    return lines.list();
  }

  private static String traffic(AnswerFields link, String way) {
    String frames = link.counted(way + "_frames", "frame");
    return Lists.bytes(link.number(way + "_bytes")) + " in " + frames;
  }
}
