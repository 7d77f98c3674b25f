//! A typed connection to a worker.

use std::marker::PhantomData;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_wasm_bindgen::{Serializer, from_value};
use wasm_bindgen::prelude::{Closure, JsValue, wasm_bindgen};
use yew::Callback;

#[wasm_bindgen(module = "/src/port.js")]
extern "C" {
    /// What `open` returns.
    type Port;

    fn open(service: &str, module: JsValue, on_response: &Closure<dyn Fn(JsValue)>) -> Port;

    #[wasm_bindgen(method)]
    fn send(this: &Port, request: JsValue);

    #[wasm_bindgen(method)]
    fn close(this: &Port);

    #[wasm_bindgen(method)]
    fn here(this: &Port) -> bool;
}

#[wasm_bindgen]
extern "C" {
    /// A promise of the compiled `analysis` module. It is defined by `web/pages/playground/analysis.ts`.
    #[wasm_bindgen(js_name = highwaterAnalysisModule)]
    pub(crate) fn analysis_module() -> JsValue;
}

/// A running worker. Dropping it cancels its work.
pub(crate) struct Worker<Request> {
    port: Port,
    _on_response: Closure<dyn Fn(JsValue)>,
    _request: PhantomData<Request>,
}

impl<Request: Serialize> Worker<Request> {
    /// Starts a service of `web/pages/worker/services.ts`, in a new instance of its module.
    pub(crate) fn start<Response: DeserializeOwned + 'static>(
        service: &str,
        module: JsValue,
        on_response: Callback<Result<Response, String>>,
    ) -> Self {
        let closure = Closure::<dyn Fn(JsValue)>::new(move |response| {
            on_response.emit(from_value(response).unwrap_or_else(|error| Err(error.to_string())));
        });
        Worker {
            port: open(service, module, &closure),
            _on_response: closure,
            _request: PhantomData,
        }
    }

    /// Sends a request, which gets exactly one response. A long one can report its progress first.
    pub(crate) fn send(&self, request: &Request) {
        // A fingerprint needs all of its 64 bits.
        let serializer = Serializer::new().serialize_large_number_types_as_bigints(true);
        self.port.send(request.serialize(&serializer).expect("a request is plain data"));
    }

    /// Whether the service runs on the page's thread because no worker could start.
    pub(crate) fn is_on_main_thread(&self) -> bool {
        self.port.here()
    }
}

impl<Request> Drop for Worker<Request> {
    fn drop(&mut self) {
        self.port.close();
    }
}
