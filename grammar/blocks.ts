/** Settings of `target NAME { … }`, the only statement that is specific to one output format. */
import { image } from "./component-settings.ts";
import { type Entries, entry, memberForms, orEnv } from "./entry.ts";
import { clusterName, kubernetesBlocks, out } from "./kubernetes-blocks.ts";

/** Like `orEnv`, for a name on the host. Projects often start such names with one variable. */
function nameForms(value: string, before = ""): string {
  const variable = `${before} env VARIABLE:variable`;
  const suffix = "suffix SUFFIX:text";
  return `${variable} DEFAULT:optional-text ${suffix} | ${variable} ${suffix} | ${orEnv(value, before)}`;
}

const below = "below env VARIABLE:variable";
const dataForms = [
  ...["each PLACES:path…", "FOLDER:path"].flatMap((folders) => [
    `COMPONENT:member ${folders} ${below} DEFAULT:optional-text`,
    `COMPONENT:member ${folders} ${below}`,
  ]),
  "COMPONENT:member each PLACES:path…",
  nameForms("PLACE:path", "COMPONENT:member key KEYS:text… name"),
  nameForms("PLACE:path", "COMPONENT:member key KEYS:text… external"),
  "COMPONENT:member key KEYS:text…",
  orEnv("PLACE:path", "COMPONENT:member external"),
  orEnv("PLACE:path", "COMPONENT:member"),
].join(" | ");

const members = entry(
  "components that join the network, without those after `except`",
  memberForms,
  { list: "values" },
);

const ports = entry(
  "which ports of Milvus the network reaches. With `client`, a balancer joins it in place of Milvus",
  "all | client",
  { default: "`all`" },
);

/** Settings by target. Each key is also a value of `--target` and a folder in targets/. */
export const targetBlocks = {
  compose: entry("settings for Docker Compose", "", {
    example: 'target compose { project demo; data all "./volumes" }',
    settings: {
      out,
      context: entry(
        "context of Docker that `apply`, `doctor` and the printed commands use. `--context` overrides it",
        "CONTEXT:context",
        { default: "the current context" },
      ),
      project: entry("name of the Compose project", orEnv("NAME:project"), clusterName),
      "service-name": entry(
        "name and host name of a component's service. Its data stays where it is",
        "COMPONENT:member off | COMPONENT:member NAME:text",
        {
          keyBy: ["component"],
          example: 'target compose { service-name standalone "milvus" }',
          default: "the name of the component",
        },
      ),
      "container-name": entry(
        "name of a component's only container, which must be unique on the host",
        `COMPONENT:member off | ${nameForms("NAME:text", "COMPONENT:member")}` as string,
        {
          keyBy: ["component"],
          example: 'target compose { container-name standalone "milvus-standalone" }',
          default: "the project, the service and a number",
        },
      ),
      profiles: entry(
        "Compose profiles of a component, which then starts only with one of them",
        "COMPONENT:member off | COMPONENT:member NAMES:optional-text…",
        {
          keyBy: ["component"],
          list: "values",
          example: 'target compose { profiles all "vectors" }',
          default: "none, so it always starts",
        },
      ),
      data: entry(
        "the folder or volume in which a component keeps its data. `all` takes one folder for all components",
        dataForms,
        {
          keyBy: ["component"],
          example: 'target compose { data all "./volumes" }',
          default: "a volume for each component",
        },
      ),
      "volume-options": entry(
        "how Docker creates the volume with this key. After a change, Compose offers to delete that volume",
        "KEY:text off | KEY:text",
        {
          keyBy: ["key"],
          settings: {
            driver: entry("the volume's driver", "NAME:text"),
            option: entry("an option of the driver", nameForms("VALUE:text", "KEY:text"), {
              keyBy: ["key"],
            }),
            label: entry("a label of the volume", nameForms("VALUE:text", "KEY:text"), {
              keyBy: ["key"],
            }),
          },
        },
      ),
      "data-path": entry(
        "where the container of a single etcd or MinIO has its data, for override files that mount something there",
        "COMPONENT:member PATH:container-path",
        {
          keyBy: ["component"],
          example: 'target compose { data-path minio "/minio_data" }',
          default: "/etcd and /data",
        },
      ),
      "data-check-script": entry(
        "where `build --out` writes the data check: data-check.yaml, a mounted data-check.sh, or compose.yaml",
        "extends | file | inline",
        { default: "`inline`" },
      ),
      "quick-start": entry(
        "health checks every 250ms during a start and every 30s afterwards, " +
          "and a shorter election in a single etcd. Needs Docker 25",
        "on | off",
        { default: "`off`" },
      ),
      join: entry("an existing Docker network that components join", orEnv("NETWORK:text"), {
        keyBy: ["network", "variable"],
        child: "merges",
        settings: { members, ports },
      }),
      network: entry(
        "a Docker network that the project creates, and shares with applications",
        "KEY:text",
        {
          keyBy: ["key"],
          child: "merges",
          settings: {
            members,
            ports,
            driver: entry(
              "the driver as an earlier file wrote it, so that Compose keeps the network",
              "bridge",
            ),
            name: entry("name of the network on the host", nameForms("NAME:text"), {
              default: "the project, an underscore and the key",
            }),
          },
        },
      ),
      egress: entry(
        "lets Milvus, or another component, connect to any address: its internal network is then not internal. " +
          "Lindera, the Korean and Japanese tokenizer, needs that for its dictionaries",
        "anywhere | COMPONENT:member anywhere",
        { keyBy: ["component"] },
      ),
      "shared-networks": entry(
        "whether `join` and `network` apply. A copy of a cluster turns them off",
        "on | off",
        { default: "`on`" },
      ),
      alias: entry(
        "another host name of a component on its Docker networks",
        "COMPONENT:member NAME:text",
        { keyBy: ["name"] },
      ),
      label: entry(
        "a Docker label of a component's containers, for example for Traefik",
        "COMPONENT:member KEY:text VALUE:optional-text",
        {
          keyBy: ["component", "key"],
          example: 'target compose { label standalone "traefik.enable" "true" }',
        },
      ),
      selinux: entry(
        "SELinux label of all bind mounts: `shared` is `z`, `private` is `Z` for a folder of one container",
        "shared | private | off",
        { default: "`off`" },
      ),
      balancer: entry("HAProxy, which is in front of proxies and of other published replicas", "", {
        child: "merges",
        settings: { image },
      }),
      restart: entry(
        "restart policy of all containers",
        "always | unless-stopped | on-failure | no",
        { default: "`unless-stopped`" },
      ),
    },
  }),
  ...kubernetesBlocks,
} satisfies Entries;

export type TargetName = keyof typeof targetBlocks;
