/** Finds the scripts and services that orders may name. */
package io.echofield.swarmkit.app.orders;
