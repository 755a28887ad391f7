/** Reads where a guessed user or password comes from. Any other value may be the password, and is not repeated. */

import { readVariable } from "../../compiler/bind/hints.ts";

const userWord = /^(?:root[-_]?)?user(?:name)?$|^access[-_]?key$/i;
const passwordWord = /^(?:root[-_]?)?password$|^secret[-_]?key$/i;

interface LoginVariables {
  readonly user: string | undefined;
  readonly password: string | undefined;
}

/** Returns the variables in words such as `user "${U}" password env P`. */
export function readLogin(words: readonly string[]): LoginVariables {
  const variableAfter = (keyword: RegExp): string | undefined => {
    const start = words.findIndex((word) => keyword.test(word)) + 1;
    if (start === 0) return undefined;
    return readVariable(words.slice(start, start + (words[start] === "env" ? 2 : 1)));
  };
  return { user: variableAfter(userWord), password: variableAfter(passwordWord) };
}

/** Returns the settings of `credentials` for the variables among the words. */
export function writeCredentials(words: readonly string[]): readonly string[] {
  const { user, password } = readLogin(words);
  return [...(user ? [`access-key ${user}`] : []), ...(password ? [`secret-key ${password}`] : [])];
}
