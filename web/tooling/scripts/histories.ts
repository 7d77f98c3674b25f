// The long runs that the benchmarks of the playground play.

/** Five simulated minutes with five failovers. */
export const HISTORY = `scenario benchmark
cluster brokers=5 generation=elr
topic orders rf=5 min.insync.replicas=2
consume from 0
traffic 1/s
${"wait 20s\nstop leader crash as old\nwait 20s\nstart old\nwait 20s\n".repeat(5)}`;

/** Two simulated minutes with two failovers, on a cluster as the menus build it. */
export const LARGE = `scenario benchmark
cluster brokers=6 kafka=4.4
own-cluster
topic orders partitions=6 rf=3 min.insync.replicas=2
group orders consumers=3 commit=auto auto.offset.reset=earliest
traffic 6/s to orders
${"wait 20s\nstop leader:orders-0 crash as old\nwait 20s\nstart old\nwait 20s\n".repeat(2)}`;
