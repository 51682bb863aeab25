package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.surefire.api.testset.TestListResolver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuiteFilesTest {
    private static final String CART = "<classes><class name='Cart'/></classes>";

    @TempDir
    private Path directory;

    private SuiteFiles read(String suite) throws Exception {
        return SuiteFiles.read(List.of(Files.writeString(directory.resolve("suite.xml"), suite).toFile()));
    }

    @ParameterizedTest
    @CsvSource({"Cart, adds, true", "shop/Cart, adds, false", "BigCart, adds, false", "shop/Pay, charges, true",
        "shop/Pay, chargesTwice, false", "shop/Pay, refunds, false", "shop/Pay$Card, any, true",
        "flat/One, any, true", "flat/deeper/Two, any, false", "tree/deeper/Two, any, true", "trees/One, any, false",
        "Disabled, any, false", "Included, any, true"})
    void selectsClassesPackagesAndMethods(String type, String method, boolean isSelected) throws Exception {
        Files.writeString(directory.resolve("other.xml"), """
                <suite><suite-files><suite-file path='suite.xml'/></suite-files>
                <test><classes><class name='Included'/></classes></test></suite>""");
        var suites =
                read("""
                        <?xml version="1.0" encoding="UTF-8"?>
                        <!DOCTYPE suite SYSTEM "missing.dtd">
                        <suite name="all">
                          <suite-files><suite-file path="other.xml"/></suite-files>
                          <test name="classes"><classes>
                            <class name="Cart"/><class name="shop.Pay$Card"/>
                            <class name="shop.Pay"><methods><include name="charge.*"/><exclude name=".*Twice"/></methods></class>
                          </classes></test>
                          <test name="packages"><packages><package name="flat"/><package name="tree.*"/></packages></test>
                          <test name="off" enabled="false"><classes><class name="Disabled"/></classes></test>
                        </suite>""");
        assertThat(new TestListResolver(String.join(",", suites.patterns())).shouldRun(type + ".class", method))
                .isEqualTo(isSelected);
    }

    @Test
    void settingsBecomePropertiesOrAreNamed() throws Exception {
        var suites = read("""
                <suite parallel="methods" verbose="2">
                  <listeners><listener class-name="a.One"/><listener class-name="a.Two"/></listeners>
                  <parameter name="currency" value="EUR"/><parameter name="tax" value="19"/>
                  <groups><run><include name="fast"/></run></groups>
                  <test><parameter name="tax" value="7"/><groups><run><include name="db"/></run></groups>%s</test>
                </suite>""".formatted(CART));
        assertThat(suites.properties()).isEqualTo(
                Map.of("testng.listeners", "a.One,a.Two", "currency", "EUR", "tax", "7", "testng.groups", "db,fast"));
        assertThat(suites.ignored()).containsExactly("parallel=methods");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            <method-selectors/>                                   | <method-selectors> in <test>
            <groups><define name='all'/></groups>                 | <define> in <groups>
            <groups><run><exclude name='slow'/></run></groups>    | [testng.excludedGroups] several values
            <parameter name='tax' value='7'/>                     | [tax] several values
            <packages><package name='a'><exclude/></package></packages> | <exclude> in <package>
            """)
    void aSelectionWithoutACounterpartIsRefused(String element, String reason) {
        assertThatThrownBy(
                () -> read("<suite><parameter name='tax' value='19'/><test>%s</test><test>%s%1$s</test></suite>"
                        .formatted(CART, element)))
                .isInstanceOf(Untranslatable.class).hasMessageContaining(reason);
    }

    @Test
    void aParameterOfOneTestIsNamedBecauseAllClassesGetIt() throws Exception {
        var suites = read("<suite><test><parameter name='tax' value='7'/>%s</test><test>%s</test></suite>"
                .formatted(CART, CART.replace("Cart", "Pay")));

        assertThat(suites.ignored()).containsExactly("the scope of the parameter tax");
    }

    @Test
    void aListedClassMustExist() throws Exception {
        var suites = read("<suite><test>%s%s</test></suite>".formatted(CART, CART.replace("Cart", "Pay")));
        Files.createFile(directory.resolve("Cart.class"));
        Files.createFile(Files.createDirectory(directory.resolve("shop")).resolve("Pay.class"));

        assertThatThrownBy(() -> suites.requireClasses(new ClassNames(List.of(directory.toFile()))))
                .hasMessageContaining("[Pay]");
    }

    @Property(tries = 200, seed = "106")
    void selectsExactlyTheListedClasses(@ForAll("classNames") Set<String> listed,
            @ForAll("classNames") Set<String> others) throws Exception {
        Path file = Files.createTempFile("suite", ".xml");
        try {
            Files.writeString(file, listed.stream().map(name -> CART.replace("Cart", name))
                    .collect(Collectors.joining("", "<suite><test>", "</test></suite>")));
            var resolver = new TestListResolver(String.join(",", SuiteFiles.read(List.of(file.toFile())).patterns()));

            assertThat(Stream.concat(listed.stream(), others.stream())
                    .filter(name -> resolver.shouldRun(name.replace('.', '/') + ".class", "any")).distinct())
                    .containsExactlyInAnyOrderElementsOf(listed);
        } finally {
            Files.delete(file);
        }
    }

    @Provide
    Arbitrary<Set<String>> classNames() {
        return Arbitraries.of("a", "b", "a.b", "a$b", "ab", "_").list().ofMinSize(1).ofMaxSize(2)
                .map(parts -> String.join(".", parts)).set().ofMinSize(1).ofMaxSize(8);
    }

    @Test
    void aBrokenFileIsAnError() {
        assertThatThrownBy(() -> read("<suite><test>")).isInstanceOf(MojoExecutionException.class)
                .hasMessageContainingAll("suite.xml", "expected a readable XML file");
    }
}
