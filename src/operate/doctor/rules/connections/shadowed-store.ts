import { listed, uniqueBy } from "../../../../base/text/lists.ts";
import { dialsOf } from "../../../../compiler/read/shared-names.ts";
import type { ForeignStore } from "../../../../review/changes/platform.ts";
import { reclaim } from "../../../platforms/compose/reclaim.ts";
import { verdictsOf } from "../../evidence/data-check.ts";
import { contentsOf } from "../../evidence/missing.ts";
import type { Container } from "../../observations.ts";
import { editAndBuild, plainStep, tool } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { type Member, milvusOf, type System } from "../../system.ts";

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
  summary: "a container of another project has the host name of a store",
  symptoms: [
    "Milvus' objects are in an application's MinIO, and its own is empty",
    "once Milvus uses its own store again, the data check says that it is empty",
  ],
  why: "Docker looks a name up in Milvus' internal network last. So Milvus uses the other container while that runs.",
  help: "Copy the data into the cluster's own store, and let Milvus connect to a name that only this store has.",
  source: "measured: milvusc explain verification; moby/moby libnetwork/sandbox.go, ResolveName",
  messages: {
    dialled: message`Milvus connects to ${"hosts"}, which another project has too`,
    former: message`Milvus lacks data, which may be in ${"hosts"} of another project`,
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
        ? "The commands below stop Milvus, and copy its data into its own stores."
        : "Messages cannot be copied, so flush all collections.";
    const rename = editAndBuild(
      system,
      `make sure that \`join\` or \`network\` names ${first.network}`,
      "give each store a unique alias on the cluster's own network, and connect to that",
    );
    const next = isDialled
      ? `Before Milvus starts again, ${rename}.`
      : "Then start Milvus. If they find no data, see `milvusc explain data-check`.";

    report(isDialled ? "dialled" : "former", {
      at: serviceSpanOf(first.milvus, "networks"),
      seen: [
        ...shadows.map(
          ({ rival, host, network }) =>
            `the container ${rival.name} (${rival.state}) has the name ${host} on the network ${network}`,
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
  return lost === undefined ? undefined : `the object store has no files of the collection ${lost}`;
}
