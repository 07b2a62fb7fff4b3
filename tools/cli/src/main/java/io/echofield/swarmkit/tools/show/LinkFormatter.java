package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.LinkDetails;
import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.OutboxDetails;
import io.echofield.swarmkit.api.task.Remark;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.feature.alerts.AlertFields;
import io.echofield.swarmkit.feature.encryption.EncryptionFields;
import io.echofield.swarmkit.link.RoundTrip;
import io.echofield.swarmkit.link.SetAside;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Formats a link, its pending entries, and the test of a broker. */
public final class LinkFormatter {
  private static final Map<String, String> LABEL_BY_VERDICT =
      Map.of("good", "ok", "limited", "limited", "bad", "failed");

  private LinkFormatter() {}

  /** Shows everything about a link. */
  public static List<String> link(AnswerFields answer, Colours colours, Instant now) {
    LinkDetails details = answer.as(LinkDetails.class);
    LinkRow link = details.link();
    LinkRow.Activity activity = link.activity();
    String carries = "up to " + Texts.size(details.frameBytesMax()) + " per frame";
    String retains = details.retained() ? ", and stores retained messages" : "";
    String unknown = "not known yet: it has not been up since the node started";
    Optional<Long> silentSeconds = answer.as(AlertFields.class).silentAfterS();
    String silent = silentSeconds.map(seconds -> Spans.exact(seconds * 1_000)).orElse("");
    String peers = String.join(" ", link.listeners());
    String outbox = link.owed() > 0 ? ": echofield outbox show " + link.name() : "";
    long refused = activity.refusedFrames();
    return new Lines()
        .add(link.name() + " is " + link.state() + " for " + TimeText.age(activity.since(), now))
        .addLabelled("  reason    ", link.reason())
        .addLabelled("  next      ", link.next())
        .add("  address   " + link.address().orElse(""))
        .addLabelled(
            "  line      ", activity.roundTrip().map(LinkFormatter::formatRoundTrip).orElse(""))
        .addAll(details.radio().map(radio -> radio(radio, link.owed())).orElse(List.of()))
        .add("  carries   " + (details.limitsKnown().orElse(true) ? carries + retains : unknown))
        .add("  sent      " + traffic(activity.sentBytes(), activity.sentFrames()))
        .add("  received  " + traffic(activity.receivedBytes(), activity.receivedFrames()))
        .addAll(link.traffic().map(DataUseLines::of).orElse(List.of()))
        .addLabelled("  airtime   ", details.airtime().map(LinkFormatter::airtime).orElse(""))
        .addLabelled("  silence   a machine counts as silent after ", silent)
        .addIf(refused > 0, "  refused   " + Plural.of(refused, "frame"))
        .add("  peers     " + (peers.isEmpty() ? "none reachable" : peers))
        .add("  pending   " + Plural.of(link.owed(), "entry") + outbox)
        .addAll(visibleDataLines(answer.as(EncryptionFields.class).visible().orElse(List.of())))
        .addAll(refusedFrameLines(details.setAside(), colours))
        .fit(colours);
  }

  private static String formatRoundTrip(RoundTrip trip) {
    return "round trip " + trip.text() + (trip.slow() ? ": slow, so the node saves traffic" : "");
  }

  private static String airtime(LinkDetails.AirtimeUse used) {
    return Texts.format(
        "%s s in the last hour, %s %% of this node's budget, which is %s %% of the channel;"
            + " %s s since the start",
        used.hourSeconds(), used.hourBudgetPct(), used.budgetPct(), used.allSeconds());
  }

  /** Lists what the owner of the transport can read. */
  private static List<String> visibleDataLines(List<String> kinds) {
    Lines lines = new Lines();
    for (int i = 0; i < kinds.size(); i++) {
      lines.addLabelled(i == 0 ? "  visible   " : " ".repeat(12), kinds.get(i));
    }
    return lines.toList();
  }

