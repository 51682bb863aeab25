package dev.detsim.runner.option;

import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.common.plugin.Knob;

/**
 * A knob that was set from outside.
 *
 * @param knob which
 * @param text its value as given
 * @param name the name under which it was given
 */
public record Setting(Knob knob, String text, String name) {
    boolean isAcceptable() {
        return Form.of(knob).accepts(text);
    }

    String mistake() {
        return "%s is [%s]: expected %s; use a value such as %s=%s, or remove the option".formatted(
                name, EditedText.excerpt(text), Form.of(knob).expectedHere(), name, Form.of(knob).example());
    }

    @Override
    public String toString() {
        return knob.key() + "=" + text;
    }
}
