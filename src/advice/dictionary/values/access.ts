/** The values for clients, networks, certificates and logins. */

import { publicByDefault } from "../access.ts";
import type { ValueRow } from "./row.ts";

const admits = "allow allowFrom permit access clients restrict firewall only";
const policies = "network networkPolicy isolate isolation";
const otherClients =
  "`clients` blocks all other clients. On Compose, see `milvusc explain compose-networks`.";
const joins =
  "`join` connects to an existing Docker network, whereas `network` would create a new one.";

const ingress = {
  write: 'target TARGET > ingress "$1"',
  settings: {
    "class $1": /class(?:-?name)? ([a-z][a-z\d.-]*)/i,
    "tls secret $1": /secret(?:-?name)? ([a-z][a-z\d.-]*)/i,
    "tls secret NAME": /^(?!.*secret).*\btls\b(?! off| false)/i,
  },
};

const publicUntilAnnotated =
  "The load balancer is public until you add your cloud's annotation for internal load balancers. See " +
  "`milvusc explain external-access`.";

export const accessRows: readonly ValueRow[] = [
  {
    words: "expose",
    when: /^(?!attu|grafana|prometheus|minio)(?=.*\bload-?balancer\b).*(?:\.\d+|::)\/\d+/i,
    write: "target TARGET > service load-balancer > source-ranges $RANGES",
    note: publicUntilAnnotated,
  },
  {
    words: "expose",
    when: /\b(?:ingress|host) ([a-z][a-z\d-]*\.[a-z\d.-]+) .*issuer ([a-z][a-z\d-]*)/i,
    ...ingress,
    note: 'For cert-manager, add `annotate ingress all "cert-manager.io/cluster-issuer" $2` next to `ingress`.',
  },
  {
    words: `${admits} ${policies} expose from`,
    in: "cluster target role network service",
    when: /\b(?:namespaces?|ns) ([a-z][a-z\d-]*)(?: only)?$/,
    write: "target TARGET > clients namespace $1",
    note: otherClients,
  },
  {
    words: `${admits} expose from`,
    in: "cluster target role network",
    when: /^(?!.*annotat).*(?:\.\d+|::)\/\d+/,
    write: "target TARGET > clients > address $RANGES",
    note:
      "If clients connect through a load balancer, add `source-ranges $RANGES` to its `service` block. " +
      `${otherClients}`,
  },
  {
    words: admits,
    in: "cluster target role network",
    when: /^(?:(?:clients?|only) )?(?:from|only|namespaces?)\b|\u2192/,
    write: "target TARGET > clients namespace NAMESPACE",
    note: `To allow only certain pods, put \`pod-label KEY VALUE\` in its block. ${otherClients}`,
  },
  {
    words: "network",
    in: "cluster target",
    when: /^polic(?:y|ies) (on|off)$/,
    write: "target TARGET > network-policies $1",
    note: "To choose who can connect, put `clients namespace NAMESPACE` in the same block.",
  },
  ...[
    { words: "network join attach", when: /^([\w.-]+_default)\b/ },
    { words: "network", when: /^([\w.-]+) (?:external|existing)(?: true| on)?$/ },
    { words: "network", when: /^(?:external|existing|join) ([\w.-]+)$/ },
    { words: "external join attach", when: /^(?:to )?network ([\w.-]+)$/ },
  ].map((row) => ({
    ...row,
    in: "cluster compose role",
    write: "target compose > join $1 { members CLIENT }",
    note: joins,
  })),
  {
    words: "expose",
    when: /^(attu|grafana|prometheus|minio)\b.* (?:ingress|load-?balancer|node-?port|[\w-]+(?:\.[a-z][\w-]*)+)/i,
    write: "expose $1 PORT",
    note:
      "On Kubernetes, this gives $1 a Service. Create your own Ingress for it, because `ingress` only applies " +
      "to Milvus.",
  },
  {
    words: "expose",
    when: /^(?:client |proxy )?(?:internal|private|local|loopback)(?: only)?$/,
    write: "expose client 127.0.0.1:19530",
    note: "Only this host will be able to connect, or on Kubernetes only pods in the cluster's namespace.",
  },
  {
    words: "expose",
    when: /^(?:client |proxy )?(?:public|external|all|anywhere|on)$/,
    write: "expose client 19530",
    note:
      "This opens the port to other hosts, so turn on `authorization` too. " +
      "Clients outside Kubernetes also need `target k8s { service load-balancer }`.",
  },
  {
    words: "expose",
    when: /\bgateway (?:host )?([a-z][a-z\d.-]*)/,
    write: 'target TARGET > gateway "$1" > parent GATEWAY',
  },
  {
    words: "expose",
    when: /^(?:client|proxy|ingress) (?:\w+ )*([a-z][a-z\d-]*(?:\.[a-z][a-z\d-]*)+)(?::\d+)?(?: |$)/,
    ...ingress,
    note: "On Compose, `expose` only accepts an IP address and a port.",
  },
  {
    words: "ingress",
    in: "cluster",
    when: /^(?!.*annotat)(?:[\w-]+ )*(?:hosts?|hostname|domain|client) ([a-z][a-z\d.-]*)/,
    ...ingress,
  },
  { words: "domain dns", in: "cluster", when: /^([a-z][a-z\d-]*\.[a-z\d.-]+)/, ...ingress },
  {
    words: "ingress",
    in: "cluster",
    when: /^(?:|on|true|enabled|nginx)$/,
    write: 'target TARGET > ingress "HOST"',
  },
  {
    words: "expose service",
    in: "cluster",
    when: /^(?:client |proxy |type )?(?:\d+ )?(?:internal load-?balancer|load-?balancer (?:\d+ )?internal)/i,
    write: "target TARGET > service load-balancer",
    note: publicUntilAnnotated,
  },
  {
    words: "expose",
    when: /^(?=.*\bload-?balancer\b).*annotat/i,
    write: "target TARGET > service load-balancer",
    note: publicByDefault,
  },
  {
    words: "expose",
    when: /^(\S+) (\d+) (?:bind|host|address|ip) (\d+(?:\.\d+){3})$/,
    write: "expose $1 $3:$2",
  },
  { words: "expose", when: /^(\S+) (\d+) \w+ localhost$/, write: "expose $1 127.0.0.1:$2" },
  {
    words: "expose service",
    in: "target",
    when: /^(?:client|type) load-?balancer$/i,
    write: "HERE > service load-balancer",
    note: publicByDefault,
  },
  {
    words: "expose",
    when: /\bnode-?port (?:port )?(3\d{4})$/i,
    write: "target TARGET > service node-port $1",
  },
  {
    words: "expose",
    when: /\bcluster-?ip\b/i,
    write: "expose client 127.0.0.1:19530",
    note: "On Kubernetes, this creates a ClusterIP Service. To admit other namespaces, use `clients`.",
  },
  { words: "expose", when: /^client (\d+(?:\.\d+){3})$/, write: "expose client $1:19530" },
  {
    words: "expose",
    when: /^([a-z.]+) (?:env |\$\{?)([A-Z][A-Z\d_]*)\}?$/,
    write: "expose $1 env $2 PORT",
    note: "PORT is the default port, which is used if the variable isn't set.",
  },
  {
    words: "tls",
    in: "ingress",
    when: /\bsecret(?:-?name)? ([a-z][a-z\d.-]*)$/i,
    write: "HERE > tls secret $1",
  },
  { words: "tls", in: "ingress", when: /^(?:|on|true)$/, write: "HERE > tls secret NAME" },
  { words: "tls", in: "external to", when: /^$/, write: "HERE > tls on" },
  {
    words: "tls",
    in: "external to",
    when: /^ca secret ([a-z][a-z\d.-]*)$/,
    write: "HERE > tls on > ca secret $1",
  },
  {
    words: "certificate cert certFile key keyFile privateKey",
    in: "tls",
    when: /^(?!secret )/,
    write: "HERE > certificate secret NAME",
  },
  {
    words: "cert",
    in: "tls",
    when: /^secret ([a-z][a-z\d.-]*)$/,
    write: "HERE > certificate secret $1",
  },
  {
    words: "ca caFile caCert",
    in: "tls",
    when: /^(?!secret )/,
    write: "HERE > ca secret NAME",
    note: "The Secret must contain `ca.crt`. On Compose, use the file `secrets/NAME/ca.crt`.",
  },
  {
    words: "root",
    in: "authorization",
    when: /^(?:password )?(?:generated?|random|auto)$/,
    write: "HERE > root generated secret milvus-root",
  },
  {
    words: "root",
    in: "authorization",
    when: /^(?:password )?secret$/,
    write: "HERE > root secret NAME",
  },
  {
    words: "root",
    in: "authorization",
    when: /^(?!.*\$|(?:password )?(?:env|secret|generated) )/,
    write: "HERE > root env MILVUS_ROOT_PASSWORD",
    note:
      "Then put the password into that variable in `.env`, next to compose.yaml. On Kubernetes, use `root secret " +
      "NAME` instead, with the name of a Secret that holds the password.",
  },
  {
    words: "alert",
    in: "monitor",
    when: /^(?!\w+:\/\/)\S+@/,
    note: "milvusc can't send alerts by email. Use the URL of a Slack, Discord, Teams or Alertmanager webhook.",
  },
  {
    words: "credentials",
    in: "storage",
    when: /^(?:generated?|random|auto)(?: secret)?$/,
    write: "HERE > credentials generated secret NAME",
  },
  {
    words: "registry image",
    when: /\b(?:pull-?)?secret ([a-z][a-z\d.-]*)$/i,
    write: "target TARGET > pull-secret $1",
    note: 'Keep `registry "HOST"` without a block. On Compose, run `docker login`.',
  },
  {
    words: "registry",
    when: / (?:credentials|auth|login|user|password)/,
    write: "target TARGET > pull-secret NAME",
    note: 'Keep `registry "HOST"` without a block. On Compose, run `docker login`.',
  },
  {
    words: "secret",
    in: "cluster",
    when: /^/,
    note:
      "Refer to the Secret where it is needed, as in `credentials secret NAME` or `root secret NAME`. To " +
      "create it, see `milvusc explain authentication`.",
  },
  {
    words: "tls ssl useSSL secure https",
    in: "external to",
    when: /^(?:off|false|no)$/,
    write: "HERE > tls off",
  },
  {
    words: "tls ca caFile caCert certificate cert mtls",
    in: "external",
    when: /^(?:ca )?secret |\.(?:pem|crt)\b|^mutual/,
    write: "HERE > tls on > ca secret NAME",
    note:
      "The Secret must contain the CA's `ca.crt`. For etcd, you also need `certificate secret NAME` in the " +
      "same block.",
  },
  ...[
    { words: "tls", in: "storage", when: /^/ },
    { words: "tls", when: /^(?:on )?(?:internal|everywhere|all)\b/ },
  ].map((row) => ({
    ...row,
    note:
      "`tls` applies to client connections and to `external` data stores. For traffic within the cluster, see " +
      "`milvusc explain tls`.",
  })),
  ...Object.entries({
    "access-key": "user username access id accessKeyId",
    "secret-key": "password secret secretAccessKey",
  }).flatMap(([setting, words]) => [
    {
      words,
      in: "credentials",
      when: /^(?:env |\$\{)([A-Z][A-Z\d_]*)\}?$/,
      write: `HERE > ${setting} env $1`,
    },
    { words, in: "credentials", when: /^/, write: `HERE > ${setting} env VARIABLE` },
  ]),
  {
    words: "password user admin credentials",
    in: "grafana monitor",
    when: /^/,
    note: "Remove this setting. The Grafana that milvusc deploys is read-only, and has no login.",
  },
  {
    words: "proxy httpProxy httpsProxy",
    in: "cluster",
    when: /^https?:\/\//,
    write: 'roles > variables > HTTPS_PROXY "URL"',
    note: "`milvusc check` will then list the hosts to put in NO_PROXY.",
  },
  {
    words: "firewall deny restrict",
    in: "cluster",
    when: /^/,
    write: "target TARGET > clients namespace NAMESPACE",
    note: otherClients,
  },
];
