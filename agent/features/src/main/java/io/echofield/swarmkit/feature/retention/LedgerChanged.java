package io.echofield.swarmkit.feature.retention;

/**
 * Aborts the computation of a retention floor because another floor or a fork arrived, or the store
 * was opened again.
 */
final class LedgerChanged extends RuntimeException {
  private static final long serialVersionUID = 1L;

  LedgerChanged() {
    super("the ledger changed while a floor was computed");
  }
}
