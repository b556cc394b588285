package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PageRoutesVertxTest {

    private static final Pattern REFERENCE = Pattern.compile("(?:src|href)=\"(page/[^\"]+)\"");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:\\{ ([^}]+) \\}|\\w+) from '\\./([^']+)'");

    private Site site;

    @BeforeEach
    void open() throws Exception {
        site = Site.open();
    }

    @AfterEach
    void close() throws Exception {
        site.close();
    }

    @Test
    void runsOnlyWhatComesFromTheAgentItself() throws Exception {
        HttpResponse<String> page = site.get("/");
        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("content-type")).hasValue("text/html; charset=utf-8");
        assertThat(page.headers().firstValue("content-security-policy"))
                .hasValueSatisfying(policy -> assertThat(policy)
                        .contains("default-src 'none'", "script-src 'self'")
                        .doesNotContain("unsafe"));
        assertThat(page.body()).doesNotContain("<script>", "<style", "//");
    }

    @Test
    void everythingItIsMadeOfIsThere() throws Exception {
        Set<String> referred = new TreeSet<>();
        find(REFERENCE, site.get("/").body()).forEach(found -> referred.add(found.group(1)));
        for (String script : scripts().values()) {
            find(IMPORT, script).forEach(found -> referred.add("page/" + found.group(2)));
        }
        Set<String> served = new TreeSet<>();
        PageRoutes.OWN.forEach(name -> served.add("page/" + name));
        PageRoutes.OF_OTHERS.keySet().forEach(name -> served.add("page/" + name));
        assertThat(referred).isEqualTo(served);
        for (String file : served) {
            HttpResponse<String> answer = site.get("/" + file);
            assertThat(answer.statusCode()).as(file).isEqualTo(200);
            assertThat(answer.headers().firstValue("content-type"))
                    .hasValue((file.endsWith(".css") ? "text/css" : "text/javascript") + "; charset=utf-8");
        }
    }

    @Test
    void servesNothingElse() throws Exception {
        for (String path : List.of("/page/openapi.yaml", "/page/..%2fopenapi.yaml", "/page/", "/page/index.html")) {
            assertThat(site.get(path).statusCode()).as(path).isEqualTo(404);
        }
    }

    private Map<String, String> scripts() throws Exception {
        Map<String, String> scripts = new HashMap<>();
        for (String name : PageRoutes.OWN) {
            if (name.endsWith(".js")) {
                scripts.put(name, site.get("/page/" + name).body());
            }
        }
        return scripts;
    }

    private static List<MatchResult> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}
