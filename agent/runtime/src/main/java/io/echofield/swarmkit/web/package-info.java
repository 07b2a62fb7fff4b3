/** HTTP server infrastructure shared by all ports of a node. */
package io.echofield.swarmkit.web;
