/** Words what the doctor's own requests showed, as lines of the evidence. */
import { counted, listed } from "../../../base/text/lists.ts";
import type { Reads, WriteStep } from "../../cluster/observations/observations.ts";
import { type Member, milvusOf, quoteName, type System } from "../../cluster/system.ts";
import { failed, type Outcome, passed, unknown } from "../diagnosis.ts";

export function listOutcome(proxies: readonly Member[]): Outcome {
  const bad = proxies.find(({ request }) => request?.outcome === "failed");
  if (bad) return failed(`${quoteName(bad)} couldn't list the collections: ${bad.request?.text}`);
  if (proxies.length === 0)
    return unknown("didn't send a test request, because milvusc found no proxy container");
  if (proxies.some(({ request }) => request === undefined))
    return unknown("got no answer to a test request (listing the collections)");
  const refusal = proxies.find(({ request }) => request?.outcome === "login")?.request;
  if (refusal === undefined)
    return passed("Milvus answers a test request (listing the collections)");
  return unknown(
    refusal.text === undefined
      ? "couldn't send a test request, because Milvus requires authentication; pass credentials with `--token-env`"
      : `Milvus refused the test request: ${refusal.text}`,
  );
}

export function readsOf(system: System): Reads | undefined {
  return milvusOf(system).find(({ reads }) => reads)?.reads;
}

/** Undefined if there is no collection, or if none was listed. */
export function readOutcome(system: System): Outcome | undefined {
  const reads = readsOf(system);
  if (reads === undefined) return undefined;
  const { total, asked, loaded, queried, unlistedDatabases, loading, failures } = reads;
  const [failure] = failures;
  if (failure) return failed(`${failure.what} failed: ${failure.why}`);
  if (loading.length > 0) return failed(`${collectionNames(loading)} still loading`);
  if (reads.unknown !== undefined) return unknown(reads.unknown);
  if (total === 0 && !unlistedDatabases) return undefined;

  const found = loaded === 0 ? "none loaded" : `${loaded} loaded, ${queried} queried successfully`;
  const text = `checked ${asked} of ${counted(total, "collection")}: ${found}`;
  if (unlistedDatabases) {
    const databases = counted(unlistedDatabases, "database");
    return sampled(`${text}; ${databases} not checked`, databases);
  }
  return asked < total ? sampled(text, `${total - asked} of ${total} collections`) : passed(text);
}

/** Returns the outcome of a check that has passed in a sample, and has left out the `rest`. */
export function sampled(text: string, rest: string): Outcome {
  return { ...unknown(text), gap: `${rest} (\`milvusc doctor --strict\` checks them all)` };
}

/** Such as `collections "a" and "b" are`. */
export function collectionNames(names: readonly string[]): string {
  if (names.length === 1) return `collection "${names[0]}" is`;
  const quoted = names.map((name) => `"${name}"`);
  const shown = names.length > 4 ? [...quoted.slice(0, 3), `${names.length - 3} more`] : quoted;
  return `collections ${listed(shown)} are`;
}

/** Whether Milvus has answered every request that the doctor sent. */
export function servesRequests(system: System): boolean {
  const reads = readsOf(system);
  if (reads === undefined) return false;
  if (milvusOf(system).some(({ request }) => request?.outcome === "failed")) return false;
  return reads.failures.length === 0 && reads.loading.length === 0;
}

export function quotaStatesOf(system: System): readonly string[] {
  return [...new Set(milvusOf(system).flatMap(({ quotaStates = [] }) => quotaStates))];
}

/** Undefined if no coordinator's metrics were read. */
export function quotaOutcome(system: System): Outcome | undefined {
  if (!milvusOf(system).some(({ quotaStates }) => quotaStates)) return undefined;
  const states = quotaStatesOf(system);
  return states.length === 0
    ? passed("no quota is blocking writes")
    : failed(`Milvus is rejecting writes because of a quota: ${listed(states)}`);
}

/** Undefined without `--write`. */
export function writeOutcome({ write, members }: System): Outcome | undefined {
  if (write === undefined) return undefined;
  const { obstacle, steps, dropped, leftover } = write;
  if (obstacle !== undefined) return unknown(`writes weren't tested, because ${obstacle}`);
  const namesWith = (wanted: WriteStep["outcome"]): string =>
    listed(steps.filter(({ outcome }) => outcome === wanted).map(({ name }) => name));
  const stop = steps.find(({ outcome }) => outcome !== "passed" && outcome !== "skipped");
  const sentence = (...first: readonly string[]): string =>
    [
      ...first,
      namesWith("passed") &&
        `these steps succeeded in a temporary collection: ${namesWith("passed")}`,
      namesWith("skipped") &&
        `skipped ${namesWith("skipped")}, which this version's REST API doesn't support`,
      dropped.length > 0 &&
        `dropped ${counted(dropped.length, "temporary collection")} left by earlier runs`,
      leftover &&
        `temporary collection ${leftover} may still exist, and running \`--write\` again after ten minutes ` +
          "will drop it",
    ]
      .filter(Boolean)
      .join("; ");
  if (stop === undefined) return passed(sentence());
  if (stop.outcome === "failed")
    return failed(sentence(`the write test failed at the "${stop.name}" step: ${stop.text}`));
  if (stop.outcome === "unknown")
    return unknown(
      sentence(`couldn't run the "${stop.name}" step of the write test: ${stop.text}`),
    );
  // Both clusters of a pair have cdc, and either may be the standby.
  return members.some(({ component }) => component === "cdc")
    ? passed(sentence("Milvus is a standby and refuses writes, as it should"))
    : unknown(sentence(`Milvus refuses writes as if it were a standby: ${stop.text}`));
}
