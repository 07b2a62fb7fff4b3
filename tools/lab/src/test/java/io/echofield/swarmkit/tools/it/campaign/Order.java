package io.echofield.swarmkit.tools.it.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An order to run a script. Each has a script of its own, so that every run names its order. */
final class Order extends Work {
  enum Kind {
    ONE,
    ANY,
    ALL,
    ROLL
  }

  /** From a line of the story on, a machine must run at least this version. */
  record Due(String machine, int from, int version) {}

  final Kind kind;

  /** The version of the script when it was ordered. */
  final int version;

  final List<Due> corrections = new ArrayList<>();

  /** The runs that the base had shown as running when the operator cancelled them. */
  final List<RecordedRun> cancelledRuns = new ArrayList<>();

  /** The machine with which a roll must begin, if that is certain. */
  Optional<Machine> first = Optional.empty();

  /** The ID of the put that it follows. */
  Optional<String> after = Optional.empty();

  Order(String id, String script, int version, Kind kind, List<Machine> machines, int typed) {
    super(id, script, machines, typed);
    this.kind = kind;
    this.version = version;
  }

  boolean waitsOnlyForItsTurn() {
    return (kind == Kind.ONE || kind == Kind.ALL) && retries == 0 && after.isEmpty();
  }
}
