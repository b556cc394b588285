package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.profile.definition.How;
import io.quorumwatch.profile.definition.IdentityRule;
import io.quorumwatch.profile.definition.LinkRule;
import io.quorumwatch.profile.definition.NamedSignal;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.Source;
import io.quorumwatch.profile.reading.Deriver.Derivation;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.rpc.RpcSession;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.quorumwatch.source.scrape.reader.ReaderContext;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import io.quorumwatch.state.member.AuthorityExpiry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says by a profile what the looks at one cluster mean. Not for use by several threads at once; the same looks give the same readings. */
public final class ClusterReader implements LookReader {

    private static final double NANOS = 1e9;

    /** An answer that is so much older than the one before it was not overtaken: the clock was set back. */
    private static final Duration SET_BACK = Duration.ofSeconds(2);

    private static final Set<Signal> INDEXES = Set.of(Signal.COMMIT_INDEX, Signal.APPLIED_INDEX, Signal.MAJORITY_INDEX);

    private final Profile profile;
    private final Deriver deriver;
    private final Set<String> families;
    private final List<Signature> signatures;
    private final @Nullable String network;
    private final Map<String, Map<Signal, List<Source>>> signalsByRole = new HashMap<>();
    private final Map<String, MemberMemory> memories = new HashMap<>();
    private final OutdatedAuthority outdatedAuthority = new OutdatedAuthority();
    private final PeerNames names;
    private final @Nullable SilentLinks silentLinks;
    private final @Nullable ClusterPeers peers;
    private final @Nullable ClockSkews clocks;
    private Instant newest = Instant.MIN;

    /** Creates a reader for which a scrape fails if it has the signature of another system. */
    public ClusterReader(
            Profile profile, ClusterConfig cluster, Deriver deriver, Set<String> families, List<Signature> signatures) {
        this.profile = profile;
        this.deriver = deriver;
        this.families = new TreeSet<>(families);
        this.signatures = signatures;
        signatures.forEach(signature -> this.families.addAll(signature.families()));
        this.network = cluster.parameters().text("network");
        this.names = new PeerNames(group(cluster));
        this.peers = ClusterPeers.of(profile, cluster, names);
        if (peers != null) {
            peers.change(cluster, group(cluster));
        }
        this.clocks =
                profile.namedSignals().stream().anyMatch(signal -> signal.name().equals(ClockSkews.SIGNAL))
                        ? new ClockSkews()
                        : null;
        LinkRule links = profile.links();
        this.silentLinks = links == null || links.heard() == null
                ? null
                : new SilentLinks(links.heard(), memories.values(), silence(cluster));
    }

    @Override
    public Set<String> wantedFamilies() {
        return families;
    }

    @Override
    public RequestPlan requests() {
        return profile.json().plan();
    }

    @Override
    public ProbePlan probes() {
        return deriver.probes();
    }

    @Override
    public int peerPort(Look scrape) {
        return deriver.peerPort(scrape);
    }

    @Override
    public boolean readsDate() {
        return clocks != null;
    }

    @Override
    public PageFormat format() {
        return profile.format();
    }

    @Override
    public void resume(Instant until, List<Verdict> standing) {
        deriver.resume(until, standing);
    }

    @Override
    public void restore(StoredPosition stored) {
        deriver.restore(stored);
    }

    @Override
    public void attach(ReaderContext context) {
        deriver.attach(context);
    }

    @Override
    public @Nullable RpcSession rpcSession() {
        return deriver.rpcSession();
    }

    @Override
    public @Nullable Inquiry inquiry(MemberConfig member) {
        return deriver.inquiry(member);
    }

    @Override
    public void change(ClusterConfig cluster) {
        Set<String> members =
                cluster.members().stream().map(MemberConfig::name).collect(Collectors.toUnmodifiableSet());
        memories.keySet().retainAll(members);
        names.change(group(cluster));
        deriver.keepOnly(members);
        if (clocks != null) {
            clocks.keepOnly(members);
        }
        if (peers != null) {
            peers.change(cluster, group(cluster));
        }
    }

    /** What is remembered with its time would be in the future for as long as the clock was set back. Who is who stays known. */
    private void startOver() {
        memories.values().forEach(MemberMemory::forgetTimes);
        names.startOver();
        deriver.startOver();
        if (peers != null) {
            peers.startOver();
        }
    }

    /** Who has lost its leader looks for another one every election timeout at the latest, and is looked at once in a while. */
    private static Duration silence(ClusterConfig cluster) {
        Duration election = cluster.parameters().duration("election-timeout", Duration.ZERO);
        Duration longer = election.compareTo(cluster.pollEvery()) > 0 ? election : cluster.pollEvery();
        return longer.multipliedBy(2);
    }

    private List<String> group(ClusterConfig cluster) {
        return cluster.members().stream()
                .filter(member -> profile.groupRoles().contains(member.role()))
                .map(MemberConfig::name)
                .toList();
    }

    @Override
    public MemberReading read(Look look) {
        MemberReading reading = interpret(look);
        return look.checks().isEmpty()
                ? reading
                : reading.with(reading.signals(), reading.status().withChecks(look.checks()));
    }

