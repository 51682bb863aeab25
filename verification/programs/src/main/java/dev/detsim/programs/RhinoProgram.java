package dev.detsim.programs;

import org.mozilla.javascript.Context;
import org.mozilla.javascript.Scriptable;
import org.mozilla.javascript.ScriptableObject;

/** A program in JavaScript, which Rhino compiles to classes, with closures, objects, a regular expression and JSON. */
public final class RhinoProgram implements Program {
    private static final String SOURCE =
            """
                    function Account(owner) { this.owner = owner; this.entries = []; }
                    Account.prototype.book = function (amount) { this.entries.push(amount); return this; };
                    var accounts = {};
                    ['ann', 'bob', 'cem'].forEach(function (name, i) {
                        var account = accounts[name] = new Account(name.replace(/^./, function (c) { return c.toUpperCase(); }));
                        for (var n = 0; n < 3; n++) { account.book(seed * i + n); }
                    });
                    JSON.stringify(accounts, function (key, value) {
                        return key === 'entries' ? value.reduce(function (a, b) { return a + b; }, 0) : value;
                    });
                    """;

    @Override
    public String run(long seed) {
        try (Context context = Context.enter()) {
            Scriptable scope = context.initStandardObjects();
            ScriptableObject.putProperty(scope, "seed", (double) seed);
            return Context.toString(context.evaluateString(scope, SOURCE, "accounts.js", 1, null));
        }
    }
}
