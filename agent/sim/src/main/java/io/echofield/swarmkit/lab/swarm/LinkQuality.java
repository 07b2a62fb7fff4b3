package io.echofield.swarmkit.lab.swarm;

/**
 * The loss, duplication and delay of a virtual link, in each direction.
 *
 * @param loss probability that a frame is lost, 0 to 1
 * @param duplicate probability that a frame arrives twice
 * @param delayMinMillis shortest delay
 * @param delayMaxMillis longest delay; frames overtake each other within the range
 */
public record LinkQuality(double loss, double duplicate, long delayMinMillis, long delayMaxMillis) {
  public static final LinkQuality GOOD = new LinkQuality(0, 0, 1, 5);
  public static final LinkQuality BAD = new LinkQuality(0.2, 0.1, 1, 3_000);
}
