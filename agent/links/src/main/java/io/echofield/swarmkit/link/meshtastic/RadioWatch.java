package io.echofield.swarmkit.link.meshtastic;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
  static final long NO_MEMBER_MILLIS = 3_600_000;

  private static final int FOREIGN_RADIOS_MAX = 1_000;
  private static final String FASTER_PRESET_ADVICE = "choose a faster preset on all radios";
  private static final Map<Integer, String> FRACTION_NAMES =
      Map.of(2, "half", 4, "a quarter", 8, "an eighth");

  final RadioSetup setup;
  private final MeshtasticSettings link;

  @GuardedBy("this")
  private AirtimeThrottle throttle;

  @GuardedBy("this")
  private Load load;

  @GuardedBy("this")
  private boolean dutyCycleExceeded;

  @GuardedBy("this")
  private long lastMemberPacketMono;

  @GuardedBy("this")
  private final Set<Integer> foreignRadios = new HashSet<>();

  RadioWatch(RadioSetup setup, MeshtasticSettings link, Load load, long nowMono) {
    this.setup = setup;
    this.link = link;
    this.throttle =
        AirtimeThrottle.of(
            setup.radioChannel().modem(),
            setup.radioChannel().dutyPercent(),
            link.airtimePercent());
    this.lastMemberPacketMono = nowMono;
    var _ = recordLoad(load);
  }

  /** Applies the radio's per-minute load report. Returns whether the send rate changed. */
  synchronized boolean recordLoad(Load reported) {
    AirtimeThrottle before = throttle;
    load =
        Load.newBuilder()
            .setBusy(percent(reported.getBusy()))
            .setSent(percent(reported.getSent()))
            .build();
    throttle = throttle.adjust(load.getBusy(), load.getSent());
    return !throttle.equals(before);
  }

  private static float percent(float reported) {
    return reported > 0 ? Math.min(reported, 100) : 0;
  }

  synchronized AirShare share() {
    return throttle.share();
  }

  /** Records whether the radio rejected the last frame because of its duty cycle. */
  synchronized void setDutyCycleExceeded(boolean exceeded) {
    dutyCycleExceeded = exceeded;
  }

  synchronized boolean isDutyCycleExceeded() {
    return dutyCycleExceeded;
  }

  /** Records a packet received from another radio. */
  synchronized void recordPacket(int radio, boolean fromSwarm, long nowMono) {
    if (fromSwarm) {
      lastMemberPacketMono = nowMono;
      foreignRadios.clear();
    } else if (foreignRadios.size() < FOREIGN_RADIOS_MAX) {
      foreignRadios.add(radio);
    }
  }

  /** Returns the warnings for the operator, each with advice. */
  synchronized Map<String, String> warnings(long nowMono) {
    Map<String, String> notes = new LinkedHashMap<>();
    String slower =
        throttle.slowdown() == 1
            ? ""
            : "; this node sends at "
                + FRACTION_NAMES.get(throttle.slowdown())
                + " of its normal rate";
    String duty = Reading.decimal(Math.round(1_000 * throttle.dutyPercent())) + " %";
    if (dutyCycleExceeded) {
      notes.put(
          "the radio has used its " + duty + " airtime for this hour",
          "wait, or " + FASTER_PRESET_ADVICE);
    } else if (throttle.isNearDutyCycle(load.getSent())) {
      notes.put(
          "the radio has used most of its " + duty + " airtime for this hour" + slower,
          "wait, or " + FASTER_PRESET_ADVICE);
    } else if (load.getBusy() >= AirtimeThrottle.BUSY_PERCENT) {
      notes.put(
          "the channel is " + Math.round(load.getBusy()) + " % busy" + slower,
          FASTER_PRESET_ADVICE);
    }
    notes.putAll(setup.notes());
    if (nowMono - lastMemberPacketMono >= NO_MEMBER_MILLIS && !foreignRadios.isEmpty()) {
      String radios = foreignRadios.size() + (foreignRadios.size() == 1 ? " radio" : " radios");
      notes.put(
          "hears " + radios + ", none of this swarm",
          "compare the line `air` of echofield link show on both machines");
    }
    return notes;
  }

  synchronized RadioState state(Framing framing) {
    AirShare share = throttle.share();
    SwarmChannel channel = setup.channel();
    return new RadioState(
        setup.device(),
        setup.radioChannel().text() + ", channel " + channel.name() + " " + channel.keyChecksum(),
        channel.index(),
        setup.removalCommand(),
        load.getBusy(),
        load.getSent(),
        throttle.dutyPercent(),
        throttle.sharePercent() / throttle.slowdown(),
        3_600.0 * share.microsPerSecond() / share.cost().micros(link.frameBytes()),
        framing.skippedBytes.sum(),
        framing.brokenReports.sum());
  }
}
