package dev.detsim.programs;

import static org.quartz.JobBuilder.newJob;
import static org.quartz.SimpleScheduleBuilder.simpleSchedule;
import static org.quartz.TriggerBuilder.newTrigger;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.quartz.DisallowConcurrentExecution;
import org.quartz.Job;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.JobKey;
import org.quartz.PersistJobDataAfterExecution;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.impl.StdSchedulerFactory;

/** Two jobs of a Quartz scheduler, each with data that it finds again in its next run. */
public final class QuartzProgram implements Program {
    private static final int TIMES = 4;

    @Override
    public String run(long seed) throws Exception {
        BlockingQueue<String> done = new LinkedBlockingQueue<>();
        Scheduler scheduler = new StdSchedulerFactory(properties()).getScheduler();
        scheduler.getContext().put("done", done);
        for (String name : List.of("daily", "weekly")) {
            schedule(scheduler, name, seed);
        }
        scheduler.start();
        List<String> runs = new ArrayList<>();
        for (int i = 0; i < 2 * TIMES; i++) {
            runs.add(done.take());
        }
        scheduler.shutdown(true);
        return runs.stream().sorted().toList().toString();
    }

    private static Properties properties() {
        Properties properties = new Properties();
        properties.put("org.quartz.threadPool.class", "org.quartz.simpl.SimpleThreadPool");
        properties.put("org.quartz.threadPool.threadCount", "2");
        return properties;
    }

    private static void schedule(Scheduler scheduler, String name, long seed) throws SchedulerException {
        JobDetail job = newJob(Sum.class).withIdentity(name).usingJobData("sum", seed).usingJobData("run", 0).build();
        scheduler.scheduleJob(job, newTrigger().startNow()
                .withSchedule(simpleSchedule().withIntervalInMilliseconds(3).withRepeatCount(TIMES - 1)).build());
    }

    /** Adds the number of the run. */
    @DisallowConcurrentExecution
    @PersistJobDataAfterExecution
    public static final class Sum implements Job {
        @Override
        public void execute(JobExecutionContext context) {
            var data = context.getJobDetail().getJobDataMap();
            data.put("run", data.getInt("run") + 1);
            data.put("sum", data.getLong("sum") * 3 + data.getInt("run"));
            JobKey key = context.getJobDetail().getKey();
            try {
                @SuppressWarnings("unchecked")
                BlockingQueue<String> done = (BlockingQueue<String>) context.getScheduler().getContext().get("done");
                done.add(key.getName() + " " + data.getInt("run") + ": " + data.getLong("sum"));
            } catch (SchedulerException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
