package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.machine.FileStep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The things that can happen in a crash test, each with a weight. */
final class EventMix {
  private final RandomGenerator random;
  private final Consumer<String> story;
  private final List<Event> events = new ArrayList<>();

  private record Event(String name, FileStep action) {}

  EventMix(RandomGenerator random, Consumer<String> story) {
    this.random = random;
    this.story = story;
  }

  void add(int weight, String name, FileStep action) {
    events.addAll(Collections.nCopies(weight, new Event(name, action)));
  }

  void runAny() throws IOException {
    Event event = events.get(random.nextInt(events.size()));
    story.accept(event.name());
    event.action().run();
  }
}
