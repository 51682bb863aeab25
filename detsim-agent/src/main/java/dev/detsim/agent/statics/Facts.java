package dev.detsim.agent.statics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Decides which static fields all processes may share, and which classes each process initialises. It looks at class
 * files alone, so that it does not matter which class is loaded first.
 *
 * <p>A fact about a class can depend on facts about others, also in a circle. Facts that depend on each other in a
 * circle are false (the least solution of the system). They are found in one walk: a question that is asked again while
 * it is still open is part of a circle, so its answer is no, and stays no whoever asks first.
 */
final class Facts {
    private final Hierarchy classes;
    private final Answers answers;

    Facts(Hierarchy classes, Answers answers) {
        this.classes = classes;
        this.answers = answers;
    }

    /** The answers about the classes of one loader. Threads may share them. */
    static final class Answers {
        private final Map<Question, Answer> known = new ConcurrentHashMap<>();
        private final Map<Use, Set<FieldKey>> leaked = new ConcurrentHashMap<>();
    }

    /** The arrays of one class in the code of another. */
    private record Use(String owner, String user) {
    }

    /** An answer, and the names of the classes that it depends on. */
    private record Answer(boolean value, Set<String> classes) {
    }

    /** A question about a class; {@code member} is null if it is about no member. */
    record Question(Kind kind, String type, @Nullable FieldKey member) {
    }

    enum Kind {
        SHARED, ENUM, PURE, UNINITIALIZED, ONLY_READ
    }

    Hierarchy classes() {
        return classes;
    }

    /** Whether the static field, declared in the class, is one for all processes. Constants are. */
    boolean isShared(ClassModel model, FieldKey field) {
        return walk(walk -> walk.isShared(model, field));
    }

    /** Whether the class has something to initialise in each process. */
    boolean needsInitialization(ClassModel model) {
        return !walk(walk -> walk.isUninitialized(model));
    }

    /** The class whose holder is touched to initialise a class: itself, an ancestor, or null if there is nothing to do. */
    @Nullable
    ClassModel initialized(@Nullable ClassModel model) {
        return walk(walk -> walk.initialized(model));
    }

    /** The superinterfaces that are initialised with a class, in their order, except those of its superclass. */
    List<ClassModel> initializedInterfaces(ClassModel model) {
        List<ClassModel> all = new ArrayList<>();
        if (!model.isInterface()) {
            ClassModel parent = classes.superOf(model);
            List<ClassModel> done = parent == null ? List.of() : classes.defaultInterfaces(parent);
            classes.defaultInterfaces(model).stream().filter(i -> !done.contains(i) && needsInitialization(i))
                    .forEach(all::add);
        }
        return all;
    }

    /** The slices that run once for all processes. */
    List<Slice> sharedSlices(ClassModel model, List<Slice> slices) {
        return model.keptShared ? List.of() : slices.stream().filter(s -> isShared(model, s.field())).toList();
    }

    private <T extends @Nullable Object> T walk(Function<Walk, T> question) {
        return question.apply(new Walk(classes, answers));
    }

    /**
     * One walk through the questions. An answer depends only on the classes that its own question has asked for, and not on those of the
     * questions around it, so a library does not depend on its callers. The questions of a cycle share their classes, and are stored
     * together, as in Tarjan's algorithm for strongly connected components.
     */
    private static final class Walk {
        private final Answers answers;
        /** The questions that are open, or part of an open cycle, with their positions. */
        private final SequencedMap<Question, Integer> pending = new LinkedHashMap<>();
        private final Map<Question, Boolean> found = new HashMap<>();
        /** Records the classes of the innermost open question. */
        private Hierarchy classes;
        /** The lowest position that the innermost open question has reached. */
        private int lowest;

        Walk(Hierarchy classes, Answers answers) {
            this.classes = classes;
            this.answers = answers;
        }

        private boolean ask(Question question, BooleanSupplier answer) {
            Answer known = answers.known.get(question);
            if (known != null) {
                classes.asked().addAll(known.classes);
                return known.value;
            }
            int position = pending.size();
            Integer earlier = pending.putIfAbsent(question, position);
            if (earlier != null) {
                lowest = Math.min(lowest, earlier);
                return found.getOrDefault(question, false);
            }
            Hierarchy outer = classes;
            int lowestOfOuter = lowest;
            classes = outer.remembering(new TreeSet<>());
            lowest = position;
            boolean value = answer.getAsBoolean();
            found.put(question, value);
            if (lowest == position) {
                storeFrom(position);
            }
            outer.asked().addAll(classes.asked());
            classes = outer;
            lowest = Math.min(lowest, lowestOfOuter);
            return value;
        }

        private void storeFrom(int position) {
            Set<String> asked = Set.copyOf(classes.asked());
            while (pending.size() > position) {
                Question question = pending.pollLastEntry().getKey();
                answers.known.put(question, new Answer(found.remove(question), asked));
            }
        }

        boolean isShared(ClassModel model, FieldKey field) {
            return model.keptShared || model.isConstant(field)
                    || ask(new Question(Kind.SHARED, model.name, field), () -> mayBeShared(model, field));
        }

