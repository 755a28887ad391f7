/** Says after a run who can connect to Milvus. */
import { admissionAdvice, clientsText, loginText } from "../../../../targets/shared/reach/lines.ts";
import type { Diagnosis } from "../../doctor/diagnosis.ts";
import type { Plan } from "../plan.ts";
import type { Session } from "./session.ts";

const accessCodes = ["locked-out-clients", "gained-access", "lost-access", "moved-address"];

/** Returns the lines to print, given what the doctor has found once the cluster runs. */
type AccessText = (diagnosis: Diagnosis) => string;

/** Returns the text for a run that starts the cluster, or changes who can connect. Otherwise undefined. */
export async function describeAccess(
  { built, planned }: Session,
  { presence, difference }: Plan,
): Promise<AccessText | undefined> {
  const changesAccess = difference.changes.some(({ code }) => accessCodes.includes(code));
  if (presence !== "none" && !changesAccess) return undefined;

  // On Compose, the application's own files can publish further ports.
  const { resolved, snapshot } = built;
  const [project] = planned.plan.folders.flatMap(
    ({ verdict }) => verdict?.projects.get(`${snapshot.cluster} ${snapshot.target}`) ?? [],
  );
  const table = (await snapshot.entry.load()).reach(resolved, project);
  const clients = clientsText(table);
  if (clients === undefined) return undefined;

  return ({ access: furtherWays = [] }) => {
    // The doctor's report follows, and names whoever else the engine lets in.
    const sources = furtherWays.length > 0 ? clients.replace(/^only /, "") : clients;
    const sentence = `Clients can connect ${sources}, ${loginText(resolved.deployment)}.`;
    return [sentence, admissionAdvice(table, resolved.deployment) ?? []].flat().join("\n");
  };
}
