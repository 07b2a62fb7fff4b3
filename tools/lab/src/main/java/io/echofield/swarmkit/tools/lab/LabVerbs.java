package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.tools.cli.tree.Verb;
import io.echofield.swarmkit.tools.cli.tree.VerbSource;
import java.util.List;

/** Adds the commands {@code sim}, {@code crash-test} and {@code bench}. */
public final class LabVerbs implements VerbSource {
  @Override
  public List<Verb> verbs() {
    return List.of(
        Verb.of("crash-test", CrashTestVerb::new),
        Verb.group(
            "sim",
            "sim run|list|replay",
            "Simulates swarms with failures in virtual time, and checks every invariant.",
            Verb.of("run", SimRunVerb::new),
            Verb.of("list", SimVerbs.Listing::new),
            Verb.of("replay", SimReplayVerb::new)),
        Verb.of("bench", BenchVerb::of));
  }
}
