//! The settings that choose a version of Kafka: a generation, or a release with its mode, ELR and finalized level.

use std::fmt;

use highwater_engine::group::GroupConfig;
use highwater_protocol::KafkaVersion;
use highwater_protocol::group::GroupProtocol;
use highwater_protocol::lag::Millis;
use highwater_protocol::version::{LevelError, MetadataMode, Release, VersionError};

use super::{Encoded, Setting, Settings};
use crate::error::Problem;
use crate::model::Scenario;

/// Why settings don't go together.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChoiceError {
    /// Kafka has no such version.
    NoSuchVersion(VersionError),
    /// A generation has its own mode and ELR.
    WithGeneration,
    /// A mode or ELR is given for a scenario that names a generation.
    WithoutRelease,
    /// `delivery.timeout.ms` is below this sum of `linger.ms` and `request.timeout.ms`.
    DeliveryTimeout(Millis),
}

impl ChoiceError {
    /// Whether leaving out a setting may resolve the error.
    pub(crate) fn concerns(self, setting: Setting) -> bool {
        match self {
            ChoiceError::NoSuchVersion(VersionError::Level(LevelError::TooLowForElr)) => {
                setting == Setting::Elr
            }
            ChoiceError::NoSuchVersion(error) => {
                matches!(error, VersionError::Level(_)) == (setting == Setting::Finalized)
            }
            ChoiceError::WithGeneration | ChoiceError::WithoutRelease => true,
            ChoiceError::DeliveryTimeout(_) => false,
        }
    }
}

const VERSION_SETTINGS: [Setting; 5] =
    [Setting::Generation, Setting::Kafka, Setting::Metadata, Setting::Elr, Setting::Finalized];

impl Setting {
    /// Whether it is one of those that choose the version.
    #[must_use]
    pub fn is_of_version(self) -> bool {
        VERSION_SETTINGS.contains(&self)
    }
}

/// The settings of a group whose values a version lacks.
pub(crate) fn unsupported_in_group(
    group: &GroupConfig,
    kafka: KafkaVersion,
) -> impl Iterator<Item = Setting> + use<> {
    let supported = group.in_release(kafka);
    let is_classic = group.protocol == GroupProtocol::Classic;
    let all = [
        (Setting::StaticMembership, supported.is_static == group.is_static),
        (Setting::Assignor, supported.assignor == group.assignor),
        (Setting::GroupProtocol, is_classic || kafka.has_group_shares()),
    ];
    all.into_iter().filter(|(_, is_supported)| !is_supported).map(|(setting, _)| setting)
}

/// For Highwater's own crates.
#[doc(hidden)]
impl Settings {
    /// The version that a scenario is played with. A mode, ELR or level that the release lacks is left out.
    #[must_use]
    pub fn kafka(&self, scenario: &Scenario) -> KafkaVersion {
        let mut settings = *self;
        for left_out in [Setting::Metadata, Setting::Elr, Setting::Finalized] {
            match settings.checked_kafka(scenario) {
                Ok(kafka) => return kafka,
                Err(_) => settings = settings.with(left_out, None),
            }
        }
        let chosen = settings.checked_kafka(scenario).ok();
        chosen.or(self.generation().map(KafkaVersion::from)).unwrap_or(scenario.kafka())
    }

