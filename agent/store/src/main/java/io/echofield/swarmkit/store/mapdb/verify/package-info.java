/** Reads and verifies a store without its lock. */
package io.echofield.swarmkit.store.mapdb.verify;
