//! Random failures of brokers, controllers, racks and links, and admin requests.

use super::Generator;

const CONTROLLERS: u8 = 3;

/// A controller that starts changes nothing that is compared, so the step has to wait for it.
pub(super) fn start_controller(id: u8) -> String {
    format!("start c{id}\nwait 8s\nuntil not controller = none\nwait 3s")
}

impl Generator {
    /// One broker always runs, to serve admin requests and as the coordinator.
    fn can_stop_broker(&self) -> bool {
        self.stopped.len() + 1 < usize::from(self.brokers)
    }

    pub(super) fn broker(&mut self) -> String {
        let last = self.brokers - 1;
        let mut broker = self.pick(&[0, 0, 1, 1, 2, last]);
        while !self.can_stop_broker() && !self.stopped.contains(&broker) {
            broker = self.random.u8(..self.brokers);
        }
        if self.stopped.remove(&broker) {
            return format!("start {broker}");
        }
        self.stop(broker)
    }

    fn stop(&mut self, broker: u8) -> String {
        self.stopped.insert(broker);
        format!("stop {broker} {}", self.pick(&["clean", "crash", "power-cut"]))
    }

    pub(super) fn admin(&mut self) -> String {
        match self.random.u8(..6) {
            0 | 1 if self.stopped.is_empty() => format!("elect preferred {}", self.partition()),
            0 | 1 => format!("elect unclean {}", self.partition()),
            2 | 3 => format!("set t min.insync.replicas={}", self.random.u8(1..=3)),
            _ => self.reassignment(),
        }
    }

    fn reassignment(&mut self) -> String {
        let mut replicas: Vec<String> = (0..self.brokers).map(|id| id.to_string()).collect();
        self.random.shuffle(&mut replicas);
        replicas.truncate(self.random.usize(1..=3));
        format!("reassign {} = {}", self.partition(), replicas.join(","))
    }

    pub(super) fn reassignment_with_broker_down(&mut self) -> String {
        match self.random.u8(..5) {
            _ if self.stopped.is_empty() => self.broker(),
            0 => format!("cancel reassignment {}", self.partition()),
            _ => self.reassignment(),
        }
    }

    pub(super) fn network(&mut self) -> String {
        if self.random.u8(..3) == 0 {
            let broker = self.random.u8(..self.brokers);
            if self.random.bool() {
                return format!("freeze {broker}\nuntil fenced {broker}\nresume {broker}");
            }
            return format!(
                "cut {broker} controller\nuntil fenced {broker}\nheal {broker} controller"
            );
        }
        if let Some((a, b)) = self.cut.take() {
            return format!("heal {a} {b}");
        }
        let (a, b) = self.pick(&[(0, 1), (0, 1), (0, 2), (1, 2)]);
        self.cut = Some((a, b));
        // The fetch that waits at the leader expires first; otherwise its response could arrive much later.
        format!("cut {a} {b}\nwait 1s\n{}", self.write().1)
    }

    pub(super) fn any_rack(&mut self) -> char {
        self.racks[self.random.usize(..self.racks.len())]
    }

    /// Stops or starts the brokers of a rack. They stop one by one, because the order of fencing is otherwise a race.
    pub(super) fn rack(&mut self) -> String {
        let rack = self.any_rack();
        let brokers = (0..self.brokers).filter(|id| self.racks[usize::from(*id)] == rack);
        let (stopped, running): (Vec<u8>, Vec<u8>) =
            brokers.partition(|id| self.stopped.contains(id));
        let mut lines = Vec::new();
        if stopped.is_empty() && self.stopped.len() + running.len() < usize::from(self.brokers) {
            for broker in running {
                lines.extend([self.stop(broker), format!("until fenced {broker}\nwait 2s")]);
            }
        } else if stopped.is_empty() {
            return self.broker();
        }
        for broker in stopped {
            self.stopped.remove(&broker);
            lines.push(format!("start {broker}\nuntil not fenced {broker}\nwait 4s"));
        }
        lines.join("\n")
    }

    pub(super) fn has_quorum(&self) -> bool {
        self.stopped_controllers.len() * 2 < usize::from(CONTROLLERS)
    }

    /// The first step stops or isolates the active controller.
    pub(super) fn controller(&mut self) -> String {
        let is_first = !std::mem::replace(&mut self.has_failed_over, true);
        // When one that did not resign rejoins, a race decides which brokers are fenced.
        if is_first && self.random.u8(..3) == 0 && self.kafka.checks_quorum() {
            let write = self.write().1;
            return format!(
                "cut c1 c2\ncut c1 c3\n{write}\nwait 8s\nheal c1 c2\nheal c1 c3\nwait 8s"
            );
        }
        let id = if is_first { 1 } else { self.random.u8(1..=CONTROLLERS) };
        if self.stopped_controllers.remove(&id) {
            return start_controller(id);
        }
        self.stopped_controllers.insert(id);
        format!("stop c{id} {}\nwait 6s", self.pick(&["clean", "crash"]))
    }

    /// Admin requests and controlled shutdowns would wait for minutes. A second crash would race with the first to be fenced.
    pub(super) fn step_without_quorum(&mut self) -> String {
        let broker = self.random.u8(..self.brokers);
        let mut lines = Vec::new();
        if self.random.bool() && self.can_stop_broker() && self.stopped.insert(broker) {
            lines.push(format!("stop {broker} crash\nwait 2s"));
        }
        lines.extend([self.write().1, "wait 2s".to_owned()]);
        lines.extend(self.stopped_controllers.pop_first().map(start_controller));
        lines.join("\n")
    }
}
