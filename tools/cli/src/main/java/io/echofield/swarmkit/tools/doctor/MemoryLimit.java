package io.echofield.swarmkit.tools.doctor;

import java.util.Optional;

/**
 * The memory that an agent may use, and how much of it its heap may take.
 *
 * @param megabytes the RAM, or the limit of the container or service; 0 if unknown
 */
record MemoryLimit(long megabytes, long heapMegabytes) {
  /** Minimum RAM for an agent. At this limit, the start script sets a 32 MB heap. */
  private static final long MEGABYTES_MIN = 96;

  /** RAM that the JVM needs in addition to the heap. */
  private static final long NON_HEAP_MEGABYTES = 55;

  /** Returns the limit that the start script has found for this process. */
  static MemoryLimit ofThisProcess() {
    return new MemoryLimit(
        Long.getLong("echofield.memory-mb", 0), Runtime.getRuntime().maxMemory() >> 20);
  }

  /** Returns why the kernel may kill an agent with this limit; empty if the limit is enough. */
  Optional<Diagnosis> diagnosis() {
    if (megabytes == 0
        || megabytes >= Math.max(MEGABYTES_MIN, heapMegabytes + NON_HEAP_MEGABYTES)) {
      return Optional.empty();
    }
    String found = "the agent may use " + megabytes + " MB of RAM, but ";
    return Optional.of(
        megabytes < MEGABYTES_MIN
            ? Diagnosis.fix(
                LastRun.MEMORY,
                found + "needs at least " + MEGABYTES_MIN + " MB",
                "add RAM, or raise its memory limit",
                "")
            : Diagnosis.note(
                LastRun.MEMORY,
                found + "with a full heap it needs " + (heapMegabytes + NON_HEAP_MEGABYTES) + " MB",
                "remove -Xmx from ECHOFIELD_JAVA_OPTS, add RAM, or raise its memory limit",
                ""));
  }
}
