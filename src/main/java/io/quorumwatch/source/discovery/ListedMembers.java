package io.quorumwatch.source.discovery;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Names;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.source.discovery.MemberReport.Listed;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Turns a member list, which is foreign input, into members. A listed URL is used only if {@code allow} covers its host. Pure. */
record ListedMembers(
        DiscoverConfig config,
        MemberTerms terms,
        Function<MemberConfig, @Nullable String> ids,
        Predicate<MemberConfig> neverWorked) {

    private static final String LEARNER = "learner";

    /** One member for each entry that has a usable address, and the given members that the list cannot speak for. */
    Found of(List<Listed> list, Found given, Parameters parameters) {
        List<MemberConfig> rest = new ArrayList<>(given.members());
        List<MemberConfig> members = new ArrayList<>();
        List<DiscoveryProblem> problems = new ArrayList<>(given.problems());
        // TLS settings may be meant for the gRPC port alone. Listed URLs then have the scheme of a scraped one.
        boolean tls = (config.access().speaksTls() && parameters.grpcPort() == 0)
                || (!rest.isEmpty()
                        && rest.stream().allMatch(each -> origin(each).startsWith("https:")));
        for (Listed entry : list) {
            Optional<MemberConfig> advertised = entry.urls().stream()
                    .flatMap(url -> usable(url, tls).stream())
                    .findFirst()
                    .map(url ->
                            new MemberConfig(UrlHost.memberName(url), terms.defaultRole(), url, config.access(), null));
            // An unnamed address may be a load balancer's, so it yields to the advertised one unless that does not
            // work.
            boolean yields = advertised.filter(neverWorked.negate()).isPresent();
            Optional<MemberConfig> own = rest.stream()
                    .filter(each -> entry.urls().contains(origin(each))
                            || (isNamed(each) && each.name().equals(entry.name())))
                    .findFirst()
                    .or(() -> rest.stream()
                            .filter(each -> entry.id().equals(ids.apply(each)) && (isNamed(each) || !yields))
                            .findFirst());
            own.ifPresent(rest::remove);
            Optional<MemberConfig> member = own.or(() -> advertised);
            member.ifPresent(each -> members.add(own.isPresent() && isNamed(each) ? each : named(each, entry)));
            if (member.isEmpty() && !entry.name().isEmpty()) {
                problems.add(new DiscoveryProblem(
                        "member-list",
                        DiscoveryFailure.NOT_ALLOWED,
                        entry.name() + " has no " + (tls ? "HTTPS " : "") + "URL that allow covers: "
                                + Urls.redactAll(entry.urls().toString())));
            }
        }
        boolean complete = members.size()
                >= list.stream().filter(entry -> !entry.name().isEmpty()).count();
        // A member that never responded may be one of the entries without an address.
        rest.removeIf(
                each -> (terms.voters().contains(each.role()) || each.role().equals(LEARNER))
                        && (complete || ids.apply(each) != null));
        members.addAll(rest);
        return MemberMerge.of(List.of(), List.of(new Found(members, problems)));
    }

    private MemberConfig named(MemberConfig member, Listed entry) {
        return new MemberConfig(
                        Names.isName(entry.name()) ? entry.name() : member.name(),
                        entry.learner() && terms.roles().contains(LEARNER) ? LEARNER : terms.defaultRole(),
                        member.metrics(),
                        member.access(),
                        member.logs())
                .withHost(member.host());
    }

    private static boolean isNamed(MemberConfig member) {
        return member.metrics() == null || !member.name().equals(UrlHost.memberName(member.metrics()));
    }

    private static String origin(MemberConfig member) {
        URI url = member.metrics();
        return url == null ? "" : url.getScheme() + "://" + url.getRawAuthority();
    }

    /** Credentials that were configured for HTTPS never go to plain HTTP. */
    private Optional<URI> usable(String advertised, boolean tls) {
        return UrlHost.origin(advertised)
                .filter(url -> !tls || url.getScheme().equals("https"))
                .filter(url -> Objects.requireNonNull(config.memberList()).covers(String.valueOf(UrlHost.host(url))))
                .map(url -> UrlHost.withPath(url, terms.path()));
    }
}
