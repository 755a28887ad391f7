/** A kind of mistake: where it can be injected, and what must be reported at which words. */
import type { Edits, Subject } from "./subject.ts";

export interface Fault {
  /** Describes the mistake as a user would. */
  readonly name: string;
  /** The code that must be reported, once at each place that `inject` marks. */
  readonly code: string;
  /** The changed text with « » around the words that must be reported; undefined if the fault does not apply. */
  readonly inject: (subject: Subject) => Edits | undefined;
  /** Additional codes that the fault causes, with the reason why each is a separate mistake. */
  readonly follows?: Readonly<Record<string, string>>;
}
