//! Converts `knowledge/*.yaml` to JSON. Each run reads all entries, and parsing them as YAML took 47 ms.
#![allow(clippy::print_stdout)]

#[path = "../../shared/commit.rs"]
mod commit;

use std::{env, error::Error, fs, path::PathBuf};

fn main() -> Result<(), Box<dyn Error>> {
    commit::main();
    println!("cargo::rerun-if-changed=knowledge");
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or("cargo did not set OUT_DIR")?);
    for file in fs::read_dir("knowledge")? {
        let file = file?;
        let path = file.path();
        if path.extension().is_none_or(|extension| extension != "yaml") {
            continue;
        }
        match serde_yaml::from_str::<serde_json::Value>(&fs::read_to_string(&path)?) {
            Ok(entries) => fs::write(out.join(file.file_name()).with_extension("json"), entries.to_string())?,
            // Its first line has the position. The others quote the file.
            Err(error) => println!(
                "cargo::error={}: {}",
                path.display(),
                error.to_string().lines().next().unwrap_or_default()
            ),
        }
    }
    Ok(())
}
