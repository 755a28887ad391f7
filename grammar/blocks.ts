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
  "components that join the network, excluding any listed after `except`",
  memberForms,
  { list: "values" },
);

const ports = entry(
  "which Milvus ports are reachable from the network. With `client`, a load balancer joins the network " +
    "instead of Milvus",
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
        "Docker context that `apply`, `doctor` and the printed commands use. `--context` overrides it",
        "CONTEXT:context",
        { default: "the current context" },
      ),
      project: entry("name of the Compose project", orEnv("NAME:project"), clusterName),
      "service-name": entry(
        "Compose service name and host name of a component. Changing it doesn't move the component's data",
        "COMPONENT:member off | COMPONENT:member NAME:text",
        {
          keyBy: ["component"],
          example: 'target compose { service-name standalone "milvus" }',
          default: "the name of the component",
        },
      ),
      "container-name": entry(
        "container name for a component with a single container. It must be unique on the host",
        `COMPONENT:member off | ${nameForms("NAME:text", "COMPONENT:member")}` as string,
        {
          keyBy: ["component"],
          example: 'target compose { container-name standalone "milvus-standalone" }',
          default: "the project name, the service name and a number",
        },
      ),
      profiles: entry(
        "Compose profiles for a component, which then only starts if one of them is active",
        "COMPONENT:member off | COMPONENT:member NAMES:optional-text…",
        {
          keyBy: ["component"],
          list: "values",
          example: 'target compose { profiles all "vectors" }',
          default: "none, so the component always starts",
        },
      ),
      data: entry(
        "the folder or volume where a component stores its data. Use `all` to put every component's data " +
          "under one folder",
        dataForms,
        {
          keyBy: ["component"],
          example: 'target compose { data all "./volumes" }',
          default: "a volume for each component",
        },
      ),
      "volume-options": entry(
        "options for creating the Docker volume with this key. If you change them, Compose offers to delete " +
          "the volume",
        "KEY:text off | KEY:text",
        {
          keyBy: ["key"],
          settings: {
            driver: entry("the volume's driver", "NAME:text"),
            option: entry("a volume driver option", nameForms("VALUE:text", "KEY:text"), {
              keyBy: ["key"],
            }),
            label: entry("a label for the volume", nameForms("VALUE:text", "KEY:text"), {
              keyBy: ["key"],
            }),
          },
        },
      ),
      "data-path": entry(
        "data path inside the container of a single-replica etcd or MinIO, for override files that mount " +
          "something there",
        "COMPONENT:member PATH:container-path",
        {
          keyBy: ["component"],
          example: 'target compose { data-path minio "/minio_data" }',
          default: "/etcd and /data",
        },
      ),
      "data-check-script": entry(
        "where `build --out` writes the startup data check and the other long scripts: in data-check.yaml, or in " +
          "compose.yaml. With `file`, the data check is a mounted data-check.sh, and the others are in compose.yaml",
        "extends | file | inline",
        { default: "`extends`" },
      ),
      "quick-start": entry(
        "runs health checks every 250ms during startup and every 30s afterwards, and shortens leader election " +
          "in a single-member etcd. Requires Docker 25 or later",
        "on | off",
        { default: "`off`" },
      ),
      join: entry("an existing Docker network that components join", orEnv("NETWORK:text"), {
        keyBy: ["network", "variable"],
        child: "merges",
        settings: { members, ports },
      }),
      network: entry(
        "a Docker network that the project creates and shares with your applications",
        "KEY:text",
        {
          keyBy: ["key"],
          child: "merges",
          settings: {
            members,
            ports,
            driver: entry(
              "the driver from your previous Compose file, so Compose doesn't recreate the network",
              "bridge",
            ),
            name: entry("name of the network on the host", nameForms("NAME:text"), {
              default: "the project name, an underscore and the network's key",
            }),
          },
        },
      ),
      egress: entry(
        "lets Milvus or another component connect to any address, by making its internal network " +
          "non-internal. Lindera, the Korean and Japanese tokenizer, needs this to download its dictionaries",
        "anywhere | COMPONENT:member anywhere",
        { keyBy: ["component"] },
      ),
      "shared-networks": entry(
        "whether the `join` and `network` settings apply. Turn this off in a copy of a cluster",
        "on | off",
        { default: "`on`" },
      ),
      alias: entry(
        "an additional host name for a component on its Docker networks",
        "COMPONENT:member NAME:text",
        { keyBy: ["name"] },
      ),
      label: entry(
        "a Docker label for a component's containers, for example for Traefik",
        "COMPONENT:member KEY:text VALUE:optional-text",
        {
          keyBy: ["component", "key"],
          details: ["A label can't use environment variables."],
          example: 'target compose { label standalone "traefik.enable" "true" }',
        },
      ),
      selinux: entry(
        "SELinux label for all bind mounts. `shared` uses `z`, and `private` uses `Z` for folders that only " +
          "one container mounts",
        "shared | private | off",
        { default: "`off`" },
      ),
      balancer: entry(
        "the HAProxy load balancer in front of the proxies and other replicated components with published ports",
        "",
        {
          child: "merges",
          settings: { image },
        },
      ),
      scheduler: entry(
        "states that the host's crontab starts scheduled backups, because Compose has no scheduler",
        "crontab",
        {
          default: "none, so a `backup` with a schedule is an error",
          example: 'backup "0 2 * * *" { to "~/backups" }; target compose { scheduler crontab }',
          acceptsRisk: true,
        },
      ),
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
