package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.wire.collect.Room;

/** Describes how much more a source can keep. Has no side effects. */
public final class Rooms {
  private Rooms() {}

  public static Room ofDisk(int disk, long freeBytes, long deletableBytes) {
    return Room.newBuilder()
        .setDisk(disk)
        .setFreeBytes(twoDigits(freeBytes))
        .setDeletableBytes(twoDigits(deletableBytes))
        .build();
  }

  public static Room ofSpool(long seconds) {
    return Room.newBuilder().setSeconds(twoDigits(Math.max(1, seconds))).build();
  }

  private static long twoDigits(long number) {
    return number < 100 ? number : 10 * twoDigits(number / 10);
  }
}
