package io.unidatum.exchange.gateway;

/** The scripts that {@link Browser} runs inside a page. Their waits are short; the caller repeats them. */
final class PageScripts {
    /** Runs before the page's own scripts, and counts its requests in flight. */
    static final String COUNT_FETCHES = """
            {
              const send = window.fetch;
              window.fetchesInFlight = 0;
              window.fetch = (...request) => {
                window.fetchesInFlight++;
                return send(...request).finally(() => window.fetchesInFlight--);
              };
            }
            """;

    /** Clears web storage and disables further writes to it, because the page saves its state while it unloads. */
    static final String CLEAR_STORAGE = """
            if (location.protocol === 'http:') {
              Storage.prototype.setItem = () => {};
              localStorage.clear();
              sessionStorage.clear();
            }
            """;

    /** Returns the visible, enabled matches of a selector, after waiting for responses that could move them. */
    static final String AWAIT_USABLE = withHelpers("""
            const usable = () => matches().filter((element) => !element.matches(':disabled')
              && element.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true }));
            await until(() => usable().length > 0);
            await settled();
            return usable();
            """);

    /** Returns the matches of a selector once they seem to contain a text. The caller makes the exact comparison. */
    static final String AWAIT_TEXT = withHelpers("""
            const squeeze = (text) => text.replace(/\\s+/g, '');
            const expected = squeeze(arguments[1]);
            await until(() => matches().some((element) => squeeze(element.innerText ?? '').includes(expected)));
            return matches();
            """);

    /** Returns the accessibility violations under a selector. Describing the elements that pass would be costly. */
    static final String RUN_AXE = withHelpers("""
            await settled();
            const { violations } = await axe.run(arguments[0], {
              runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
              resultTypes: ['violations'],
            });
            return violations.flatMap(({ id, nodes }) =>
              nodes.map((node) => `${id} ${node.target}: ${node.failureSummary}`));
            """);

    private PageScripts() {}

    private static String withHelpers(final String body) {
        return """
                const matches = () => [...document.querySelectorAll(arguments[0])];
                const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
                const until = async (condition) => {
                  for (let tries = 0; tries < 100 && !condition(); tries++) {
                    await pause(10);
                  }
                };
                const settled = async () => {
                  await until(() => !window.fetchesInFlight);
                  // The pages draw in one animation frame and fit their layout in the next. A hidden tab gets none.
                  const frame = () => new Promise(requestAnimationFrame);
                  await Promise.race([frame().then(frame), pause(500)]);
                };
                return (async () => { %s })();
                """.formatted(body);
    }
}
