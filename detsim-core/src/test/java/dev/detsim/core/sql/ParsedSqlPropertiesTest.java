package dev.detsim.core.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParsedSqlPropertiesTest {
    @Provide
    Arbitrary<String> fragments() {
        return Arbitraries
                .of(("with t as ( ) [ ] , ; . select from into join insert update delete merge set = n + case when"
                        + " then end on duplicate key using xa commit rollback to create function begin ' \" ` \\ $$ $1 ? /* */"
                        + " /*! -- # \n e 1 é || - :: values excluded where").split(" "))
                .list().ofMaxSize(30).map(words -> String.join(" ", words));
    }

    @Property(seed = "1", tries = 3000)
    void anyTextCanBeParsed(@ForAll("fragments") String text, @ForAll boolean hasSpaces, @ForAll SqlDialect dialect) {
        String source = hasSpaces ? text : text.replace(" ", "");
        var sql = new ParsedSql(source, dialect);

        assertThat(sql.with(List.of(), Integer.MAX_VALUE, String::toString)).isEqualTo(source);
        assertThat(sql.tables()).allMatch(source::contains);
        assertThat(sql.literals()).allMatch(source::contains);
    }

    @Property(seed = "2", tries = 500)
    void aLiteralOrACommentChangesNoWrite(@ForAll("fragments") String text, @ForAll SqlDialect dialect) {
        String literal = (dialect == SqlDialect.MYSQL ? text.replace("\\", "\\\\") : text).replace("'", "''");
        String source = "-- %s\nupdate t set a = '%s', /* %s */ n = n + 1; delete from u"
                .formatted(text.replace("\n", ""), literal, text.replace("*", ""));

        assertThat(new ParsedSql(source, dialect).writes()).containsExactly(
                new SqlWrite("update", "t", SqlWrite.Repeat.HARMFUL, true),
                new SqlWrite("delete from", "u", SqlWrite.Repeat.HARMLESS, true));
    }

    /** A quadratic parser would need minutes for each text, and a recursive one would overflow its stack. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"update t set n = |(|n|)", "update t set |n = n,|n = 1|", "|select 1;||", "select |f(|1|)",
        "with |a as (delete from t),|b as (select 1) select 1|,1", "select 1 |from a, (select 1 |from b|)",
        "merge into t |when matched then update set n = 1 ||", "select |/* |1|*/", "select |a.|f(1)|"})
    void aHugeTextCanBeParsed(String pattern) {
        String[] parts = pattern.split("\\|", -1);
        String source = parts[0] + parts[1].repeat(50_000) + parts[2] + parts[3].repeat(50_000);

        assertThat(new ParsedSql(source, SqlDialect.POSTGRESQL).tables()).hasSizeLessThan(3);
    }
}
