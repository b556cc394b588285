package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.config.ClusterConfig;

/** The agent's own failing components, which {@code status} names without being asked. */
final class AgentFailures {

    static final String PATH = "/health/" + ClusterConfig.AGENT;

    private AgentFailures() {}

    /** An outage also fails the agent's scrapes, so those say nothing about the agent. */
    static boolean isAlwaysShown(String component) {
        return component.startsWith(ClusterConfig.AGENT + "/") && !component.equals(ClusterConfig.AGENT + "/scrape");
    }

    /** Returns what follows the component's reason, such as the failing receiver and its error. */
    static String error(String name, JsonNode component) {
        JsonNode error = component.path("details").path("error");
        return isAlwaysShown(name) && error.isTextual() ? ": " + error.asText() : "";
    }
}
