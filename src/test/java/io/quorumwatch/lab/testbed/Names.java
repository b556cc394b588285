package io.quorumwatch.lab.testbed;

import java.util.List;
import java.util.stream.Collectors;

/** Host names in the lab's own mount namespace. Its name server is a closed port on the lab's loopback interface. */
public final class Names {

    private Names() {}

    /** Makes the names resolve until the result is closed. Call it once, after {@link Testbed#prepare} and before an agent starts. */
    public static Undo publish(List<Host> hosts) {
        String entries = hosts.stream()
                .map(host -> host.address() + " " + host.dnsName())
                .collect(Collectors.joining("\n"));
        Commands.run("""
                cd %s
                cp /etc/hosts hosts.original
                printf '\\n%s\\n' | cat hosts.original - >hosts
                echo 'nameserver 127.0.0.1' >resolv.conf
                mount --bind hosts /etc/hosts
                mount --bind resolv.conf /etc/resolv.conf
                """, Testbed.ROOT, entries);
        return () -> Commands.run("cd %s; cat hosts.original >hosts", Testbed.ROOT);
    }
}
