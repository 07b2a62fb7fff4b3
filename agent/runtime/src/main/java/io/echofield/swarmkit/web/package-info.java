/** What all HTTP ports of a node have in common. */
package io.echofield.swarmkit.web;
