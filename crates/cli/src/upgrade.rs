//! `highwater upgrade`: what changes between two releases.

use highwater_args::{FlagsWithoutVersion, versions};
use highwater_assessment::plain;
use highwater_protocol::KafkaVersion;
use highwater_protocol::version::Release;
use highwater_queries::upgrade;

use crate::args::LangArgs;
use crate::outcome::CommandResult;
use crate::progress;
use crate::suggest::did_you_mean;

const EXAMPLES: &str = "\
Examples:
  highwater upgrade 3.6-zookeeper 4.4
  highwater upgrade 3.9 --rf 2 --min-isr 1";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct UpgradeArgs {
    /// The release that you run, such as 3.6, 3.6-zookeeper, 4.1-no-elr or 4.4-finalized-3.9
    #[arg(value_name = "FROM", value_parser = release)]
    from: KafkaVersion,
    /// The release to move to
    #[arg(value_name = "TO", value_parser = release, default_value = Release::NAMES[Release::NAMES.len() - 1])]
    to: KafkaVersion,
    #[command(flatten)]
    settings: FlagsWithoutVersion,
    #[command(flatten)]
    lang: LangArgs,
}

fn release(text: &str) -> Result<KafkaVersion, String> {
    let kafka = KafkaVersion::by_name(text).filter(|kafka| kafka.release().is_some());
    kafka.ok_or_else(|| {
        let nearest = did_you_mean(versions::nearest(text).as_slice());
        format!("expected a release and a mode that it has, such as 2.8, 3.6-zookeeper, 3.2-kraft or 4.1-no-elr{nearest}")
    })
}

pub(crate) fn upgrade(args: &UpgradeArgs) -> Result<CommandResult, CommandResult> {
    let settings = args.settings.checked().map_err(CommandResult::bad_input)?;
    let lang = args.lang.get();
    let answer = upgrade::upgrade_with_progress(
        args.from,
        args.to,
        &settings,
        lang,
        &mut progress::counter(lang),
    );
    Ok(CommandResult::fine(plain::write(&answer)))
}
