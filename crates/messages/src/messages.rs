//! A function for each key with a module's prefix, as the build script generates them.
#![expect(
    dead_code,
    unreachable_pub,
    reason = "a module with a file re-exports its functions, and can replace some"
)]

include!(concat!(env!("OUT_DIR"), "/messages.rs"));
