/** The tables of the ledger and of the node's state, on top of cells. */
package io.echofield.swarmkit.store.mapdb.table;
