package io.quorumwatch.profile.definition;

import io.quorumwatch.catalogue.ProfileErrors;
import io.quorumwatch.catalogue.ProfileNode;
import java.util.function.Function;

/** Parses profiles from strings. */
public final class ProfileTexts {
    private ProfileTexts() {}

    /** The function returns the YAML of the profile and of those that it extends. */
    public static Profile read(String name, Function<String, String> text) {
        Function<String, ProfileLayer> load = each -> new ProfileLayer(each, ProfileNode.parse(each, text.apply(each)));
        ProfileErrors errors = new ProfileErrors();
        return errors.attempt(() -> load.apply(name).chain(base -> load.apply(base.text())))
                .flatMap(chain -> ProfileFile.profile(chain, errors))
                .orElseThrow(() ->
                        new InvalidProfileException(errors.problems().get(0).oneLine()));
    }
}
