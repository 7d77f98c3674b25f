/** The scenarios that have a page and an entry in library.json, but no link in the library. */
export const UNLISTED = ["replicas-and-failover", "isr-and-high-watermark", "choosing-acks", "minimum-in-sync", "stale-replica", "three-two-all", "two-commits"];
