package io.quorumwatch.profile;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileErrors;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.BuiltInProfiles.Derivers;
import io.quorumwatch.profile.definition.OwnInstance;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.ProfileFile;
import io.quorumwatch.profile.definition.ProfileLayer;
import io.quorumwatch.profile.logs.LogReader;
import io.quorumwatch.profile.reading.ClusterReader;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.ProfileReport;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.PageFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of systems that can be watched, by name. Each is read and checked when it is first asked for, since most agents watch one
 * kind, and reading all would be a good part of their start. Safe for any thread.
 */
public final class Profiles {

    private final Map<String, LoadedProfile> userProfiles;
    private final SortedSet<String> names = new TreeSet<>(BuiltInProfiles.NAMES);

    private final Predicate<ProfileNode.Invalid> ignored;

    private Profiles(Map<String, LoadedProfile> userProfiles, Predicate<ProfileNode.Invalid> ignored) {
        this.ignored = ignored;
        this.userProfiles = userProfiles;
        names.addAll(userProfiles.keySet());
    }

    /** The profiles that the jar contains. */
    public static Profiles load() {
        return new Profiles(Map.of(), error -> false);
    }

    /** As {@link #load}, but a file that is added may have a repair or plan with a name that has since been removed, which is left out. */
    public static Profiles forRecordings() {
        return new Profiles(Map.of(), RemovedNames::explain);
    }

    /** Returns these profiles together with the ones in the files. */
    public Profiles with(List<UserProfile.File> files) throws InvalidConfigException {
        Stream<UserProfile.File> loaded = userProfiles.values().stream().flatMap(profile -> profile.files().stream());
        return new Profiles(
                LoadedProfile.parse(
                        Stream.concat(loaded, files.stream()).distinct().toList(), new ProfileErrors(ignored)),
                ignored);
    }

    /** The names of the profiles that were loaded from files. */
    public Set<String> customNames() {
        return Set.copyOf(userProfiles.keySet());
    }

    /** The names, sorted. */
    public Set<String> names() {
        return Collections.unmodifiableSortedSet(names);
    }

    /** The profile of this name. For a configured cluster, use {@link #profile(ClusterConfig)}. */
    public Profile profile(String name) {
        if (!names.contains(name)) {
            throw new IllegalArgumentException("no profile '" + name + "', expected one of " + names());
        }
        LoadedProfile loaded = userProfiles.get(name);
        return loaded != null ? loaded.profile() : BuiltInProfiles.profile(name);
    }

    /** The profile of a cluster: the user profile that was loaded with its configuration, or the profile of that name. */
    public Profile profile(ClusterConfig cluster) {
        return cluster.userProfile() instanceof LoadedProfile loaded ? loaded.profile() : profile(cluster.profile());
    }

    @Nullable
    UserProfile userProfile(String name) {
        return userProfiles.get(name);
    }

    static Optional<Profile> build(List<ProfileLayer> chain, ProfileErrors errors) {
        ProfileNode deriver = new Layers(chain.stream().map(ProfileLayer::root).toList(), errors).last("deriver");
        errors.check(() -> {
            ProfileNode name = deriver.get("name");
            if (!name.isAbsent() && BuiltInProfiles.derivers(name.text()) == null) {
                throw name.invalid("the name of a built-in deriver");
            }
        });
        return ProfileFile.profile(chain, errors);
    }

    /** A reader for the looks at this cluster, the only one, with nothing remembered. */
    public LookReader readerFor(ClusterConfig cluster) {
        return readerFor(cluster, instance -> false);
    }

    /**
     * A reader for the looks at this cluster, with nothing remembered.
     *
     * @param anothersInstance whether an instance that members speak of is another cluster's, see {@link OwnInstance}
     */
    public LookReader readerFor(ClusterConfig cluster, Predicate<String> anothersInstance) {
        Profile profile = profile(cluster);
        Derivers derivers = BuiltInProfiles.derivers(profile.deriver());
        Deriver deriver =
                derivers == null ? Deriver.NONE : derivers.forCluster().apply(profile, cluster, anothersInstance);
        // A custom profile may read the metrics of any system.
        boolean checked = BuiltInProfiles.NAMES.contains(profile.name())
                && cluster.userProfile() == null
                && profile.format() == PageFormat.EXPOSITION;
        return new ClusterReader(
                profile, cluster, deriver, families(profile), checked ? BuiltInProfiles.SIGNATURES : List.of());
    }

    /** The families that are read of the pages of a profile's members. */
    public Set<String> families(String name) {
        return families(profile(name));
    }

    /** The metric families that a profile reads. */
    public Set<String> families(Profile profile) {
        Derivers derivers = BuiltInProfiles.derivers(profile.deriver());
        Set<String> families = new TreeSet<>(profile.families());
        families.addAll(derivers == null ? List.of() : derivers.families());
        return families;
    }

    /**
     * What one page of a member of this role says to the profile.
     *
     * @param page what was read of it, all of its families
     * @param at when it was answered
     */
    public ProfileReport report(String name, String role, Page page, Instant at) {
        Profile profile = profile(name);
        Derivers derivers = BuiltInProfiles.derivers(profile.deriver());
        boolean tellsAlone = derivers != null && !derivers.needsHistory();
        if (!tellsAlone) {
            return ProfileReport.of(profile, role, null, null, page, Signals.NONE, null);
        }
        ClusterConfig alone = alone(profile, role);
        Look look = new Look(alone.name(), alone.members().get(0), at, at, null, page, false);
        MemberReading reading = readerFor(alone).read(look);
        return ProfileReport.of(profile, role, null, null, page, reading.signals(), reading.complaint());
    }

    /** What to ask a single member of this kind; null when it shows a page. */
    public @Nullable Inquiry inquiry(String name) {
        Profile profile = profile(name);
        ClusterConfig alone = alone(profile, profile.terms().defaultRole());
        return readerFor(alone).inquiry(alone.members().get(0));
    }

    /** A cluster of one member. */
    private static ClusterConfig alone(Profile profile, String role) {
        MemberConfig member = new MemberConfig("member", role, null, MemberConfig.Access.PLAIN, null);
        Duration period = profile.terms().pollEvery();
        Parameters parameters = new Parameters(profile.terms().defaults());
        return new ClusterConfig(
                "alone", profile.name(), period, period, false, parameters, Map.of(), List.of(member), null);
    }

    /** A reader for the logs of the members of this cluster, the only one, with nothing remembered. */
    public LogReader logReaderFor(ClusterConfig cluster) {
        return logReaderFor(cluster, instance -> false);
    }

    /** A reader for the logs of this cluster's members, see {@link #readerFor(ClusterConfig, Predicate)}. */
    public LogReader logReaderFor(ClusterConfig cluster, Predicate<String> anothersInstance) {
        Profile profile = profile(cluster);
        LogReader reader = new LogReader(profile.logs(), cluster, anothersInstance);
        return profile.catalogue().has("log-since-start") ? reader.readingBack() : reader;
    }
}
