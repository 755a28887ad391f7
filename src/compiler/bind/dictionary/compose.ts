/** The dictionary's words from Compose files. */
import { asValue, type Term } from "./term.ts";
import { subnetNote } from "./topics/access.ts";
import { healthNote } from "./topics/containers.ts";
import { orderNote } from "./topics/order.ts";

/** These come before the words of Kubernetes, unless the cluster is for Kubernetes. */
export const composeTerms: readonly Term[] = [
  {
    words: "| volumes data",
    note: 'Remove it, or set a folder with `target compose { data all "./volumes" }`.',
  },
  {
    words: "| container_name",
    in: "role storage attu",
    write: 'ROLE > alias "$NAME"',
    note: "That is a host name. `container-name` in `target compose` names the container.",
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
    note: "Write `start`, as in `start 90s`.",
  },
  {
    words: "| test command path port httpGet disable",
    in: "healthcheck",
    note: `Remove it. ${healthNote}`,
  },
  {
    words: "| driver options",
    in: "logging",
    note: "The driver is `json-file`. Write its options directly: `logging { max-size 100m; max-file 3 }`.",
  },
  { words: "| level", in: "logging", write: "config > log.level $LEVEL" },
  {
    words: "| internal",
    in: "network",
    note: "Write it after the name: `network backend internal { members all }`.",
  },
  {
    words: "| driver driver_opts",
    in: "network",
    note: "Remove it. The driver is `bridge`, and `mtu 9000` sets its MTU.",
  },
  { words: "| subnet ipam", in: "network", note: subnetNote },
  {
    words: "| env_file dotenv",
    write: "ROLE > variables > NAME env NAME",
    note: "Name each variable. Compose takes its value from `.env`, or from the file in `--env-file`.",
  },
  {
    words:
      "| entrypoint ulimits shm_size " +
      "security_opt cap_add cap_drop extra_hosts tmpfs platform network_mode",
    note: "milvusc has no setting for it. Set it in `compose.override.yaml`: see `milvusc explain own-settings`.",
  },
  { words: "| profiles", write: "target compose > profiles COMPONENT $NAME" },
  { words: "| mem_limit", write: "ROLE > memory ..AMOUNT" },
  {
    words: "| networks",
    in: "role storage attu",
    note: "List the members in the network: `network backend { members all }`.",
  },
  {
    words: "| external",
    in: "network",
    write: "target compose > join NETWORK { members CLIENT }",
    convert: ({ around, client }) =>
      `join ${asValue(around.at(-1)?.values[0]?.text.text ?? "NETWORK")} { members ${client} }`,
    note: "`join` uses a network that exists. Remove this `network`, which would create another one.",
  },
];

/** Only for a cluster that is certainly for Compose, because Kubernetes has the same word. */
export const dockerLabels: Term = {
  words: "| labels",
  write: "target compose > label COMPONENT $KEY $VALUE",
};
