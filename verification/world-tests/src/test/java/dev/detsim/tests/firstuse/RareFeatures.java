package dev.detsim.tests.firstuse;

import com.sun.security.auth.module.Krb5LoginModule;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.security.SecureRandom;
import java.text.BreakIterator;
import java.text.Collator;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import javax.imageio.stream.FileCacheImageOutputStream;
import javax.management.MBeanServerDelegate;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;
import javax.sql.rowset.spi.SyncFactory;
import javax.xml.crypto.dsig.CanonicalizationMethod;
import javax.xml.crypto.dsig.XMLSignatureFactory;
import javax.xml.crypto.dsig.spec.C14NMethodParameterSpec;
import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import jdk.management.jfr.FlightRecorderMXBean;

/** Less common parts of the JDK that have rewrite rules for their locks or initializers. */
final class RareFeatures {
    private RareFeatures() {
    }

    static Object availableLocales() {
        return List.of(BreakIterator.getAvailableLocales().length, Collator.getAvailableLocales().length,
                Calendar.getAvailableLocales().length, Collator.getInstance().compare("a", "B"));
    }

    @SuppressWarnings({"deprecation", "JavaUtilDate", "DateChecker"})
    static Object julianDates() {
        return List.of(Date.parse("1 Jan 99 12:00 GMT"), new Date(-500, Calendar.MAY, 1).getDay(),
                new GregorianCalendar(1400, Calendar.MARCH, 1).get(Calendar.DAY_OF_YEAR));
    }

    static Object openTypes() throws Exception {
        return MemoryUsage.from((CompositeData) ManagementFactory.getPlatformMBeanServer()
                .getAttribute(new ObjectName(ManagementFactory.MEMORY_MXBEAN_NAME), "HeapMemoryUsage"));
    }

    static Object rowSetProviders() throws Exception {
        return Collections.list(SyncFactory.getRegisteredProviders()).size();
    }

    static Object xmlSignatures() throws Exception {
        return XMLSignatureFactory.getInstance()
                .newCanonicalizationMethod(CanonicalizationMethod.INCLUSIVE, (C14NMethodParameterSpec) null)
                .getAlgorithm();
    }

    static Object loginConfiguration() {
        return Arrays.toString(Configuration.getConfiguration().getAppConfigurationEntry("none"));
    }

    /** The login has no user name, so it fails before it looks for a server. */
    static Object kerberos() {
        Krb5LoginModule module = new Krb5LoginModule();
        module.initialize(new Subject(), null, Map.of(), Map.of("refreshKrb5Config", "true"));
        try {
            return module.login();
        } catch (LoginException expected) {
            return new KerberosPrincipal("user@EXAMPLE.COM") + " " + expected.getMessage();
        }
    }

    static Object seeders() throws Exception {
        SecureRandom random = SecureRandom.getInstance("DRBG");
        random.reseed();
        return List.of(random.nextLong(), ThreadLocalRandom.current().ints(2).sum(),
                Class.forName("sun.security.provider.SecureRandom$SeederHolder"));
    }

    static Object certificateStores() throws Exception {
        return List.of(Class.forName("sun.security.provider.certpath.ssl.SSLServerCertStore"),
                Class.forName("sun.security.util.AnchorCertificates"));
    }

    static Object recorderEvents() {
        FlightRecorder.register(Sold.class);
        FlightRecorder.unregister(Sold.class);
        return new Sold().isEnabled();
    }

    /** An exporter of metrics reads all attributes of all beans. */
    static Object recorderBean() {
        FlightRecorderMXBean bean = ManagementFactory.getPlatformMXBean(FlightRecorderMXBean.class);
        return List.of(bean.getConfigurations().size(), bean.getEventTypes().isEmpty());
    }

    /** The first stream that is cached in a file registers a shutdown hook. */
    static Object imageStreams() throws Exception {
        try (var stream = new FileCacheImageOutputStream(OutputStream.nullOutputStream(), null)) {
            stream.writeInt(1);
            return stream.length();
        }
    }

    static Object scopedValues() {
        return ScopedValue.newInstance().hashCode();
    }

    static Object serverIds() {
        return new MBeanServerDelegate().getMBeanServerId();
    }

    private static final class Sold extends Event {
    }
}
