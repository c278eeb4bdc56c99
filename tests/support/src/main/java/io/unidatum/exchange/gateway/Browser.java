package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.logging.Level;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.interactions.PointerInput;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.support.ui.Select;
import org.openqa.selenium.support.ui.WebDriverWait;
import org.openqa.selenium.virtualauthenticator.VirtualAuthenticatorOptions;

/** A real browser without a window, that looks at the trading page as a person does. */
public final class Browser implements AutoCloseable {
    private static final Path DRIVER = Path.of("/usr/bin/chromedriver");
    private static final Path BINARY = Path.of("/usr/bin/chromium");
    /** The engine alone, which takes less processor time. Its script in /usr/bin would leave it running at the end. */
    private static final Path SHELL = Path.of("/usr/lib/chromium/chromium-headless-shell");

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);

    private final ChromeDriver driver;

    private Browser(final ChromeDriver driver) {
        this.driver = driver;
    }

    /** Starts one; a test without a browser is skipped, except in continuous integration, which installs it. */
    public static Browser launch() {
        if (!Files.isExecutable(DRIVER)) {
            assertThat(System.getenv("CI"))
                    .as("chromium-driver is not installed")
                    .isNull();
            Assumptions.abort("no browser here: install Debian's packages chromium and chromium-driver");
        }
        final LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        final ChromeOptions options = new ChromeOptions();
        options.setBinary((Files.isExecutable(SHELL) ? SHELL : BINARY).toFile());
        options.addArguments(
                "--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--lang=en-US");
        options.setCapability("goog:loggingPrefs", logs);
        final ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(DRIVER.toFile())
                .build();
        return new Browser(new ChromeDriver(service, options));
    }

    /** Gives this machine a fingerprint reader, and a finger that it knows. */
    void addAuthenticator() {
        driver.addVirtualAuthenticator(new VirtualAuthenticatorOptions()
                .setProtocol(VirtualAuthenticatorOptions.Protocol.CTAP2)
                .setTransport(VirtualAuthenticatorOptions.Transport.INTERNAL)
                .setHasResidentKey(true)
                .setHasUserVerification(true)
                .setIsUserVerified(true));
    }

    public Browser size(final int width, final int height) {
        // The window of a headless browser has a least width, a device's screen has none.
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 700));
        driver.manage().window().setSize(new Dimension(width, height));
        return this;
    }

    public Browser open(final String url) {
        driver.get(url);
        return this;
    }

    /** Moves the browser to another time zone, such as "America/Los_Angeles". */
    void moveTo(final String zone) {
        driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    /** Runs a script that uses one of the page's modules, by the name {@code module}. */
    Object use(final String module, final String script) {
        return run("return import(new URL('" + module + "', document.querySelector('script[type=module]').src))"
                + ".then(module => {" + script + "})");
    }

    /** Opens another tab, as a click on a link to one does, and looks at it. */
    public Browser nextTab() {
        await(() -> driver.getWindowHandles().size() > 1);
        final List<String> tabs = List.copyOf(driver.getWindowHandles());
        driver.switchTo().window(tabs.get(tabs.size() - 1));
        return this;
    }

    public void firstTab() {
        driver.switchTo().window(List.copyOf(driver.getWindowHandles()).get(0));
    }

    public void closeOtherTabs() {
        for (final String tab : List.copyOf(driver.getWindowHandles())
                .subList(1, driver.getWindowHandles().size())) {
            driver.switchTo().window(tab).close();
        }
        firstTab();
    }

    public void click(final String selector) {
        await(() -> {
            shown(selector).click();
            return true;
        });
    }

    /** Clicks so many pixels to the right of an element's middle, and below it. */
    void click(final String selector, final int right, final int down) {
        new Actions(driver).moveToElement(shown(selector), right, down).click().perform();
    }

    void hover(final String selector) {
        new Actions(driver).moveToElement(shown(selector)).perform();
    }

    /** Drags an element by so many pixels, with a mouse or a finger. */
    void drag(final PointerInput.Kind kind, final String selector, final int right, final int down) {
        new Actions(driver)
                .setActivePointer(kind, kind.name())
                .clickAndHold(shown(selector))
                .moveByOffset(right, down)
                .release()
                .perform();
    }

    public void type(final String selector, final String text) {
        final WebElement field = shown(selector);
        field.clear();
        field.sendKeys(text);
    }

    public void choose(final String selector, final String value) {
        new Select(shown(selector)).selectByValue(value);
    }

    /** Presses keys wherever the focus is. */
    public void press(final CharSequence... keys) {
        driver.switchTo().activeElement().sendKeys(keys);
    }

    public void tab() {
        press(Keys.TAB);
    }

    public String text(final String selector) {
        return driver.findElement(By.cssSelector(selector)).getText();
    }

    public void awaitText(final String selector, final String part) {
        final String[] seen = {""};
        new WebDriverWait(driver, TIMEOUT, POLL)
                .withMessage(
                        () -> selector + " has no \"" + part + "\" but \"" + seen[0] + "\"; " + errors() + pictured())
                .ignoring(StaleElementReferenceException.class)
                .until(done -> {
                    seen[0] = String.join(
                            " | ",
                            driver.findElements(By.cssSelector(selector)).stream()
                                    .map(WebElement::getText)
                                    .toList());
                    return seen[0].contains(part);
                });
    }

    public Object run(final String script) {
        return ((JavascriptExecutor) driver).executeScript(script);
    }

    /**
     * What the page takes, once everything that nobody needs any more is gone.
     *
     * @param heapBytes of its scripts.
     * @param nodes of its documents.
     * @param listeners of events.
     */
    record Weight(long heapBytes, long nodes, long listeners) {}

    Weight weigh() {
        driver.executeCdpCommand("HeapProfiler.collectGarbage", Map.of());
        final Map<String, Object> heap = driver.executeCdpCommand("Runtime.getHeapUsage", Map.of());
        final Map<String, Object> counters = driver.executeCdpCommand("Memory.getDOMCounters", Map.of());
        return new Weight(
                ((Number) heap.get("usedSize")).longValue(),
                ((Number) counters.get("nodes")).longValue(),
                ((Number) counters.get("jsEventListeners")).longValue());
    }

    public byte[] picture() {
        return driver.getScreenshotAs(OutputType.BYTES);
    }

    /** What the browser complained of, such as a script that failed or something that the page's policy forbids. */
    public List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.SEVERE.intValue())
                .map(LogEntry::getMessage)
                .toList();
    }

    /** Every finding of axe, by the rules of WCAG 2.2 AA and before, each with where it is. */
    public List<String> findings() {
        return findings("html");
    }

    /** What axe finds in a part of the page. */
    @SuppressWarnings("unchecked")
    public List<String> findings(final String selector) {
        driver.executeScript(axe());
        final Object found = driver.executeAsyncScript("const done = arguments[arguments.length - 1];"
                + "axe.run('" + selector
                + "', {runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']})"
                + ".then(r => done(r.violations.flatMap(v => v.nodes.map(n => v.id + ' ' + n.target + ': '"
                + " + n.failureSummary))), e => done(['axe failed: ' + e]));");
        return (List<String>) found;
    }

    @Override
    public void close() {
        driver.quit();
    }

    private WebElement shown(final String selector) {
        return new WebDriverWait(driver, TIMEOUT, POLL)
                .withMessage(() -> "not shown: " + selector + "; " + errors())
                .until(done -> driver.findElements(By.cssSelector(selector)).stream()
                        .filter(WebElement::isDisplayed)
                        .findFirst()
                        .orElse(null));
    }

    private void await(final java.util.function.BooleanSupplier condition) {
        new WebDriverWait(driver, TIMEOUT, POLL)
                .ignoring(StaleElementReferenceException.class)
                .until(done -> condition.getAsBoolean());
    }

    /** Keeps a picture of the page for whoever looks for the reason. */
    private String pictured() {
        final Path file = Path.of("target", "browser.png").toAbsolutePath();
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, picture());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return "; see " + file;
    }

    private static String axe() {
        final Properties properties = new Properties();
        try (InputStream in =
                Browser.class.getResourceAsStream("/META-INF/maven/org.webjars.npm/axe-core/pom.properties")) {
            properties.load(in);
            final String path =
                    "/META-INF/resources/webjars/axe-core/" + properties.getProperty("version") + "/axe.min.js";
            try (InputStream script = Browser.class.getResourceAsStream(path)) {
                return new String(script.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
