package io.quorumwatch.cli.inspect;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Explanation;
import io.quorumwatch.cli.inspect.ProfileExplainer.FoundSignal;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.UserProfile;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.Source;
import io.quorumwatch.profile.reading.ProfileReport;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.Inquiry;
import io.quorumwatch.source.scrape.PageFormat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Explains a page by the profiles that the agent reads it with. */
public final class PageExplainer implements ProfileExplainer {

    private final Profiles profiles;

    /** Explains with the built-in profiles. */
    public PageExplainer() {
        this(Profiles.load());
    }

    private PageExplainer(Profiles profiles) {
        this.profiles = profiles;
    }

    @Override
    public ProfileExplainer with(List<UserProfile.File> files) throws InvalidConfigException {
        return new PageExplainer(profiles.with(files));
    }

    @Override
    public Set<String> profiles() {
        return profiles.names();
    }

    @Override
    public Set<String> customProfiles() {
        return profiles.customNames();
    }

    @Override
    public @Nullable Profile withRequestsOrPeers(String profile) {
        Profile known = profiles.profile(profile);
        return known.json().plan().requests().isEmpty() && known.json().peers().isEmpty() ? null : known;
    }

    @Override
    public List<String> roles(String profile) {
        String first = profiles.profile(profile).terms().defaultRole();
        List<String> roles = new ArrayList<>(List.of(first));
        profiles.profile(profile).terms().roles().stream()
                .filter(role -> !role.equals(first))
                .sorted()
                .forEach(roles::add);
        return roles;
    }

    @Override
    public PageFormat format(String profile) {
        return profiles.profile(profile).format();
    }

    @Override
    public @Nullable Inquiry inquiry(String profile) {
        return profiles.inquiry(profile);
    }

    @Override
    public String defaultPath(String profile) {
        return profiles.profile(profile).terms().pages().path();
    }

    @Override
    public Set<String> families(String profile) {
        return profiles.families(profile);
    }

    @Override
    public Explanation explain(String profile, String role, Page page) {
        Profile known = profiles.profile(profile);
        ProfileReport report = profiles.report(profile, role, page, Instant.now());
        List<FoundSignal> found = report.found().stream()
                .map(each -> new FoundSignal(
                        each.signal().word(),
                        Double.isNaN(each.value()) ? null : (Double) each.value(),
                        each.kind().word(),
                        each.families()))
                .toList();
        List<MissingSignal> missing = report.missing().stream()
                .map(signal -> new MissingSignal(signal.word(), families(known, role, signal), blinded(known, signal)))
                .toList();
        List<FoundSignal> allFound = new ArrayList<>(found);
        List<MissingSignal> allMissing = new ArrayList<>(missing);
        for (ProfileReport.Named each : report.named()) {
            if (each.kind() == null) {
                allMissing.add(new MissingSignal(
                        each.name(), each.families(), known.catalogue().needing(each.name())));
            } else {
                Double value = Double.isNaN(each.value()) ? null : (Double) each.value();
                allFound.add(new FoundSignal(each.name(), value, each.kind().word(), each.families()));
            }
        }
        return new Explanation(allFound, allMissing, report.complaint());
    }

    private static List<String> blinded(Profile profile, Signal signal) {
        return profile.catalogue().needing(signal.word());
    }

    private static List<String> families(Profile profile, String role, Signal signal) {
        return profile.signalsOf(role).getOrDefault(signal, List.of()).stream()
                .map(Source::families)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }
}
