/** The target's name and diagnostics. Kept separate, so that they are available without loading the target. */
import { defineCodes, message } from "../../src/base/diagnostics/define.ts";
import type { TargetSummary } from "../../src/compiler/emit/target.ts";

const codes = defineCodes({
  "unsupported-by-compose": {
    severity: "error",
    summary: "a setting is not supported by Compose",
    background: "Compose runs containers on one host, so the setting would have no effect there.",
    source:
      "compose-spec/compose-spec; compose-go template/template.go; docker/compose pkg/compose/create.go (v5)",
    messages: {
      spread: message`Compose runs on one host and ignores "spread" of ${"components"}`,
      cpu: message`Docker Compose does not reserve CPU for ${"components"}, only the limit applies`,
      disk: message`Docker volumes have no size limit, so ${"components"} may fill the disk`,
      range: message`Compose has no autoscaling, and runs the smallest number of ${"components"}`,
      monitor: message`Compose runs its own Prometheus and ignores "${"setting"}" in "monitor"`,
      logClaim: message`Compose has no PVCs, and ignores "${"setting"}" in "log-files"`,
      opened: message`network ${"network"} is not internal: ${"component"} connects to external ${"external"}`,
      notInternal: message`network ${"network"} loses "internal", because ${"component"} connects to ${"peer"}`,
      fallback: message`the default of the environment variable ${"variable"} must not contain braces or line breaks`,
      name: message`"${"name"}" is not a valid name in Docker`,
      notSingle: message`${"subject"} does not run as a single ${"kind"}, so it cannot have a fixed name`,
      reservedName: message`the name "${"name"}" is reserved for Docker or milvusc`,
      brokerPort: message`${"component"} needs one fixed host port, which it tells its clients`,
      newNetwork: message`Compose creates PROJECT_${"network"}, so containers on ${"network"} cannot connect`,
      members: message`network ${"network"} has no members`,
      twice: message`two networks have the name "${"name"}"`,
      volumes: message`"data ${"subject"}" has no effect, because there is no persistent volume to move`,
      alias: message`the name "${"name"}" would lead to several services: ${"owners"}`,
      places: message`"each" needs one location for each volume: expected ${"needed"}, found ${"given"}`,
      keys: message`"key" needs one key for each volume: expected ${"needed"}, found ${"given"}`,
      takenKey: message`another volume has the key "${"key"}"`,
      dataPath: message`"data-path" cannot move the data folder of ${"subject"}`,
      noVolume: message`the project creates no volume for data with the key "${"key"}"`,
      noDevice: message`Docker cannot create the volume "${"key"}": it has the option "type", but no "device"`,
      configMap: message`Compose cannot mount the ConfigMap "${"name"}"`,
      label: message`"${"suffix"}" is part of the name of this folder, not a label for SELinux`,
      reserved: message`the label "${"key"}" is reserved for Compose or milvusc`,
      schedule: message`Compose runs no schedule: backups start only if you add a cron job`,
      ownVersion: message`"version" turns off "cap_drop" and "no-new-privileges" for ${"store"}`,
      ownImage: message`"image" turns off "cap_drop" and "no-new-privileges" for ${"components"}`,
      noBalancer: message`"balancer" has no effect: this cluster needs no load balancer`,
      noCheck: message`"data-check-script" has no effect with "data-check off"`,
      ownNetwork: message`"ports client" cannot take Milvus off ${"network"}, which is a network of the cluster too`,
      noClientPort: message`"ports client" has no effect, because ${"role"} is not among the members`,
      ipv6: message`the networks of Compose have no IPv6, so ${"external"} at ${"host"} cannot be reached`,
      someRoles: message`${"roles"} cannot join network ${"network"} without ${"others"}`,
      unjoined: message`"${"host"}" is not reachable from ${"roles"}, if it is a container on network ${"network"}`,
      unattachable: message`${"component"} cannot connect to ${"peer"}, which is not on network "${"network"}"`,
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
