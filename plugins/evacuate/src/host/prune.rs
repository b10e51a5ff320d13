//! `--prune-images`. It neither cordons nor evicts.

use futures::{StreamExt as _, TryStreamExt as _, stream};
use upkeep::{Error, Result, machine::runtime_of, maintenance::Question};
use upkeep_node::images::Pruning;

use super::{
    Permitted, Work,
    decide::{Step, images::Judged},
    facts::Scene,
    machine, report,
};

/// Nodes at the same time.
const AT_ONCE: usize = 16;

fn unused(images: &[Judged]) -> impl Iterator<Item = &Judged> {
    images.iter().filter(|one| one.kept_because.is_none())
}

fn amount<'a>(images: impl Iterator<Item = &'a Judged>) -> String {
    upkeep_node::images::amount(images.map(|one| &one.image))
}

impl Work<'_> {
    pub(super) async fn prune(&self, scenes: &[Scene]) -> Result<()> {
        scenes
            .iter()
            .try_for_each(|scene| self.case(scene, &[]).check_prune())?;
        let pruning = Pruning {
            of_workloads: self.images_of_workloads().await?,
            ..self.options.pruning.clone()
        };
        let all: Vec<Vec<Judged>> = stream::iter(scenes)
            .map(|scene| self.judged(scene, &pruning))
            .buffered(AT_ONCE)
            .try_collect()
            .await?;
        for (scene, images) in scenes.iter().zip(&all) {
            if scene
                .read_machine()
                .is_some_and(|machine| runtime_of(&machine.socket) == Some("docker"))
            {
                self.warn(format!(
                    "node/{} shares its images with other users of Docker; those of all containers stay",
                    scene.name
                ));
            }
            let mut report = self.report.borrow_mut();
            report.add(&self.case(scene, &[]), &self.case(scene, &[]).next()?);
            report.set_images(&scene.name, images.clone());
            report::images(&self.ui, &scene.name, images, self.drain.format);
        }
        let removed = || all.iter().flat_map(|images| unused(images));
        let question = removed().next().map(|_| {
            Question::new(
                "--prune-images",
                format!("Remove {}?", amount(removed())),
                self.drain.yes,
            )
        });
        let Some(permit) = self.run.begin(question).await? else {
            self.ui
                .status(&format!("{} would be removed (dry run)", amount(removed())));
            return Ok(());
        };
        let permitted = Permitted { work: self, permit };
        let work = stream::iter(scenes.iter().zip(all))
            .map(|(scene, images)| permitted.remove_images(scene, images, &pruning));
        let mut errors: Vec<Error> = work
            .buffered(AT_ONCE)
            .filter_map(async |result| result.err())
            .collect()
            .await;
        let last = errors.pop();
        errors.iter().for_each(|error| self.ui.error(error));
        last.map_or(Ok(()), Err)
    }

    async fn judged(&self, scene: &Scene, pruning: &Pruning) -> Result<Vec<Judged>> {
        let case = self.case(scene, &[]);
        case.check_prune()?;
        let mut images = machine::images(&self.host(scene)).await?;
        images.used.extend(self.images_of_pods(&scene.name).await?);
        case.judge(images, pruning)
    }
}

impl Permitted<'_> {
    /// A pod can have started since the preview. Runtimes also remove an image that is in use.
    async fn remove_images(&self, scene: &Scene, mut images: Vec<Judged>, pruning: &Pruning) -> Result<()> {
        let name = &scene.name;
        let now = self
            .judged(
                &Scene {
                    node: Some(self.node(name).await?),
                    ..scene.clone()
                },
                pruning,
            )
            .await?;
        for one in &mut images {
            one.kept_because = one
                .kept_because
                .or_else(|| now.iter().find(|now| now.image.id == one.image.id)?.kept_because);
        }
        let words: Vec<&str> = ["remove_images"]
            .into_iter()
            .chain(unused(&images).map(|one| one.image.id.as_str()))
            .collect();
        self.permit.step().await?;
        let said = self.act(scene, &words, b"").await?;
        let left = self
            .run
            .patiently(name, async || machine::images(&self.host(scene)).await)
            .await?
            .all;
        images
            .iter_mut()
            .for_each(|one| one.removed = left.iter().all(|image| image.id != one.image.id));
        self.report.borrow_mut().set_images(name, images.clone());
        if unused(&images).any(|one| !one.removed) {
            let error = Error::failed(format!(
                "node/{name} still has {}",
                amount(unused(&images).filter(|one| !one.removed))
            ));
            return Err(String::from_utf8_lossy(&said)
                .lines()
                .take(3)
                .fold(error, Error::caused_by));
        }
        self.report
            .borrow_mut()
            .finish(&self.case(scene, &[]), Step::PruneImages);
        self.ui
            .data(&format!("node/{name} pruned: {}", amount(unused(&images))));
        Ok(())
    }
}
