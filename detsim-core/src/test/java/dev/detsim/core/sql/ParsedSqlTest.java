package dev.detsim.core.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParsedSqlTest {
    /** Returns the writes of the first command, and what is not understood. */
    static String summary(String sql, SqlDialect dialect) {
        SqlCommand command = new ParsedSql(sql, dialect).command(0);
        return Stream.concat(
                command.writes().stream()
                        .map(write -> write.action() + " " + write.table() + (write.isCounted() ? "" : " uncounted")),
                command.unknown().stream().map(part -> "unknown " + part)).collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            INSERT INTO "Public"."T" (id) VALUES ($1)                               | insert into public.t
            update only t as a set n = 1                                            | update t
            delete from t using u where u.id = t.id                                 | delete from t
            merge into t using u on t.id = u.id when matched then update set n = 1  | merge into t
            with old as (select id from u) delete from t where id in (table old)    | delete from t
            with gone as (delete from t returning id) select id from gone order by 1| delete from t
            with gone as (delete from t returning id) select count(*) from gone     | delete from t uncounted
            with gone as (delete from t returning id) select id from gone limit 1   | delete from t uncounted
            with a(i) as (delete from t returning id) insert into u select * from a | delete from t, insert into u
            with a as (update t set n = 1) insert into u values (1)                 | update t uncounted, insert into u
            select 'delete from t', $a$; delete from t$a$, e'\\'; delete from t'    | ~~
            /* /* */ delete from t */ select 1 from t for update                    | ~~
            select count(*), cast(n as numeric(5)) from (values (1)) v(n)           | ~~
            select ship(id) from t                                                  | unknown select ship
            select * from shop.now()                                                | unknown select shop.now
            select pg_notify('a', 'b')                                              | unknown select pg_notify
            select * into u from t                                                  | unknown select
            create table t (n int generated always as identity)                     | ~~
            create table u as select * from t                                       | unknown create
            explain delete from t                                                   | ~~
            explain (analyze) delete from t                                         | unknown explain
            copy t to stdout                                                        | ~~
            copy t (n) from stdin                                                   | unknown copy t
            truncate table t                                                        | unknown truncate t
            call ship('secret')                                                     | unknown call ship
            do $$ begin perform login('secret'); end $$                             | unknown do
            refresh materialized view v                                             | unknown refresh
            select 'open                                                            | unknown select
            """)
    void theWritesOfPostgres(String sql, String expected) {
        assertThat(summary(sql, SqlDialect.POSTGRESQL)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            insert ignore into `t` values ('\\'', "\\"")         | insert into t
            insert t set n = 1                                   | insert into t
            replace low_priority 2fa values (1)                  | replace into 2fa
            delete o1_0 from orders o1_0 where o1_0.id = ?       | delete from orders
            delete o from users u join orders o on o.user = u.id | delete from orders
            delete from o using orders o                         | delete from orders
            delete a, b from a join b                            | unknown delete
            update a join b on a.id = b.id set b.n = 1           | unknown update
            /*!50000 delete from t */                            | delete from t
            set statement max_statement_time=1 for delete from t | unknown set
            execute immediate "select 'secret'"                  | unknown execute
            begin not atomic delete from t; end                  | unknown begin
            select n into @n from t # delete from t              | ~~
            """)
    void theWritesOfMySql(String sql, String expected) {
        assertThat(summary(sql, SqlDialect.MYSQL)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '~', textBlock = """
            update t set note = 'O''Brien', n = n - 1 where note <> 'x'                           ! HARMFUL
            update "public"."t" set "n" = ("public"."t"."n" - 1)                                  ! HARMFUL
            update t a set n = 1 + coalesce(a.n, 0)                                               ! HARMFUL
            update t set n = greatest(n - 1, 0)                                                   ! HARMFUL
            update t set n = case when n > 0 then n - 1 else 0 end                                ! HARMFUL
            update t set a = case when b then 1 end, n = n::int + 1                               ! HARMFUL
            update t set (a, n) = (1, n * 2)                                                      ! HARMFUL
            update t set paid = not paid                                                          ! HARMFUL
            update t set log = concat(log, 'x')                                                   ! HARMFUL
            update t set log = log || 'x'                                                         ! HARMFUL
            insert t set n = 1                                                                    ! HARMFUL
            insert into t values ('do update') on conflict do nothing                             ! HARMFUL
            insert into t values (1) on conflict (id) do update set n = t.n + excluded.n          ! HARMFUL
            insert into t values (1) on duplicate key update n = n + values(n)                    ! HARMFUL
            merge into t using u on a when matched and b then update set a = 1 when matched then update set n = t.n + 1 ! HARMFUL
            update t set n = shifted(n)                                                           ! UNKNOWN
            update t set n = (select max(n) + 1 from t)                                           ! UNKNOWN
            update t set n = 2 where n = n + 0                                                    ! HARMLESS
            update t set name = coalesce($1, name), total = price * 2                             ! HARMLESS
            update t set n = greatest(n, $1 + 1)                                                  ! HARMLESS
            update t set n = case when n + 1 > 5 then 5 else n end                                ! HARMLESS
            update t set n = u.n + 1 from u                                                       ! HARMLESS
            update t set n = (select sum(n) + 1 from u)                                           ! HARMLESS
            insert into t values (1) on conflict (id) do update set n = excluded.n + 1            ! HARMLESS
            insert into t values (1) on duplicate key update n = values(n) + 1                    ! HARMLESS
            """)
    void whatARepeatDoes(String sql, SqlWrite.Repeat expected) {
        assertThat(new ParsedSql(sql, SqlDialect.POSTGRESQL).writes()).map(SqlWrite::repeat).containsExactly(expected);
    }

    private static SqlWrite.Repeat repeatOf(String sql) {
        return new ParsedSql(sql, SqlDialect.POSTGRESQL).writes().getFirst().repeat();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stock", "entries", "countries", "conversions", "tries", "attempts", "retry", "version"})
    void theNameOfAColumnDecidesNothing(String column) {
        assertThat(Stream.of("N = N + 1", "a = 1, N = N + 1 where id = $1", "N = N + 1 where N = $1",
                "a = 1, N = N + 1 where id = 1 or N = $1", "a = 1, N = N - 1 where N = $1",
                "a = a + 1, N = N + 1 where N = $1").map(rest -> repeatOf("update t set " + rest.replace("N", column))))
                .containsOnly(SqlWrite.Repeat.HARMFUL);
        assertThat(Stream.of("a = 1, N = N + 1 where id = 1 and N = $1", "a = $1, N = (t.N + 1) where (t.N = 7)")
                .map(rest -> repeatOf("update t set " + rest.replace("N", column))))
                .containsOnly(SqlWrite.Repeat.HARMLESS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            n || '{"paused": true}'::jsonb                                    ! UNKNOWN
            '{"paused": true}' || coalesce(n, '{}')                           ! UNKNOWN
            n || cast('{"a": [1]}' as pg_catalog.jsonb)                       ! UNKNOWN
            n || (('{"a": 1}'::varchar)::jsonb)                               ! UNKNOWN
            n - 'a' || jsonb_build_object('b', now())                         ! UNKNOWN
            n || 'a=>1'::hstore                                               ! UNKNOWN
            n || $1                                                           ! UNKNOWN
            n || other                                                        ! UNKNOWN
            jsonb_set(n, '{a}', n -> 'a' || '{"b": 1}')                       ! UNKNOWN
            n #- '{a,0}'                                                      ! UNKNOWN
            case when 'a' = any(n) then n else n || array['a'] end            ! UNKNOWN
            array_append(array_remove(n, 'a'), 'a')                           ! UNKNOWN
            n - 'paused'                                                      ! HARMLESS
            n - $1::text                                                      ! HARMLESS
            n - array['a', 'b']                                               ! HARMLESS
            n & ~4 | 1                                                        ! HARMLESS
            array(select distinct unnest(n || 1))                             ! HARMLESS
            n || '["a"]'::jsonb                                               ! HARMFUL
            n || jsonb_build_array($1)                                        ! HARMFUL
            coalesce(n, '[]') || '{"a": 1}'::jsonb                            ! HARMFUL
            n || '{"a": 1}'::text                                             ! HARMFUL
            n || '{"a", "b"}'                                                 ! HARMFUL
            n || $1::jsonb[]                                                  ! HARMFUL
            n || array[$1]                                                    ! HARMFUL
            n || chr(10) || $1                                                ! HARMFUL
            case when n is null then $1 else n || ',' || $1 end               ! HARMFUL
            n || jsonb_build_object('hits', (n ->> 'hits')::int + 1)          ! HARMFUL
            jsonb_set(n, '{a}', to_jsonb((n #>> '{a}')::int - 1))             ! HARMFUL
            n - '1 day'                                                       ! HARMFUL
            n - $1                                                            ! HARMFUL
            n - (other ->> 'amount')::int                                     ! HARMFUL
            n - amounts[position]                                             ! HARMFUL
            (select coalesce(n, 0) + 1)                                       ! HARMFUL
            n # 1                                                             ! HARMFUL
            n << 1                                                            ! HARMFUL
            ~n                                                                ! HARMFUL
            """)
    void theTypesDecideWhatAnOperatorDoes(String value, SqlWrite.Repeat expected) {
        assertThat(repeatOf("update t set n = " + value)).isEqualTo(expected);
    }

    @Test
    void anUpsertHasTheTypesOfItsRow() {
        String upsert = "insert into t (id, n) values (1, %s) on conflict (id) do update set n = t.n || excluded.n";
        assertThat(repeatOf(upsert.formatted("'a'"))).isEqualTo(SqlWrite.Repeat.HARMFUL);
        assertThat(repeatOf(upsert.formatted("'{\"a\": 1}'"))).isEqualTo(SqlWrite.Repeat.UNKNOWN);
    }

    @Test
    void aLineCommentIsNoCode() {
        assertThat(summary("-- rows to delete from queue\nselect 1", SqlDialect.POSTGRESQL)).isEmpty();
        assertThat(new ParsedSql("update t set n = n--1", SqlDialect.MYSQL).writes()).map(SqlWrite::repeat)
                .containsExactly(SqlWrite.Repeat.HARMFUL);
    }

    @Test
    void aBackslashEscapesOnlyInItsDialect() {
        String sql = "insert into t values ('\\')";
        assertThat(summary(sql, SqlDialect.MYSQL)).isEqualTo("unknown insert");
        assertThat(summary(sql, SqlDialect.MYSQL_WITHOUT_ESCAPES)).isEqualTo("insert into t");
    }

    @Test
    void onlyPlaceholdersGetValues() {
        assertThat(new ParsedSql("select '$1', $2, $1, $3", SqlDialect.POSTGRESQL).with(List.of("a", "b"), 99,
                String::toString)).isEqualTo("select '$1', b, a, $3");
        assertThat(new ParsedSql("select '?', ?, ? from t", SqlDialect.MYSQL).with(List.of("a", "b"), 14,
                String::toString)).isEqualTo("select '?', a,");
    }

    @Test
    void allSpellingsOfAnXaIdAreEqual() {
        assertThat(Stream.of("xa prepare 'a'", "XA COMMIT X'61', '', 1", "xa rollback 0x61")
                .map(sql -> new ParsedSql(sql, SqlDialect.MYSQL).command(0).control().name())).containsOnly("61");
    }
}
