//! What holds for any bytes as a plan. The fuzz target runs this, too.

use highwater_cluster_check::read_plan;
use highwater_input::decode;

pub(crate) fn any(bytes: &[u8]) {
    let text = decode(bytes);
    match read_plan(&text) {
        Ok(moves) => {
            assert!(!moves.is_empty() && moves.iter().all(|planned| !planned.replicas.is_empty()));
            assert_eq!(read_plan(&format!("```json\r\n{text}\n```\n")), Ok(moves));
        }
        Err(error) => assert!((1..=text.split('\n').count()).contains(&error.place.line)),
    }
}
