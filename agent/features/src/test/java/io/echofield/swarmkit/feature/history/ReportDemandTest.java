package io.echofield.swarmkit.feature.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.feature.history.ReportDemand.Contact;
import io.echofield.swarmkit.feature.history.ReportDemand.Facts;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReportDemandTest {
  private static final Facts WELL = new Facts(Map.of(), Optional.empty());
  private static final Facts ILL =
      new Facts(Map.of("web_up", HealthState.CRITICAL), Optional.empty());
  private static final long DAY = 86_400_000;

  private final ReportDemand demand = new ReportDemand();

  @Test
  void aLinkedNodeSeeksNoVanEvenIfItHearsANeighbourFirst() {
    demand.observe(Contact.NONE, 1, WELL, 0);
    assertThat(demand.seeksVan()).isFalse();
    demand.onLinked(1_000);
    assertThat(demand.isNeeded()).isFalse();
  }

  @Test
  void aVanWithAnUplinkGetsTheReportButALastingNeighbourDoesNot() {
    demand.observe(Contact.NONE, 0, WELL, 0);
    demand.observe(Contact.NONE, 0, WELL, DAY);
    demand.observe(Contact.NEIGHBOUR, 2, WELL, DAY + 1_000);
    assertThat(demand.seeksVan()).isTrue();
    demand.observe(Contact.NEIGHBOUR, 2, WELL, DAY + ReportDemand.STOP_MILLIS);
    assertThat(demand.isNeeded()).isFalse();
  }

  @Test
  void aLargeFleetWithoutItsBaseAsksNobody() {
    demand.observe(Contact.NONE, ReportDemand.NEIGHBOURS_MAX + 1, WELL, 0);
    demand.observe(Contact.NONE, ReportDemand.NEIGHBOURS_MAX + 1, WELL, DAY);
    assertThat(demand.seeksVan()).isFalse();
    assertThat(demand.isNeeded()).isFalse();
  }

  @Test
  void aDriveOnALargeSiteGetsTheReport() {
    int neighbours = ReportDemand.NEIGHBOURS_MAX + 1;
    demand.observe(Contact.NONE, neighbours, WELL, 0);

    demand.onCarrier(DAY);
    demand.observe(Contact.NONE, neighbours, WELL, DAY);
    assertThat(demand.isNeeded()).isTrue();
    assertThat(demand.seeksVan()).isFalse();

    demand.observe(Contact.NONE, neighbours, WELL, DAY + ReportDemand.STOP_MILLIS);
    assertThat(demand.isNeeded()).isFalse();
  }

  @Test
  void aFlappingCheckRewritesADriveThatStaysAboutOnceAnHour() {
    for (long now = 0; now < DAY; now += 30_000) {
      demand.observe(Contact.NONE, 0, now % 60_000 == 0 ? WELL : ILL, now);
    }
    long revision = demand.revision();
    assertThat(revision).isBetween(24L, 36L);

    demand.onCarrier(DAY);
    assertThat(demand.revision()).isEqualTo(revision + 1);
  }
}
