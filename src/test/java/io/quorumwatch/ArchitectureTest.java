package io.quorumwatch;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.Architectures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.ClusterTerms;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.generate.Scope;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.PictureHistory;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Clock;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The arrows between packages, and why each of them is as it is. */
class ArchitectureTest {

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.quorumwatch");

    private static final String[] ADVICE = {"restart", "recovery", "question", "blindspot", "history"};

    /** The shared helpers, without the clocks and the state directory below them. */
    private static final String HELPERS = "io.quorumwatch.internal";

    /** Runs an application's code, so it reads the health snapshots and sets timers. */
    private static final DescribedPredicate<JavaClass> REGISTERED = packages("watcher.registered");

    /** The commands themselves. A replay and the demo's members run like parts of an agent. */
    private static final DescribedPredicate<JavaClass> COMMANDS =
            packages("cli").and(not(packages("cli.replay", "cli.demo")));

    private static void onlyKnows(String who, String... whom) {
        onlyKnows(packages(who), Stream.concat(Stream.of(who), Stream.of(whom)).toArray(String[]::new));
    }

    private static void onlyKnows(DescribedPredicate<JavaClass> who, String... whom) {
        noClasses()
                .that(who)
                .should()
                .dependOnClassesThat(resideInAPackage("io.quorumwatch..")
                        .and(not(packages(whom).or(resideInAPackage(HELPERS)))))
                .because("the data go one way, from the sources to the outputs, and nothing knows what is to its right")
                .check(CLASSES);
    }

    private static String in(String name) {
        return "io.quorumwatch." + name + "..";
    }

    /** What hears and speaks on the bus, and does nothing else. */
    private static final String SHELLS = ".*\\.(ConcernWatcher|UniverseWatcher|SelfWatcher|WatchedCluster"
            + "|HealthAggregator|FindingsPublisher|VerdictAddresses|IncidentTracker|TrackedCluster|Journal|HistoryRecorder)(\\$.*)?";

    @Test
    void eachLayerUsesOnlyThoseBeforeIt() {
        Map<String, DescribedPredicate<JavaClass>> layers = new LinkedHashMap<>();
        layers.put("Base", packages("bus", "internal", "config", "catalogue", "client"));
        layers.put("Collect", packages("source", "raft"));
        layers.put("Watch", packages("state", "judge", "custom", "watcher", "health", "metrics", "log", "subscriber"));
        layers.put("Advise", packages("desk", "incident").or(packages(ADVICE)));
        layers.put("Systems", packages("profile"));
        layers.put("Deliver", packages("notify", "fleet", "maintenance", "backup", "generate", "web", "guard"));
        layers.put(
                "Assemble",
                packages("runtime").or(resideInAPackage("io.quorumwatch")).and(not(belongToAnyOf(Quorumwatch.class))));
        layers.put("Tools", packages("cli").or(belongToAnyOf(Quorumwatch.class)));

        var architecture = Architectures.layeredArchitecture().consideringOnlyDependenciesInLayers();
        List<String> allowed = new ArrayList<>();
        for (var layer : layers.entrySet()) {
            allowed.add(layer.getKey());
            architecture = architecture
                    .layer(layer.getKey())
                    .definedBy(layer.getValue())
                    .whereLayer(layer.getKey())
                    .mayOnlyAccessLayers(allowed.toArray(String[]::new));
        }
        architecture
                .ensureAllClassesAreContainedInArchitecture()
                .because("a reader of the core can then stop after the third layer")
                .check(CLASSES);
    }

