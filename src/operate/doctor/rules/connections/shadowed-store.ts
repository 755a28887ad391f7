import { listed, uniqueBy } from "../../../../base/text/lists.ts";
import type { ForeignStore } from "../../../../review/changes/platform.ts";
import { dialsOf } from "../../../../view/shared-names.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import { type Member, milvusOf, type System } from "../../../cluster/system.ts";
import { reclaim } from "../../../platforms/compose/reclaim.ts";
import { verdictsOf } from "../../evidence/data-check.ts";
import { contentsOf } from "../../evidence/missing.ts";
import { editAndBuild, plainStep, tool } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

interface Shadow extends ForeignStore {
  readonly milvus: Member;
  readonly rival: Container;
  readonly host: string;
  /** False if Milvus now connects to an alias, and used this name only before. */
  readonly isDialled: boolean;
}

export const shadowedStore = defineSystemRule({
  code: "shadowed-store",
  severity: "error",
  effect: "none",
  summary:
    "a container in another project has the same host name as one of the cluster's data stores",
  symptoms: [
    "Milvus stores its files in an application's MinIO, and its own MinIO is empty",
    "after Milvus switches back to its own data store, the startup data check reports that the store is empty",
  ],
  why:
    "When Docker resolves a host name, it searches the cluster's internal network last. Whenever the other " +
    "container is running, Milvus uses that container instead of its own data store.",
  help:
    "Copy the data into the cluster's own data store, and make Milvus connect to a host name that only that " +
    "store has.",
  source: "measured: milvusc explain verification; moby/moby libnetwork/sandbox.go, ResolveName",
  messages: {
    dialled: message`Milvus connects to ${"hosts"}, but another project also uses that host name`,
    former: message`Milvus is missing data, which may have been written to another project's ${"hosts"}`,
  },
  check(system, report) {
    const loss = lossOf(system);
    const shadows = shadowsOf(system).filter(({ isDialled }) => isDialled || loss !== undefined);
    const [first] = shadows;
    if (first === undefined || system.running === undefined) return;

    const isDialled = shadows.some((shadow) => shadow.isDialled);
    const commands = reclaim(system.running, shadows, tool(system));
    const copy =
      commands.length > 0
        ? "The commands below stop Milvus and copy its data into the cluster's own data stores."
        : "Messages in the queue can't be copied, so flush all collections.";
    const rename = editAndBuild(
      system,
      `make sure that \`join\` or \`network\` lists "${first.network}"`,
      "give each data store a unique alias on the cluster's own network, and point Milvus at that alias",
    );
    const next = isDialled
      ? `Before you start Milvus again, ${rename}.`
      : "Then start Milvus. If the commands find no data, see `milvusc explain data-check`.";

    report(isDialled ? "dialled" : "former", {
      at: serviceSpanOf(first.milvus, "networks"),
      seen: [
        ...shadows.map(
          ({ rival, host, network }) =>
            `container "${rival.name}" (${rival.state}) has the host name "${host}" on network "${network}"`,
        ),
        ...(loss === undefined ? [] : [loss]),
      ],
      help: `${copy} ${next}`,
      commands: commands.map(plainStep),
      params: { hosts: listed(shadows.map(({ host }) => `"${host}"`)) },
    });
  },
});

/** For each store, a container that has its name on a network of Milvus. A stopped one counts. */
function shadowsOf(system: System): readonly Shadow[] {
  const { running, outsiders = [], neighbours, place } = system;
  const strangers = [...outsiders.filter(({ project }) => project !== place), ...neighbours];

  const shadows = (running ? dialsOf(running) : []).flatMap(({ caller, host, server, store }) => {
    const milvus = milvusOf(system).find(({ service }) => service === caller.name);
    if (milvus === undefined || store === undefined) return [];
    const formerHost = host.replace(/-of-.*/, "");

    return strangers.flatMap((rival): Shadow[] => {
      const network = rival.networks.find(
        ({ name, aliases }) =>
          milvus.networks.some((own) => own.name === name) &&
          [rival.name, ...aliases].includes(formerHost),
      );
      if (network === undefined) return [];

      const other = { project: rival.project, name: rival.project ? rival.service : rival.name };
      const names = { host: formerHost, isDialled: formerHost === host };
      return [{ store, server, network: network.name, other, milvus, rival, ...names }];
    });
  });
  return uniqueBy(shadows, ({ store }) => store.kind);
}

/** What shows that a store lacks data, as a line of evidence. */
function lossOf(system: System): string | undefined {
  const refusal = milvusOf(system)
    .filter(({ condition }) => condition !== "ready")
    .flatMap((member) => verdictsOf(member).slice(0, 1))
    .find(({ kind, entry }) => kind === "refused" && /empty|lacks|lost its mark/.test(entry.text));
  if (refusal !== undefined) return refusal.entry.text;

  const lost = contentsOf(system)?.lost;
  return lost === undefined
    ? undefined
    : `the object store has no files for the collection with ID ${lost}`;
}
