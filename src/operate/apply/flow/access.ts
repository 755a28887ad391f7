/** Says after a run who can connect to Milvus. */
import { admissionAdvice, clientsText, loginText } from "../../../compiler/emit/reach/lines.ts";
import type { Plan } from "../plan.ts";
import type { Session } from "./session.ts";

const accessCodes = ["locked-out-clients", "gained-access", "lost-access", "moved-address"];

/** Returns the lines to print if the run starts the cluster, or changes who can connect. Otherwise undefined. */
export async function describeAccess(
  { built, planned }: Session,
  { presence, difference }: Plan,
): Promise<string | undefined> {
  const changesAccess = difference.changes.some(({ code }) => accessCodes.includes(code));
  if (presence !== "none" && !changesAccess) return undefined;

  // On Compose, the application's own files can publish further ports.
  const { resolved, snapshot } = built;
  const [project] = planned.plan.folders.flatMap(
    ({ verdict }) => verdict?.projects.get(`${snapshot.cluster} ${snapshot.target}`) ?? [],
  );
  const table = (await snapshot.entry.load()).reach(resolved, undefined, project);
  const clients = clientsText(table);
  if (clients === undefined) return undefined;

  const sentence = `Clients can connect ${clients}, ${loginText(resolved.deployment)}.`;
  return [sentence, admissionAdvice(table, resolved.deployment) ?? []].flat().join("\n");
}