    /// The same, if these settings can all hold. The scenario's mode, ELR and level carry over to another release that
    /// supports them, unless they are its own release's defaults.
    ///
    /// # Errors
    /// What does not go together.
    pub fn checked_kafka(&self, scenario: &Scenario) -> Result<KafkaVersion, ChoiceError> {
        let own = scenario.kafka();
        if VERSION_SETTINGS.iter().all(|setting| self.get(*setting).is_none()) {
            return Ok(own);
        }
        let mut settings = *self;
        if let (Some(own_release), None) = (own.release(), self.generation()) {
            let release = self.release().unwrap_or(own_release);
            let mode = self.get(Setting::Metadata).map(MetadataMode::decode);
            let mode = mode
                .or(Some(own.mode())
                    .filter(|mode| *mode != own_release.default_mode() && release.supports(*mode)))
                .unwrap_or(release.default_mode());
            let carried = Settings::of_kafka(own).filter(|setting, _| match setting {
                Setting::Metadata => release.supports(own.mode()),
                Setting::Elr => self.finalized().unwrap_or(release).supports_elr(),
                Setting::Finalized => own
                    .finalized()
                    .is_some_and(|level| (release.lowest_level(mode)..release).contains(&level)),
                _ => true,
            });
            settings = self.over(&carried);
        }
        settings.chosen_kafka()?.ok_or(ChoiceError::WithoutRelease)
    }

    /// As [`Settings::checked_kafka`], and the producer has to start with the timeouts that these settings give.
    ///
    /// # Errors
    /// What does not go together.
    pub fn checked(&self, scenario: &Scenario) -> Result<KafkaVersion, ChoiceError> {
        let kafka = self.checked_kafka(scenario)?;
        let gives_timeouts = self.iter().any(|(setting, _)| setting.is_of_producer());
        match gives_timeouts.then(|| self.config(scenario).missed_delivery_timeout()).flatten() {
            Some(least) => Err(ChoiceError::DeliveryTimeout(least)),
            None => Ok(kafka),
        }
    }

    /// The version that these settings choose by themselves, if they name a generation or a release.
    ///
    /// # Errors
    /// What does not go together.
    pub fn chosen_kafka(&self) -> Result<Option<KafkaVersion>, ChoiceError> {
        let mode = self.get(Setting::Metadata).map(MetadataMode::decode);
        let has_elr = self.get(Setting::Elr).map(bool::decode);
        match (self.generation(), self.release()) {
            (Some(generation), None)
                if mode.is_none() && has_elr.is_none() && self.finalized().is_none() =>
            {
                Ok(Some(generation.into()))
            }
            (Some(_), _) => Err(ChoiceError::WithGeneration),
            (None, Some(release)) => KafkaVersion::new(release, mode, has_elr)
                .and_then(|kafka| match self.finalized() {
                    Some(level) if level != release => {
                        kafka.with_finalized(level, has_elr).map_err(VersionError::Level)
                    }
                    _ => Ok(kafka),
                })
                .map(Some)
                .map_err(ChoiceError::NoSuchVersion),
            (None, None) => Ok(None),
        }
    }

    /// Why the release of these settings can't have the mode or ELR of a link's `key=value`.
    #[must_use]
    pub fn conflict_with(&self, part: &str, scenario: &Scenario) -> Option<VersionError> {
        let wanted = Settings::read(part).ok()?.over(&Settings::of_kafka(self.kafka(scenario)));
        match wanted.chosen_kafka() {
            Err(ChoiceError::NoSuchVersion(error)) => Some(error),
            _ => None,
        }
    }

    /// The settings of a scenario's group that the chosen release lacks, each as `name=value`.
    #[must_use]
    pub fn unsupported(&self, scenario: &Scenario) -> Vec<String> {
        let config = self.config(scenario);
        let kafka = config.kafka_with_clients();
        let group = config.group.filter(|_| kafka.release().is_some());
        let settings = group.iter().flat_map(|group| unsupported_in_group(group, kafka));
        let text = |setting: Setting| {
            let value = scenario.effective_settings(self).get(setting)?;
            Some(format!("{}={}", setting.row().name, setting.row().write(value)))
        };
        let is_tiered = self
            .get(Setting::RemoteStorage)
            .map_or(scenario.config().has_tiered_topics(), bool::decode);
        let tiers = (is_tiered && !kafka.has_tiered_storage())
            .then(|| format!("{}=true", Setting::RemoteStorage.row().name));
        let syncs_offsets = scenario.config().mirror.is_some_and(|mirror| {
            self.get(Setting::SyncGroupOffsets)
                .map_or(mirror.settings.syncs_group_offsets, bool::decode)
        });
        let sync = (syncs_offsets && !kafka.has_group_offset_sync())
            .then(|| format!("{}=true", Setting::SyncGroupOffsets.row().name));
        settings.filter_map(text).chain(tiers).chain(sync).collect()
    }

