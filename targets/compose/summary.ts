/** The target's name and diagnostics. Kept separate, so that they are available without loading the target. */
import { defineCodes, message } from "../../src/base/diagnostics/define.ts";
import type { TargetSummary } from "../../src/compiler/target.ts";

/** The other messages get "on Compose" in front of them if the cluster file names no target. */
export const namingCompose = {
  spread: message`\`spread\` has no effect on ${"components"}, because Compose runs everything on one host`,
  cpu: message`Compose can't reserve CPU for ${"components"}, so only the CPU limit applies`,
  range: message`Compose has no autoscaling, so it will always run the minimum number of replicas for
    ${"components"}`,
  monitor: message`\`${"setting"}\` in \`monitor\` has no effect on Compose, which runs its own Prometheus`,
  logClaim: message`\`${"setting"}\` in \`log-files\` has no effect on Compose, which has no PVCs`,
  newNetwork: message`Compose will create a new network, PROJECT_${"network"}, so containers on the existing
    network "${"network"}" won't be able to connect`,
  noVolume: message`the Compose project has no data volume with the key "${"key"}"`,
  configMap: message`Compose can't mount ConfigMap "${"name"}"`,
  reserved: message`the label "${"key"}" is reserved by Compose or milvusc`,
  schedule: message`Compose has no scheduler, so backups won't run until you add a cron job`,
  ipv6: message`${"external"} at ${"host"} will be unreachable, because the Compose networks don't have IPv6`,
};

const codes = defineCodes({
  "unsupported-by-compose": {
    severity: "error",
    summary: "Docker Compose doesn't support a setting",
    background:
      "Compose runs all containers on one host, so the setting would have no effect there.",
    source:
      "compose-spec/compose-spec; compose-go template/template.go; docker/compose pkg/compose/create.go (v5)",
    messages: {
      ...namingCompose,
      disk: message`Docker volumes have no size limit, so ${"components"} could fill the host's disk`,
      opened: message`network "${"network"}" isn't internal, because ${"component"} has to connect to the external
        service ${"external"}`,
      notInternal: message`network "${"network"}" won't be internal, because ${"component"} has to connect to
        ${"peer"}`,
      fallback: message`the default value of environment variable ${"variable"} can't contain braces or line breaks`,
      name: message`"${"name"}" isn't a valid Docker name`,
      notSingle: message`${"subject"} can't have a fixed name, because it doesn't run as a single ${"kind"}`,
      reservedName: message`the name "${"name"}" is reserved by Docker or milvusc`,
      brokerPort: message`${"component"} needs one fixed host port, because it advertises that port to its clients`,
      members: message`network "${"network"}" has no members`,
      twice: message`two networks are both named "${"name"}"`,
      volumes: message`\`data ${"subject"}\` has no effect, because there is no persistent volume for it to apply to`,
      alias: message`the host name "${"name"}" would resolve to more than one service: ${"owners"}`,
      places: message`\`each\` needs one location per volume: expected ${"needed"}, found ${"given"}`,
      keys: message`\`key\` needs one key per volume: expected ${"needed"}, found ${"given"}`,
      noDisk: message`"${"word"}" would be the name of a folder or volume, so the data would stay on the disk`,
      folderWord: message`\`data all\` only takes a folder, so the data will be stored in ./${"word"}`,
      takenKey: message`another volume already uses the key "${"key"}"`,
      dataPath: message`\`data-path\` can't change the data folder of ${"subject"}`,
      noDevice: message`Docker can't create volume "${"key"}", because it has a "type" option but no "device" option`,
      label: message`"${"suffix"}" will be treated as part of the folder name, not as an SELinux label`,
      noSchedule: message`\`scheduler\` has no effect, because the cluster has no scheduled backup`,
      ownVersion: message`${"store"} will run without \`cap_drop\` and \`no-new-privileges\`, because you set its
        \`version\``,
      ownImage: message`${"components"} will run without \`cap_drop\` and \`no-new-privileges\`, because milvusc
        doesn't recognize this \`image\``,
      noBalancer: message`\`balancer\` has no effect, because this cluster doesn't need a load balancer`,
      noCheck: message`\`data-check-script file\` has no effect with \`data-check off\``,
      ownNetwork: message`\`ports client\` can't keep Milvus off network "${"network"}", because the cluster also
        uses that network internally`,
      noClientPort: message`\`ports client\` has no effect, because ${"role"} isn't a member of this network`,
      someRoles: message`${"roles"} can't join network "${"network"}" unless the other roles join it too: ${"others"}`,
      unjoined: message`if "${"host"}" is a container on network "${"network"}", it will be unreachable from
        ${"roles"}`,
      unattachable: message`${"component"} can't connect to ${"peer"}, which isn't on network "${"network"}"`,
    },
    examples: {
      wrong: `cluster prod distributed <
  milvus 2.6.27;
  querynode x2 { spread zone };
  target compose { project prod }
>
`,
      right: `cluster prod distributed <
  milvus 2.6.27;
  querynode x2;
  target compose { project prod }
>
`,
    },
  },
});

export const summary = {
  name: "compose",
  summary: "Docker Compose: one compose.yaml for one host",
  codes,
} satisfies TargetSummary;
