package dev.detsim.core.process;

/**
 * The JDK's static fields as a class initializer sees them that runs once per JVM. They start as in a new process, and are discarded
 * when the initializer ends. If it used the fields of the calling process, the first run in a JVM would find caches filled and defaults
 * fixed that all later runs have yet to fill: {@code JceSecurity}, for example, looks up the URL handler for HTTP.
 */
final class ScratchProcess extends DetsimProcess {
    private final SimProcess caller;
    private final Statics fields;

    ScratchProcess(SimProcess caller, Statics fields) {
        this.caller = caller;
        this.fields = fields;
    }

    @Override
    public Object read(String field, Object real, int begin) {
        return fields.read(field, real, begin);
    }

    @Override
    public void initialize(String field, Object value) {
        fields.initialize(field, value);
    }

    @Override
    public void write(String field, Object value) {
        fields.write(field, value);
    }

    @Override
    public long pid() {
        return caller.pid();
    }

    @Override
    public String hostName() {
        return caller.hostName();
    }

    @Override
    public long startMillis() {
        return caller.startMillis();
    }
}