  private static List<String> radio(LinkDetails.Radio radio, long pending) {
    String allowed =
        radio.allowedPct().doubleValue() < 100 ? ", allowed " + radio.allowedPct() + " %" : "";
    long hours = Math.round((double) pending / radio.framesPerHour());
    String own = ", added by EchoField; to remove it, stop the agent and run";
    String busy = radio.busyPct() + " %, sent " + radio.sentPct() + " % of the last hour";
    String frames = radio.framesPerHour() + " full frames an hour";
    String skipped = Texts.size(radio.skippedBytes()) + " of log text or junk, ";
    return new Lines()
        .add("  radio     " + radio.device(), "  air       " + radio.air())
        .add(
            "  channel   number "
                + radio.channelIndex()
                + (radio.removeChannel().isPresent() ? own : ""))
        .addLabelled("            ", radio.removeChannel().orElse(""))
        .add("  busy      " + busy + allowed)
        .add("  pace      " + radio.sharePct() + " % of the channel: " + frames)
        .addIf(
            hours > 0,
            "            at one frame each, the pending entries take " + Plural.of(hours, "hour"))
        .addIf(
            radio.skippedBytes() > 0,
            "  skipped   " + skipped + Plural.of(radio.brokenReports(), "broken message"))
        .toList();
  }

  /** Shows the entries that are pending on a link, and the reason. */
  public static List<String> outbox(AnswerFields answer, Colours colours, Instant now) {
    OutboxDetails outbox = answer.as(OutboxDetails.class);
    Lines lines = new Lines();
    long pending = outbox.pending();
    if (pending == 0) {
      lines.add("Nothing is pending on the link " + outbox.link() + ".");
    } else {
      String entries = (outbox.complete() ? "" : "at least ") + Plural.of(pending, "entry");
      String waits = Texts.size(outbox.bytes()) + (pending == 1 ? ", waits" : ", wait");
      String link = " for the link " + outbox.link() + ": " + outbox.reason().orElse("");
      lines.add(entries + ", " + waits + link);
      for (OutboxDetails.LaggingPeer peer : outbox.peers()) {
        lines.add("  " + peer.node() + " has not confirmed " + Plural.of(peer.notShown(), "entry"));
      }
      long more = pending - outbox.entries().size();
      lines.addSection(entries(outbox.entries(), colours, now));
      lines.addIf(more > 0, "and " + more + " more");
    }
    return lines.addAll(refusedFrameLines(outbox.setAside(), colours)).fit(colours);
  }

  /** Shows the features of a broker. */
  public static List<String> broker(AnswerFields answer, Colours colours, Instant now) {
    Lines lines = new Lines();
    Lines advice = new Lines();
    for (AnswerFields finding : answer.docs("findings")) {
      String what = finding.text("what");
      String start = "%-18s %-8s ".formatted(what, LABEL_BY_VERDICT.get(finding.text("verdict")));
      String found = finding.fill("{found}");
      lines.addAll(Paragraph.wrap(start, " ".repeat(start.length()), found, colours.columns()));
      advice.addLabelled(what + ": ", finding.text("next"));
    }
    String link = answer.text("link");
    String usable = "Nodes can use it" + (link.isEmpty() ? "." : ": --link " + ShellWord.of(link));
    String end = answer.flag("usable") ? usable : answer.fill("Nodes cannot use {broker}");
    return lines.addSection(advice.fit(colours)).add("", end).toList();
  }

  private static List<String> entries(
      List<OutboxDetails.Pending> entries, Colours colours, Instant now) {
    Table table = new Table(colours, ">AGE", ">BYTES", "TASK", "KIND", "~BY", "~TEXT");
    for (OutboxDetails.Pending pending : entries) {
      Remark entry = pending.entry().remark();
      table.row(
          TimeText.age(entry.time(), now),
          pending.bytes(),
          pending.task().map(Lists::shortId).orElse("-"),
          entry.kind(),
          entry.author(),
          entry.plainText());
    }
    return table.lines();
  }

  private static List<String> refusedFrameLines(List<SetAside> refused, Colours colours) {
    Lines lines = new Lines();
    for (SetAside aside : refused) {
      String size = Plural.of(aside.frames(), "frame") + ", " + Texts.size(aside.bytes());
      String why = Table.printable(Lines.joinNonEmpty("; ", aside.reason(), aside.next()));
      lines.addSection(List.of(colours.red("set aside") + ": " + size + ": " + why));
    }
    return lines.toList();
  }

  private static String traffic(long bytes, long frames) {
    return Texts.size(bytes) + " in " + Plural.of(frames, "frame");
  }
}
