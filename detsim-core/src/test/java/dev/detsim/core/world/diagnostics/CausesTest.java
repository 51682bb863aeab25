package dev.detsim.core.world.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CausesTest {
    @Test
    void oneLineSaysWhatFailedAndWhere() {
        Throwable cause = new IndexOutOfBoundsException("7\nof 3");
        cause.setStackTrace(
                new StackTraceElement[] {new StackTraceElement("dev.detsim.fs.Disk", "write", "Disk.java", 9)});
        assertThat(Causes.told(new IllegalStateException("no disk", cause)))
                .isEqualTo("java.lang.IllegalStateException: no disk"
                        + ", caused by java.lang.IndexOutOfBoundsException: 7, at dev.detsim.fs.Disk.write(Disk.java:9)");
    }
}
