//! Runs 100 tasks, each of which sleeps 1,000 times for 1 to 10 ms.

use madsim::runtime::Runtime;
use madsim::{task, time};
use std::io;
use std::time::{Duration, Instant};

const TASKS: u32 = 100;
const SLEEPS: u32 = 1_000;

pub fn run(runtime: &Runtime) -> io::Result<u32> {
    runtime.block_on(async {
        let sleepers: Vec<_> = (0..TASKS).map(sleep_repeatedly).map(task::spawn).collect();
        let mut sleeps = 0;
        for sleeper in sleepers {
            sleeps += sleeper.await?;
        }
        Ok(sleeps)
    })
}

async fn sleep_repeatedly(offset: u32) -> u32 {
    for sleep in 0..SLEEPS {
        let duration = Duration::from_millis((1 + (offset + sleep) % 10).into());
        let start = Instant::now();
        time::sleep(duration).await;
        assert!(start.elapsed() >= duration);
    }
    SLEEPS
}