    private MemberReading interpret(Look look) {
        if (look.answeredAt().plus(SET_BACK).isBefore(newest)) {
            startOver();
        }
        newest = look.answeredAt();
        String member = look.member().name();
        String role = look.member().role();
        double skew = clocks == null ? Double.NaN : clocks.update(look);
        if (look.failure() != null && (peers == null || !peers.explainsRejection(look))) {
            deriver.scrapeFailed(look);
            if (peers != null) {
                peers.failed(look);
            }
            MemberMemory known = memories.get(member);
            if (known != null && look.failure().provesProcessGone()) {
                known.gone();
            }
            return new MemberReading(
                    look.watched(),
                    member,
                    role,
                    look.askedAt(),
                    look.answeredAt(),
                    look.failure(),
                    look.extra(),
                    false,
                    Signals.NONE,
                    Map.of(),
                    null,
                    null,
                    null,
                    look.error(),
                    look.explanation(),
                    MemberStatus.NONE,
                    look.cause());
        }
        PageIndex page = PageIndex.of(profile.json().addTo(look.page(), deriver.normalize(look.responses())), network);
        String other = Signature.otherProfile(signatures, profile.deriver(), page);
        String malformed = look.failure() == null ? whyMalformed(look) : null;
        if (other != null || malformed != null) {
            RequestFailure cause = other != null
                    ? RequestFailure.ofOtherProfile(other)
                    : RequestFailure.of(RequestFailure.Kind.BAD_RESPONSE, malformed);
            return read(
                    Look.failed(look.watched(), look.member(), look.askedAt(), look.answeredAt(), cause, look.extra()));
        }
        MemberMemory memory = memories.computeIfAbsent(member, name -> new MemberMemory(profile.restart()));
        String identity = identityOn(page);
        boolean restarted = memory.hasRestarted(page, identity, names.isAnothers(member, identity), look.answeredAt());
        if (restarted) {
            memory.forget();
        }
        Derivation derivation = deriver.derive(look, page, restarted);
        Signals.Builder signals = signals(look, page, derivation, memory);
        if (!Double.isNaN(skew)) {
            signals.set(ClockSkews.SIGNAL, skew);
        }
        Map<String, Boolean> links = profile.groupRoles().contains(role)
                ? links(member, page, derivation, memory, signals, look.answeredAt())
                : Map.of();
        if (look.probe() != null) {
            AuthorityExpiry.set(signals, look.probe().authorityExpiry());
            outdatedAuthority.addTo(signals, look.probe(), links);
        }
        List<MemberStatus.Peer> listed = null;
        if (peers != null) {
            if (identity != null) {
                names.told(member, identity);
            }
            ClusterPeers.Result derived = peers.read(look, page, signals, memory.staleIndex);
            links = derived.links() == null ? links : memory.links(derived.links());
            listed = derived.members();
        }
        MemberReading reading = new MemberReading(
                look.watched(),
                member,
                role,
                look.askedAt(),
                look.answeredAt(),
                null,
                look.extra(),
                restarted,
                signals.build(),
                links,
                names.identityOf(member),
                derivation.group(),
                derivation.network(),
                null,
                derivation.complaint() == null || look.member().metrics() == null
                        ? derivation.complaint()
                        : Urls.scrub(derivation.complaint(), look.member().metrics()),
                status(look, listed, attributes(look, page)),
                null);
        return deriver.enrich(reading, look, page);
    }

    private @Nullable String whyMalformed(Look scrape) {
        String notJson = profile.json().unreadable(scrape.responses());
        return notJson == null
                ? deriver.whyMalformed(scrape)
                : "the response to request " + notJson + " "
                        + Objects.requireNonNull(scrape.responses().get(notJson))
                                .whyUnparsed();
    }

    private static MemberStatus status(
            Look look, @Nullable List<MemberStatus.Peer> listed, Map<String, String> attributes) {
        MemberStatus.Connection connection =
                look.probe() == null ? null : look.probe().connection();
        String rejected = RejectedRequests.describe(look.responses());
        return connection == null && listed == null && rejected == null && attributes.isEmpty()
                ? MemberStatus.NONE
                : new MemberStatus(
                        connection,
                        null,
                        null,
                        listed,
                        List.of(),
                        false,
                        null,
                        rejected,
                        null,
                        List.of(),
                        List.of(),
                        List.of(),
                        attributes);
    }

    private Map<String, String> attributes(Look scrape, PageIndex page) {
        Map<String, String> attributes = new HashMap<>();
        profile.json()
                .attributes()
                .forEach((name, rule) -> attributes.compute(name, (key, absent) -> textOn(page, rule)));
        if (peers != null) {
            peers.complete(scrape, attributes);
        }
        return attributes;
    }