    @Test
    void noTopLevelPackagesFormACycle() {
        slices().matching("io.quorumwatch.(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void scrapesAndChecksFormNoCycle() {
        slices().matching("io.quorumwatch.source.(**)")
                .should()
                .beFreeOfCycles()
                .check(CLASSES.that(packages("source.scrape", "source.check")));
    }

    @Test
    void whatTheNotifierNeedsFromTheAgentKnowsNoDelivery() {
        noClasses()
                .that(packages("notify.agent"))
                .should()
                .dependOnClassesThat(packages("notify").and(not(packages("notify.agent"))))
                .check(CLASSES);
    }

    private static DescribedPredicate<JavaClass> packages(String... names) {
        return JavaClass.Predicates.resideInAnyPackage(
                Stream.of(names).map(ArchitectureTest::in).toArray(String[]::new));
    }

    @Test
    void theBusKnowsNothingSoThatSubscribersNeedNothingElse() {
        noClasses()
                .that(packages("bus"))
                .should()
                .dependOnClassesThat(resideInAPackage("io.quorumwatch..").and(not(packages("bus"))))
                .check(CLASSES);
    }

    @Test
    void configurationTimeAndTheDiskStandBelowEverything() {
        onlyKnows("config");
        onlyKnows("internal.disk");
        onlyKnows("client", "bus", "config");
        onlyKnows("internal.time", "bus");
        onlyKnows("catalogue", "bus", "config");
    }

    @Test
    void theStagesOfTheCoreMeetOnlyOnTheEventBus() {
        onlyKnows("state", "bus", "catalogue", "config", "internal.time");
        onlyKnows("judge", "state", "bus", "catalogue", "config", "internal.time");
        onlyKnows("watcher.rule", "judge", "state", "bus", "catalogue", "config", "internal.time");
        onlyKnows(
                packages("watcher").and(not(REGISTERED)),
                "watcher",
                "judge",
                "state",
                "bus",
                "catalogue",
                "config",
                "internal.time");
        noClasses()
                .that(packages("watcher").and(not(REGISTERED)))
                .should()
                .dependOnClassesThat(REGISTERED)
                .check(CLASSES);
        onlyKnows("health", "state", "bus", "catalogue", "config", "internal.time");
        onlyKnows("log", "health", "state", "bus", "catalogue", "config", "internal.time");
        onlyKnows("metrics", "health", "state", "bus", "catalogue", "config", "internal.time");
        onlyKnows("subscriber", "bus", "health", "state", "internal.time");
    }

    @Test
    void everyRuleIsNamedAfterItsCondition() {
        Set<String> conditions = Scope.builtIn().conditionsByName().values().stream()
                .flatMap(List::stream)
                .map(key -> key.replace("-", ""))
                .collect(Collectors.toSet());

        assertThat(CLASSES.stream()
                        .filter(type -> type.isAssignableTo(Rule.class) && !type.isInterface())
                        .filter(type -> !type.isAssignableTo(ConcernRule.class))
                        .map(type -> type.getSimpleName().toLowerCase(Locale.ROOT)))
                .contains("leaderabsent")
                .isSubsetOf(conditions);
    }

    @Test
    void theRootPackageHoldsOnlyWhatAUserTypes() {
        classes()
                .that()
                .resideInAPackage("io.quorumwatch")
                .should()
                .haveNameMatching(".*\\.(Agent|AgentOptions|Agents|ClusterWatcher|Quorumwatch|package-info)(\\$.*)?")
                .check(CLASSES);
    }

    @Test
    void causesAreFoundByEvidenceAlone() {
        onlyKnows("desk.evidence", "state", "bus", "catalogue", "config", "internal.time");
        onlyKnows("desk.diagnosis", "state", "bus", "catalogue", "config", "internal.time", "desk.evidence");
        onlyKnows("incident.diagnosis", "state", "bus", "catalogue", "config", "internal.time", "desk", "restart");
    }

    @Test
    void nothingKeepsTheYamlOfAProfile() {
        ArchRuleDefinition.fields()
                .that()
                .haveRawType(belongToAnyOf(ProfileNode.class, Layers.class))
                .should()
                .beDeclaredInClassesThat()
                .haveNameMatching(".*\\.(ProfileNode|ProfileLayer|Sources|\\w+Parser)(\\$.*)?")
                .check(CLASSES);
    }

    @Test
    void theRankingDecidesNoMessageAndNoRestart() {
        noClasses()
                .that()
                .resideInAnyPackage(in("incident.situation"), in("incident.summary"), in("restart"))
                .or()
                .haveNameMatching(".*\\.(Procedures|Proposal|SituationStatements|RoutineWork)")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.(RankedCause|CauseRanking|EarlierCauses|CauseReport)(\\$.*)?")
                .orShould()
                .callMethodWhere(target(nameMatching("causes|firstCause|causeOf"))
                        .and(target(owner(nameMatching(".*\\.Incident")))))
                .because("a contributor must find the source of any message in the table of situations")
                .check(CLASSES);
    }

    @Test
    void vertxInternalsAreConfinedToOnePackage() {
        onlyKnows(resideInAPackage(HELPERS), "bus");
        noClasses()
                .that()
                .resideOutsideOfPackage(HELPERS)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.vertx..impl..", "io.vertx..internal..")
                .because("they may change in any Vert.x release")
                .check(CLASSES);
    }

    /** The exceptions encode what the host has handed over, or read what an older version wrote with the host's mapper. */
    @Test
    void theAgentsOwnJsonAvoidsTheHostsMapper() {
        String usesMapper = "io\\.vertx\\.(core\\.json\\.(Json|jackson\\.\\w+Codec)\\..*"
                + "|core\\.json\\.Json(Object|Array)\\.(encode.*|to(Buffer|String).*|map(To|From).*|<init>\\(.*(String|Buffer)\\))"
                + "|core\\.buffer\\.Buffer\\.toJson.*|ext\\.web\\.(RoutingContext\\.json|RequestBody\\.as(Json|Pojo)).*)";
        noClasses()
                .that(not(COMMANDS))
                .and()
                .haveNameNotMatching(".*\\.(AgentOptions|BusModule|EventBusFetcher|RaftReply|WindowCodec)")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "it uses Vert.x's global mapper",
                        access -> access.getTarget().getFullName().matches(usesMapper)))
                .because("a host may configure that mapper; use PrivateJson")
                .check(CLASSES);
    }

    @Test
    void noClassNeedsAJacksonAfterTheOldestSupported() {
        noClasses()
                .should()
                .accessTargetWhere(JavaAccess.Predicates.target(nameMatching(
                                "valueStream|propertyStream|forEachEntry|asOptional|removeIf|removeNulls|optional"))
                        .and(JavaAccess.Predicates.target(owner(resideInAPackage("com.fasterxml.jackson..")))))
                .because("Jackson 2.18, which a host may choose, lacks them; use JsonStreams")
                .check(CLASSES);
    }

    @Test
    void onlyTheExecutableNeedsTheOptionalDependencies() {
        noClasses()
                .that(not(COMMANDS))
                .and()
                .haveNameNotMatching(
                        ".*\\.(Quorumwatch|Logging|DroppingAppender|LogFields|LogText|\\w+LogEncoder)(\\$.*)?")
                .should()
                .dependOnClassesThat(COMMANDS.or(JavaClass.Predicates.resideInAnyPackage(
                        "ch.qos..", "picocli..", "io.prometheus.metrics.instrumentation..")))
                .because("a host application does not have them")
                .check(CLASSES);
    }

    @Test
    void hazelcastIsConfinedToOnePackage() {
        noClasses()
                .that()
                .resideOutsideOfPackage(in("fleet.transport.hazelcast"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.hazelcast..", "io.vertx.spi.cluster.hazelcast..")
                .because("it is an optional dependency")
                .check(CLASSES);
    }

    @Test
    void whatCommandsShareKnowsNoneOfThem() {
        onlyKnows("cli.console", "config", "log");
        onlyKnows(
                "cli.inspect",
                "bus",
                "client",
                "catalogue",
                "config",
                "profile",
                "source",
                "internal.time",
                "cli.agent",
                "cli.console");
        noClasses()
                .that()
                .resideInAPackage(in("cli.agent"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(in("cli.check"), in("cli.inspect"))
                .because("commands run or ask an agent, and not the other way round")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage("io.quorumwatch.cli.*..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.quorumwatch.cli")
                .because("only the top of the command line knows all commands")
                .check(CLASSES);
    }

    @Test
    void concernsDoNotKnowOneAnother() {
        slices().matching("io.quorumwatch.watcher.(*)..")
                .should()
                .notDependOnEachOther()
                .ignoreDependency(DescribedPredicate.alwaysTrue(), packages("watcher.rule"))
                .because("everything about a concern is in its own folder, and only the watchers put them side by side")
                .check(CLASSES);
    }

    @Test
    void theSharedPartsOfDeliveryKnowNoProtocol() {
        DescribedPredicate<JavaClass> shared =
                resideInAPackage("io.quorumwatch.notify").or(packages("notify.agent"));
        slices().matching("io.quorumwatch.notify.(*)..")
                .should()
                .notDependOnEachOther()
                .ignoreDependency(DescribedPredicate.alwaysTrue(), shared)
                .check(CLASSES);
        noClasses()
                .that(shared)
                .and()
                .haveNameNotMatching(".*\\.ReceiverFactory(\\$.*)?")
                .should()
                .dependOnClassesThat(packages("notify").and(not(shared)))
                .because("a fix for one kind of receiver must stay in its own package")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage("io.quorumwatch.notify..")
                .and()
                .haveNameNotMatching(
                        ".*\\.(Receivers|ReceiverNames|ReceiverFactory|Heartbeat|TestNotification)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.notify\\.Receiver(Factory|Names)")
                .because("what the protocols use must not lead back to the classes that build them")
                .check(CLASSES);
        noClasses()
                .that(shared)
                .and()
                .haveNameNotMatching(".*\\.(ReceiverFactory|Notifier|SlackPreview)(\\$.*)?")
                .should()
                .accessFieldWhere(JavaFieldAccess.Predicates.target(owner(belongToAnyOf(ReceiverConfig.Kind.class))))
                .orShould()
                .callMethod(ReceiverConfig.Kind.class, "ordinal")
                .because("what differs between kinds of receiver is a method of their Integration")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage("io.quorumwatch.notify..")
                .and()
                .haveNameNotMatching(".*\\.(Notifier|Dispatcher|SlackPreview)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.notify\\.(Notifier|Dispatcher)(\\$.*)?")
                .because("only their callers may know the classes at the top")
                .check(CLASSES);
    }

    @Test
    void whatJudgesAndSumsUpIsPure() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        in("judge"),
                        "io.quorumwatch.watcher.*..",
                        in("profile.mosaik"),
                        in("health"),
                        in("desk"),
                        in("incident"),
                        in("source.exposition"),
                        in("catalogue"),
                        in("generate"))
                .or(packages(ADVICE))
                .and(not(REGISTERED))
                .and()
                .haveNameNotMatching(SHELLS)
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.vertx..")
                .because("the same rules run live, in tests and in replays")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage(in("state"))
                .and()
                .haveSimpleNameEndingWith("History")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.vertx..")
                .because("rules, diagnosis and replays share these histories")
                .check(CLASSES);
    }

    @Test
    void timeIsInjectedLeftOfTheFaces() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        in("source"),
                        in("profile"),
                        in("judge"),
                        "io.quorumwatch.watcher.*..",
                        in("health"),
                        in("desk"),
                        in("state"),
                        in("incident"),
                        in("cli.replay"),
                        in("catalogue"))
                .or(packages(ADVICE))
                .should()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Clock.class, "systemUTC")
                .because("a replay must be able to say what time it is")
                .check(CLASSES);
    }

    @Test
    void onlyTheTimePackageTouchesTimers() {
        noClasses()
                .that()
                .resideOutsideOfPackages(in("internal.time"), in("cli.demo"))
                .should()
                .callMethodWhere(target(nameMatching("setTimer|setPeriodic|timer"))
                        .and(target(owner(resideInAPackage("io.vertx.core..")))))
                .because("whoever sets a timer by hand forgets to cancel it, or lets it overlap itself")
                .check(CLASSES);
    }

    @Test
    void textIsTheSameWhereverTheMachineStands() {
        noClasses()
                .should()
                .callMethod(String.class, "format", String.class, Object[].class)
                .orShould()
                .callMethod(String.class, "formatted", Object[].class)
                .orShould()
                .callMethod(String.class, "toLowerCase")
                .orShould()
                .callMethod(String.class, "toUpperCase")
                .orShould()
                .callMethod(DateTimeFormatter.class, "ofPattern", String.class)
                .because("other programs read it, and not every locale writes a number with the digits 0 to 9")
                .check(CLASSES);
    }

    @Test
    void genericRulesDiagnosesAndMessagesReadThePicture() {
        noClasses()
                .that()
                .resideInAnyPackage(in("watcher"), in("incident"), in("notify"), in("desk"))
                // It supplies the signals that a profile's own expressions name.
                .and()
                .haveNameNotMatching(".*\\.watcher\\.rule\\.InputSource")
                .should()
                .accessField(Signal.class, "BONDS")
                .orShould()
                .accessField(Signal.class, "LEADS")
                .orShould()
                .accessField(Signal.class, "HEARS_LEADER")
                .orShould()
                .accessField(Signal.class, "IN_GROUP")
                .orShould()
                .callMethodWhere(target(owner(belongToAnyOf(Membership.class, ClusterTerms.class)))
                        .and(target(nameMatching("majority|majorityOf"))))
                .orShould()
                .callMethodWhere(target(owner(belongToAnyOf(ObservedMember.class, MemberReading.class)))
                        .and(target(nameMatching("links|linkTo|currentLinkTo"))))
                .because(
                        "a second opinion on who is present, linked or leading would sooner or later contradict the first")
                .check(CLASSES);
    }

    @Test
    void historiesReadLinksFromThePicture() {
        noClasses()
                .that()
                .resideInAPackage(in("state"))
                .and()
                .resideOutsideOfPackage(in("state.picture"))
                .and()
                .doNotBelongToAnyOf(ObservedMember.class)
                .should()
                .callMethodWhere(target(owner(belongToAnyOf(ObservedMember.class, MemberReading.class)))
                        .and(target(nameMatching("linkTo|currentLinkTo"))))
                .check(CLASSES);
    }

    @Test
    void onlyTheClusterStateDerivesThePicture() {
        noClasses()
                .that()
                .resideOutsideOfPackage(in("state.picture"))
                .and()
                .doNotBelongToAnyOf(ClusterState.class)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(PictureHistory.class)
                .because("all readers of a state must get the same picture")
                .check(CLASSES);
    }

    @Test
    void onlyOutputsReadMemberReadiness() {
        noClasses()
                .that()
                .haveNameNotMatching(".*\\.(ClusterState|ServingPublisher|ReadinessLogger|WrongData)")
                .should()
                .callMethod(ClusterState.class, "readiness", String.class, Instant.class)
                .because(
                        "a member that is merely usable must not count for health, alerts, restart advice or the guard")
                .check(CLASSES);
    }

    @Test
    void verticlesAreNamedAfterWhatTheyDo() {
        classes()
                .that()
                .areAssignableTo(io.vertx.core.VerticleBase.class)
                .should()
                .haveSimpleNameNotEndingWith("Verticle")
                .check(CLASSES);
    }
}
