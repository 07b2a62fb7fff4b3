/** Small files in which a node keeps state outside its ledger. */
package io.echofield.swarmkit.store.state;
