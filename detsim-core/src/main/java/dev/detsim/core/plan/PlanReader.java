package dev.detsim.core.plan;

import dev.detsim.Delays;
import dev.detsim.DiskSpeed;
import dev.detsim.core.time.StartDate;
import dev.detsim.core.trace.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the text of a plan, line by line; see {@link PlanText}. */
final class PlanReader {
    /** The latest format. */
    static final int FORMAT = 9;
    /** Of seconds. */
    static final String NUMBER = "(\\d{1,20}(?:\\.\\d{1,20})?)";
    private static final Pattern TIME_LIMIT = Pattern.compile("time-limit " + NUMBER + "s");
    private static final Pattern TURN = Pattern.compile("turn (\\S+/\\d+) (\\d{1,9})ns (\\d{1,9})");
    private static final Pattern SPEED = Pattern.compile("speed (\\S+) (\\d{1,9})ns");
    private static final Pattern DISKS =
            Pattern.compile("disks cached (\\d{1,12})ns forced (\\d{1,12})ns doublings (\\d{1,2})");
    private static final String DISKS_FORM = "disks random, or disks cached 1000ns forced 100000ns doublings 10";
    private static final Pattern SWITCHES =
            Pattern.compile(
                    "switches accesses (\\d{1,9}) starts (\\d{1,2}) others (\\d{1,2})( with plain memory( and libraries)?)?"
                            + "( coarse)?( throttled)?");
    private static final String SWITCHES_FORM = "switches random, or switches accesses 8 starts 4 others 16";
    private static final Pattern PROCESSORS = Pattern.compile("processors (random|[1-9]\\d{0,3})");
    private static final String PROCESSORS_FORM = "processors random, or processors 4";
    private static final String SEED_FORM =
            "a line such as seed 42, with an integer from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE;
    /** What may be said once: of two such lines, one would not count. */
    private static final Pattern ONCE =
            Pattern.compile("(seed|test|date|processors|time-limit|disks|operations|faults|switches|delays|schedule"
                    + "|cut|failure|format|option \\S+|speed \\S+|delay at \\d+)(?= |$)");
    /** White space, byte-order marks (concatenated files contain them), and what a text file cannot hold: NUL and unpaired surrogates. */
    private static final Pattern SPACES = Pattern.compile("(?U)[\\s\uFEFF\\x00\\p{Cs}]+");
    /** The number of the line that has said something that is said once. */
    private final Map<String, Integer> said = new TreeMap<>();
    private final Listing<String> operations = new Listing<>("operations", "operations listed");
    private final Listing<FaultEvent> faults = new Listing<>("faults", "random or listed");
    private final Listing<Delay> holdUps = new Listing<>("delays", "random or listed");
    private final Listing<Turn> turns = new Listing<>("schedule", "random, listed or calm");
    private final List<NodeSpeed> speeds = new ArrayList<>();
    /** One copy of each name, which all turns of a thread share. */
    private final Map<String, String> threadNames = new TreeMap<>();
    private boolean isCalm;
    private int variant;
    private Optional<Cut> cut = Optional.empty();
    private Optional<Delays> often = Optional.empty();
    private Optional<SwitchRates> switches = Optional.empty();
    private RunPlan plan = RunPlan.of(0).onProcessors(RunPlan.USUAL_PROCESSORS);

    /** What is left to the seed, or given line by line. */
    private static final class Listing<T> {
        private final String header;
        private final String expected;
        private final List<T> items = new ArrayList<>();
        private boolean listed;

        Listing(String header, String expected) {
            this.header = header;
            this.expected = expected;
        }

        void begin(String line) {
            listed = match(line, Pattern.compile("\\S+ (random|listed)"), expected).group(1)
                    .equals(PlanText.LISTED);
        }

        void add(T item) {
            if (!listed) {
                throw new IllegalArgumentException("expected the line [" + header + " listed] before it");
            }
            items.add(item);
        }

        Optional<List<T>> get() {
            return listed ? Optional.of(List.copyOf(items)) : Optional.empty();
        }
    }

    RunPlan read(String text) {
        try {
            return readLines(text);
        } catch (OutOfMemoryError e) {
            // The message needs memory too.
            turns.items.clear();
            holdUps.items.clear();
            faults.items.clear();
            operations.items.clear();
            throw EditedText.tooLargeForHeap(
                    "the plan" + (plan.test().isEmpty() ? "" : " of [" + EditedText.excerpt(plan.test()) + "]"),
                    text.length(), e);
        }
    }

