/**
 * Neighbour discovery: lets members on the same network connect directly while one of them is cut
 * off.
 */
package io.echofield.swarmkit.app.nearby;
