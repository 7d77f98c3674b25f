//! Tests of the engine from outside: stories, and the ISR in time. Random runs are in `highwater-random-tests`.

mod disks;
mod elections;
mod facts;
mod first_light;
mod group;
mod growth;
mod isr;
mod offsets;
mod quorum;
mod reassignment;
mod reconcile;
mod records;
mod registration;
mod retries;
mod silence;
mod stale_metadata;
mod support;
mod transactions;
mod unregister;
