/** standby.py, which pairs a cluster with its standby, and switches between them. */

import { composeCommand } from "../../../src/base/text/compose.ts";
import { toolText } from "../../../src/base/text/shell.ts";
import type { Artifact } from "../../../src/compiler/artifact.ts";
import { isKubernetes } from "../../../src/ir/queries.ts";
import { replicatorRole as cdc } from "../../../src/ir/replication.ts";
import type { Deployment, Site } from "../../../src/ir/schema.ts";
import { partName } from "../charts/slots.ts";
import { renderTemplate } from "../template.ts";
import template from "./standby.py.ejs?raw";

const path = "standby.py";

/** Both clusters get the script, so that it is at hand when either site is lost. */
export function standbyScript({ name, replication }: Deployment, target: string): Artifact[] {
  if (replication === undefined) return [];
  const sites = [replication.primary, replication.standby].map((site) => ({
    name: site.name,
    id: site.id ?? "",
    url: site.url ?? "",
    prefix: site.channels?.prefix ?? "",
    count: site.channels?.count ?? 0,
    login: site.authorization,
    ...commandsOf(site, site.name === name ? target : likelyTarget(site, target)),
  }));
  const header = [
    `Pair:        python3 ${path} pair         once, when both clusters run`,
    `Seed:        python3 ${path} seed         in place of pair, if the primary has data`,
    `Look:        python3 ${path} status       fails unless the standby is current`,
    `Switch:      python3 ${path} switchover   loses nothing, and needs both clusters`,
    `Fail over:   python3 ${path} failover     if the primary is lost`,
    "Manual:      milvusc explain standby",
  ];
  // A JSON string is also a Python string.
  const text = renderTemplate(template, { sites }, (value) => JSON.stringify(value).slice(1, -1));
  return [{ kind: "text", path, header, comment: "#", text }];
}

/** The other cluster may be built for another target. Its blocks tell, but all Kubernetes targets read `k8s`. */
function likelyTarget({ targets }: Site, built: string): string {
  const installer = targets.find((one) => isKubernetes(one) && one !== "k8s");
  if (targets.includes(built) && built !== "k8s") return built;
  if (installer !== undefined) return installer;
  return isKubernetes(built) && targets.includes("k8s") ? built : (targets.at(-1) ?? built);
}

interface StandbyCommands {
  /** Runs a program in the container of cdc. */
  readonly run: string;
  /** Keeps the cluster from taking writes, and keeps its data. */
  readonly stop: string;
  readonly stopCdc: string;
  readonly startCdc: string;
}

function commandsOf(site: Site, target: string): StandbyCommands {
  const context = site.contexts?.[target];
  if (!isKubernetes(target)) {
    const compose = composeCommand({ tool: toolText("docker", context), project: site.project });
    const service = site.cdcService ?? cdc;
    return {
      run: `${compose} exec -T ${service}`,
      stop: `${compose} down`,
      stopCdc: `${compose} stop ${service}`,
      startCdc: `${compose} start ${service}`,
    };
  }
  const kubectl = `${toolText("kubectl", context)} -n ${site.namespaces[target]}`;
  const run = (prefix: string) => `${kubectl} exec deploy/${prefix}${cdc} -c ${cdc} --`;
  const scaled = (prefix: string, access = `deploy/${prefix}${site.access}`): StandbyCommands => ({
    run: run(prefix),
    stop: `${kubectl} scale ${access} deploy/${prefix}${cdc} --replicas=0`,
    stopCdc: `${kubectl} scale deploy/${prefix}${cdc} --replicas=0`,
    startCdc: `${kubectl} scale deploy/${prefix}${cdc} --replicas=1`,
  });
  if (target === "k8s") {
    // Only a standalone with a disk is a StatefulSet, and the other cluster's disks are not known here.
    const standalone = `$(${kubectl} get statefulset/standalone deploy/standalone --ignore-not-found -o name)`;
    return site.access === "standalone" ? scaled("", standalone) : scaled("");
  }
  if (target === "helm") {
    const full = site.fullnameOverride ?? partName(site.release, site.nameOverride ?? "milvus");
    return scaled(`${full}-`);
  }
  const patch = (role: string, replicas: number) => {
    const change = JSON.stringify({ spec: { components: { [role]: { replicas } } } });
    return `${kubectl} patch milvus ${site.resource} --type merge -p '${change}'`;
  };
  return {
    run: run(`${site.resource}-milvus-`),
    stop: patch(site.access, 0),
    stopCdc: patch(cdc, 0),
    startCdc: patch(cdc, 1),
  };
}
