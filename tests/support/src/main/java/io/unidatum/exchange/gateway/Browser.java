package io.unidatum.exchange.gateway;

import io.unidatum.exchange.node.FreePorts;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NotFoundException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.interactions.PointerInput;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.support.ui.FluentWait;
import org.openqa.selenium.support.ui.Select;
import org.openqa.selenium.support.ui.WebDriverWait;
import org.openqa.selenium.virtualauthenticator.VirtualAuthenticatorOptions;

/**
 * Drives headless Chromium with real key and pointer events. Each action waits until its element can be used. Most of
 * the waiting happens inside the page, because a call to the driver costs far more than a DOM query.
 */
public final class Browser implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(10);
    private static final String AXE = axe();

    private final ChromeDriver driver;

    private Browser(final ChromeDriver driver) {
        this.driver = driver;
    }

    /** Starts a browser that can reach only this machine. Skips the current test if none is installed. */
    public static Browser launch() {
        final LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        final ChromeOptions options = new ChromeOptions();
        options.setBinary(Tool.CHROMIUM.path().toFile());
        options.addArguments(
                "--headless=new",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--lang=en-US",
                "--disable-background-networking",
                "--disable-component-update",
                "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
                // Disable animations, so that no element is clicked or checked for contrast in the middle of one.
                "--force-prefers-reduced-motion",
                "--disable-smooth-scrolling");
        if ("root".equals(System.getProperty("user.name"))) {
            // Chromium refuses to start its sandbox as root.
            options.addArguments("--no-sandbox");
        }
        options.setScriptTimeout(TIMEOUT);
        options.setCapability("goog:loggingPrefs", logs);
        final ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(Tool.CHROMEDRIVER.path().toFile())
                // Selenium's own choice could be a port that another test has released briefly to restart a server.
                .usingPort(FreePorts.basePort(1))
                .build();
        final ChromeDriver driver = new ChromeDriver(service, options);
        driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", PageScripts.COUNT_FETCHES));
        return new Browser(driver);
    }

    /** Leaves the page and discards other tabs, cookies and web storage, so that the next test starts afresh. */
    public void reset() {
        closeOtherTabs();
        run(PageScripts.CLEAR_STORAGE);
        open("about:blank");
        driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
    }

    /** Adds a virtual WebAuthn platform authenticator that always verifies the user. */
    public void addAuthenticator() {
        driver.addVirtualAuthenticator(new VirtualAuthenticatorOptions()
                .setProtocol(VirtualAuthenticatorOptions.Protocol.CTAP2)
                .setTransport(VirtualAuthenticatorOptions.Transport.INTERNAL)
                .setHasResidentKey(true)
                .setHasUserVerification(true)
                .setIsUserVerified(true));
    }

    public Browser size(final int width, final int height) {
        // Emulate a device, because a headless browser window has a minimum width.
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
    public void moveTo(final String zone) {
        driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    /** Runs a script with one of the page's modules imported as {@code module}. */
    public Object use(final String module, final String script) {
        return run("return import(new URL('" + module + "', document.querySelector('script[type=module]').src))"
                + ".then(module => {" + script + "})");
    }

    /** Waits for the page to open another tab, and switches to it. */
    public Browser nextTab() {
        waiting().until(page -> page.getWindowHandles().size() > 1);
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
        act(selector, WebElement::click);
    }

    /** Clicks at a pixel offset from an element's centre. */
    public void click(final String selector, final int right, final int down) {
        act(selector, element -> new Actions(driver)
                .moveToElement(element, right, down)
                .click()
                .perform());
    }

    /** Double-clicks where an element is. The page may change in between, as it can between a person's clicks. */
    public void doubleClick(final String selector, final Runnable between) {
        act(selector, element -> {
            final Rectangle box = element.getRect();
            click(box, 1);
            between.run();
            click(box, 2);
        });
    }

    private void click(final Rectangle box, final int count) {
        final int x = box.x + box.width / 2;
        final int y = box.y + box.height / 2;
        for (final String type : List.of("mousePressed", "mouseReleased")) {
            driver.executeCdpCommand(
                    "Input.dispatchMouseEvent",
                    Map.of("type", type, "x", x, "y", y, "button", "left", "clickCount", count));
        }
    }

    public void hover(final String selector) {
        act(selector, element -> new Actions(driver).moveToElement(element).perform());
    }

    /** Drags an element by a pixel offset, with a mouse or a finger. */
    public void drag(final PointerInput.Kind kind, final String selector, final int right, final int down) {
        act(selector, element -> new Actions(driver)
                .setActivePointer(kind, kind.name())
                .clickAndHold(element)
                .moveByOffset(right, down)
                .release()
                .perform());
    }

    public void type(final String selector, final String text) {
        act(selector, field -> {
            field.clear();
            field.sendKeys(text);
        });
    }

    public void choose(final String selector, final String value) {
        act(selector, list -> new Select(list).selectByValue(value));
    }

    /** Presses keys wherever the focus is. */
    public void press(final CharSequence... keys) {
        driver.switchTo().activeElement().sendKeys(keys);
    }

    public void tab() {
        press(Keys.TAB);
    }

    public String text(final String selector) {
        return waiting()
                .until(page -> page.findElement(By.cssSelector(selector)).getText());
    }

    public void awaitText(final String selector, final String part) {
        final String[] seen = {""};
        waiting()
                .withMessage(() -> selector + " has no \"" + part + "\" but \"" + seen[0] + "\"; " + errors()
                        + failureScreenshot())
                .until(done -> {
                    seen[0] = String.join(
                            " | ",
                            find(PageScripts.AWAIT_TEXT, selector, part).stream()
                                    .map(WebElement::getText)
                                    .toList());
                    return seen[0].contains(part);
                });
    }

    public Object run(final String script) {
        return ((JavascriptExecutor) driver).executeScript(script);
    }

    /** The page's memory use after garbage collection: JavaScript heap size, DOM nodes and event listeners. */
    public record Weight(long heapBytes, long nodes, long listeners) {}

    public Weight weigh() {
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

    /** Saves a screenshot if the system property {@code screenshots} names a folder. */
    public void saveScreenshot(final String name) {
        final String folder = System.getProperty("screenshots");
        if (folder != null) {
            savePicture(Path.of(folder, name + ".png"));
        }
    }

    /** Returns the errors in the browser console, such as script failures and content security policy violations. */
    public List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.SEVERE.intValue())
                .map(LogEntry::getMessage)
                .toList();
    }

    /** Returns all accessibility violations that axe finds, up to WCAG 2.2 AA, with their locations. */
    public List<String> findings() {
        return findings("html");
    }

    /** Returns the accessibility violations within a part of the page. */
    @SuppressWarnings("unchecked")
    public List<String> findings(final String selector) {
        if (run("return typeof axe").equals("undefined")) {
            run(AXE);
        }
        return (List<String>) driver.executeScript(PageScripts.RUN_AXE, selector);
    }

    @Override
    public void close() {
        driver.quit();
    }

    /** Acts on the first usable match. The driver sends no input to an element that is covered or was replaced. */
    private void act(final String selector, final Consumer<WebElement> action) {
        waiting()
                .withMessage(() -> "not usable: " + selector + "; " + errors() + failureScreenshot())
                .ignoring(ElementNotInteractableException.class)
                .until(page -> {
                    final List<WebElement> usable = find(PageScripts.AWAIT_USABLE, selector);
                    usable.stream().findFirst().ifPresent(action);
                    return !usable.isEmpty();
                });
    }

    @SuppressWarnings("unchecked")
    private List<WebElement> find(final String script, final Object... arguments) {
        try {
            return Objects.requireNonNullElse((List<WebElement>) driver.executeScript(script, arguments), List.of());
        } catch (final WebDriverException ex) {
            // A navigation aborts the script, which drivers report in several ways. The caller's wait continues.
            throw new NotFoundException("the page could not be searched", ex);
        }
    }

    private FluentWait<WebDriver> waiting() {
        return new WebDriverWait(driver, TIMEOUT, POLL).ignoring(StaleElementReferenceException.class);
    }

    /** Saves a screenshot for diagnosis and returns a reference to it for the failure message. */
    private String failureScreenshot() {
        final Path file = Path.of("target", "browser.png").toAbsolutePath();
        savePicture(file);
        return "; see " + file;
    }

    private void savePicture(final Path file) {
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, picture());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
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