    fn release(&self) -> Option<Release> {
        self.get(Setting::Kafka).map(Release::decode)
    }

    fn finalized(&self) -> Option<Release> {
        self.get(Setting::Finalized).map(Release::decode)
    }

    /// The fewest settings that choose a version by themselves.
    #[must_use]
    pub fn of_kafka(kafka: KafkaVersion) -> Settings {
        Settings::NONE
            .with_kafka(kafka)
            .without_redundant(|settings| settings.chosen_kafka() == Ok(Some(kafka)))
    }

    /// The same with another version, whose mode, ELR and level are stated.
    #[must_use]
    pub fn with_kafka(self, kafka: KafkaVersion) -> Settings {
        let rest = self.without_version();
        let Some(release) = kafka.release() else {
            return rest.with_generation(Some(kafka.generation()));
        };
        rest.with(Setting::Kafka, Some(release.encode()))
            .with(Setting::Metadata, Some(kafka.mode().encode()))
            .with(Setting::Elr, Some(kafka.has_elr().encode()))
            .with(Setting::Finalized, kafka.finalized().map(Encoded::encode))
    }

    /// Only the settings of the version.
    #[must_use]
    pub fn of_version(&self) -> Settings {
        VERSION_SETTINGS
            .iter()
            .fold(Settings::NONE, |kept, setting| kept.with(*setting, self.get(*setting)))
    }

    /// All but those.
    #[must_use]
    pub fn without_version(&self) -> Settings {
        VERSION_SETTINGS.iter().fold(*self, |kept, setting| kept.with(*setting, None))
    }

    /// The same with the fewest settings that choose their version for a scenario: none for its own.
    #[must_use]
    pub fn with_shortest_kafka(&self, scenario: &Scenario) -> Settings {
        let kafka = self.kafka(scenario);
        if kafka == scenario.kafka() {
            return self.without_version();
        }
        self.with_kafka(kafka)
            .without_redundant(|settings| settings.checked_kafka(scenario) == Ok(kafka))
    }

    fn without_redundant(self, is_same: impl Fn(&Settings) -> bool) -> Settings {
        [Setting::Finalized, Setting::Elr, Setting::Metadata].into_iter().fold(
            self,
            |settings, setting| {
                Some(settings.with(setting, None)).filter(&is_same).unwrap_or(settings)
            },
        )
    }

    /// These settings without the choice of a version that `upper` replaces by a generation or a release.
    pub(super) fn below(&self, upper: &Settings) -> Settings {
        match (upper.generation(), upper.release()) {
            (Some(_), _) => self.without_version(),
            // A level that only repeats its release does not hold another release back.
            (None, Some(release))
                if self.finalized() == self.release() && self.release() != Some(release) =>
            {
                self.with_generation(None).with(Setting::Finalized, None)
            }
            (None, Some(_)) => self.with_generation(None),
            (None, None) => *self,
        }
    }
}

impl fmt::Display for ChoiceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ChoiceError::NoSuchVersion(error) => error.fmt(f),
            ChoiceError::WithGeneration => f.write_str(
                "`generation` can't be combined with `kafka`, `finalized`, `metadata` or `elr`",
            ),
            &ChoiceError::DeliveryTimeout(least) => Problem::DeliveryTimeout { least }.fmt(f),
            ChoiceError::WithoutRelease => {
                f.write_str("`finalized`, `metadata` and `elr` need a release, such as `kafka` 3.9")
            }
        }
    }
}

impl std::error::Error for ChoiceError {}
