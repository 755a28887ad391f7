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
    fact: "Milvus requires authentication, but the client didn't send credentials",
    help: "Set the client's token to USER:PASSWORD. See `milvusc explain passwords`.",
    ownTexts: ["missing authorization in header"],
  },
  "wrong-login": {
    stage: "request",
    fact: "Milvus rejected the client's credentials",
    help:
      "Set the client's token to USER:PASSWORD, including both parts. These are Milvus credentials, not " +
      "MinIO's. Milvus only uses the configured root password the first time it starts, so a later change has " +
      "no effect. See `milvusc explain passwords`.",
    ownTexts: ["auth check failure"],
    commonTexts: ["Unauthenticated…invalid token format"],
  },
  "no-rights": {
    stage: "request",
    fact: "the client's Milvus user is missing a privilege",
    help: "As root, grant the privilege to one of that user's roles. For the calls, see `milvusc explain passwords`.",
    ownTexts: ["Privilege…: permission deny", "permission deny to", "privilege not permitted"],
  },
  "no-database": {
    stage: "request",
    fact: "the client uses a database that doesn't exist in Milvus",
    help:
      "If the database disappeared after a restart, see `milvusc explain missing-data` first. Otherwise, fix " +
      "the name, or create the database as root (in PyMilvus, with `create_database(NAME)`).",
    ownTexts: ["database not found[", "message=database:… not found"],
    commonTexts: ["database not found", "database:… not found"],
  },
  "too-large": {
    stage: "request",
    fact: "a request or its response exceeds the gRPC message size limit",
    help:
      "Send smaller batches, or request fewer rows and fields. Milvus accepts up to 64 MiB by default. To " +
      "raise that limit, see `milvusc explain connecting`.",
    commonTexts: [
      "message larger than max",
      "message exceeds maximum size",
      "exceeds the maximum configured message size",
    ],
  },
  "old-server": {
    stage: "request",
    fact: "Milvus is older than the client, and doesn't have a method that the client calls",
    help:
      "Upgrade Milvus (see `milvusc explain upgrades`). Alternatively, use an SDK for the same minor version " +
      "as Milvus, and only the features of that version.",
    ownTexts: ["unknown method … for service milvus."],
  },
  "certificate-name": {
    stage: "connection",
    fact: "the Milvus TLS certificate isn't valid for the host name that the client uses",
    help:
      "Connect to a host name that the certificate covers, or set that name as the client's TLS server name. " +
      "To list the names, run `openssl x509 -noout -ext subjectAltName -in FILE`.",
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
    fact: "the Milvus TLS certificate has expired or isn't valid yet, according to the client's clock",
    help: "Renew the certificate, or fix the client's clock. See `milvusc explain expired-certificate`.",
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
    fact: "the client doesn't trust the CA that signed the Milvus TLS certificate",
    help:
      "Pass the CA certificate to the client: use `server_pem_path` in PyMilvus, `tls.rootCertPath` in Node, " +
      "or `serverPemPath` with `serverName` in Java. See `milvusc explain connecting`.",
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
    fact: "Milvus requires a client certificate, and the client didn't send one that Milvus trusts",
    help: "Configure the client with a certificate and key signed by the CA that Milvus uses for mutual TLS.",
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
    fact: "the client uses TLS, but the port it connects to doesn't",
    help: "Use http:// instead of https://, and turn off the client's `secure` or `ssl` option.",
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
    help: "Use https:// instead of http://. If you use a private CA, see `milvusc explain connecting`.",
    commonTexts: ["Client sent an HTTP request to an HTTPS server"],
  },
  proxy: {
    stage: "connection",
    fact: "the client connects through an HTTP proxy that can't reach Milvus",
    help: "Add the Milvus host name to the client's no_proxy and NO_PROXY environment variables.",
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
    fact: "the client can't parse the Milvus address that it was given",
    help: "Include the scheme and port in the address, without quotes or spaces, as in http://milvus:19530.",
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
    fact: "the client is opening a local file with Milvus Lite instead of connecting to a server",
    help:
      "Give the client the server's address, such as http://milvus:19530. Without an address, LangChain and " +
      "LlamaIndex use a local file.",
    ownTexts: [
      "Open local milvus failed",
      "milvus-lite is required",
      "No module named 'milvus_lite'",
    ],
  },
  starting: {
    stage: "connection",
    fact: "Milvus accepts connections, but hasn't finished starting",
    help:
      "Make the client wait until `/healthz` on port 9091 responds. If the error lasts for several minutes, " +
      "Milvus is either restarting repeatedly or waiting for a coordinator, etcd, the message queue or the " +
      "object store.",
    ownTexts: [
      "Milvus Proxy is not ready yet",
      "Milvus is not ready yet",
      "service not ready[standalone",
      "service not ready[proxy",
    ],
  },
  "wrong-port": {
    stage: "connection",
    fact: "the server that the client connects to speaks HTTP/1 instead of gRPC",
    help:
      "Connect to port 19530, because port 9091 only serves metrics. If there's an Ingress or a proxy in " +
      "between, it must support gRPC.",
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
    fact: "a REST request was sent to a port that only serves gRPC",
    help: "When TLS is enabled, Milvus serves REST on a separate port, usually 8080. See `milvusc explain connecting`.",
    commonTexts: [
      "Stream error in the HTTP/2 framing layer",
      "invalid gRPC request content-type",
      "gRPC requires HTTP/2",
    ],
  },
  "unknown-host": {
    stage: "connection",
    fact: "the client can't resolve the Milvus host name",
    help:
      "Use the Milvus service's name as the host, and put both containers on the same network. Docker only " +
      "resolves that name while Milvus is running. From another Kubernetes namespace, use SERVICE.NAMESPACE. " +
      "From an application that runs directly on the host, use the published port, such as 127.0.0.1:19530.",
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
    fact: "the client's credentials are missing or wrong",
    help:
      "Set the client's token to USER:PASSWORD (see `milvusc explain passwords`). For REST, send the header " +
      "`Authorization: Bearer USER:PASSWORD`.",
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
    fact: "nothing is listening at the address that the client tried",
    help:
      "If the error shows a different address than the one you configured, it's either a proxy's address or " +
      "the client's default.",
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
    fact: "nothing responds at the address that the client tried",
    help:
      "Check that the address is correct and that Milvus is running. Make sure that firewalls (or " +
      "NetworkPolicies, on Kubernetes) allow the client to reach port 19530.",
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
    fact: "the server closed the connection without responding",
    help: "If the client has never worked, the first cause is the most likely.",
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
    fact: "the server that the client connects to doesn't recognize the request",
    help:
      "To upgrade Milvus, see `milvusc explain upgrades`. The REST paths under /v2/vectordb need Milvus 2.4 or " +
      "later.",
    ownTexts: ["sdk is incompatible with server", "SDK may be incompatible with the server"],
    // Node's SDK turns UNIMPLEMENTED into an empty answer, and then fails to read it.
    commonTexts: ["404 page not found", "of undefined (reading 'error_code')"],
    causes: [causes.port, causes.version],
  },
  "no-connection": {
    stage: "connection",
    fact: "the client couldn't connect. This line doesn't say why",
    help:
      "Pass the full traceback to `milvusc explain` instead. PyMilvus prints the cause further up, after " +
      "`details =`. Node prints it after `Last error:`, C# after `--->`, and Java sometimes after " +
      "`Caused by:`. Java and Go often don't print a cause.",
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
    fact: "the code uses PyMilvus ORM classes, such as Collection, without opening a connection for them",
    help:
      "MilvusClient doesn't open a connection for the ORM classes. If you use langchain-milvus 0.3.3 or older, " +
      "update it. In your own code, use only MilvusClient.",
    ownTexts: ["should create connection first", "should create connect first"],
  },
} as const satisfies Record<string, ClientError>;

export type ClientErrorKind = keyof typeof table;

export const clientErrors: Readonly<Record<ClientErrorKind, ClientError>> = table;
