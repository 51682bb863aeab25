package dev.detsim.net.call;

import static java.util.Objects.requireNonNull;

import dev.detsim.Call;
import dev.detsim.CallHold;
import dev.detsim.Calls;
import dev.detsim.Node;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a chain of filters selects.
 *
 * @param route   the filters on the method and the nodes, which need no message
 * @param content the test's own filters
 * @param name    what messages call the selection, such as {@code kv.Store/Put from n1}
 */
record SelectedCalls(CallScript script, Predicate<Call> route, Predicate<Call> content, String name) implements Calls {
    static Calls of(CallScript script, @Nullable String method) {
        return new SelectedCalls(script, call -> method == null || call.method().equals(method), _ -> true,
                method == null ? "any call" : method);
    }

    @Override
    public Calls from(Node caller) {
        String node = nameOf(caller);
        return new SelectedCalls(script, route.and(call -> call.caller().equals(node)), content,
                name + " from " + node);
    }

    @Override
    public Calls to(Node target) {
        String node = nameOf(target);
        return new SelectedCalls(script, route.and(call -> call.target().equals(node)), content, name + " to " + node);
    }

    private String nameOf(Node node) {
        return script.context.hostOf(requireNonNull(node, "node of a call [null]: expected a node")).name();
    }

    @Override
    public Calls only(Predicate<Call> filter) {
        requireNonNull(filter, "call filter [null]: expected a predicate");
        return new SelectedCalls(script, route,
                content.and(
                        call -> Boolean.TRUE.equals(script.context.ask("the call filter", () -> filter.test(call)))),
                name + " with the test's filter");
    }

    boolean contains(Call call) {
        return route.test(call) && content.test(call);
    }

    @Override
    public CallHold holdNext() {
        return hold(ScriptedHold.Scope.NEXT_REQUEST);
    }

    @Override
    public CallHold holdNextReply() {
        return hold(ScriptedHold.Scope.NEXT_REPLY);
    }

    @Override
    public CallHold holdAll() {
        return hold(ScriptedHold.Scope.ALL_REQUESTS);
    }

    private CallHold hold(ScriptedHold.Scope scope) {
        var hold = new ScriptedHold(this, scope);
        script.add(hold);
        return hold;
    }

    @Override
    public List<Call> list() {
        return script.calls().stream().filter(this::contains).toList();
    }
}
