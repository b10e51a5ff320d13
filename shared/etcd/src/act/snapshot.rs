//! Saves and verifies snapshot files.

use std::{
    fs::{self, File, OpenOptions},
    io::{self, Read as _, Write as _},
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use upkeep::{
    Error, Result,
    backup::Backup,
    input::reason,
    maintenance::{Maintenance, Question},
    ui::{Live, Ui, human_bytes},
};

use crate::{
    access::{Access, Link},
    client::{Client, Fault},
    decide::State,
    options::Consent,
    plan::{Cluster, Snapshot},
    snapshot::{Checksum, Contents, check_pages},
};

/// The longest pause of a download.
const SILENCE: Duration = Duration::from_secs(30);

/// Saves a snapshot of a member, by default of the best one. The file appears only when it is complete and verified.
/// A dry run returns nothing.
///
/// # Errors
/// No member can be read, or the file cannot be written. An old file then stays.
pub async fn save(
    access: &Access,
    path: &Path,
    from: Option<&str>,
    consent: &Consent,
    ui: &Ui,
) -> Result<Option<Snapshot>> {
    let folder = path
        .parent()
        .filter(|folder| !folder.as_os_str().is_empty())
        .unwrap_or(Path::new("."));
    if !folder.is_dir() || path.file_name().is_none() || path == Path::new("-") || (path.exists() && !path.is_file()) {
        return Err(Error::usage(format!("cannot save a snapshot as {:?}", path.display()))
            .hint("name a regular file in a folder that exists"));
    }
    let observation = access.observe().await;
    let cluster = Cluster::of(&observation.facts, &observation.diagnosis);
    let source = match from.filter(|_| !cluster.members.is_empty()) {
        Some(name) => {
            let id = cluster.find(name)?.id();
            let source = observation
                .diagnosis
                .rows
                .iter()
                .find(|row| row.member.id == id && row.votes)
                .zip(observation.links.get(&id));
            Some(source.ok_or_else(|| {
                Error::failed(format!("{name} does not answer, or is a learner"))
                    .hint("without --from, the best member is used")
            })?)
        }
        None => {
            cluster
                .check_one_cluster()
                .map_err(|error| error.hint("to save one of them, name only its member in --endpoints"))?;
            observation.source()
        }
    };
    let (row, link) = source.ok_or_else(|| cluster.no_access())?;
    let Link::Client(_, client) = link else {
        return Err(Error::failed(
            "a snapshot needs a client certificate: the etcd pod has no program that sends a file",
        )
        .hint("add --ssh --sudo, or --cacert, --cert and --key"));
    };
    let name = row.member.title();
    ui.paragraph(&format!(
        "saving the database of {name} ({}); it contains all Secrets",
        human_bytes(row.db_size.unwrap_or_default())
    ));
    if row.state != State::Healthy {
        ui.warning(&format!(
            "{name} has no quorum: the snapshot can lack the latest writes"
        ));
    }
    let run = Maintenance::new(ui, consent.dry_run);
    let question = path.exists().then(|| {
        Question::new(
            &format!("replacing {}", path.display()),
            format!("Replace {}?", path.display()),
            consent.yes,
        )
    });
    run.run(async {
        match run.begin(question).await? {
            Some(_) => write(&client.patient(SILENCE), path, folder, ui).await.map(Some),
            None => Ok(None),
        }
    })
    .await
}

/// Saves a snapshot among the backups of this plugin, below the ID of the etcd cluster.
pub(super) async fn back_up(client: &Client, ui: &Ui) -> Result<()> {
    let identity = client.identity().await;
    let (cluster, ..) = identity.map_err(|fault| Error::failed("cannot save a snapshot").caused_by(fault))?;
    let backup = Backup::new("etcd-status", &cluster.to_string(), jiff::Timestamp::now())?;
    backup.prepare()?;
    let path: PathBuf = backup.folder().join("etcd.db");
    write(&client.patient(SILENCE), &path, backup.folder(), ui).await?;
    ui.note(&format!(
        "the snapshot contains all Secrets; it is in {}",
        path.display()
    ));
    Ok(())
}

async fn write(client: &Client, path: &Path, folder: &Path, ui: &Ui) -> Result<Snapshot> {
    let mut part = Part::beside(path).map_err(|error| not_written(path, &error))?;
    let snapshot = download(client, &mut part, ui).await?;
    part.file
        .sync_all()
        .and_then(|()| fs::rename(&part.path, path))
        .map_err(|error| not_written(path, &error))?;
    // Windows cannot open a folder.
    drop(File::open(folder).and_then(|folder| folder.sync_all()));
    Ok(snapshot)
}

async fn download(client: &Client, part: &mut Part, ui: &Ui) -> Result<Snapshot> {
    let failed =
        || Error::failed("cannot receive the snapshot").next_run("re-run, or choose another member with --from=MEMBER");
    let lost = |fault: Fault| failed().caused_by(fault);
    let mut download = client.snapshot().await.map_err(lost)?;
    let (mut checksum, mut progress) = (Checksum::default(), Progress::new(ui, "received"));
    while let Some((bytes, left)) = download.part().await.map_err(lost)? {
        part.file
            .write_all(&bytes)
            .map_err(|error| not_written(&part.path, &error))?;
        checksum.update(&bytes);
        progress.show(checksum.size(), checksum.size().saturating_add(left));
    }
    checked(&part.file, checksum).map_err(|error| failed().caused_by(error))
}

/// Checks the checksum and each page of a file, and reads its revision and members.
///
/// # Errors
/// It cannot be read, or is not a complete snapshot.
pub fn verify(path: &Path, ui: &Ui) -> Result<Snapshot> {
    let read = || {
        let metadata = path.metadata()?;
        if !metadata.is_file() {
            return Err(io::Error::other("it is not a regular file"));
        }
        let (mut file, mut buffer) = (File::open(path)?, vec![0; 256 << 10]);
        let (mut checksum, mut progress) = (Checksum::default(), Progress::new(ui, "verified"));
        while let length @ 1.. = file.read(&mut buffer)? {
            checksum.update(&buffer[..length]);
            progress.show(checksum.size(), metadata.len());
        }
        checked(&file, checksum)
    };
    read().map_err(|error| match error.kind() {
        io::ErrorKind::InvalidData => Error::failed(format!("{} is not a valid snapshot: {error}", path.display()))
            .hint("if it is compressed, unpack it; otherwise copy it again, or use another snapshot"),
        _ => Error::failed(format!("cannot read {}", path.display())).caused_by(reason(&error)),
    })
}

fn checked(file: &File, checksum: Checksum) -> io::Result<Snapshot> {
    let snapshot = Snapshot {
        contents: Contents::read(file)?,
        size: checksum.size(),
        checksum: checksum.finish()?,
    };
    // A member computes the checksum from whatever its file contains.
    check_pages(file)?;
    Ok(snapshot)
}

fn not_written(path: &Path, error: &io::Error) -> Error {
    Error::failed(format!("cannot write {}", path.display())).caused_by(reason(error))
}

/// An incomplete file. It is deleted with this value, or by the next run.
struct Part {
    path: PathBuf,
    file: File,
}

impl Part {
    fn beside(path: &Path) -> io::Result<Self> {
        let mut path = path.as_os_str().to_owned();
        path.push(".part");
        if let Ok(old) = File::open(&path) {
            old.try_lock()
                .map_err(|_| io::Error::other("another run is writing it"))?;
            fs::remove_file(&path)?;
        }
        let mut options = OpenOptions::new();
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        let file = options.read(true).write(true).create_new(true).open(&path)?;
        // Some network file systems have no locks.
        drop(file.try_lock());
        Ok(Self {
            path: path.into(),
            file,
        })
    }
}

impl Drop for Part {
    fn drop(&mut self) {
        drop(fs::remove_file(&self.path));
    }
}

/// A line that is redrawn. Without a terminal, a new line every ten seconds.
pub(super) struct Progress<'a> {
    ui: &'a Ui,
    live: Live,
    verb: &'static str,
    shown: Instant,
}

impl<'a> Progress<'a> {
    pub fn new(ui: &'a Ui, verb: &'static str) -> Self {
        Self {
            ui,
            live: ui.live(),
            verb,
            shown: Instant::now(),
        }
    }

    pub fn show(&mut self, done: u64, total: u64) {
        if self.shown.elapsed() < Duration::from_millis(if self.live.is_shown() { 100 } else { 10_000 }) {
            return;
        }
        self.shown = Instant::now();
        let line = format!("{} {} of {}", self.verb, human_bytes(done), human_bytes(total));
        if self.live.is_shown() {
            self.live.set(&line)
        } else {
            self.ui.status(&line)
        }
    }
}
