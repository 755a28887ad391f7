/**
 * Where a rule reports a program, and not its output. Either the output does not have the mistake, which `because` explains,
 * or another rule finds it there: the test demands the code `reportedAs`. `targets` and `programs` narrow an exception.
 */
const kubernetes = ["k8s", "helm", "operator"];
const installers = ["helm", "operator"];

export const exceptions = [
  { codes: ["etcd-flag-conflict"], programs: /"5s"/, reportedAs: "invalid-command" },
  {
    codes: ["invalid-erasure-set"],
    programs: /seaweedfs/,
    because: "`build` refuses several servers of SeaweedFS, so no such output is ever written",
  },
  {
    codes: ["unreachable-port", "exposed-metrics", "exposed-store", "exposed-console"],
    targets: kubernetes,
    because: "`expose` makes a Service inside Kubernetes, and publishes no port of a host",
  },
  {
    codes: ["blocked-connection", "isolated-component"],
    targets: kubernetes,
    because: "Kubernetes has no networks: the output has policies in their place",
  },
  {
    codes: ["start-cycle"],
    targets: kubernetes,
    because: "`build` refuses a cycle, and only Compose files have a field for the start order",
  },
  { codes: ["isolated-component"], targets: ["compose"], reportedAs: "blocked-connection" },
  {
    codes: ["duplicate-host-name"],
    targets: kubernetes,
    because: "an alias becomes a Service, and a namespace has only one Service of each name",
  },
  {
    codes: ["shared-host-port"],
    because: "a load balancer or a Service gets the port, and not each member",
  },
  {
    codes: ["invalid-config-value", "unknown-variable"],
    programs: /DATA_CHECK_SECONDS/,
    because:
      "only generated files have the data check, so the variable is judged in their cluster file",
  },
  {
    codes: ["unsupported-identity"],
    because:
      "the output lets Milvus use its node's role, and YAML with that variable has made its choice",
  },
  { codes: ["missing-gpu"], programs: /workload/, because: "the output does not name the indexes" },
  { codes: ["unused-object-address"], because: "the output has only the first address" },
  {
    codes: ["missing-queue", "unpinned-version"],
    because: "the output always names the queue and the version",
  },
  {
    codes: ["short-start-period"],
    targets: ["helm"],
    programs: /proxy \{/,
    because: "the chart has one probe for all roles, so the output lacks those of single roles",
  },
  { codes: ["small-etcd-disk"], targets: ["compose"], because: "a volume of Docker has no size" },
  {
    codes: ["even-quorum"],
    targets: installers,
    programs: /kafka/,
    because: "the brokers of the chart's Kafka do not vote: it has a ZooKeeper",
  },
  {
    codes: ["idle-role"],
    targets: ["helm"],
    because: "the charts for this Milvus deploy the role by default",
  },
  {
    codes: ["idle-role", "mixed-coordinators", "unsupported-role"],
    targets: ["operator"],
    reportedAs: "ignored-section",
  },
  { codes: ["replicated-standalone"], targets: ["compose"], reportedAs: "shared-root-path" },
  {
    codes: ["replicated-standalone"],
    targets: ["helm"],
    because: "the chart always runs one standalone",
  },
  {
    codes: ["chart-version-mismatch"],
    programs: /chart (?:v|latest)/,
    because: "the mistake is the form of a word in the program",
  },
  {
    codes: ["too-many-copies", "oversized-heap"],
    targets: installers,
    reportedAs: "conflicting-values",
  },
  {
    codes: ["etcd-flag-conflict"],
    targets: installers,
    because: "the chart's etcd gets its settings as variables, and has no flags",
  },
  {
    codes: ["unreachable-broker-address"],
    targets: installers,
    because: "the variable is left out, because the chart's Kafka advertises its own names",
  },
  {
    codes: ["wrong-config-folder"],
    targets: ["operator"],
    because: "its start script sets the variable again",
  },
  { codes: ["invalid-etcd-login"], programs: /milvus 2\.3/, reportedAs: "unknown-variable" },
  {
    codes: ["unsupported-tls"],
    programs: /milvus 2\.3\.5/,
    because: "this Milvus has no key for the CA, so the output lacks it",
  },
  {
    codes: ["shadowed-config-key"],
    programs: /milvus 2\.2| env /,
    because: "both values would be the same variable, so the output has only the one that wins",
  },
  {
    codes: ["unknown-variable"],
    programs: /MILVUS_STREAMING_SERVICE_ENABLED/,
    because:
      "the chart and the operator set this variable for every version, so what they render has it too",
  },
];
