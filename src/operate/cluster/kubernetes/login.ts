/** Lets kubectl's login helper talk to the user once, before the calls whose output nobody sees. */
import * as z from "zod/mini";
import type { Ended, Machine } from "../../../base/host/machine.ts";
import { usualBytes } from "../output.ts";
import { type Environment, Tools } from "../tools.ts";

const text = z.optional(z.string());

/** What `kubectl config view` prints. */
export const kubeconfig = z.object({
  "current-context": text,
  contexts: z.nullish(
    z.array(
      z.object({ name: text, context: z.optional(z.object({ namespace: text, user: text })) }),
    ),
  ),
  users: z.nullish(
    z.array(
      z.object({ name: text, user: z.optional(z.object({ exec: z.optional(z.unknown()) })) }),
    ),
  ),
});

/** As long as a device code is usually valid. */
export const loginSeconds = 900;

/** A request that needs no right. Its usual time limit would pass while the user logs in. */
export const loginWords = ["version", `--request-timeout=${loginSeconds}s`] as const;

/** Returns whether kubectl gets the credentials of this context from another program. */
export function hasLoginHelper(
  { contexts, users }: z.infer<typeof kubeconfig>,
  context: string | undefined,
): boolean {
  const userName = contexts?.find(({ name }) => name === context)?.context?.user;
  return users?.some(({ name, user }) => name === userName && user?.exec) === true;
}

/** Returns how one request with the terminal has ended. The helper keeps its token for later calls, also Helm's. */
export function logIn(machine: Machine, context: string, signal?: AbortSignal): Promise<Ended> {
  const limits = { seconds: loginSeconds, bytes: usualBytes, isInteractive: true, signal };
  return machine.run("kubectl", [`--context=${context}`, ...loginWords], limits);
}

/** Returns the context that was asked for, or else kubectl's current one. It contacts no cluster. */
export async function readKubeContext(
  environment: Environment,
): Promise<{ readonly context: string | undefined; readonly needsLogin: boolean }> {
  const named = environment.context === undefined ? [] : [`--context=${environment.context}`];
  const command = ["kubectl", ...named, "config", "view", "--output=json"];
  const config = await new Tools(environment).readAs(kubeconfig, command);
  const context = environment.context ?? (config["current-context"] || undefined);
  return { context, needsLogin: hasLoginHelper(config, context) };
}
