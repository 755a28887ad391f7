/** The test of a change: the searches that have worked before it must work afterwards. */

import { counted } from "../../../base/text/lists.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf } from "../../../view/view.ts";
import { type CallError, createCaller } from "../../cluster/inside/grpc.ts";
import { type Collection, fullName } from "../../cluster/inside/rest-api.ts";
import { type Search, searchCollections } from "../../cluster/inside/search.ts";
import { settingIn } from "../../cluster/settings.ts";
import { Failure } from "../../cluster/tools.ts";
import { stallSeconds } from "../breakdown.ts";
import { findServer } from "../procedures/client.ts";
import { openReader } from "../procedures/reader.ts";
import { findRootPassword } from "../secrets/root-password.ts";
import type { Session } from "./session.ts";

export type SearchTest =
  /** These collections have answered a search. If there are none, Milvus must at least list them again. */
  | { readonly kind: "known"; readonly collections: readonly Collection[] }
  /** An interrupted run has already made the change, so any one search that works will do. */
  | { readonly kind: "any" }
  | { readonly kind: "impossible"; readonly why: string };

export interface SearchResult {
  /** A clause that says which search fails, and why. */
  readonly failure?: string;
  /** Why the searches couldn't be sent. That says nothing about Milvus. */
  readonly obstacle?: string;
}

const tlsKey = "common.security.tlsMode";

/** Runs the searches before a change. */
export async function prepareSearchTest(session: Session, isResumed: boolean): Promise<SearchTest> {
  const { view, resolved } = session.built;
  if (currentText(settingOf(view, tlsKey)) === "2")
    return { kind: "impossible", why: "Milvus requires a client certificate" };
  if (!isAtLeast(resolved.deployment.milvusVersion, "2.3.0"))
    return { kind: "impossible", why: "that needs Milvus 2.3 or later" };
  if (isResumed) return { kind: "any" };

  const searches = await search(session);
  if ("error" in searches) return { kind: "impossible", why: searches.error };

  const collections = searches.filter(({ error }) => error === undefined);
  return collections.length === 0 && searches[0]
    ? { kind: "impossible", why: describeFailure(searches[0]) }
    : { kind: "known", collections };
}

/** Returns the plan's sentence on what counts as a failure. */
export function describeSearchTest(test: SearchTest): string {
  const patience = `milvusc waits for up to ${stallSeconds / 60} minutes without progress.`;
  if (test.kind === "impossible")
    return (
      `Searches can't be tested (${test.why}), so the change has failed if a container doesn't become ready, ` +
      `or Milvus fails the checks of \`milvusc doctor\`. ${patience}`
    );

  const { length } = test.kind === "known" ? test.collections : [undefined];
  const subject = test.kind === "known" ? `in ${counted(length, "loaded collection")} ` : "";
  return length === 0
    ? `No collection is loaded, so the change has failed if Milvus doesn't answer again. ${patience}`
    : `The change has failed if searches ${subject}don't work again. ${patience}`;
}

/** Runs the searches again. A collection that a client has dropped or released since is left out. */
export async function repeatSearches(session: Session, test: SearchTest): Promise<SearchResult> {
  if (test.kind === "impossible") return {};

  const searches = await search(session, test.kind === "known" ? test.collections : undefined);
  if ("error" in searches)
    return searches.isUnasked || test.kind === "any"
      ? { obstacle: searches.error }
      : { failure: `Milvus doesn't answer gRPC requests: ${searches.error}` };

  const failed = searches.filter(({ error }) => error !== undefined);
  const passes = test.kind === "any" && failed.length < searches.length;
  return failed[0] && !passes ? { failure: describeFailure(failed[0]) } : {};
}

function describeFailure(failed: Search): string {
  return `a search in collection "${fullName(failed)}" fails: ${failed.error}`;
}

async function search(
  session: Session,
  wanted?: readonly Collection[],
): Promise<readonly Search[] | CallError> {
  const { built, installer, output, request } = session;
  output.activity("searching the loaded collections");
  try {
    const { running, exec } = await (await openReader(session)).openContainers();
    const milvus = findServer(running);
    if (milvus === undefined) return { error: "Milvus isn't running" };

    const { authorization } = built.resolved.deployment;
    const password = authorization
      ? findRootPassword(session, await installer.secrets.read()).value
      : undefined;
    const given = request.setsRootPassword ? undefined : request.token;
    const token = given ?? (password && `root:${password}`);

    // The same edit may turn TLS on or off, so a port that doesn't answer is tried the other way too.
    const setting = (key: string): number => Number(settingIn(milvus, built.view, key));
    const searchWith = (scheme: string) => {
      const origin = `${scheme}://localhost:${setting("proxy.port") || clientPort}`;
      return searchCollections(createCaller({ exec, token }, milvus, origin), wanted);
    };
    const [usual, other] = setting(tlsKey) > 0 ? ["https", "http"] : ["http", "https"];
    const first = await searchWith(usual);
    if (!("error" in first) || first.isUnasked || wanted) return first;

    const second = await searchWith(other);
    return "error" in second ? first : second;
  } catch (error) {
    if (error instanceof Failure) return { error: error.message, isUnasked: true };
    throw error;
  }
}
