package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.core.sync.AirShare;

/**
 * The LoRa modulation of a Meshtastic radio, from which a frame's airtime is computed. Source:
 * Semtech's SX126x data sheet, section 6.1.4, with a header, a checksum and the firmware's
 * preamble.
 *
 * @param codingRate 5 to 8, for 4/5 to 4/8
 * @param signsPackets whether the radio signs each packet that has room for it, as firmware 2.8
 *     does
 */
public record Modem(int bandwidthHz, int spreadFactor, int codingRate, boolean signsPackets)
    implements AirShare.Cost {
  /** Maximum size of a frame in a 255-byte LoRa packet. */
  public static final int FRAME_BYTES_MAX = 231;

  /** Maximum size of a frame that leaves space for the radio's signature. */
  static final int SIGNED_BYTES_MAX = 165;

  private static final int SIGNATURE_BYTES = 66;

  /** Packet overhead: the 16-byte header, port number, flags and a short length field. */
  private static final int ENVELOPE_BYTES = 23;

  private static final double PREAMBLE_SYMBOLS = 16 + 4.25;

  /**
   * Symbol duration at or above which a symbol carries two bits fewer (low data rate optimisation).
   */
  private static final double SLOW_SYMBOL_MICROS = 16_000;

  @Override
  public int micros(int frameBytes) {
    int bytes = frameBytes + ENVELOPE_BYTES + (frameBytes < 128 ? 0 : 1);
    bytes += signsPackets && frameBytes <= SIGNED_BYTES_MAX ? SIGNATURE_BYTES : 0;
    double blocks = Math.ceil((8.0 * bytes - 4 * spreadFactor + 44) / (4 * symbolBits()));
    return (int) ((PREAMBLE_SYMBOLS + 8 + blocks * codingRate) * symbolMicros());
  }

  private double symbolMicros() {
    return 1e6 * (1 << spreadFactor) / bandwidthHz;
  }

  private int symbolBits() {
    return symbolMicros() >= SLOW_SYMBOL_MICROS ? spreadFactor - 2 : spreadFactor;
  }
}
