package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.link.RadioState;
import io.echofield.swarmkit.link.SetAside;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code link.show}.
 *
 * @param limitsKnown false until the link has been up
 */
public record LinkDetails(
    LinkRow link,
    int frameBytesMax,
    boolean retained,
    Optional<Boolean> limitsKnown,
    Optional<AirtimeUse> airtime,
    Optional<Radio> radio,
    List<SetAside> setAside) {

  /** How much of a shared channel this node has used. */
  public record AirtimeUse(
      int rateBps,
      BigDecimal budgetPct,
      long hourBytes,
      BigDecimal hourSeconds,
      BigDecimal hourBudgetPct,
      long allBytes,
      BigDecimal allSeconds) {}

  /**
   * The state reported by a radio; see {@link RadioState}.
   *
   * @param removeChannel the command that removes a channel which this node added
   */
  public record Radio(
      String device,
      String air,
      int channelIndex,
      Optional<String> removeChannel,
      BigDecimal busyPct,
      BigDecimal sentPct,
      BigDecimal allowedPct,
      BigDecimal sharePct,
      long framesPerHour,
      long skippedBytes,
      long brokenReports) {}
}
