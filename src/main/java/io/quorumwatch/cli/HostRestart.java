package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.cli.RestartRequests.Member;
import io.quorumwatch.cli.RestartRequests.Outcome;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ExitCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks for all members of a host as one. Every caller reserves in the order of the clusters' names, and keeps nothing new after a refusal, so
 * two callers cannot wait for each other.
 *
 * @param members sorted by cluster
 * @param unchecked the watched clusters of which no member was found on the host
 */
record HostRestart(String host, List<Member> members, List<String> unchecked, RestartRequests requests) {

    /** Returns the refusal that no wait can end, or null. */
    @Nullable
    Outcome conflict() {
        for (int i = 1; i < members.size(); i++) {
            Member first = members.get(i - 1);
            Member second = members.get(i);
            if (first.cluster().equals(second.cluster())) {
                String text =
                        host + " is NOT safe to restart. It runs " + first.name() + " and " + second.name() + " of "
                                + first.cluster()
                                + ", and the agent approves one member of a cluster at a time. Move one of them,"
                                + " or go on without approval.";
                ObjectNode json = JsonNodeFactory.instance
                        .objectNode()
                        .put("host", host)
                        .put("safe", false)
                        .put("message", text);
                json.putArray("members");
                return new Outcome(ExitCode.FAILED, text, json);
            }
        }
        return null;
    }

    Outcome check() {
        return advice(askAll(requests::check));
    }

    Outcome reserve(String duration, boolean silence) {
        Map<Member, Outcome> checked = askAll(requests::check);
        if (!checked.values().stream().allMatch(Outcome::isOk)) {
            return advice(checked);
        }
        Map<Member, Outcome> reserved = new LinkedHashMap<>();
        List<Member> taken = new ArrayList<>();
        try {
            for (Map.Entry<Member, Outcome> each : checked.entrySet()) {
                Member member = each.getKey();
                Outcome outcome = requests.reserve(member, duration, silence);
                // A request without an answer may have reserved too.
                if (outcome.exitCode() != ExitCode.FAILED && !isHeldByCaller(member, each.getValue())) {
                    taken.add(member);
                }
                reserved.put(member, outcome);
                if (!outcome.isOk()) {
                    checked.put(member, outcome);
                    return advice(checked);
                }
            }
            taken.clear();
            return advice(reserved);
        } finally {
            // One that cannot be released expires.
            for (Member member : taken) {
                Outcome unused = requests.release(member, false);
            }
        }
    }

    /** Releases nothing while another caller holds one of the members. */
    Outcome release(boolean force) {
        if (!force) {
            for (Member member : members) {
                Outcome checked = requests.check(member);
                if (checked.json() == null) {
                    throw CommandFailure.failed(member + ": " + checked.text());
                }
                String holder = RestartRequests.holderOf(member, checked.json());
                if (holder != null && !holder.equals(requests.holder())) {
                    String text = member + ": the reservation is held by " + holder
                            + "; release it with that --holder, or with --force";
                    return new Outcome(ExitCode.FAILED, text, null);
                }
            }
        }
        Map<Member, Outcome> outcomes = askAll(member -> requests.release(member, force));
        return new Outcome(exitCode(outcomes), lines(outcomes), json(outcomes));
    }

    private boolean isHeldByCaller(Member member, Outcome checked) {
        return requests.holder().equals(RestartRequests.holderOf(member, checked.json()));
    }

    private Map<Member, Outcome> askAll(Function<Member, Outcome> request) {
        Map<Member, Outcome> outcomes = new LinkedHashMap<>();
        members.forEach(member -> outcomes.put(member, request.apply(member)));
        return outcomes;
    }

    private Outcome advice(Map<Member, Outcome> outcomes) {
        int exitCode = exitCode(outcomes);
        String verdict = switch (exitCode) {
            case ExitCode.OK -> host + " is safe to restart.";
            case ExitCode.FAILED -> host + " is NOT safe to restart.";
            default -> "It is unknown whether " + host + " is safe to restart.";
        };
        boolean safe = exitCode == ExitCode.OK;
        ObjectNode json = json(outcomes).put("safe", safe);
        unchecked.forEach(json.putArray("unchecked_clusters")::add);
        return new Outcome(exitCode, verdict + "\n" + lines(outcomes) + (safe ? uncheckedLine() : ""), json);
    }

    /** The command cannot list a remote host's addresses, so an approval states what it does not cover. */
    private String uncheckedLine() {
        return unchecked.isEmpty()
                ? ""
                : "\nNot checked: " + String.join(", ", unchecked)
                        + " (no member found on this host). If one runs there under another address, add that with --host.";
    }

    /** A missing answer outranks a refusal. */
    private static int exitCode(Map<Member, Outcome> outcomes) {
        return outcomes.values().stream().mapToInt(Outcome::exitCode).max().orElseThrow();
    }

    private static String lines(Map<Member, Outcome> outcomes) {
        return outcomes.entrySet().stream()
                .map(each -> each.getKey().cluster() + ": " + each.getValue().text())
                .collect(Collectors.joining("\n"));
    }

    private ObjectNode json(Map<Member, Outcome> outcomes) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("host", host);
        ArrayNode entries = json.putArray("members");
        outcomes.forEach((member, outcome) -> {
            ObjectNode entry =
                    entries.addObject().put("cluster", member.cluster()).put("member", member.name());
            if (outcome.json() instanceof ObjectNode fields) {
                entry.setAll(fields);
            } else {
                entry.put("error", outcome.text());
            }
        });
        return json;
    }
}
