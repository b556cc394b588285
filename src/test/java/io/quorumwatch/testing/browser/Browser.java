package io.quorumwatch.testing.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.Programs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Headless Chromium. Closing it fails the test if a page logged an error, which includes every failed request. */
public final class Browser implements AutoCloseable {

    private static final int DESKTOP_WIDTH = 1280;
    private static final int PHONE_WIDTH = 390;
    private static final int SCREEN_HEIGHT = 800;

    private final ChromeDriver driver;
    private final List<String> expectedErrors = new ArrayList<>();

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    /** Starts the installed browser with an empty profile. It resolves no host other than loopback. */
    public static Browser start() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(Programs.require("chromium").toFile())
                .addArguments(
                        "--headless",
                        "--window-size=" + DESKTOP_WIDTH + ",900",
                        "--hide-scrollbars",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--no-proxy-server",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost");
        if ("root".equals(System.getProperty("user.name"))) {
            options.addArguments("--no-sandbox"); // Chromium does not start as root otherwise.
        }
        options.setPageLoadTimeout(Waiting.LIMIT);
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(Programs.require("chromedriver").toFile())
                .withTimeout(Waiting.LIMIT)
                .build();
        ChromeDriver driver = new ChromeDriver(service, options);
        // By default a page lists only its first 250 requests, which the web UI makes in about a minute.
        driver.executeCdpCommand(
                "Page.addScriptToEvaluateOnNewDocument",
                Map.of("source", "performance.setResourceTimingBufferSize(100000)"));
        return new Browser(driver);
    }

    public void open(URI address) {
        driver.get(address.toString());
    }

    public void back() {
        driver.navigate().back();
    }

    /** Lets the page's next POST request reach its server, and then fail like a lost connection. */
    public void loseNextReply() {
        driver.executeScript("""
                const send = fetch;
                window.fetch = async (url, options) => {
                  const response = await send(url, options);
                  if (options.method !== 'POST') return response;
                  window.fetch = send;
                  throw new TypeError('lost');
                }""");
    }

    public void clear(String selector) {
        driver.findElement(By.cssSelector(selector)).clear();
    }

    /** Sets the zone that pages see as local, by its IANA name. */
    public void useTimeZone(String zone) {
        driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    /** Waits until the elements that match a CSS selector show all the given texts. */
    public void awaitText(String selector, String... parts) {
        awaitTexts(selector, texts -> assertThat(String.join("\n", texts)).contains(parts));
    }

    /** Waits until exactly this many elements match. */
    public void awaitCount(String selector, int count) {
        awaitTexts(selector, texts -> assertThat(texts).hasSize(count));
    }

    /** Waits until the {@link #texts} of the matching elements pass the assertions. */
    public void awaitTexts(String selector, Consumer<List<String>> assertions) {
        Eventually.passes("the texts of " + selector, Waiting.LIMIT, () -> assertions.accept(texts(selector)));
    }

    /** The rendered text of each matching element, with plain spaces for non-breaking ones. */
    public List<String> texts(String selector) {
        Object texts = driver.executeScript(
                "return [...document.querySelectorAll(arguments[0])].map(each => each.innerText ?? each.textContent)",
                selector);
        return ((List<?>) Objects.requireNonNull(texts))
                .stream()
                        .map(text -> String.valueOf(text).replace('\u00a0', ' '))
                        .toList();
    }

    public void focus(String selector) {
        driver.executeScript("document.querySelector(arguments[0]).focus()", selector);
    }

    /** Inserts text as from the clipboard, so that a tab does not move the focus. */
    public void paste(String selector, String text) {
        focus(selector);
        driver.executeCdpCommand("Input.insertText", Map.of("text", text));
    }

    /**
     * Clicks the first matching element once it is visible, enabled and not covered. One script checks and clicks, because the driver's own
     * click misses without an error if a refresh moves the element after the driver has located it.
     */
    public void click(String selector) {
        String click = """
                const element = document.querySelector(arguments[0]);
                if (!element) throw new Error('no element matches');
                element.scrollIntoView({ block: 'center' });
                const [box] = element.getClientRects();
                if (!box || element.disabled) throw new Error('the element is hidden or disabled');
                const topmost = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
                if (!element.contains(topmost)) throw new Error(`the element is covered by ${topmost?.tagName}`);
                element.focus();
                element.click()""";
        Eventually.passes("click " + selector, Waiting.LIMIT, () -> driver.executeScript(click, selector));
    }

    /** Selects the option with this text. Typing it would select another after a pause between two keys. */
    public void select(String selector, String text) {
        driver.findElement(By.cssSelector(selector))
                .findElement(By.xpath("option[. = '" + text + "']"))
                .click();
    }

    /** Like {@link #click} with the keyboard. */
    public void press(String selector) {
        Eventually.passes("press " + selector, Waiting.LIMIT, () -> type(selector, Keys.ENTER.toString()));
    }

    public void type(String selector, String text) {
        driver.findElement(By.cssSelector(selector)).sendKeys(text);
    }

    /** The page's cookies, web storage, address and the URLs that it has requested, as one text. */
    public String storageAndUrls() {
        return String.valueOf(driver.executeScript("""
                return JSON.stringify([document.cookie, localStorage, sessionStorage, location.href,
                  performance.getEntriesByType('resource').map(each => each.name)])"""));
    }

    /** Checks that the page fits a phone and a desktop without scrolling sideways, and saves both to {@code target/screenshots}. */
    public void checkLayout(String name) throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "screenshots"));
        for (int width : List.of(PHONE_WIDTH, DESKTOP_WIDTH)) {
            resize(width);
            Files.write(directory.resolve(name + "-" + width + ".png"), driver.getScreenshotAs(OutputType.BYTES));
            assertThat(driver.executeScript("return document.documentElement.scrollWidth"))
                    .as("width of %s", name)
                    .isEqualTo((long) width);
        }
    }

    /** Waits until the first matching element is wholly visible on a desktop without scrolling. */
    public void awaitOnDesktopScreen(String selector) {
        awaitOnScreen(selector, DESKTOP_WIDTH);
    }

    /** The same for a phone. */
    public void awaitOnPhoneScreen(String selector) {
        awaitOnScreen(selector, PHONE_WIDTH);
        resize(DESKTOP_WIDTH);
    }

    /** Notices about the agent are left out, because a busy machine can cause one at any time. */
    private void awaitOnScreen(String selector, int width) {
        resize(width);
        String bottom = """
                const notices = [...document.querySelectorAll('main > .notice')];
                notices.forEach(each => each.style.display = 'none');
                const bottom = document.querySelector(arguments[0]).getBoundingClientRect().bottom + scrollY;
                notices.forEach(each => each.style.display = '');
                return Math.ceil(bottom)""";
        Eventually.passes(
                selector + " is on the first screen",
                Waiting.LIMIT,
                () -> assertThat((Long) driver.executeScript(bottom, selector)).isLessThanOrEqualTo(SCREEN_HEIGHT));
    }

    private void resize(int width) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 1400, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Allows console errors that contain this text, for a failure that the test causes on purpose. */
    public void expectError(String text) {
        expectedErrors.add(text);
    }

    /** Leaves the page, so that its server can stop, and fails on any unexpected console error. */
    public void leave() {
        driver.get("about:blank");
        List<String> errors = driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().equals(Level.SEVERE))
                .map(LogEntry::getMessage)
                .filter(message -> expectedErrors.stream().noneMatch(message::contains))
                .toList();
        expectedErrors.clear();
        assertThat(errors).as("browser console errors").isEmpty();
    }

    @Override
    public void close() {
        try {
            leave();
        } finally {
            driver.quit();
        }
    }
}
