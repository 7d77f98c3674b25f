// A way to a program that is loaded by itself: through a worker, or, where the browser gives none, in
// this thread.
//
// It passes messages on and tells which of the two it is. What they mean is said in Rust (`crates/queries`).

const beside = (name) => new URL(name, document.baseURI).href;

/** Opens a way to a service of the compiled `module`, which may be a promise; `reply` gets every answer. Closing it stops whatever is under way. */
export function open(name, module, reply) {
  const port = { send: null, close: null, here: false };
  let closed = false;
  const answer = (message) => closed || reply(message);

  const here = () => {
    port.here = true;
    const program = import(beside("services.js")).then(async ({ load }) => load(name, await module));
    port.send = async (message) => {
      try {
        const service = await program;
        // A frame is drawn in between.
        await new Promise((go) => setTimeout(go));
        closed || answer({ Ok: await service.handle(message) });
      } catch (error) {
        // What is no reply is the reason why there is none.
        answer({ Err: String(error) });
      }
    };
    port.close = () => program.then((service) => service.cancel?.(), () => {});
  };

  try {
    const worker = new Worker(beside("worker.js?" + name), { type: "module" });
    const started = Promise.resolve(module).then((compiled) => worker.postMessage(compiled));
    const waiting = [];
    worker.onmessage = ({ data }) => {
      waiting.shift();
      answer(data);
    };
    // A browser that has workers but not of this type, or a page that forbids them.
    worker.onerror = () => {
      worker.terminate();
      here();
      waiting.splice(0).forEach(port.send);
    };
    port.send = (message) => {
      waiting.push(message);
      started.then(() => worker.postMessage(message));
    };
    port.close = () => worker.terminate();
  } catch {
    here();
  }
  return {
    send: (message) => port.send(message),
    close: () => {
      closed = true;
      port.close();
    },
    here: () => port.here,
  };
}