        private boolean mayBeShared(ClassModel model, FieldKey field) {
            if (model.isEnumPart(field)) {
                return ask(new Question(Kind.ENUM, model.name, null), () -> areConstantsImmutable(model));
            }
            return model.isSwitchMap() ? isSwitchOverShared(model)
                    : model.slices().stream().anyMatch(s -> s.field().equals(field) && holds(model, s));
        }

        /** All constants of an enum and the array of them, or none. */
        private boolean areConstantsImmutable(ClassModel model) {
            List<FieldKey> parts = model.statics.keySet().stream().filter(model::isEnumPart).toList();
            List<Slice> slices = model.slices().stream().filter(s -> model.isEnumPart(s.field())).toList();
            return slices.size() == parts.size() && slices.stream().allMatch(s -> holds(model, s));
        }

        private boolean holds(ClassModel model, Slice slice) {
            return slice.needs().stream().allMatch(need -> holds(model, need));
        }

        private boolean holds(ClassModel model, Slice.Need need) {
            return switch (need) {
                case Slice.Need.Made made -> isMadeAlike(model, made);
                case Slice.Need.Called called -> isCalledAlike(called);
                case Slice.Need.Read read -> isReadAlike(model, read);
                case Slice.Need.Hashed hashed -> isHashedAlike(hashed.type());
                case Slice.Need.OnlyRead array -> ask(new Question(Kind.ONLY_READ, model.name, array.field()),
                        () -> isOnlyRead(model, array.field()));
            };
        }

        private boolean isMadeAlike(ClassModel model, Slice.Need.Made need) {
            ClassModel made = classes.get(need.type());
            if (made == null || isToken(made)) {
                return false;
            }
            boolean isBegun = made.isEnumConstantOf(model) && made.initializer == null;
            return (made == model ? isMadeByItself(model) : isBegun || initialized(made) == null)
                    && isImmutable(made, need.constructor());
        }

        /** The call must not ask for the initialisation of its class. */
        private boolean isCalledAlike(Slice.Need.Called call) {
            ClassModel owner = classes.get(call.owner());
            return owner != null && (!call.isStatic() || initialized(owner) == null)
                    && (owner.isOfConstants(call.method()) || isPure(owner, call.method()));
        }

        private boolean isPure(ClassModel owner, FieldKey key) {
            return ask(new Question(Kind.PURE, owner.name, key), () -> {
                MethodNode method = classes.method(owner, key);
                return method != null && isPure(owner, method);
            });
        }

        /** Whether all code that may see the array reads it only: that of the class, and of its nest. */
        private boolean isOnlyRead(ClassModel model, FieldKey array) {
            boolean isPrivate = (Objects.requireNonNull(model.statics.get(array)).access & Opcodes.ACC_PRIVATE) != 0;
            ClassModel host = classes.get(model.nestHost);
            return isPrivate && host != null && isOnlyRead(model.name, array, host.name)
                    && host.nestMembers.stream().allMatch(member -> isOnlyRead(model.name, array, member));
        }

        private boolean isOnlyRead(String owner, FieldKey array, String user) {
            byte[] classFile = classes.classFile(user);
            return classFile != null && !answers.leaked
                    .computeIfAbsent(new Use(owner, user), use -> ArrayUses.leaked(owner, classFile)).contains(array);
        }

        /** Whether there is nothing to do with an instance but to lock it, or to tell it from others. */
        private boolean isToken(ClassModel model) {
            return !model.hasInstanceMethods && model.instanceFields.isEmpty() && model.interfaces.isEmpty()
                    && ("java/lang/Object".equals(model.superName) || isTokenParent(classes.superOf(model)));
        }

        private boolean isTokenParent(@Nullable ClassModel parent) {
            return parent != null && isToken(parent);
        }

        /** The hash of an enum's constant is that of its name. Others may ask for whatever they like. */
        private boolean isHashedAlike(String type) {
            ClassModel hashed = classes.get(type);
            return hashed != null && hashed.isEnum();
        }

        /** A class that makes instances of itself: their constructors must not ask for its initialisation. */
        private boolean isMadeByItself(ClassModel model) {
            boolean isPrivate = model.isEnum()
                    || model.constructors.stream().allMatch(c -> (c.access & Opcodes.ACC_PRIVATE) != 0);
            return classes.isSilent(model) || isPrivate && initialized(classes.superOf(model)) == null;
        }

        private boolean isReadAlike(ClassModel model, Slice.Need.Read read) {
            ClassModel owner = classes.get(read.owner());
            ClassModel declaring = owner == null ? null : classes.declaring(owner, read.field());
            return declaring != null && isShared(declaring, read.field()) && isFinal(declaring, read.field())
                    && (declaring == model || initialized(declaring) == null);
        }

        /**
         * Whether the field is final. Classes that keep their static fields for the whole JVM may still change the
         * others.
         */
        private static boolean isFinal(ClassModel model, FieldKey field) {
            return (Objects.requireNonNull(model.statics.get(field)).access & Opcodes.ACC_FINAL) != 0;
        }

