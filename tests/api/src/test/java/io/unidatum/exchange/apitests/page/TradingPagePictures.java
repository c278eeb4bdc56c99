package io.unidatum.exchange.apitests.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Takes the screenshots for the documentation; {@code make -f Makefile.exchange pictures} runs it. */
@EnabledIfSystemProperty(named = "pictures", matches = ".+")
class TradingPagePictures {
    private static final int MAX_BYTES = 200_000;

    @Test
    void shouldShowALivelyMarket() throws IOException {
        final Path folder = Path.of(System.getProperty("pictures"));
        final int port = FreePorts.basePort(1);
        try (Browser browser = Browser.launch();
                Exchange exchange = Exchange.launch(1);
                EdgeGateway gateway = exchange.gateway(ctx -> ctx.restPort = port)) {
            final RestClient rest = new RestClient(gateway.restPort());
            final LivelyMarket market = new LivelyMarket(rest, "ETH/USD", 2_481.5);
            market.run(900);
            final RestClient trader = rest.as(1001);
            for (final String order : new String[] {
                "\"side\":\"buy\",\"type\":\"market\",\"quantity\":3",
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":5,\"price\":2400",
                "\"side\":\"sell\",\"type\":\"oco\",\"quantity\":3,\"price\":2650,\"stop_price\":2300",
            }) {
                final boolean isOco = order.contains("oco");
                final String body = "{\"symbol\":\"ETH/USD\"," + order.replace("\"type\":\"oco\",", "") + "}";
                assertThat(trader.post("/api/v1/orders" + (isOco ? "/oco" : ""), body)
                                .status())
                        .isEqualTo(201);
            }
            for (final String theme : new String[] {"dark", "light"}) {
                final String ending = theme.equals("dark") ? ".png" : "-light.png";
                browser.size(1440, 860).open("http://localhost:" + port + "/?account=1001&market=ETH-USD");
                browser.run("localStorage.theme = '" + theme + "'; localStorage.indicators = '[\"volume\",\"EMA 9\"]'");
                browser.open("http://localhost:" + port + "/?account=1001&market=ETH-USD");
                browser.awaitText(".state", "Live");
                browser.click(".choices [data-kind='1s']");
                browser.click("[data-best=asks]");
                browser.type("#ticket-quantity", "7.5");
                browser.awaitText(".sums", "Estimated cost");
                market.run(30);
                save(browser, folder.resolve("trading-page" + ending));
                browser.size(390, 800);
                browser.click("#views [data-view=trade]");
                market.run(5);
                save(browser, folder.resolve("trading-page-phone" + ending));
            }
        }
    }

    private static void save(final Browser browser, final Path file) throws IOException {
        final byte[] picture = withPalette(browser.picture());
        assertThat(picture.length).as(file.toString()).isLessThan(MAX_BYTES);
        Files.createDirectories(file.getParent());
        Files.write(file, picture);
    }

    /** Reduces a screenshot to its 256 most common colours, which looks the same at a third of the size. */
    private static byte[] withPalette(final byte[] png) throws IOException {
        final BufferedImage full = ImageIO.read(new ByteArrayInputStream(png));
        final int width = full.getWidth();
        final int height = full.getHeight();
        final int[] pixels = full.getRGB(0, 0, width, height, null, 0, width);
        final Map<Integer, Long> counts =
                Arrays.stream(pixels).boxed().collect(Collectors.groupingBy(rgb -> rgb, Collectors.counting()));
        final int[] palette = counts.keySet().stream()
                .sorted(Comparator.comparing(counts::get).reversed())
                .limit(256)
                .mapToInt(rgb -> rgb)
                .toArray();
        final IndexColorModel model =
                new IndexColorModel(8, palette.length, palette, 0, false, -1, DataBuffer.TYPE_BYTE);
        final BufferedImage small = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_INDEXED, model);
        small.setRGB(0, 0, width, height, pixels, 0, width);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        ImageIO.write(small, "png", out);
        return out.toByteArray();
    }
}
