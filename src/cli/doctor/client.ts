/** The two flags with which `doctor` does more than an anonymous reader: `--token-env` and `--write`. */

import { listed } from "../../base/text/lists.ts";
import type { Observations, Write } from "../../operate/cluster/observations/observations.ts";
import { identityOf } from "../../operate/cluster/system.ts";
import { analyse, obstacleToWrite } from "../../operate/doctor/analyse.ts";
import type { Collected } from "../../operate/doctor/collect/inside/inside.ts";
import { tryWrite } from "../../operate/doctor/collect/inside/try-write.ts";
import type { View } from "../../view/view.ts";
import { type Call, UsageError } from "../command.ts";

/** No message repeats the value of the flag: somebody may have put the token itself there. */
export function tokenOf(call: Call): string | undefined {
  const name = call.value("token-env");
  if (name === undefined) return undefined;
  const token = call.host.variable(name);
  const help =
    "Export an environment variable that contains USER:PASSWORD, and pass its name, as in `--token-env MILVUS_TOKEN`.";
  if (!token) throw new UsageError("the environment variable given to --token-env isn't set", help);
  if (/\p{Cc}/u.test(token))
    throw new UsageError("the token contains a line break or another control character", help);
  return token;
}

/** The findings so far decide whether anything is written. */
export async function writeIfSafe(
  { seen, client, session }: Collected,
  view: View | undefined,
): Promise<Write> {
  requireOneMilvus(seen, view);
  const untried = { steps: [], dropped: [] };
  const obstacle = obstacleToWrite(await analyse({ ...seen, write: untried }));
  if (obstacle === undefined && client !== undefined) return await tryWrite(client, session);
  return { ...untried, obstacle: obstacle ?? "Milvus didn't answer any request" };
}

function requireOneMilvus(seen: Observations, view: View | undefined): void {
  const releases = seen.objects?.releases ?? [];
  if (releases.length > 1)
    throw new UsageError(
      `--write tests one deployment at a time, but the namespace has several: ${listed(releases)}`,
      "Choose one with `--release NAME`.",
    );
  const standalones = (seen.containers ?? []).filter((container) => {
    const { role, component } = identityOf(container);
    return role === "milvus" && component === "standalone" && container.state === "running";
  });
  const services = new Set(standalones.map(({ service }) => service));
  const isInFiles = seen.objects === undefined && (view?.clusters ?? 1) > 1;
  if (services.size > 1 || isInFiles)
    throw new UsageError(
      `--write tests one deployment at a time, but "${seen.place}" has several Milvus deployments`,
      "Run `milvusc doctor` without `--write`.",
    );
}