    /** Keeps no line, because the plan of a long run has millions. */
    private RunPlan readLines(String text) {
        Iterator<String> lines = OlderPlans.upgrade(text).iterator();
        boolean isEmpty = true;
        for (int number = 1; lines.hasNext(); number++) {
            String line = lines.next();
            isEmpty &= isForPeople(line);
            try {
                sayOnce(line, number);
                take(line);
            } catch (IllegalArgumentException e) {
                // Without a cause, which would be printed whole.
                throw new IllegalArgumentException("line " + number + " of the plan ["
                        + EditedText.excerpt(line) + "]: " + e.getMessage());
            }
        }
        if (isEmpty) {
            throw new IllegalArgumentException("the plan is empty: expected at least one line, such as seed 0");
        }
        RunPlan read =
                plan.scheduled(new ThreadPlan(switches, List.copyOf(speeds), often.orElse(Delays.RANDOM), holdUps.get(),
                        turns.get(), isCalm, variant, cut));
        RunPlan whole = operations.get().map(read::doing).orElse(read);
        return faults.get().map(whole::struck).orElse(whole);
    }

    static String spaced(String line) {
        return (hasOnlySingleSpaces(line) ? line : SPACES.matcher(line).replaceAll(" ")).strip();
    }

    /** Saves the pattern for printable ASCII, because each operation of a workload has a name. */
    private static boolean hasOnlySingleSpaces(String line) {
        for (int i = 0; i < line.length(); i++) {
            if (line.charAt(i) < ' ' || line.charAt(i) > '~') {
                return false;
            }
        }
        return !line.contains("  ");
    }

