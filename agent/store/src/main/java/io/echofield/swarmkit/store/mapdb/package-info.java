/**
 * The durable ledger of a node: a journal that commits batches, and sorted runs in MapDB files that
 * make them searchable.
 *
 * <p>MapDB alone does not survive a kill during a write, so no MapDB file is ever changed. A batch
 * is committed by one record in the journal and one fdatasync, and its cells go into a memtable.
 * When a journal segment is full, MapDB's data pump writes the memtable's cells in one go as a
 * sorted <i>run</i>: an immutable file that is sealed with checksums. Runs of one size are merged
 * into one of the next size in the background. A look-up searches the memtable, then the runs from
 * the newest to the oldest.
 *
 * <p>A clean stop and a crash are recovered in the same way: from the intact runs, then the rest of
 * the journal.
 *
 * <pre>
 * lock                       who holds the folder
 * format                     version of this layout
 * heads                      how far the journal and the logs have got
 * damaged                    exists after a repair, until an operator deletes it
 * journal/FIRST.log          segments, named by their first batch number
 * runs/FIRST-LAST.db, .seal  runs, named by their batches, and their seals
 * *.corrupt-TIME             damaged files in quarantine
 * *.merged-TIME              files whose entries are in the others ({@link LaterJournals})
 * </pre>
 */
package io.echofield.swarmkit.store.mapdb;
