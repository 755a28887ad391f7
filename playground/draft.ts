/**
 * Keeps what the visitor has typed across a reload. The tab's session storage can hold passwords, which the address
 * must not, because it stays in the browser and ends with the tab.
 */
import type { Shared } from "./link.ts";

export interface Draft extends Shared {
  /** The visitor's earlier texts, which an example or a pasted file has replaced. */
  readonly ownTexts: readonly string[];
}

const key = "milvusc-playground-draft";

export function saveDraft(draft: Draft): void {
  try {
    sessionStorage.setItem(key, JSON.stringify({ ...draft, hash: location.hash }));
  } catch {
    // The browser forbids storage, so a reload keeps only what the address has.
  }
}

/** Returns the draft, unless the visitor has opened another link since it was saved. */
export function loadDraft(): Draft | undefined {
  try {
    const { hash, ...draft } = JSON.parse(sessionStorage.getItem(key) ?? "{}");
    return hash === location.hash ? draft : undefined;
  } catch {
    return undefined;
  }
}
