package dev.detsim.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.postgres.ContainerScriptParser.Command;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Chars;
import org.junit.jupiter.api.Test;

class ContainerScriptParserTest {
    @Provide
    Arbitrary<List<String>> statements() {
        return Arbitraries
                .of("select 1", "select ';', 'it''s;', '\\'", "select E'\\';'", "select \"a;\"\"b\"", "select a$b$c",
                        "do $$ begin perform ';'; end $$", "select $a$ $$; $b$ $a$", "select '--', '/*'", "begin",
                        "end",
                        "create rule r as on insert to t do (select 1; select 2)",
                        "create function f() returns int begin atomic select case when true then 1 end; select 2; end")
                .list();
    }

    @Provide
    Arbitrary<String> separators() {
        return Arbitraries.of(";", ";\r\n", " ; ;\n", "; -- it's; a comment\n", "/* a; /* b' */ ; */;");
    }

    @Property(seed = "1")
    void findsTheStatementsBetweenSeparators(@ForAll("statements") List<String> statements,
            @ForAll("separators") String separator) {
        assertThat(ContainerScriptParser.parse(String.join(separator, statements))).map(Command::text)
                .isEqualTo(statements);
    }

    @Property(seed = "1")
    void returnsNoEmptyCommandForAnyText(
            @ForAll @Chars({'\'', '"', '$', '\\', ';', '/', '*', '-', '(', 'e', '\n'}) String text) {
        assertThat(ContainerScriptParser.parse(text)).noneMatch(command -> command.text().isBlank());
    }

    @Test
    void readsADumpWithRowsAndBackslashCommands() {
        assertThat(
                ContainerScriptParser.parse("\uFEFF\\c db\r\nCOPY t (a) FROM stdin;\r\n';\r\n\\N\r\n\\.\r\nselect 1"))
                .containsExactly(new Command("\\c db", Optional.empty()),
                        new Command("COPY t (a) FROM stdin", Optional.of("';\r\n\\N\r\n")),
                        new Command("select 1", Optional.empty()));
    }
}
