package dev.detsim.core.process;

import dev.detsim.agent.ClassFileReader;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The initialiser of a class of the JDK as a method that can run again. The JVM runs the real one once, in whatever process comes
 * first; this one sets the fields of the calling process, from the properties that this process has.
 *
 * <p>The copy stands in a hidden class beside the original, whose private members it may use. Static fields of the class itself
 * are those of the process, all else is what the original does.
 */
final class InitializerCopy {
    private static final ClassDesc HOOKS = ClassDesc.of("java.lang.DetsimJdkStaticHooks");
    private static final MethodTypeDesc WRITE =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object, ConstantDescs.CD_String);
    private static final MethodTypeDesc READ =
            MethodTypeDesc.of(ConstantDescs.CD_Object, ConstantDescs.CD_Object, ConstantDescs.CD_String);
    private static final Map<String, MethodHandle> MADE = new ConcurrentHashMap<>();
    private final Class<?> type;
    private final ClassDesc owner;

    private InitializerCopy(Class<?> type) {
        this.type = type;
        owner = type.describeConstable().orElseThrow();
    }

    /** Runs the initialiser of a class, given by its internal name, in the calling process. */
    static void run(String type) {
        Jdk.invoke(RealMode.get(
                () -> MADE.computeIfAbsent(type, t -> new InitializerCopy(Jdk.find(t.replace('/', '.'))).define())));
    }

    private MethodHandle define() {
        ClassFile files = ClassFile.of(ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.ClassHierarchyResolverOption
                .of(ClassHierarchyResolver.ofClassLoading(ClassLoader.getPlatformClassLoader())));
        ClassModel original = files.parse(Objects.requireNonNull(ClassFileReader.read(type), type.getName()));
        CodeModel code = original.methods().stream().filter(m -> m.methodName().equalsString("<clinit>")).findFirst()
                .flatMap(m -> m.code()).orElseThrow();
        byte[] copy = files.build(ClassDesc.of(type.getName() + "$$Again"),
                made -> made.withFlags(ClassFile.ACC_FINAL | ClassFile.ACC_SYNTHETIC).withMethod("run",
                        ConstantDescs.MTD_void, ClassFile.ACC_STATIC,
                        method -> method.transformCode(code, this::copy)));
        return DetsimJdkStaticHooks.beside(type, copy);
    }

    private void copy(CodeBuilder code, CodeElement element) {
        if (element instanceof FieldInstruction field && field.owner().asSymbol().equals(owner)) {
            switch (field.opcode()) {
                case PUTSTATIC -> write(code, field);
                case GETSTATIC -> read(code, field);
                default -> code.with(field);
            }
        } else {
            code.with(element);
        }
    }

    private static void write(CodeBuilder code, FieldInstruction field) {
        box(code, field.typeSymbol());
        code.loadConstant(key(field)).invokestatic(HOOKS, "initialize", WRITE);
    }

    private static void read(CodeBuilder code, FieldInstruction field) {
        code.with(field);
        box(code, field.typeSymbol());
        code.loadConstant(key(field)).invokestatic(HOOKS, "initial", READ);
        unbox(code, field.typeSymbol());
    }

    private static String key(FieldInstruction field) {
        return field.owner().asInternalName() + '.' + field.name();
    }

    private static void box(CodeBuilder code, ClassDesc type) {
        if (type.isPrimitive()) {
            ClassDesc box = boxOf(type);
            code.invokestatic(box, "valueOf", MethodTypeDesc.of(box, type));
        }
    }

    private static void unbox(CodeBuilder code, ClassDesc type) {
        if (type.isPrimitive()) {
            code.checkcast(boxOf(type)).invokevirtual(boxOf(type), type.displayName() + "Value",
                    MethodTypeDesc.of(type));
        } else {
            code.checkcast(type);
        }
    }

    private static ClassDesc boxOf(ClassDesc primitive) {
        return switch (TypeKind.from(primitive)) {
            case BOOLEAN -> ConstantDescs.CD_Boolean;
            case BYTE -> ConstantDescs.CD_Byte;
            case CHAR -> ConstantDescs.CD_Character;
            case SHORT -> ConstantDescs.CD_Short;
            case INT -> ConstantDescs.CD_Integer;
            case LONG -> ConstantDescs.CD_Long;
            case FLOAT -> ConstantDescs.CD_Float;
            case DOUBLE -> ConstantDescs.CD_Double;
            case REFERENCE, VOID -> throw new IllegalArgumentException(primitive.displayName());
        };
    }
}
