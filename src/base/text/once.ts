/** Memoizes `answer` by object identity. A result is cached until its object is garbage-collected. */
export function once<About extends object, T>(answer: (about: About) => T): (about: About) => T {
  const answers = new WeakMap<About, { readonly value: T }>();
  return (about) => {
    const known = answers.get(about);
    if (known !== undefined) return known.value;
    const value = answer(about);
    answers.set(about, { value });
    return value;
  };
}

/** Like `once`, but keyed by a text. The results stay as long as the returned function. */
export function oncePerText<T extends object | string>(
  answer: (text: string) => T,
): (text: string) => T {
  const answers = new Map<string, T>();
  return (text) => {
    const value = answers.get(text) ?? answer(text);
    answers.set(text, value);
    return value;
  };
}

/**
 * Like `once`, but keyed by several objects. A result is cached until any of them is garbage-collected. List the
 * longest-lived object first.
 */
export function createCache<T>(): (about: readonly object[], answer: () => T) => T {
  type Table = WeakMap<object, { readonly value?: T; readonly table?: Table }>;
  const root: Table = new WeakMap();
  return (about, answer) => {
    let table = root;
    for (const one of about.slice(0, -1)) {
      const next = table.get(one)?.table ?? new WeakMap();
      table.set(one, { table: next });
      table = next;
    }
    const last = about.at(-1) as object;
    const known = table.get(last);
    if (known !== undefined) return known.value as T;
    const value = answer();
    table.set(last, { value });
    return value;
  };
}
