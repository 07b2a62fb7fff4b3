package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.FrameCodec;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Decodes each frame once, however many nodes receive it: decoding is a pure function of the bytes
 * and the swarm. Not thread-safe.
 */
final class FrameMemory {
  /** Maximum number of cached frames. Evicted ones are decoded again. */
  private static final int FRAMES_MAX = 2_048;

  private final FrameCodec codec;
  private final Map<Bytes, Decoded<Frame>> cache =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Bytes, Decoded<Frame>> eldest) {
          return size() > FRAMES_MAX;
        }
      };

  FrameMemory(FrameCodec codec) {
    this.codec = codec;
  }

  Decoded<Frame> decode(Bytes frame) {
    Decoded<Frame> known = cache.get(frame);
    if (known == null) {
      known = codec.decode(frame);
      cache.put(frame, known);
    }
    return known;
  }
}
