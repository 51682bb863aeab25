//! Runs a program under consecutive seeds of MadSim, with the input and output of the Java class `WorkloadJvm`.
//! Each program does the same work as the class of its name in `dev.detsim.benchmarks.madsim`.

mod echo;
mod rpc;
mod timers;

use madsim::runtime::Runtime;
use std::{env, error::Error, fs, io};

/// Takes the name of a program. Each line of input is the number of seeds in a batch.
fn main() -> Result<(), Box<dyn Error>> {
    let name = env::args().nth(1).unwrap_or_default();
    let program = match name.as_str() {
        "Echo" => echo::run,
        "Timers" => timers::run,
        "Rpc" => rpc::run,
        _ => return Err(format!("the program is [{name}]: expected Echo, Timers or Rpc").into()),
    };
    let mut first_seed = 0;
    for line in io::stdin().lines() {
        let seeds: u64 = line?.parse()?;
        let start = cpu_millis()?;
        let mut operations = 0;
        for seed in first_seed..first_seed + seeds {
            operations = program(&Runtime::with_seed_and_config(seed, Default::default()))?;
        }
        first_seed += seeds;
        println!("measured millis={}", (cpu_millis()? - start) / seeds as f64);
        println!("measured result={operations}");
        println!("end of turn");
    }
    Ok(())
}

/// Returns the user and system time of this process, from the file that the JVM reads for its own.
fn cpu_millis() -> Result<f64, Box<dyn Error>> {
    const MILLIS_PER_TICK: f64 = 10.0;
    let stat = fs::read_to_string("/proc/self/stat")?;
    let (_, after_name) = stat.rsplit_once(") ").ok_or("no process name in stat")?;
    let fields: Vec<&str> = after_name.split(' ').collect();
    Ok((fields[11].parse::<f64>()? + fields[12].parse::<f64>()?) * MILLIS_PER_TICK)
}
