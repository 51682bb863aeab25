package java.lang;

import java.lang.invoke.SerializedLambda;

/**
 * Lets a class deserialize method references that the agent has redirected to a hook. The serialized form names the hook, but the
 * compiler's {@code $deserializeLambda$} only recognises the original method.
 */
public final class DetsimSerializedLambdas {
    private DetsimSerializedLambdas() {
    }

    /**
     * Returns the lambda with its original method if it is the given reference, and unchanged otherwise.
     *
     * @param reference the hook's class and name, the functional interface and the instantiated method type, separated by spaces
     */
    public static SerializedLambda restore(SerializedLambda lambda, Class<?> capturing, String reference, int kind,
            String owner, String name, String descriptor) {
        if (!reference.equals(String.join(" ", lambda.getImplClass(), lambda.getImplMethodName(),
                lambda.getFunctionalInterfaceClass(), lambda.getInstantiatedMethodType()))) {
            return lambda;
        }
        Object[] captured = new Object[lambda.getCapturedArgCount()];
        for (int i = 0; i < captured.length; i++) {
            captured[i] = lambda.getCapturedArg(i);
        }
        return new SerializedLambda(capturing, lambda.getFunctionalInterfaceClass(),
                lambda.getFunctionalInterfaceMethodName(), lambda.getFunctionalInterfaceMethodSignature(), kind, owner,
                name, descriptor, lambda.getInstantiatedMethodType(), captured);
    }
}
