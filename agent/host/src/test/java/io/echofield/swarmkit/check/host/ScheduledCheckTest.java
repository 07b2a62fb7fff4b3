package io.echofield.swarmkit.check.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduledCheckTest {
  private static final long DAY = TimeUnit.DAYS.toMillis(1);

  /** A subject whose state the test sets; null: the check fails. */
  private static final class Switch implements NamedCheck.Subject {
    private Boolean up = true;
    private int looks;

    @Override
    public String kind() {
      return "test";
    }

    @Override
    public String text() {
      return "switch";
    }

    @Override
    public long usualTimeoutMillis(long cycleMillis) {
      return cycleMillis;
    }

    @Override
    public HealthCheck check(String name) {
      return deadline -> {
        looks++;
        if (up == null) {
          throw new CheckException("dark");
        }
        HealthState state = up ? HealthState.OK : HealthState.CRITICAL;
        return List.of(new Reading(name + "_up", up ? 1_000 : 0, state));
      };
    }
  }

  private final Switch db = new Switch();
  private final Switch web = new Switch();
  private final ScheduledCheck dbCheck = check("db", db, 0, Optional.empty());
  private final ScheduledCheck webCheck = check("web", web, 0, Optional.of(dbCheck));
  private long cycle = System.nanoTime() + TimeUnit.HOURS.toNanos(1);

  private static ScheduledCheck check(
      String name, Switch subject, long interval, Optional<ScheduledCheck> after) {
    return check(name, subject, interval, after, Optional.empty());
  }

  private static ScheduledCheck check(
      String name,
      Switch subject,
      long interval,
      Optional<ScheduledCheck> after,
      Optional<QuietHours> pause) {
    OptionalLong every = interval == 0 ? OptionalLong.empty() : OptionalLong.of(interval);
    return new ScheduledCheck(
        new NamedCheck(name, subject, every, OptionalLong.empty(), Optional.empty(), pause),
        1_000,
        after);
  }

  @Test
  void aCheckIsNotJudgedWhileItsDependencyIsDown() throws Exception {
    web.up = false;
    assertThat(webCheck.look(cycle).readings()).extracting(Reading::milli).containsExactly(0L);
    db.up = false;
    cycle++;
    Findings found = webCheck.look(cycle);
    assertThat(found.readings()).isEmpty();
    assertThat(found.reasons()).containsEntry("web_waits", "not evaluated while db is down");
    dbCheck.look(cycle);
    assertThat(db.looks).as("one look in each cycle").isEqualTo(2);
    web.up = true;
    cycle++;
    assertThat(webCheck.look(cycle).readings()).extracting(Reading::milli).containsExactly(1_000L);
  }

  @Test
  void aDependencyWithUnknownStateExcusesNothing() throws Exception {
    web.up = false;
    db.up = null;
    assertThat(webCheck.look(cycle).readings()).hasSize(1);
    assertThatThrownBy(() -> dbCheck.look(cycle)).hasMessage("dark");
  }

  @ParameterizedTest(name = "{0} at {1}")
  @CsvSource({
    "02:00-3:30, 02:00, true",
    "02:00-3:30, 03:30, false",
    "23:00 - 01:00, 00:59, true",
    "23:00 - 01:00, 12:00, false",
    "04:00-04:00, 12:00, true"
  })
  void aPauseCoversADailyTimeRange(String text, String now, boolean covered) {
    assertThat(pause(text).covers(LocalTime.parse(now))).isEqualTo(covered);
  }

  @Test
  void nothingIsCheckedDuringAPause() throws Exception {
    web.up = false;
    Findings found =
        check("web", web, 0, Optional.empty(), Optional.of(pause("00:00-00:00"))).look(cycle);
    assertThat(found.readings()).isEmpty();
    assertThat(found.reasons()).containsEntry("web_waits", "pause until 00:00");
    assertThat(web.looks).isZero();
  }

  private static QuietHours pause(String text) {
    return QuietHours.parse(text)
        .fold(
            good -> good,
            reason -> {
              throw new IllegalArgumentException(reason);
            });
  }

  @Test
  void aHealthyCheckIsNotRepeatedWithinItsInterval() throws Exception {
    Switch rare = new Switch();
    ScheduledCheck check = check("rare", rare, DAY, Optional.empty());
    check.look(cycle++);
    assertThat(check.look(cycle++).readings()).hasSize(1);
    assertThat(rare.looks).isEqualTo(1);
    Switch bad = new Switch();
    bad.up = false;
    ScheduledCheck other = check("bad", bad, DAY, Optional.empty());
    other.look(cycle++);
    other.look(cycle++);
    assertThat(bad.looks).as("a fault is looked at in each cycle").isEqualTo(2);
  }
}
