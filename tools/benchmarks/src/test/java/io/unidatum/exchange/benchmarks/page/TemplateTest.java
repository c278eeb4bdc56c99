package io.unidatum.exchange.benchmarks.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TemplateTest {
    private final Results results = new Results();

    @Test
    void shouldShowTheMedianRoundToThreeSignificantDigits() {
        results.add("FIGURE rate 9000000 1/s\nFIGURE rate 1236567 1/s\nFIGURE rate 5 1/s\n");
        results.add("some other line\nFIGURE p50_us 412.600 us\nFIGURE elections 0 elections\n");

        assertThat(render("{{rate}}; {{p50_us / 1000}}; {{elections}}")).isEqualTo("1,240,000; 0.413; 0");
        assertThat(render("{{p50_us * 0.002}}")).isEqualTo("0.825");
    }

    @Test
    void shouldShowTheRangeThatABenchmarkPrinted() {
        results.add("FIGURE rate 20 1/s\nFIGURE rate_min 10 1/s\nFIGURE rate_max 40 1/s\n");

        assertThat(render("{{rate range}}")).isEqualTo("20 (10 to 40)");
    }

    @Test
    void shouldShowARatioOnlyIfAllRoundsAgreeOnItsDirection() {
        addRatio("faster", 1.81, 1.17, 2, 3);
        addRatio("slower", 0.51, 0.437, 0.811, 3);
        addRatio("noisy", 0.866, 0.644, 1.54, 3);
        addRatio("equal", 1, 1, 1, 3);

        assertThat(render("{{faster ratio}}")).isEqualTo("1.81 (1.17 to 2)");
        assertThat(render("{{slower ratio}}")).isEqualTo("0.51 (0.437 to 0.811)");
        assertThat(render("{{noisy ratio}}")).isEqualTo("no measurable difference");
        assertThat(render("{{equal ratio}}")).isEqualTo("no measurable difference");
    }

    @Test
    void shouldShowNoRatioOfASingleRound() {
        addRatio("once", 0.908, 0.908, 0.908, 1);

        assertThat(render("{{once ratio}}")).isEqualTo("unknown: one round");
    }

    @Test
    void shouldRoundABudgetUp() {
        results.add("FIGURE cost 130 us\n");

        assertThat(render("{{cost budget 0.001}}; {{cost budget 0.02}}; {{cost budget 1}}; {{cost budget 10}}"))
                .isEqualTo("1; 3; 200; 2,000");
    }

    @Test
    void shouldJudgeAPromiseBeforeRounding() {
        results.add("FIGURE rows 99999 rows/s\nFIGURE mean 100.000 ms\n");

        assertThat(render("{{rows at-least 100000}} {{rows at-least 99999}}")).isEqualTo("**missed** met");
        assertThat(render("{{mean below 100}} {{mean below 101}}")).isEqualTo("**missed** met");
    }

    @Test
    void shouldNameEverythingThatIsMissing() {
        results.add("FIGURE rate 1 1/s\nFIGURE share NaN x\n");

        assertThatThrownBy(() -> render("{{lag}} {{share}} {{jdk text}} {{rate twice}}"))
                .hasMessageContainingAll("no figure lag", "no figure share", "no fact jdk", "operator twice");
    }

    private void addRatio(
            final String name, final double median, final double min, final double max, final int rounds) {
        results.add("FIGURE " + name + " " + median + " x\n");
        results.add("FIGURE " + name + "_min " + min + " x\n");
        results.add("FIGURE " + name + "_max " + max + " x\n");
        results.add("FIGURE " + name + "_rounds " + rounds + " rounds\n");
    }

    private String render(final String template) {
        return Template.render(template, results);
    }
}
