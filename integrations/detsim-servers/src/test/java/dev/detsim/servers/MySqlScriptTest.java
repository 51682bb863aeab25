package dev.detsim.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;

class MySqlScriptTest {
    @Property(seed = "1", tries = 300)
    void quotedTextNeverEndsAStatement(
            @ForAll List<@Chars({';', '\'', '\\', '"', '#', '-', '/', '*', '\n', ' '}) String> texts,
            @ForAll boolean hasOwnDelimiter) {
        List<String> statements =
                texts.stream().map(text -> "select '" + text.replaceAll("['\\\\]", "\\\\$0") + "'").toList();
        String script = (hasOwnDelimiter ? "delimiter //\r\n" : "")
                + String.join((hasOwnDelimiter ? "//" : ";") + " -- it's; over\r\n", statements);
        assertThat(MySqlScript.split(script)).isEqualTo(statements);
    }

    @Example
    void aDumpKeepsItsVersionedComments() {
        assertThat(MySqlScript.split("\uFEFF# dump\n/*!40101 SET a=1 */;\nuse shop\n/* ; */ select 1--1;\n-- end"))
                .containsExactly("/*!40101 SET a=1 */", "use shop", "select 1--1");
        assertThatThrownBy(() -> MySqlScript.split("source other.sql")).hasMessageContaining("[source other.sql]");
    }
}