    /** Returns a name as one word of a plan. Kotlin and Groovy allow spaces in the names of classes and methods. */
    static String word(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) <= ' ' || name.charAt(i) > '~') {
                return SPACES.matcher(name).replaceAll(spaces -> "_".repeat(spaces.group().length()));
            }
        }
        return name;
    }

    static boolean isForPeople(String line) {
        return line.isEmpty() || line.startsWith("#");
    }

    private void sayOnce(String line, int number) {
        Matcher once = ONCE.matcher(line);
        Integer first = once.lookingAt() ? said.putIfAbsent(once.group(), number) : null;
        if (first != null) {
            throw new IllegalArgumentException(
                    "line " + first + " already sets [" + EditedText.excerpt(once.group())
                            + "]: expected only one such line; remove one");
        }
    }

    private void take(String line) {
        switch (isForPeople(line) ? "" : line.split(" ", 2)[0]) {
            case "" -> {
                // for people only
            }
            case "format" -> format(line, FORMAT);
            case "option" -> plan = plan.with(plan.settings().read(line));
            case "failure" -> plan = plan.stating(Optional.of(StatedFailure.parse(line)));
            case "seed" -> plan = plan.seeded(seed(line));
            case "test" -> plan = plan.named(match(line, Pattern.compile("test (.+)"), "test NAME").group(1));
            case "date" -> plan = plan.dated(date(line.replaceFirst("^date ?", "")));
            case "processors" -> plan = processors(match(line, PROCESSORS, PROCESSORS_FORM).group(1));
            case "time-limit" -> plan = plan.limited(timeLimit(match(line, TIME_LIMIT, "time-limit 600s").group(1)));
            case "disks" -> plan = line.equals("disks random") ? plan : plan.on(disks(match(line, DISKS, DISKS_FORM)));
            case "operations" -> operations.begin(line);
            case "operation" ->
                operations.add(match(line, Pattern.compile("operation (.+)"), "operation NAME").group(1));
            case "faults" -> faults.begin(line);
            case "fault" -> faults.add(FaultReader.read(line));
            default -> takeOfThreads(line);
        }
    }

    private void takeOfThreads(String line) {
        switch (line.split(" ", 2)[0]) {
            case "switches" -> switches = line.equals("switches random") ? Optional.empty()
                    : Optional.of(rates(match(line, SWITCHES, SWITCHES_FORM)));
            case "speed" -> speeds.add(speed(match(line, SPEED, "speed NODE 4000ns")));
            case "delays" -> often(line);
            case "delay" -> holdUps.add(DelayReader.read(line));
            case "schedule" -> schedule(line);
            case "cut" -> cut = Optional.of(Cut.parse(line));
            case "turn" -> turns.add(turn(match(line, TURN, "turn NODE.RUN/THREAD 65ns POINTS")));
            default -> throw new IllegalArgumentException(
                    "expected a line that starts with seed, test, failure, date, processors, time-limit, disks, format, option,"
                            + " operations, operation, faults, fault, switches, speed, delays, delay, schedule, cut or turn");
        }
    }

    private void often(String line) {
        often = Stream.of(Delays.values()).filter(level -> line.equals("delays " + PlanText.name(level)))
                .findFirst();
        if (often.isEmpty()) {
            Matcher listed = match(line, Pattern.compile("(delays listed)(?: from (none|always))?"),
                    "delays listed, delays random, delays none or delays always");
            holdUps.begin(listed.group(1));
            often = Optional.ofNullable(listed.group(2)).map(level -> Delays.valueOf(level.toUpperCase(Locale.ROOT)));
        }
    }

    private void schedule(String whole) {
        Matcher parts = match(whole, Pattern.compile("(.*?)(?: variant (\\d{1,9}))?"), "a schedule");
        String line = parts.group(1);
        variant = parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
        isCalm = line.equals(PlanText.CALM);
        if (!isCalm) {
            turns.begin(line);
        }
    }

    static Matcher match(String line, Pattern form, String expected) {
        Matcher m = form.matcher(line);
        if (!m.matches()) {
            throw new IllegalArgumentException("expected " + expected);
        }
        return m;
    }

    private Turn turn(Matcher m) {
        return new Turn(threadNames.computeIfAbsent(m.group(1), name -> name), Integer.parseInt(m.group(2)),
                Integer.parseInt(m.group(3)));
    }

    private static SwitchRates rates(Matcher m) {
        return new SwitchRates(Integer.parseInt(m.group(1)), Integer.parseInt(m.group(2)),
                Integer.parseInt(m.group(3)), m.group(4) != null, m.group(5) != null, m.group(6) != null,
                m.group(7) != null);
    }

    private static NodeSpeed speed(Matcher m) {
        return new NodeSpeed(m.group(1), Integer.parseInt(m.group(2)));
    }

    private static DiskSpeed disks(Matcher m) {
        return new DiskSpeed(Duration.ofNanos(Long.parseLong(m.group(1))), Duration.ofNanos(Long.parseLong(m.group(2))),
                Integer.parseInt(m.group(3)));
    }

    /** Returns the number in a {@code format} line, which must not exceed {@code latest}. */
    static int format(String line, int latest) {
        String expected = "a format from 1 to " + latest + "; a plan of a later format needs a later release of detsim";
        int number = Integer.parseInt(match(line, Pattern.compile("format ([1-9]\\d{0,8})"), expected).group(1));
        if (number > latest) {
            throw new IllegalArgumentException("expected " + expected);
        }
        return number;
    }

    private static long seed(String line) {
        try {
            return Long.parseLong(match(line, Pattern.compile("seed (-?\\d{1,19})"), SEED_FORM).group(1));
        } catch (NumberFormatException outOfRange) {
            throw new IllegalArgumentException("expected " + SEED_FORM, outOfRange);
        }
    }

    private RunPlan processors(String number) {
        return number.equals(PlanText.RANDOM) ? plan.onAnyProcessors() : plan.onProcessors(Integer.parseInt(number));
    }

    private static Instant date(String text) {
        return StartDate.parse(text)
                .orElseThrow(() -> new IllegalArgumentException("expected " + StartDate.EXPECTED));
    }

    private static Duration timeLimit(String seconds) {
        Duration limit = Duration.ofNanos(nanos(seconds));
        if (limit.isZero()) {
            throw new IllegalArgumentException("expected a time limit greater than 0, such as time-limit 600s");
        }
        return limit;
    }

    /** What is smaller than a nanosecond does not count. */
    static long nanos(String seconds) {
        return Durations.parse(seconds + "s").orElseThrow(PlanReader::tooLong).toNanos();
    }

    static IllegalArgumentException tooLong() {
        return new IllegalArgumentException("expected a time of at most " + Long.MAX_VALUE / 1_000_000_000 + "s");
    }
}
