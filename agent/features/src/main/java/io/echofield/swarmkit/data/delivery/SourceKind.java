package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.MessageCounts;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.util.Optional;

/** What a source delivers. */
public enum SourceKind {
  FILES(Parcel.COLLECT, CollectHold.RECEIVER_FAILED),
  MESSAGES(Parcel.MESSAGES, CollectHold.NOT_PUBLISHED);

  private final String cargo;
  private final CollectHold failure;

  SourceKind(String cargo, CollectHold failure) {
    this.cargo = cargo;
    this.failure = failure;
  }

  /** Returns the kind of the source that sent a summary. */
  public static SourceKind of(SourceSummary summary) {
    return summary.hasMessages() ? MESSAGES : FILES;
  }

  /**
   * Returns the kind of the source that sent a report. A retired one counts as files if in doubt.
   */
  public static SourceKind of(SourceReport report) {
    return report.getRetired() && report.hasFinalMessages() && report.getDeliveredCount() == 0
        ? MESSAGES
        : of(report.getSummary());
  }

  /** Returns the summary of a source that has not started yet. */
  public SourceSummary emptySummary() {
    return this == MESSAGES
        ? SourceSummary.newBuilder().setMessages(MessageCounts.getDefaultInstance()).build()
        : SourceSummary.getDefaultInstance();
  }

  /** Returns the summary of a source that has not run yet. */
  public SourceSummary startingSummary() {
    return this == MESSAGES
        ? SourceSummary.newBuilder()
            .setMessages(MessageCounts.newBuilder().setNotSubscribed("starting"))
            .build()
        : emptySummary();
  }

  /** Returns the word with which the names of its shipments begin. */
  public String cargo() {
    return cargo;
  }

  /** Returns a hold as it is shown. One of a later release counts as a failure of the sink. */
  public CollectHold known(CollectHold hold) {
    return hold == CollectHold.UNRECOGNIZED ? failure : hold;
  }

  public Shipment.Heading heading(Author destination, String source) {
    return new Shipment.Heading(destination, cargo + "/" + source, source, Optional.empty(), "");
  }

  public boolean isReceipt(CollectNote note) {
    return this == MESSAGES ? note.hasBatchReceipt() : note.hasReceipt();
  }
}
