//! The playground's first screen as a film, which `web/pages/playground/film.ts` plays until the module arrives.
//!
//! The film shows the healthy cluster, and then what a press on its main button does. It plays the page's own store,
//! so the page can go on from any of its frames.

use std::error::Error;
use std::fs;
use std::path::Path;

use highwater_diagram::diagram::PictureSize;
use highwater_diagram::svg::{self, PictureHead};
use highwater_messages::{Label, Lang, moments, result as words};
use highwater_playground::counters::Counter;
use highwater_playground::intent::Intent;
use highwater_playground::playback::{self, Motion};
use highwater_playground::steps::Step;
use highwater_playground::store::{Beginning, FILM_CRASH_MS, Options, Store, Which};
use highwater_scenario::link::Link;
use serde_json::{Value, json};

/// The page time from one frame to the next.
const FRAME_MS: u32 = 33;
/// About the room that the picture has on a phone, a tablet and a laptop.
const SIZES: [(&str, PictureSize); 3] = [
    ("narrow", PictureSize { width: 368, height: 264 }),
    ("medium", PictureSize { width: 730, height: 400 }),
    ("wide", PictureSize { width: 856, height: 384 }),
];

pub(crate) fn write(folder: &Path) -> Result<(), Box<dyn Error>> {
    fs::create_dir_all(folder.join("film"))?;
    for lang in Lang::ALL {
        for (name, size) in SIZES {
            let path = folder.join(format!("film/{}-{name}.json", lang.tag()));
            fs::write(path, film(size, lang).to_string())?;
        }
    }
    Ok(())
}

/// A frame has only the parts that differ from the frame before.
fn film(size: PictureSize, lang: Lang) -> Value {
    let mut store = Store::new(Beginning {
        link: Link::default(),
        lang,
        motion: Motion::Full,
        file: None,
        options: Options::default(),
        screen: None,
    });
    store.apply(Intent::Resize(size.width, size.height));
    let (mut frames, mut shown) = (Vec::new(), json!({}));
    let (crash_frame, mut moments) = ((FILM_CRASH_MS / FRAME_MS) as usize, Vec::new());
    loop {
        if frames.len() == crash_frame {
            store.apply(Intent::CrashLeader);
            let all = store.moments().into_iter().flat_map(|moments| &moments.list);
            moments.extend(all.map(|moment| json!({ "title": moment.title(lang) })));
        }
        // A paused film shows the last frame of a moment, from which it can go on at once.
        if let Some(index) = store.moment_index() {
            moments[index]["frame"] = json!(frames.len());
        }
        let mut parts = parts(&store);
        parts.retain(|(name, part)| std::mem::replace(&mut shown[*name], json!(part)) != *part);
        frames.push(Value::from_iter(parts));
        if !store.is_playing() {
            break;
        }
        store.apply(Intent::Tick(FRAME_MS));
    }
    json!({
        "crash": moments::crash_leader(lang),
        "showResult": words::show(lang),
        "nextStep": Step::LeaderAcks.question(store.failure_of_steps(), lang),
        "play": Label::Play.text(lang),
        "pause": Label::Pause.text(lang),
        "back": Label::StepBack.text(lang),
        "step": Label::Step.text(lang),
        "moments": moments,
        "crashFrame": crash_frame,
        "frameMs": FRAME_MS,
        "frames": frames,
    })
}

fn parts(store: &Store) -> Vec<(&'static str, String)> {
    let (run, scenes) = (store.timeline(), store.scenes());
    let ids = run.last().node_ids();
    let drawing = store.run_diagram(&scenes, Which::Now, store.size.1).draw();
    let head = PictureHead { title: Label::StageTitle.text(store.lang), style: "" };
    let packets = store
        .shows_packets()
        .then(|| playback::packet_shapes(run, store.position(), store.micros(), &drawing));
    let [arrows, packets] =
        packets.map(|groups| groups.map(|group| svg::element(&group, ids))).unwrap_or_default();
    let [what, why] = match (store.result_lines(), store.sentences()) {
        (Some(lines), _) => lines.map(|line| line.sentence()),
        (None, Some([_, sentence])) => [sentence, String::new()],
        (None, None) => [store.now().sentence.what.clone(), store.now().sentence.why.clone()],
    };
    let counters = Counter::all(run, store.position()).map(|counter| {
        let [number, name] = counter.texts(store.lang);
        let zero = if counter.amount.number() == 0 { " zero" } else { "" };
        format!(r#"<p class="{}{zero}"><b>{number}</b> {name}</p>"#, counter.id)
    });
    vec![
        ("picture", svg::document(&drawing.picture, &[], head, ids)),
        ("arrows", arrows),
        ("packets", packets),
        ("what", what),
        ("why", why),
        ("counters", counters.concat()),
    ]
}
