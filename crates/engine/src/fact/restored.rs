//! The end of a loss.

macro_rules! restored {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;
        /// Records that a leader lacked are back, because a replica that had not truncated them leads now.
        #[doc(hidden)]
        Restored { batch: BatchId, partition: PartitionId, broker: BrokerId } => {
            name: "restored",
            category: Category::Election,
            weight: Landmark,
            rule: Rule::Nobodys,
            because: past.caused().with(past.appended(*batch)),
        }
    } } };
}
