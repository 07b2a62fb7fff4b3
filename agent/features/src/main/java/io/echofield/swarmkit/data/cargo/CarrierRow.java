package io.echofield.swarmkit.data.cargo;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.core.text.Texts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A van or USB drive that has data of a transfer or source, as {@code file.list} reports it.
 *
 * @param van empty for a drive
 * @param since empty if the clock was wrong or not set
 * @param complete whether it got all that was waiting
 */
public record CarrierRow(Optional<String> van, Optional<String> since, boolean complete) {
  /** Returns the rows, complete ones first; empty if there are none. */
  public static Optional<List<CarrierRow>> of(List<Carriers.Loaded> carriers) {
    List<CarrierRow> rows =
        carriers.stream()
            .sorted(
                Comparator.comparing((Carriers.Loaded one) -> !one.complete())
                    .thenComparingLong(Carriers.Loaded::sinceMillis))
            .map(one ->
                new CarrierRow(one.van(), Documents.knownTime(one.sinceMillis()), one.complete()))
            .toList();
    return rows.isEmpty() ? Optional.empty() : Optional.of(rows);
  }

  /** Returns a phrase such as {@code on van-1 and partly on a USB drive}. */
  public static String places(List<CarrierRow> rows) {
    return Texts.joinWithAnd(rows.stream().map(CarrierRow::place).toList());
  }

  public String place() {
    return (complete ? "on " : "partly on ") + van.orElse("a USB drive");
  }
}
