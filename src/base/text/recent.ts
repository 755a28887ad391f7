/** A cache by text, for work that a command repeats on copies of the same file or name. */
export class RecentTexts<T> {
  readonly #answers = new Map<string, T>();
  readonly #mostCharacters: number;
  #characters = 0;

  /** The cache starts afresh once its texts are longer than this in total. */
  constructor(mostCharacters: number) {
    this.#mostCharacters = mostCharacters;
  }

  /** Returns the earlier answer for this text, or else asks. Nothing is kept if `answer` throws. */
  answer(text: string, answer: (text: string) => T): T {
    if (this.#answers.has(text)) return this.#answers.get(text) as T;
    const value = answer(text);
    if (text.length > this.#mostCharacters) return value;

    this.#characters += text.length;
    if (this.#characters > this.#mostCharacters) {
      this.#answers.clear();
      this.#characters = text.length;
    }
    this.#answers.set(text, value);
    return value;
  }
}
