package dev.detsim.core.sql;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the calls in a query that may change rows. Only the built-in functions that are listed here are known not to. */
final class Functions {
    /** The keywords and types that a bracket can follow. */
    private static final Set<String> SYNTAX = words("""
            all and any array as between by case cube distinct else except exists filter from group grouping having
            ilike in index intersect interval is join key lateral like limit materialized not offset on operator or over
            partition rollup row select sets some then union using values when where zone against match binary
            char character decimal numeric timestamp varchar varying""");
    /** A sequence or a session's setting is no row. */
    private static final Set<String> BUILT_IN =
            words("""
                    avg bit_and bit_or bool_and bool_or count cume_dist dense_rank every first_value group_concat lag last_value
                    lead max min mode ntile percent_rank percentile_cont percentile_disc rank row_number stddev string_agg sum
                    variance cast coalesce convert greatest if ifnull isnull least nullif
                    abs ceil ceiling exp floor ln log mod pow power rand random round sign sqrt trunc truncate
                    ascii btrim char_length character_length chr concat concat_ws decode encode field find_in_set format hex
                    initcap instr lcase left length locate lower lpad ltrim md5 octet_length overlay position quote_ident
                    quote_literal repeat replace reverse right rpad rtrim sha1 sha2 split_part starts_with string_to_array strpos
                    substr substring substring_index translate trim ucase unhex upper bin_to_uuid uuid_to_bin
                    age clock_timestamp convert_tz curdate date date_add date_format date_part date_sub date_trunc datediff day
                    extract from_unixtime hour localtimestamp make_date make_interval minute month now second statement_timestamp
                    sysdate time timediff timestampadd timestampdiff timezone to_char to_date to_number to_timestamp
                    transaction_timestamp unix_timestamp utc_timestamp week year
                    cardinality generate_series generate_subscripts row_to_json to_json to_jsonb unnest
                    plainto_tsquery to_tsquery to_tsvector ts_rank websearch_to_tsquery
                    currval gen_random_uuid last_insert_id lastval nextval setval uuid
                    col_description connection_id database format_type found_rows get_lock obj_description release_lock
                    row_count schema set_config sleep to_regclass txid_current user version""");
    private static final Pattern BUILT_IN_FAMILY = Pattern.compile(
            "_?pg_(?!notify|logical_emit)|jsonb?_|array_|regexp_|st_|current_(?:data|sche|sett|time|user)|has_\\w+_privilege$");
    private static final Set<String> SYSTEM_SCHEMAS = Set.of("pg_catalog", "information_schema");
    /** The tokens after which a name is a type or an alias. */
    private static final Set<String> BEFORE_NO_CALL = Set.of("as", "::", ")");

    private Functions() {
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+"));
    }

    /** Returns the name of the first function that may change rows. */
    static Optional<String> firstUnknownIn(Tokens query) {
        return IntStream.range(0, query.size()).filter(at -> isCall(query, at) && !isBuiltIn(query, at))
                .mapToObj(at -> query.name(query.get(at - 1).is(".") ? at - 2 : at)).findFirst();
    }

    private static boolean isCall(Tokens query, int at) {
        return query.get(at).isName() && query.get(at + 1).is("(") && !query.get(at).isIn(SYNTAX)
                && !query.get(at - 1).isIn(BEFORE_NO_CALL);
    }

    static boolean isBuiltIn(String name) {
        return BUILT_IN.contains(name) || BUILT_IN_FAMILY.matcher(name).lookingAt();
    }

    private static boolean isBuiltIn(Tokens query, int at) {
        return isBuiltIn(query.get(at).text())
                && (!query.get(at - 1).is(".") || SYSTEM_SCHEMAS.contains(query.get(at - 2).text()));
    }
}
