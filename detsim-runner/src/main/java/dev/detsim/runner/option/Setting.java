package dev.detsim.runner.option;

import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.names.OptionNames;

/**
 * A knob that was set from outside.
 *
 * @param knob which
 * @param text its value as given
 * @param name the name under which it was given
 */
public record Setting(Knob knob, String text, String name) {
    boolean isAcceptable() {
        return knob.form().accepts(text);
    }

    String mistake() {
        return "%s is [%s]: expected %s; use a value such as %s=%s, or remove the option".formatted(
                name, EditedText.excerpt(text), knob.form().expectedHere(), name, knob.form().example());
    }

    /** Returns the key under which the option was set, which may be its deprecated key. */
    public String givenKey() {
        return knob.keys().stream().filter(key -> OptionNames.areSame(name, key)).findFirst().orElse(knob.key());
    }

    /** Returns the value in its current spelling. */
    String canonicalText() {
        return knob.form().canonical(text);
    }

    @Override
    public String toString() {
        return knob.key() + "=" + canonicalText();
    }
}
