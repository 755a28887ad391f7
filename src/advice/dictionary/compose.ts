/** The dictionary's words from Compose files. */
import { asValue, type Term } from "./term.ts";
import { subnetNote } from "./topics/access.ts";
import { healthNote } from "./topics/containers.ts";
import { orderNote } from "./topics/order.ts";

/** These come before the words of Kubernetes, unless the cluster is for Kubernetes. */
export const composeTerms: readonly Term[] = [
  {
    words: "| volumes data",
    note: 'Remove this setting, or choose a data folder with `target compose { data all "./volumes" }`.',
  },
  {
    words: "| container_name",
    in: "role storage attu",
    write: 'ROLE > alias "$NAME"',
    note: "This adds a host name. To name the container itself, use `container-name` in `target compose`.",
  },
  {
    words: "| container_name",
    in: "target",
    write: "target compose > container-name CLIENT $NAME",
  },
  {
    words: "| namespace",
    in: "target",
    write: "target compose > project $NAME",
    note: "Compose has projects instead of namespaces.",
  },
  { words: "| hostname", in: "role storage attu", write: 'ROLE > alias "$NAME"' },
  {
    words: "| depends_on",
    write: "CLIENT > after $NAME",
    note: orderNote,
  },
  {
    words: "| start_period startPeriod initialDelaySeconds",
    in: "healthcheck",
    note: "Use `start`, as in `start 90s`.",
  },
  {
    words: "| test command path port httpGet disable",
    in: "healthcheck",
    note: `Remove this setting. ${healthNote}`,
  },
  {
    words: "| driver options",
    in: "logging",
    note: "The log driver is always `json-file`. Set its options directly: `logging { max-size 100m; max-file 3 }`.",
  },
  { words: "| level", in: "logging", write: "config > log.level $LEVEL" },
  {
    words: "| internal",
    in: "network",
    note: "Put it after the network's name: `network backend internal { members all }`.",
  },
  {
    words: "| driver driver_opts",
    in: "network",
    note: "Remove this setting. The driver is always `bridge`. To set the MTU, use `mtu 9000`.",
  },
  { words: "| subnet ipam", in: "network", note: subnetNote },
  {
    words: "| env_file dotenv",
    write: "ROLE > variables > NAME env NAME",
    note:
      "List each variable separately. Compose reads their values from `.env`, or from the file that you pass " +
      "with `--env-file`.",
  },
  {
    words:
      "| entrypoint ulimits shm_size " +
      "security_opt cap_add cap_drop extra_hosts tmpfs platform network_mode",
    note:
      "milvusc has no setting for this. Set it in `compose.override.yaml` instead. See `milvusc explain " +
      "own-settings`.",
  },
  { words: "| profiles", write: "target compose > profiles COMPONENT $NAME" },
  { words: "| mem_limit", write: "ROLE > memory ..AMOUNT" },
  {
    words: "| networks",
    in: "role storage attu",
    note: "List the components in the network's own block: `network backend { members all }`.",
  },
  {
    words: "| external",
    in: "network",
    write: "target compose > join NETWORK { members CLIENT }",
    convert: ({ around, client }) =>
      `join ${asValue(around.at(-1)?.values[0]?.text.text ?? "NETWORK")} { members ${client} }`,
    note: "`join` connects to an existing network. Remove this `network` statement, which would create a new one.",
  },
];

/** Only for a cluster that is certainly for Compose, because Kubernetes has the same word. */
export const dockerLabels: Term = {
  words: "| labels",
  write: "target compose > label COMPONENT $KEY $VALUE",
};
