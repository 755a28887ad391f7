/** A row of the dictionary for a statement whose values, and not its name, show what is meant. */
export interface ValueRow {
  /** The names of the statement, in any one spelling. */
  readonly words: string;
  /** The only blocks in which the row applies: kinds as in `blockKindOf`, or the names of targets or roles. */
  readonly in?: string;
  /** Is searched in the words after the name, also those of a block, with one space between them. */
  readonly when: RegExp;
  /**
   * Our statement, as in a `Term`. `HERE` stands for the blocks around the guess, and `$1` for a group of `when`.
   * `$RANGES` stands for all ranges of addresses among the values.
   * No group may match a password.
   */
  readonly write?: string;
  /** The settings in the block of `write`, each with the values that call for it. */
  readonly settings?: Readonly<Record<string, RegExp>>;
  /** Whole sentences. */
  readonly note?: string;
}
