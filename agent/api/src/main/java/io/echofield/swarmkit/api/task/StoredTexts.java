package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.api.record.RecordFacts;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.node.RepairNote;

/** Words for people the notes that nodes store for each other. For one answer. */
record StoredTexts(NodeNames names) {
  /** Returns a note with names in place of keys, and with its reading in words. */
  String note(String stored) {
    return RecordFacts.withNames(AlertTasks.plain(RepairNote.plain(stored)), names);
  }
}
