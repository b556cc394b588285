package io.quorumwatch.catalogue;

/**
 * Internal: finds the classes that a profile names.
 *
 * @hidden
 */
public final class ProfileClasses {

    private ProfileClasses() {}

    /** Returns the class without initializing it, or throws an error of the profile that says why it cannot be loaded. */
    public static Class<?> load(ProfileNode name) {
        try {
            Class<?> type = Class.forName(name.text(), false, ProfileClasses.class.getClassLoader());
            // This links the class, and so finds what else is missing.
            var unused = type.getConstructors();
            return type;
        } catch (ClassNotFoundException e) {
            throw name.invalid(
                    "class " + name.text() + " was not found",
                    "a class on the class path, which the launcher takes from QUORUMWATCH_CLASSPATH");
        } catch (LinkageError e) {
            throw name.invalid(
                    "class " + name.text() + " cannot be loaded (" + e + ")",
                    "a class for this version of Java, with all that it needs on the class path");
        }
    }
}
