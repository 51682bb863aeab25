package dev.detsim.net.protocol;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the type of the operation in a request, by the specifications of GraphQL and of GraphQL over HTTP. */
final class GraphQl {
    private static final Set<String> MEMBERS = Set.of("query", "operationName", "variables", "extensions");
    private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"?";
    private static final Pattern JSON_TOKEN = Pattern.compile(STRING + "|[^\\s,]", Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|.)");
    private static final Pattern TOKEN = Pattern.compile(
            "\"\"\"(?:[^\"\\\\]++|\\\\\"\"\"|\\\\|\"(?!\"\"))*+(?:\"\"\")?|" + STRING + "|#[^\\r\\n]*+|\\w++|[^\\s,]",
            Pattern.DOTALL);
    private static final Set<String> DEFINITIONS = Set.of("{", "query", "subscription", "fragment", "mutation");

    /** What a request does. A batch does the last of these that one of its requests does. */
    enum Operation {
        QUERY,
        /** The server has stored the document, and the request only has its hash. */
        PERSISTED, MUTATION,
        /** It is no request of GraphQL. */
        NONE
    }

    private GraphQl() {
    }

    /** Returns the operation of a JSON object, or of a batch of them. */
    static Operation ofJson(String json) {
        return !json.contains("\"query\"") && !json.contains("\"persistedQuery\"") ? Operation.NONE
                : objectsIn(json).stream().map(GraphQl::ofMembers).max(Operation::compareTo).orElse(Operation.NONE);
    }

    private static Operation ofMembers(Map<String, String> members) {
        String document = members.getOrDefault("query", "");
        if (!MEMBERS.containsAll(members.keySet())) {
            return Operation.NONE;
        }
        return document.isEmpty() && members.containsKey("extensions") ? Operation.PERSISTED
                : ofDocument(document, members.getOrDefault("operationName", ""));
    }

    /** Returns the members of the outermost objects. A value that is no string is empty. */
    private static List<Map<String, String>> objectsIn(String json) {
        var objects = new ArrayList<Map<String, String>>();
        int depth = 0;
        String beforeLast = "";
        String last = "";
        for (var tokens = JSON_TOKEN.matcher(json); tokens.find();) {
            String token = tokens.group();
            if (depth == 1 && last.equals(":")) {
                objects.getLast().put(unquoted(beforeLast), unquoted(token));
            } else if (depth == 0 && token.equals("{")) {
                objects.add(new LinkedHashMap<>());
            } else if (depth == 0 && !token.equals("[") && !token.equals("]")) {
                return List.of();
            }
            depth += token.equals("{") ? 1 : token.equals("}") ? -1 : 0;
            beforeLast = last;
            last = token;
        }
        return List.copyOf(objects);
    }

    private static String unquoted(String token) {
        return token.length() < 2 ? "" : ESCAPE.matcher(token.substring(1, token.length() - 1)).replaceAll(escape -> {
            String code = escape.group(1);
            return "\\" + (code.length() > 1 ? (char) Integer.parseInt(code.substring(1), 16)
                    : "nr".contains(code) ? '\n' : "tbf".contains(code) ? ' ' : code.charAt(0));
        });
    }

    /** Returns the operation of a document that has this name, or the worst one if the name is empty. */
    static Operation ofDocument(String document, String name) {
        List<String> tokens =
                TOKEN.matcher(document).results().map(MatchResult::group).filter(token -> !token.startsWith("#"))
                        .toList();
        boolean mutates = false;
        int start = 0;
        for (int at = 0, depth = 0; at < tokens.size(); at++) {
            String token = tokens.get(at);
            if (!DEFINITIONS.contains(tokens.get(start)) || (at == start + 1 && token.startsWith("\""))) {
                return Operation.NONE;
            }
            depth += token.equals("{") || token.equals("(") ? 1 : token.equals("}") || token.equals(")") ? -1 : 0;
            if (depth == 0 && token.equals("}")) {
                mutates |=
                        tokens.get(start).equals("mutation") && (name.isEmpty() || tokens.get(start + 1).equals(name));
                start = at + 1;
            }
        }
        return tokens.isEmpty() || start < tokens.size() ? Operation.NONE
                : mutates ? Operation.MUTATION : Operation.QUERY;
    }
}
