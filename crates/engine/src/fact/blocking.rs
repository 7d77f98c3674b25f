//! Events of an application whose calls of `send()` block.

macro_rules! blocking {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;
    /// Writes that no broker acknowledges have filled `buffer.memory`, which has so many bytes in all producers.
    #[doc(hidden)]
    BufferFull { memory: u64 } => {
        name: "buffer-full",
        setting: "buffer.memory",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    /// The producer has no metadata, and reaches no broker.
    #[doc(hidden)]
    SendAwaitsMetadata => {
        name: "send-awaits-metadata",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    /// A call has been blocked for this time, and its write has failed.
    #[doc(hidden)]
    SendTimedOut { time: Millis } => {
        name: "send-timed-out",
        setting: "max.block.ms",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    /// Calls no longer block.
    #[doc(hidden)]
    SendResumed => {
        name: "send-resumed",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    } } };
}