        /** All fields are final and hold what is immutable, for the constructor makes it by pure means. */
        private boolean isImmutable(@Nullable ClassModel model, String constructor) {
            return model != null && ask(new Question(Kind.PURE, model.name, new FieldKey(Names.INIT, constructor)),
                    () -> !model.locksInstances
                            && model.instanceFields.stream().allMatch(f -> (f.access & Opcodes.ACC_FINAL) != 0)
                            && model.constructors.stream()
                                    .anyMatch(c -> c.desc.equals(constructor) && isPure(model, c)));
        }

        /** Whether a constructor or a method makes the same immutable value in every process. */
        private boolean isPure(ClassModel model, MethodNode method) {
            Purity purity = new Purity(model, false);
            for (AbstractInsnNode i : method.instructions) {
                if (!isOfMethods(i) && !isOfConstructor(model, method, i) && !purity.allows(i)) {
                    return false;
                }
            }
            return purity.needs().stream().allMatch(need -> holds(model, need)) && flowsWell(model, method);
        }

        private boolean flowsWell(ClassModel model, MethodNode method) {
            try {
                List<Slice.Need> needs = Flow.of(model.name, method).needs(0, method.instructions.size(), false);
                return needs != null && needs.stream().allMatch(need -> holds(model, need));
            } catch (AnalyzerException e) {
                return false;
            }
        }

        /**
         * Whether the instruction is one of those that methods have besides making values. The objects whose fields
         * they read are immutable.
         */
        private static boolean isOfMethods(AbstractInsnNode i) {
            int op = i.getOpcode();
            return op >= Opcodes.ILOAD && op <= Opcodes.ALOAD || op >= Opcodes.ISTORE && op <= Opcodes.ASTORE
                    || op >= Opcodes.IRETURN && op <= Opcodes.RETURN || op == Opcodes.IINC || op == Opcodes.GETFIELD;
        }

        /** Constructors set the fields of their object, and call one of the same class or of the superclass first. */
        private boolean isOfConstructor(ClassModel model, MethodNode method, AbstractInsnNode i) {
            if (!method.name.equals(Names.INIT)) {
                return false;
            }
            return i.getOpcode() == Opcodes.PUTFIELD || i instanceof MethodInsnNode call
                    && call.name.equals(Names.INIT)
                    && (call.owner.equals(model.name) || call.owner.equals(model.superName))
                    && (Purity.isRoot(call.owner) || isImmutable(classes.get(call.owner), call.desc));
        }

        /** The enums of a switch are only asked for the numbers of their constants. */
        private boolean isSwitchOverShared(ClassModel model) {
            for (AbstractInsnNode i : Objects.requireNonNull(model.initializer).instructions) {
                if (i instanceof MethodInsnNode call && call.name.equals("values")
                        && initialized(classes.get(call.owner)) != null) {
                    return false;
                }
            }
            return true;
        }

        boolean isUninitialized(ClassModel model) {
            return model.keptShared || ask(new Question(Kind.UNINITIALIZED, model.name, null),
                    () -> hasNothingToInitialize(model));
        }

        private boolean hasNothingToInitialize(ClassModel model) {
            return model.statics.keySet().stream().allMatch(f -> isShared(model, f))
                    && (model.initializer == null || model.isSwitchMap() || isCovered(model, model.initializer))
                    && (model.isInterface()
                            || classes.defaultInterfaces(model).stream().allMatch(this::isUninitialized)
                                    && (!isAskedWithoutObjects(model) || initialized(classes.superOf(model)) == null)
                                    && !isUsedByInitializerAbove(model));
        }

        /**
         * Whether the initialiser of an ancestor uses the class. It then has to wait for another thread that uses the class first, which
         * waits for the ancestor: both for ever.
         */
        private boolean isUsedByInitializerAbove(ClassModel model) {
            ClassModel above = model.isAnonymous() ? null : classes.superOf(model);
            while (above != null && (!above.isUsedByInitializer(model.name) || isUninitialized(above))) {
                above = classes.superOf(above);
            }
            return above != null;
        }

        /** Whether the class can be used through static methods or fields, which initialise the superclass, too. */
        private static boolean isAskedWithoutObjects(ClassModel model) {
            return model.hasStaticMethods || model.statics.keySet().stream().anyMatch(f -> !model.isConstant(f));
        }

        /** Whether the initialiser does nothing but make shared values. */
        private static boolean isCovered(ClassModel model, MethodNode initializer) {
            boolean[] covered = new boolean[initializer.instructions.size()];
            model.slices().forEach(s -> java.util.Arrays.fill(covered, s.from(), s.to(), true));
            for (int i = 0; i < covered.length; i++) {
                int op = initializer.instructions.get(i).getOpcode();
                if (!covered[i] && op > Opcodes.NOP && op != Opcodes.RETURN) {
                    return false;
                }
            }
            return true;
        }

        @Nullable
        ClassModel initialized(@Nullable ClassModel model) {
            if (model == null || classes.isSilent(model)) {
                return null;
            }
            if (!isUninitialized(model)) {
                return model;
            }
            return model.isInterface() ? null : initialized(classes.superOf(model));
        }
    }
}
