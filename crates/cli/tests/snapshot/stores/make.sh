#!/bin/sh
# Makes the test certificates and stores with OpenSSL 3 and keytool. They protect nothing.
set -eu
cd "$(dirname "$0")"
rm -f ./*.pem ./*.p12 ./*.jks
new() { name=$1 && shift && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 36500 -subj "/CN=$name" -keyout "$name-key.pem" -out "$name.pem" "$@"; }
new ca
new other-ca
new broker -CA ca.pem -CAkey ca-key.pem -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:localhost
new client -CA ca.pem -CAkey ca-key.pem -addext basicConstraints=CA:FALSE
# Without extensions, OpenSSL 3.0 writes X.509 version 1. These have the broker's key, and a name only in the CN.
sign() {
  openssl req -new -key broker-key.pem -subj /CN=localhost |
    openssl x509 -req -CA "$2.pem" -CAkey "$2-key.pem" -set_serial 1 -days "$3" ${4:+-extfile "$4"} -out "$1.pem"
}
sign version-1 ca 36500
sign version-1-expired ca -1
echo basicConstraints=CA:FALSE >extensions && sign common-name ca 36500 extensions
echo subjectAltName=DNS:other >extensions && sign other-name ca 36500 extensions
# This has the name of the CA, but another key.
openssl req -x509 -key other-ca-key.pem -days 36500 -subj /CN=ca -out same-name-ca.pem
for name in broker client; do
  openssl pkcs12 -export -name "$name" -in "$name.pem" -inkey "$name-key.pem" -certfile ca.pem -passout pass:store-secret -out "$name.p12"
done
openssl pkcs8 -topk8 -in client-key.pem -passout pass:key-secret | cat - client.pem >client-encrypted.pem
keytool -importkeystore -noprompt -srckeystore client.p12 -srcstorepass store-secret -srcalias client \
  -destkeystore client.jks -deststoretype JKS -deststorepass store-secret -destkeypass key-secret
LC_ALL=C.UTF-8 keytool -importkeystore -noprompt -srckeystore client.p12 -srcstorepass store-secret -srcalias client \
  -destkeystore korean-password.jks -deststoretype JKS -deststorepass 저장소-secret -destkeypass 개인키-secret
keytool -importcert -noprompt -file ca.pem -keystore trust.jks -storetype JKS -storepass store-secret
keytool -importcert -noprompt -file ca.pem -keystore trust.p12 -storetype PKCS12 -storepass store-secret
rm extensions ca-key.pem client-key.pem
# Java accepts these, and rustls does not.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-521 -noenc -days 36500 -subj /CN=p521 -keyout p521-key.pem -out p521.pem
issue() { name=$1 ca=$2 && shift 2 && openssl req -x509 -key broker-key.pem -days 36500 -subj /CN=localhost -CA "$ca.pem" -CAkey "$ca-key.pem" -out "$name.pem" "$@"; }
issue sha1 other-ca -sha1 -addext basicConstraints=CA:FALSE
issue by-p521 p521 -addext basicConstraints=CA:FALSE
issue marked-as-ca other-ca -addext basicConstraints=CA:TRUE
openssl req -x509 -newkey rsa:1024 -noenc -days 36500 -subj /CN=localhost -keyout /dev/null -out rsa1024.pem