    private Signals.Builder signals(Look look, PageIndex page, Derivation derivation, MemberMemory memory) {
        SignalSources sources = new SignalSources(
                page,
                derivation.scope(),
                profile.links(),
                derivation.signals(),
                memory.percentiles,
                memory.attempts,
                look.answeredAt());
        Signals.Builder signals = new Signals.Builder();
        BiPredicate<Signal, Source> allowed = (signal, source) -> allowed(signal, source, signals);
        Map<Signal, List<Source>> sourced = derivation.foreign()
                ? profile.signals()
                : signalsByRole.computeIfAbsent(look.member().role(), profile::signalsOf);
        memory.staleIndex = null;
        sourced.forEach((signal, places) -> {
            Source found = sources.find(signal, places, allowed);
            if (found != null) {
                double value = sources.value();
                if (peers != null && signal == Signal.LEADS) {
                    Source term = sources.find(
                            Signal.TERM, sourced.getOrDefault(Signal.TERM, List.of()), (any, source) -> true);
                    boolean leads = peers.claims()
                            .stands(
                                    look.member().name(),
                                    value == 1,
                                    term == null ? Double.NaN : sources.value(),
                                    found.maxAge(),
                                    look.answeredAt());
                    value = value == 1 && !leads ? 0 : value;
                } else if (!found.maxAge().isZero() && INDEXES.contains(signal)) {
                    // Rules compare indexes between scrapes, which only current ones allow.
                    memory.staleIndex = signal == Signal.COMMIT_INDEX
                            ? new PeerReport.Cell(value, look.askedAt().minus(found.maxAge()))
                            : memory.staleIndex;
                    return;
                }
                signals.set(signal, value);
                if (!found.fallback() && found.how() != How.ZERO_WHEN_PRESENT) {
                    memory.wellSourced.add(signal);
                }
                if (signal == Signal.LEADS && found.how() != How.DERIVED) {
                    signals.set(Signal.LEADS_SINCE, seconds(memory.leadsSince(value, look.answeredAt())));
                }
            }
        });
        boolean inGroup = !derivation.foreign()
                && profile.groupRoles().contains(look.member().role());
        for (NamedSignal signal : profile.namedSignals()) {
            if (inGroup || !signal.groupOnly()) {
                signals.set(signal.name(), sources.read(signal, signals.get(Signal.LEADS) == 1));
            }
        }
        memory.attempts.lastFailed().forEach(signal -> signals.set(SignalNames.lastFailed(signal), 1));
        look.checks().forEach(check -> check.signals().forEach(signals::set));
        if (derivation.foreign()) {
            signals.set(Signal.IN_GROUP, 0);
        } else if (signals.get(Signal.LEADS) == 1) {
            signals.set(Signal.HEARS_LEADER, 1);
        } else if (signals.get(Signal.LEADS) == 0 && derivation.signals().isTrue(Signal.LEADS)) {
            // It stands still like a leader and says that it is none: that it hears one was concluded from the
            // stillness alone.
            signals.set(Signal.HEARS_LEADER, Double.NaN);
        }
        return signals;
    }

    /** A fallback counts from another beginning, so it is for clusters in which nobody who lives has better. */
    private boolean isWellSourced(Signal signal) {
        for (MemberMemory member : memories.values()) {
            if (member.wellSourced.contains(signal)) {
                return true;
            }
        }
        return false;
    }

    private boolean allowed(Signal signal, Source source, Signals.Builder sofar) {
        if (signal == Signal.LEADS_SINCE && !Double.isNaN(sofar.get(Signal.LEADS_SINCE))) {
            return false;
        }
        return !(source.fallback() && isWellSourced(signal))
                && !(source.onlyWhenLeading() && sofar.get(Signal.LEADS) != 1);
    }

    private Map<String, Boolean> links(
            String member,
            PageIndex page,
            Derivation derivation,
            MemberMemory memory,
            Signals.Builder signals,
            Instant at) {
        LinkRule rule = profile.links();
        if (rule == null) {
            return derivation.links();
        }
        memory.peers.observe(rule, page, derivation.scope());
        String identity = memory.identity();
        if (identity != null) {
            names.told(member, identity);
        } else if (profile.identity() == null && !memory.peers.up().isEmpty()) {
            names.named(member, memory.peers.up(), at);
        }
        String own = names.identityOf(member);
        if (silentLinks != null && own != null) {
            int change = silentLinks.correct(memory, own, page, signals, at);
            signals.set(Signal.BONDS, Math.max(0, signals.get(Signal.BONDS) + change));
        }
        return memory.links(names.byName(memory.peers.up()));
    }

    /** Whose page it is; null where it does not say so. */
    private @Nullable String identityOn(PageIndex page) {
        IdentityRule rule = profile.identity();
        String identity = rule == null ? null : textOn(page, rule);
        return identity == null ? null : Peers.canonical(identity);
    }

    private static @Nullable String textOn(PageIndex page, IdentityRule rule) {
        for (IdentityRule.Place place : rule.places()) {
            for (Sample sample : page.samples(place.family())) {
                String text = sample.labels().get(place.label());
                if (text != null) {
                    return text;
                }
            }
        }
        return null;
    }

    /** An instant as the signals carry it: epoch seconds. */
    public static double seconds(Instant at) {
        return at.getEpochSecond() + at.getNano() / NANOS;
    }
}
