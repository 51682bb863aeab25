package dev.detsim.agent.jdk;

import dev.detsim.agent.classfile.ClassOutline;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * The members of the JDK that a class of detsim names in strings: the constants in its calls of {@code DetsimMembers} and
 * {@code Unsafe.objectFieldOffset}.
 */
public final class NamedMembers {
    private static final String LOOKUP = "java/lang/DetsimMembers";
    private static final String UNSAFE = "jdk/internal/misc/Unsafe";
    private static final String OFFSET = "(Ljava/lang/Class;Ljava/lang/String;)J";

    private NamedMembers() {
    }

    /** Each as {@code owner}, {@code owner.field} or {@code owner.method(descriptor)}. */
    public static Set<String> of(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        Set<String> members = new TreeSet<>();
        if (!type.name.equals(LOOKUP)) {
            type.methods.forEach(method -> find(type.name, method, members));
        }
        return members;
    }

    private static void find(String type, MethodNode method, Set<String> members) {
        List<MethodInsnNode> lookups = new ArrayList<>();
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof MethodInsnNode call && isLookup(call)) {
                lookups.add(call);
            }
        }
        if (!lookups.isEmpty()) {
            Frame<SourceValue>[] frames = frames(type, method);
            lookups.forEach(call -> members.add(member(type, call, frames[method.instructions.indexOf(call)])));
        }
    }

    private static boolean isLookup(MethodInsnNode call) {
        return call.owner.equals(LOOKUP) && !call.desc.startsWith("()") && !call.name.equals("offsetIfPresent")
                || call.owner.equals(UNSAFE) && call.desc.equals(OFFSET);
    }

    private static Frame<SourceValue>[] frames(String type, MethodNode method) {
        try {
            return new Analyzer<>(new SourceInterpreter()).analyze(type, method);
        } catch (AnalyzerException e) {
            throw new IllegalArgumentException(type + "." + method.name, e);
        }
    }

    private static String member(String type, MethodInsnNode call, Frame<SourceValue> frame) {
        int count = Type.getArgumentCount(call.desc);
        String[] names = new String[count];
        for (int i = 0; i < count; i++) {
            names[i] = constant(type, call, frame.getStack(frame.getStackSize() - count + i));
        }
        names[0] = names[0].replace('.', '/');
        return count == 1 ? names[0] : names[0] + "." + (names[1].startsWith("(") ? "<init>" : "") + names[1]
                + (count == 2 ? "" : names[2]);
    }

    private static String constant(String type, MethodInsnNode call, SourceValue argument) {
        if (argument.insns.size() == 1 && argument.insns.iterator().next() instanceof LdcInsnNode constant) {
            return constant.cst instanceof Type named ? named.getInternalName() : String.valueOf(constant.cst);
        }
        throw new IllegalArgumentException(
                type + " calls " + call.name + " with an argument that is not a constant, so the JDK members that it"
                        + " needs cannot be determined");
    }

    /** Whether a JDK has the member, in this very class. */
    public static boolean isIn(JdkImage jdk, String member) {
        int dot = member.indexOf('.');
        return jdk.outline(dot < 0 ? member : member.substring(0, dot))
                .filter(type -> dot < 0 || declares(type, member.substring(dot + 1))).isPresent();
    }

    private static boolean declares(ClassOutline type, String member) {
        int end = member.indexOf('(');
        return end < 0 ? type.fields().stream().anyMatch(field -> field.name().equals(member))
                : type.method(member.substring(0, end), member.substring(end)).isPresent();
    }
}
