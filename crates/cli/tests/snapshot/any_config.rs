//! What holds for any bytes as `client.properties`, and as the stores that it names. The fuzz target runs this, too.

use std::path::Path;

use highwater_messages::Lang;
use highwater_snapshot::ClientConfig;

/// `store` is a file to write. Returns whether the bytes are valid as properties, as a trust store and as a key store.
pub(crate) fn any(bytes: &[u8], store: &Path) -> [bool; 3] {
    std::fs::write(store, bytes).unwrap();
    let path = store.display().to_string().replace('\\', "/");
    let trust_store = format!(
        "security.protocol=SSL\nssl.truststore.location={path}\nssl.truststore.password=store-secret\n"
    );
    let key_store = format!(
        "security.protocol=SSL\nssl.truststore.location={}/stores/ca.pem\nssl.keystore.location={path}\n\
         ssl.keystore.password=store-secret\nssl.key.password=key-secret\n",
        super::FOLDER.replace('\\', "/")
    );
    // The last lines keep the input from naming a file of its own choice.
    let text = highwater_input::decode(bytes);
    let properties = format!("{text}\n\nssl.truststore.location={path}\nssl.keystore.location=\n");
    let as_store = |config: String| {
        let error = ClientConfig::parse(config.as_bytes()).err().map(|error| error.say(Lang::En));
        assert!(error.iter().all(|text| !text.contains("-secret")), "{error:?}");
        error.is_none()
    };
    [ClientConfig::parse(properties.as_bytes()).is_ok(), as_store(trust_store), as_store(key_store)]
}
