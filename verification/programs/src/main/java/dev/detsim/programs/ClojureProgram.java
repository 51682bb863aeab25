package dev.detsim.programs;

import clojure.java.api.Clojure;

/** A program in Clojure, compiled when it runs: a multimethod, an atom, an agent and futures. */
public final class ClojureProgram implements Program {
    private static final String SOURCE = """
            (do
              (defmulti area :shape)
              (defmethod area :square [{:keys [side]}] (* side side))
              (defmethod area :rect [{:keys [a b]}] (* a b))
              (defn shapes [seed]
                (for [i (range 6)] (if (even? i) {:shape :square :side (+ i seed)} {:shape :rect :a i :b seed})))
              (fn [seed]
                (let [total (atom 0)
                      log (agent [])
                      work (doall (map #(future (let [a (area %)] (swap! total + a) a)) (shapes seed)))
                      areas (mapv deref work)]
                  (doseq [a areas] (send log conj a))
                  (await log)
                  (pr-str {:areas areas :total @total :same (= areas @log)}))))
            """;

    @Override
    public String run(long seed) {
        Object program = Clojure.var("clojure.core", "load-string").invoke(SOURCE);
        return (String) ((clojure.lang.IFn) program).invoke(seed);
    }
}
