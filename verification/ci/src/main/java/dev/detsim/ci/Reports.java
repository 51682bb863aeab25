package dev.detsim.ci;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** The content of Surefire's XML reports from one build. */
record Reports(List<Result> results, ClassTimes times) {
    private static final String DIRECTORY = "/target/surefire-reports/TEST-";

    enum Outcome {
        PASSED, SKIPPED, FAILED
    }

    /**
     * The result of one invocation of a test.
     *
     * @param suite  the name of the class, with a suffix in a further execution of Surefire
     * @param name   the method's name, followed by any parameter types and the index of the invocation
     * @param reason why the test was skipped
     */
    record Result(String module, String suite, String name, Outcome outcome, String reason) {
        String classId() {
            return Reports.classId(module, suite);
        }

        String id() {
            return classId() + "#" + name;
        }

        String method() {
            return name.replaceFirst("(?s)\\W.*", "");
        }
    }

    /** Reads the reports below a directory that is laid out like the repository. */
    static Reports read(Path directory) {
        var results = new ArrayList<Result>();
        var seconds = new TreeMap<String, Double>();
        for (Path file : TextFiles.below(directory)) {
            String path = directory.relativize(file).toString();
            if (path.contains(DIRECTORY) && path.endsWith(".xml")) {
                String module = path.substring(0, path.indexOf(DIRECTORY));
                Element suite = parse(file);
                seconds.merge(classId(module, suite.getAttribute("name")), Double.valueOf(suite.getAttribute("time")),
                        Double::sum);
                var cases = suite.getElementsByTagName("testcase");
                for (int index = 0; index < cases.getLength(); index++) {
                    results.add(result(module, (Element) cases.item(index)));
                }
            }
        }
        return new Reports(results, new ClassTimes(seconds));
    }

    private static Result result(String module, Element test) {
        String suite = test.getAttribute("classname");
        String name = test.getAttribute("name");
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skipped) {
            String reason = skipped.getAttribute("message") + " " + skipped.getTextContent();
            return new Result(module, suite, name, Outcome.SKIPPED, reason.strip().lines().findFirst().orElse(""));
        }
        boolean hasFailed =
                test.getElementsByTagName("failure").getLength() + test.getElementsByTagName("error").getLength() > 0;
        return new Result(module, suite, name, hasFailed ? Outcome.FAILED : Outcome.PASSED, "");
    }

    /** Drops the name of a nested class, and the suffix of a further execution of Surefire. */
    private static String classId(String module, String name) {
        return module + ":" + name.replaceFirst("[$(].*", "");
    }

    private static Element parse(Path file) {
        try {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()).getDocumentElement();
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new CiException("the report [%s] cannot be read: %s. Run its tests again".formatted(file, e));
        }
    }
}
