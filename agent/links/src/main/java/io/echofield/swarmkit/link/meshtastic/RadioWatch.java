package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.sync.AirShare;
import io.echofield.swarmkit.link.RadioState;
import io.echofield.swarmkit.wire.meshtastic.Load;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tracks a radio's load reports, and produces warnings about what slows the link. Thread-safe;
 * times are monotonic milliseconds.
 */
final class RadioWatch {
  /**
   * Time without a packet from a member after which a warning is shown. Members report four times
   * in this period.
   */
  static final long ALONE_MILLIS = 3_600_000;

  private static final int STRANGERS_MAX = 1_000;
  private static final String FASTER = "choose a faster preset on all radios";
  private static final Map<Integer, String> PARTS =
      Map.of(2, "half", 4, "a quarter", 8, "an eighth");

  final RadioSetup setup;
  private final MeshtasticSettings link;

  // Guarded by this.
  private AirtimeThrottle pace;
  private Load load;
  private boolean refused;
  private long memberMono;
  private final Set<Integer> strangers = new HashSet<>();

  RadioWatch(RadioSetup setup, MeshtasticSettings link, Load load, long nowMono) {
    this.setup = setup;
    this.link = link;
    this.pace =
        AirtimeThrottle.of(setup.air().modem(), setup.air().dutyPercent(), link.airtimePercent());
    this.memberMono = nowMono;
    boolean unused = measured(load);
  }

  /** Applies the radio's per-minute load report. Returns whether the send rate changed. */
  synchronized boolean measured(Load reported) {
    AirtimeThrottle before = pace;
    load =
        Load.newBuilder()
            .setBusy(percent(reported.getBusy()))
            .setSent(percent(reported.getSent()))
            .build();
    pace = pace.after(load.getBusy(), load.getSent());
    return !pace.equals(before);
  }

  private static float percent(float reported) {
    return reported > 0 ? Math.min(reported, 100) : 0;
  }

  synchronized AirShare share() {
    return pace.share();
  }

  /** Records whether the radio rejected the last frame because of its duty cycle. */
  synchronized void refused(boolean now) {
    refused = now;
  }

  synchronized boolean isRefused() {
    return refused;
  }

  /** Records a packet received from another radio. */
  synchronized void heard(int radio, boolean ofSwarm, long nowMono) {
    if (ofSwarm) {
      memberMono = nowMono;
      strangers.clear();
    } else if (strangers.size() < STRANGERS_MAX) {
      strangers.add(radio);
    }
  }

  /** Returns the warnings for the operator, each with advice. */
  synchronized Map<String, String> notes(long nowMono) {
    Map<String, String> notes = new LinkedHashMap<>();
    String slower =
        pace.slower() == 1
            ? ""
            : "; this node sends at " + PARTS.get(pace.slower()) + " of its pace";
    String duty = Reading.decimal(Math.round(1_000 * pace.dutyPercent())) + " %";
    if (refused) {
      notes.put("the radio has used its " + duty + " of this hour", "wait, or " + FASTER);
    } else if (pace.isNearDutyCycle(load.getSent())) {
      notes.put(
          "the radio has used most of its " + duty + " of this hour" + slower,
          "wait, or " + FASTER);
    } else if (load.getBusy() >= AirtimeThrottle.BUSY_PERCENT) {
      notes.put("the channel is " + Math.round(load.getBusy()) + " % busy" + slower, FASTER);
    }
    notes.putAll(setup.notes());
    if (nowMono - memberMono >= ALONE_MILLIS && !strangers.isEmpty()) {
      String radios = strangers.size() + (strangers.size() == 1 ? " radio" : " radios");
      notes.put(
          "hears " + radios + ", none of this swarm",
          "compare the line `air` of echofield link show on both machines");
    }
    return notes;
  }

  synchronized RadioState state(Framing framing) {
    AirShare share = pace.share();
    SwarmChannel channel = setup.channel();
    return new RadioState(
        setup.device(),
        setup.air().text() + ", channel " + channel.name() + " " + channel.mark(),
        channel.index(),
        setup.removal(),
        load.getBusy(),
        load.getSent(),
        pace.dutyPercent(),
        pace.sharePercent() / pace.slower(),
        3_600.0 * share.microsPerSecond() / share.cost().micros(link.frameBytes()),
        framing.skippedBytes.sum(),
        framing.brokenReports.sum());
  }
}
