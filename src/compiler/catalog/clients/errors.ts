/**
 * What clients print when they cannot use Milvus, for `explain` and the doctor. The texts are those of Milvus' proxy
 * (its interceptors and pkg/util/merr), of its SDKs and of Attu, of gRPC in C, Node, Java, Go and C#, and of the TLS
 * and HTTP libraries below them.
 */

import { causes } from "./causes.ts";

export interface ClientError {
  /** `request`: Milvus has answered. `connection`: it has not. `settings`: the client has not even tried. */
  readonly stage: "request" | "connection" | "settings";
  /** Continues "means that". */
  readonly fact: string;
  readonly help: string;
  /** Only Milvus or its clients print these. `…` stands for a name or a few words. */
  readonly ownTexts?: readonly string[];
  /** A client of any other server may print these too. */
  readonly commonTexts?: readonly string[];
  /** For an error with several causes: each of them, with its test. */
  readonly causes?: readonly string[];
}

/** The most specific comes first: in a traceback, it wins over all below it. */
const table = {
  "no-login": {
    stage: "request",
    fact: "the client sends no login, and Milvus requires one",
    help: "Give the client the token USER:PASSWORD: see `milvusc explain passwords`.",
    ownTexts: ["missing authorization in header"],
  },
  "wrong-login": {
    stage: "request",
    fact: "Milvus rejects the client's login",
    help:
      "Give the client the token USER:PASSWORD, with both parts. Milvus takes root's password from its settings " +
      "only at its first start, and does not know MinIO's login: see `milvusc explain passwords`.",
    ownTexts: ["auth check failure"],
    commonTexts: ["Unauthenticated…invalid token format"],
  },
  "no-rights": {
    stage: "request",
    fact: "the client's user lacks a privilege",
    help: "Let root grant the privilege to a role of that user: `milvusc explain passwords` has the calls.",
    ownTexts: ["Privilege…: permission deny", "permission deny to", "privilege not permitted"],
  },
  "no-database": {
    stage: "request",
    fact: "the client names a database that Milvus does not have",
    help:
      "If a restart has lost the database, see `milvusc explain missing-data` first. " +
      "Otherwise correct the name, or let root create the database: PyMilvus has `create_database(NAME)`.",
    ownTexts: ["database not found[", "message=database:… not found"],
    commonTexts: ["database not found", "database:… not found"],
  },
  "too-large": {
    stage: "request",
    fact: "a request or its answer is larger than gRPC allows",
    help:
      "Send smaller batches, or ask for fewer rows and fields. Milvus takes 64 MiB by default: to raise that, " +
      "see `milvusc explain connecting`.",
    commonTexts: [
      "message larger than max",
      "message exceeds maximum size",
      "exceeds the maximum configured message size",
    ],
  },
  "old-server": {
    stage: "request",
    fact: "Milvus is older than the client, and lacks a method that it calls",
    help:
      "Upgrade Milvus: see `milvusc explain upgrades`. Or use only what Milvus' release has, " +
      "with an SDK of that series.",
    ownTexts: ["unknown method … for service milvus."],
  },
  "certificate-name": {
    stage: "connection",
    fact: "Milvus' certificate is not valid for the host name that the client uses",
    help:
      "Connect to a name in the certificate, or give the client that name as its server name. " +
      "`openssl x509 -noout -ext subjectAltName -in FILE` lists the names.",
    commonTexts: [
      "Hostname Verification Check failed",
      "is not in peer certificate",
      "ERR_TLS_CERT_ALTNAME_INVALID",
      "does not match certificate's altnames",
      "No subject alternative",
      "CertificateException: No name matching",
      "no alternative certificate subject name",
      "Hostname mismatch",
      "IP address mismatch",
      "x509: certificate is valid for",
      "x509: certificate is not valid for any names",
      "x509: certificate relies on legacy Common Name",
      "doesn't contain any IP SANs",
      "RemoteCertificateNameMismatch",
    ],
  },
  "expired-certificate": {
    stage: "connection",
    fact: "by the client's clock, Milvus' certificate has expired or is not valid yet",
    help: "Renew the certificate, or correct the clock: see `milvusc explain expired-certificate`.",
    commonTexts: [
      "certificate has expired",
      "certificate is not yet valid",
      "CERT_HAS_EXPIRED",
      "CertificateExpiredException",
      "NotTimeValid",
    ],
  },
  "untrusted-certificate": {
    stage: "connection",
    fact: "the client does not trust the CA that has signed Milvus' certificate",
    help:
      "Give the client the CA's certificate: `server_pem_path` in PyMilvus, `tls.rootCertPath` in Node, and " +
      "`serverPemPath` with `serverName` in Java. See `milvusc explain connecting`.",
    commonTexts: [
      "unable to get local issuer certificate",
      "unable to verify the first certificate",
      "self-signed certificate",
      "self signed certificate",
      "certificate signed by unknown authority",
      "unable to find valid certification path",
      "PKIX path",
      "errors in the certificate chain",
      "RemoteCertificateChainErrors",
      "CERTIFICATE_VERIFY_FAILED",
      "certificate verify failed",
    ],
  },
  "client-certificate": {
    stage: "connection",
    fact: "Milvus requires a certificate of the client, and gets none that it trusts",
    help: "Give the client a certificate and its key, signed by the CA that Milvus has for mutual TLS.",
    commonTexts: [
      "ALERT_CERTIFICATE_REQUIRED",
      "alert certificate required",
      "tls: certificate required",
      "ALERT_BAD_CERTIFICATE",
      "alert bad certificate",
      "tls: bad certificate",
      "ALERT_UNKNOWN_CA",
      "alert unknown ca",
    ],
  },
  "needless-tls": {
    stage: "connection",
    fact: "the client uses TLS, but this port has no TLS",
    help: "Write http:// in place of https://, and turn off the client's option `secure` or `ssl`.",
    commonTexts: [
      "WRONG_VERSION_NUMBER",
      "wrong version number",
      "packet length too long",
      "not an SSL/TLS record",
      "Unsupported or unrecognized SSL message",
      "first record does not look like a TLS handshake",
      "server gave HTTP response to HTTPS client",
      "Cannot determine the frame size",
    ],
  },
  "missing-tls": {
    stage: "connection",
    fact: "Milvus requires TLS, but the client connects without it",
    help: "Write https:// in place of http://. For a private CA, see `milvusc explain connecting`.",
    commonTexts: ["Client sent an HTTP request to an HTTPS server"],
  },
  proxy: {
    stage: "connection",
    fact: "the client calls Milvus through an HTTP proxy, which does not lead there",
    help: "Add Milvus' host name to the client's variables no_proxy and NO_PROXY.",
    commonTexts: [
      "HTTP proxy returned response code",
      "failed to do connect handshake",
      "proxyconnect tcp",
      "Failed to connect to proxy",
      "Unable to connect to proxy",
      "Cannot connect to proxy",
      "CONNECT tunnel failed",
      "ProxyConnectException",
      "proxy tunnel request",
    ],
  },
  "malformed-address": {
    stage: "settings",
    fact: "the client cannot read its address of Milvus",
    help: "Write the address with its scheme and its port, as in http://milvus:19530, without quotes or spaces.",
    ownTexts: [
      "is illegal, needs start with",
      "Illegal uri: [",
      "Invalid Milvus URI",
      "milvus address parse fail",
      "empty remote host of milvus address",
    ],
    commonTexts: ["Missing hostname in url", "Failed to parse DNS address"],
  },
  "local-file": {
    stage: "settings",
    fact: "the client opens a local file with Milvus Lite, and connects to no server",
    help:
      "Give it the server's address, such as http://milvus:19530. Without one, LangChain and " +
      "LlamaIndex use a file.",
    ownTexts: [
      "Open local milvus failed",
      "milvus-lite is required",
      "No module named 'milvus_lite'",
    ],
  },
  starting: {
    stage: "connection",
    fact: "Milvus listens, but has not finished its start",
    help:
      "Let the client wait until `/healthz` on port 9091 answers. If the message stays for minutes, Milvus waits " +
      "for a coordinator, etcd, the queue or the object store, or it restarts again and again.",
    ownTexts: [
      "Milvus Proxy is not ready yet",
      "Milvus is not ready yet",
      "service not ready[standalone",
      "service not ready[proxy",
    ],
  },
  "wrong-port": {
    stage: "connection",
    fact: "the server at the client's address speaks HTTP/1, and not gRPC",
    help:
      "Connect to port 19530: port 9091 has only Milvus' metrics. An Ingress or a proxy between " +
      "them must pass gRPC.",
    commonTexts: [
      "Trying to connect an http1.x server",
      "Expected SETTINGS frame",
      "First received frame was not SETTINGS",
      "http2: frame too large",
      "looked like an HTTP/1.1 header",
      "unable to establish HTTP/2 connection",
      "HTTP_1_1_REQUIRED",
      "Response protocol downgraded to HTTP/1",
    ],
  },
  "rest-on-grpc": {
    stage: "connection",
    fact: "a request for REST has reached a port that serves only gRPC",
    help: "With TLS, Milvus serves REST on a port of its own, usually 8080: see `milvusc explain connecting`.",
    commonTexts: [
      "Stream error in the HTTP/2 framing layer",
      "invalid gRPC request content-type",
      "gRPC requires HTTP/2",
    ],
  },
  "unknown-host": {
    stage: "connection",
    fact: "the client cannot resolve the host name that it has for Milvus",
    help:
      "Use the name of Milvus' service, and put both containers on one network. Docker knows that name only while " +
      "Milvus runs. From another namespace of Kubernetes, write SERVICE.NAMESPACE. " +
      "An application on the host, outside any container, uses the published port, such as 127.0.0.1:19530.",
    commonTexts: [
      "errors resolving",
      "DNS resolution failed",
      "Name resolution failed",
      "Unable to resolve host",
      "UnknownHostException",
      "Could not resolve host",
      "Name or service not known",
      "failure in name resolution",
      "getaddrinfo E",
      "no such host",
      "lookup …: server misbehaving",
      "produced zero addresses",
      "Error getting DNS hosts",
    ],
  },
  login: {
    stage: "request",
    fact: "the client's login is missing or wrong",
    help:
      "Give the client the token USER:PASSWORD: see `milvusc explain passwords`. " +
      "For REST, the header is `Authorization: Bearer USER:PASSWORD`.",
    ownTexts: ["user hasn't authenticated"],
    commonTexts: [
      "not authenticated",
      "code = Unauthenticated",
      "StatusCode…UNAUTHENTICATED",
      "UNAUTHENTICATED: ",
    ],
  },
  refused: {
    stage: "connection",
    fact: "nothing listens at the address that the client has tried",
    help: "If the message has another address than the one that you gave, that is a proxy's or the client's default.",
    commonTexts: [
      "Connection refused",
      "ECONNREFUSED",
      "EADDRNOTAVAIL",
      "actively refused",
      "Couldn't connect to server",
      "Cannot assign requested address",
    ],
    causes: [causes.address, causes.start, causes.proxy],
  },
  unreachable: {
    stage: "connection",
    fact: "nothing answers at the client's address",
    help:
      "Check the address and that Milvus runs. A firewall, or on Kubernetes a network policy, " +
      "must let the client reach port 19530.",
    commonTexts: [
      "No route to host",
      "Network is unreachable",
      "Connection timed out",
      "connect ETIMEDOUT",
      "EHOSTUNREACH",
      "ENETUNREACH",
      "dial tcp …: i/o timeout",
      "FD Shutdown",
      "connect() timed out",
    ],
  },
  closed: {
    stage: "connection",
    fact: "the server has closed the connection without an answer",
    help: "If the client has never worked, the first cause is the usual one.",
    commonTexts: [
      "Socket closed",
      "error reading server preface",
      "before server preface",
      "Network closed for unknown reason",
      "Connection dropped",
      "Connection reset",
      "ECONNRESET",
      "Empty reply from server",
      "closed connection without response",
      "response ended prematurely",
      "socket hang up",
      "Last error: Protocol error",
      "INTERNAL: http2 exception",
    ],
    causes: [causes.tls, causes.port, causes.start],
  },
  unimplemented: {
    stage: "request",
    fact: "the server at the client's address does not know the request",
    help: "For a newer Milvus, see `milvusc explain upgrades`. The paths /v2/vectordb of REST need Milvus 2.4.",
    ownTexts: ["sdk is incompatible with server", "SDK may be incompatible with the server"],
    // Node's SDK turns UNIMPLEMENTED into an empty answer, and then fails to read it.
    commonTexts: ["404 page not found", "of undefined (reading 'error_code')"],
    causes: [causes.port, causes.version],
  },
  "no-connection": {
    stage: "connection",
    fact: "the client gets no connection. This line does not say why",
    help:
      "Explain the whole traceback instead. PyMilvus has the cause further up, after `details =`. Node has it after " +
      "`Last error:`, and C# after `--->`. Java may have it after `Caused by:`. Often, Java and Go print none.",
    ownTexts: [
      "Fail connecting to server",
      "Failed to create new connection using",
      "Failed to connect to Milvus",
      "Connect milvus failed",
      "Can not find your connection",
    ],
    commonTexts: [
      "waiting_for_connection",
      "Waiting for LB pick",
      "while waiting for connections to become ready",
      "failed to connect to all addresses",
      "No connection established",
      "UNAVAILABLE: io exception",
      "Error while dialing",
      "authentication handshake failed",
      "Error connecting to subchannel",
      "Error starting gRPC call",
      "Failed to initialize connection",
      "FutureTimeoutError",
      "connect…: context deadline exceeded",
      "client: context deadline exceeded",
    ],
    causes: [causes.address, causes.start, causes.login, causes.tls, causes.proxy, causes.version],
  },
  // langchain-ai/langchain-milvus#130
  "unconnected-orm": {
    stage: "settings",
    fact: "the code uses PyMilvus' ORM classes, such as Collection, without a connection for them",
    help:
      "MilvusClient does not open that connection. Update langchain-milvus if it is 0.3.3 or older. " +
      "In your own code, use only MilvusClient.",
    ownTexts: ["should create connection first", "should create connect first"],
  },
} as const satisfies Record<string, ClientError>;

export type ClientErrorKind = keyof typeof table;

export const clientErrors: Readonly<Record<ClientErrorKind, ClientError>> = table;
