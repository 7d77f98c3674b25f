//! The messages of `highwater snapshot`.

use crate::compose::messages;

messages! {
    // The result
    saved(file, topics, partitions, brokers) = SnapshotSaved;
    not_read(facts) = SnapshotNotRead;
    next(command) = SnapshotNext;
    refused() = SnapshotRefused;
    not_offered() = SnapshotNotOffered;
    no_answer() = SnapshotNoAnswer;
    unreachable() = SnapshotUnreachable;
    failed() = SnapshotFailed;

    // The connection
    unknown_host() = SnapshotUnknownHost;
    no_connection(reason) = SnapshotNoConnection;
    timed_out(request, millis) = SnapshotTimedOut;
    closed(request) = SnapshotClosed;
    closed_at_first() = SnapshotClosedAtFirst;
    closed_without_sasl() = SnapshotClosedWithoutSasl;
    not_kafka() = SnapshotNotKafka;
    expects_tls() = SnapshotExpectsTls;
    lacks_tls() = SnapshotLacksTls;
    untrusted() = SnapshotUntrusted;
    wrong_host_name() = SnapshotWrongHostName;
    client_certificate(alert) = SnapshotClientCertificate;
    tls(reason) = SnapshotTls;
    lacks_sasl() = SnapshotLacksSasl;
    mechanism(offered) = SnapshotMechanism;
    authentication(message) = SnapshotAuthentication;
    server_proof() = SnapshotServerProof;
    unsupported(request) = SnapshotUnsupported;
    controller_listener() = SnapshotControllerListener;
    too_old() = SnapshotTooOld;
    too_large(partitions, brokers) = SnapshotTooLarge;
    damaged(request, reason) = SnapshotDamaged;
    rejected(request, error) = SnapshotRejected;

    // client.properties
    config_syntax(line) = SnapshotConfigSyntax;
    config_missing(name) = SnapshotConfigMissing;
    config_invalid(name, values) = SnapshotConfigInvalid;
    config_unsupported(what) = SnapshotConfigUnsupported;
    config_not_java(name) = SnapshotConfigNotJava;
    config_store(name, reason) = SnapshotConfigStore;
    config_damaged(name, path) = SnapshotConfigDamaged;
    config_password(name) = SnapshotConfigPassword;
    config_no_certificate(name) = SnapshotConfigNoCertificate;
    config_no_key(name) = SnapshotConfigNoKey;
    kraft_only() = SnapshotKraftOnly;
    same_file(file) = SnapshotSameFile;
    sees_no_topic() = SnapshotSeesNoTopic;

    // Certificates, and TLS set-ups that are not supported
    expired() = SnapshotExpired;
    not_valid_yet() = SnapshotNotValidYet;
    certificate_algorithm() = SnapshotCertificateAlgorithm;
    ca_as_broker() = SnapshotCaAsBroker;
    no_common_tls() = SnapshotNoCommonTls;
    config_nothing_allowed(name) = SnapshotConfigNothingAllowed;
    config_unsupported_key(name) = SnapshotConfigUnsupportedKey;
    use_kafka_tools() = SnapshotUseKafkaTools;
}
