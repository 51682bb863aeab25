package dev.detsim.agent.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The names of sites in classes that javac would not generate. */
class ClassSitesTest {
    private static final FieldInsnNode READ = new FieldInsnNode(Opcodes.GETFIELD, "a/Desk", "free seats", "I");
    private final ClassNode type = new ClassNode();

    private MethodNode method(String name, int access) {
        type.name = "a/Desk";
        var method = new MethodNode(Opcodes.ASM9, access, name, "(Ljava/lang/String;)V", null, null);
        type.methods.add(method);
        return method;
    }

    private void creates(MethodNode outer, MethodNode lambda) {
        var body = new Handle(Opcodes.H_INVOKESTATIC, type.name, lambda.name, lambda.desc, false);
        outer.instructions.add(new InvokeDynamicInsnNode("run", "()Ljava/lang/Runnable;", body, "()V", body));
    }

    private int firstId(MethodNode method) {
        return new ClassSites(type).of(method, AccessLevel.OWN).next(READ);
    }

    private static int id(String method) {
        return ("read free_seats #1 in a.Desk." + method + "(String)").hashCode() << 1;
    }

    @Test
    void spacesAreReplacedAndNestedLambdasBelongToTheirMethod() {
        var outer = method("sells one", 0);
        var kotlin = method("sells_one$lambda$0", 0);
        var scala = method("$anonfun$sells$2", Opcodes.ACC_SYNTHETIC);
        creates(outer, kotlin);
        creates(kotlin, scala);

        assertThat(new int[] {firstId(outer), firstId(kotlin), firstId(scala)}).containsOnly(id("sells_one"));
    }

    @Test
    void aReferencedMethodKeepsItsName() {
        var referenced = method("take", 0);
        creates(method("sell", 0), referenced);

        assertThat(firstId(referenced)).isEqualTo(id("take"));
    }

    @Test
    void aLambdaThatCreatesItselfKeepsItsName() {
        var lambda = method("lambda$0", Opcodes.ACC_SYNTHETIC);
        creates(lambda, lambda);

        assertThat(firstId(lambda)).isEqualTo(id("lambda$0"));
    }
}
