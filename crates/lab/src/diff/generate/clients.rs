//! Random steps of producers and consumers.

use super::Generator;

impl Generator {
    fn batch(&mut self) -> char {
        self.batches += 1;
        char::from(b'a' + self.batches - 1)
    }

    pub(super) fn write(&mut self) -> (char, String) {
        let partition = self.partition();
        self.write_to(&partition)
    }

    fn write_to(&mut self, partition: &str) -> (char, String) {
        let name = self.batch();
        let mut line = format!("produce {name} to {partition} {}", self.producer);
        if !self.producer.contains("retries") {
            // The only attempt must not depend on when the producer last refreshed its metadata.
            line.push_str(&format!(" at leader:{partition}"));
        }
        (name, line)
    }

    pub(super) fn lost_response(&mut self) -> String {
        let (name, write) = self.write_to("t-0");
        format!(
            "{write}\nuntil has leader:t-0 {name}\ncut leader:t-0 producer\nwait 12s\nheal leader:t-0 producer"
        )
    }

    pub(super) fn transaction(&mut self) -> String {
        if self.transaction.take_if(|_| self.random.u8(..5) == 0).is_some() {
            return "stop producer crash\nstart producer".to_owned();
        }
        if let Some(id) = self.transaction.take_if(|_| self.random.u8(..3) > 0) {
            return format!("{} tx{id}", self.pick(&["commit", "abort"]));
        }
        let name = self.batch();
        let id = *self.transaction.get_or_insert(self.batches);
        format!("produce {name} to {} retries=1000 tx=tx{id}", self.partition())
    }

    pub(super) fn member(&mut self) -> String {
        let id = self.random.u8(1..=2);
        if self.members.insert(id) {
            // A rebalance may change nothing that is compared, so the step has to wait for it.
            return format!("start g{id}\nwait 6s");
        }
        self.members.remove(&id);
        match self.random.u8(..3) {
            0 => format!("stop g{id} crash\nwait 12s"),
            1 => format!("stop g{id} clean"),
            _ => {
                let (name, write) = self.write();
                format!("{write}\nuntil done {name} = 1\nstop g{id} clean")
            }
        }
    }
}
