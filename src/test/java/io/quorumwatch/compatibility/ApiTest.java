package io.quorumwatch.compatibility;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The supported API is the types that {@code api.txt} lists, without their hidden members. */
class ApiTest {

    private static final Path NAMES = Path.of("src/test/resources/api.txt");

    /** A line that is removed or changed breaks users' programs. After an addition, run this with {@code UPDATE_DOCS=1}. */
    @Test
    void hasExactlyTheListedNames() throws IOException {
        Set<String> names = new TreeSet<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            List<Path> sources = types().stream()
                    .map(type -> Path.of("src/main/java", type.replace('.', '/') + ".java"))
                    .toList();
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                new Members(DocTrees.instance(task), unit, names).addType(unit.getPackageName() + ".", (ClassTree)
                        unit.getTypeDecls().get(0));
            }
        }
        if (System.getenv("UPDATE_DOCS") != null) {
            Files.write(NAMES, names);
        }

        assertThat(names).hasSameElementsAs(Files.readAllLines(NAMES));
    }

    /** Javadoc gets whole packages, because that of JDK 17 fails on a package that it gets only in part. */
    @Test
    void javadocIsPublishedForExactlyTheListedTypes() throws IOException {
        List<String> published = new ArrayList<>();
        for (String directory : find("<include>(io/quorumwatch[a-z/]*)/\\*\\.java</include>", Path.of("pom.xml"))) {
            try (var files = Files.newDirectoryStream(Path.of("src/main/java", directory), "*.java")) {
                for (Path file : files) {
                    String source = Files.readString(file);
                    int declaration = source.indexOf("\npublic ");
                    if (declaration >= 0 && source.lastIndexOf("* @hidden", declaration) < 0) {
                        published.add(directory.replace('/', '.') + "."
                                + file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }

        assertThat(published).as("mark an internal type with @hidden").hasSameElementsAs(types());
    }

    @ParameterizedTest
    @ValueSource(strings = {"LoneLeaderRules", "LoneLeaderDiagnosis"})
    void anExampleExtensionImportsOnlyTheApi(String example) throws IOException {
        List<String> imports = find(
                "import (io\\.quorumwatch.*);", Path.of("src/test/java/io/quorumwatch/example", example + ".java"));

        assertThat(imports).isNotEmpty().isSubsetOf(types());
    }

    private static List<String> types() throws IOException {
        return find("(?m)^((?:[a-z]+\\.)*[A-Z]\\w*)$", NAMES).stream()
                .map(name -> "io.quorumwatch." + name)
                .toList();
    }

    private static List<String> find(String regex, Path file) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Collects the published declarations of one source file. */
    private record Members(DocTrees docs, CompilationUnitTree unit, Set<String> names) {

        void addType(String prefix, ClassTree type) {
            String name = prefix.replace("io.quorumwatch.", "") + type.getSimpleName();
            names.add(name);
            int component = 0;
            for (Tree member : type.getMembers()) {
                String comment = docs.getDocComment(docs.getPath(unit, member));
                if (comment != null && comment.contains("@hidden")) {
                    continue;
                }
                if (member instanceof ClassTree nested
                        && isPublic(type, nested.getModifiers().getFlags())) {
                    addType(name + ".", nested);
                } else if (member instanceof MethodTree method
                        && isPublic(type, method.getModifiers().getFlags())) {
                    String parameters = method.getParameters().stream()
                            .map(each -> each.getType().toString())
                            .collect(joining(", "));
                    names.add(name + " " + method.getName() + "(" + parameters + ")"
                            + (method.getReturnType() == null ? "" : ": " + method.getReturnType()));
                } else if (member instanceof VariableTree field) {
                    Set<Modifier> flags = field.getModifiers().getFlags();
                    if (type.getKind() == Tree.Kind.RECORD && !flags.contains(Modifier.STATIC)) {
                        names.add("%s [%02d] %s: %s".formatted(name, component++, field.getName(), field.getType()));
                    } else if (isPublic(type, flags)) {
                        names.add(name + " " + field.getName() + ": " + field.getType());
                    }
                }
            }
        }

        private static boolean isPublic(ClassTree owner, Set<Modifier> flags) {
            return flags.contains(Modifier.PUBLIC)
                    || flags.contains(Modifier.PROTECTED)
                    || (owner.getKind() == Tree.Kind.INTERFACE && !flags.contains(Modifier.PRIVATE));
        }
    }
}
