/** Key-value pairs, their encoding, and the memtable. */
package io.echofield.swarmkit.store.mapdb.cell;
