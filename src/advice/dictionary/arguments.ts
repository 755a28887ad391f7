/** Our own statements with arguments in the style of Kubernetes, such as `service LoadBalancer`. */
import { type Entry, own } from "../../../grammar/entry.ts";
import type { Advice } from "../../base/diagnostics/advice.ts";
import { types } from "../../compiler/bind/evaluate.ts";
import { matchForms } from "../../compiler/bind/forms.ts";
import {
  ownValues,
  plainWord,
  type Question,
  surroundingsIn,
} from "../../compiler/bind/surroundings.ts";
import type * as ast from "../../compiler/syntax/ast.ts";
import {
  authorizationSwitch,
  everyEffect,
  rootSecret,
  serviceType,
  spreadKind,
  stopTimeout,
  toleration,
} from "./conversions.ts";
import { fieldOf, valuesOf, valueText } from "./question.ts";
import { asValue } from "./term.ts";

/** Each returns undefined for arguments that it does not recognize. */
const corrections: Readonly<Record<string, (question: Question) => string | undefined>> = {
  authorization: (question) =>
    /^(?:|true|false|enabled|disabled)$/.test(valuesOf(question).join())
      ? authorizationSwitch(question)
      : undefined,
  "max-size": (question) => {
    const { read, meant } = types["log-size"];
    const size = valuesOf(question).join("");
    const word = question.written?.items[0]?.values[0];
    return `max-size ${(word && read(size, word)) ?? meant?.(size) ?? "SIZE"}`;
  },
  "node-label": (question) => {
    const pair = valuesOf(question);
    return pair.length === 2 ? `node-label ${pair.map(asValue).join(" ")}` : undefined;
  },
  root: rootSecret,
  service: (question) => {
    const [type = ""] = ownValues(fieldOf(question.written, "type") ?? question.written);
    return /^(?:loadbalancer|nodeport|clusterip)$/.test(plainWord(type))
      ? serviceType(question)
      : undefined;
  },
  spread: (question) =>
    /node|host|zone/.test(valuesOf(question).join()) ? spreadKind(question) : undefined,
  "stop-timeout": stopTimeout,
  tolerate: toleration,
};

/** The user's statement under our name and without its block. Undefined if its arguments fit no form. */
export function rightHead(name: string, entry: Entry, question: Question): string | undefined {
  const corrected = own(corrections, name)?.(question);
  if (corrected !== undefined) return corrected;
  const items = question.written?.items.map(({ values }) => values) ?? [];
  if (matchForms(entry, items.flat()).kind !== "fits") return undefined;
  return `${name} ${items.map((values) => values.map(valueText).join(" ")).join(", ")}`.trim();
}

/** For a setting in its right block. */
export function adviseOnArguments(written: ast.Entry): Advice | undefined {
  const word = written.name.text;
  const values = ownValues(written).join(" ");
  if (word === "credentials" && /^env\b/.test(values)) {
    const [, user = "USER_VARIABLE", password = "PASSWORD_VARIABLE"] =
      /^env ([A-Z_][A-Z\d_]*) (?:env )?([A-Z_][A-Z\d_]*)$/.exec(values) ?? [];
    return advise(`credentials { access-key env ${user}; secret-key env ${password} }`);
  }
  if (word === "credentials" && /^(?:iam|irsa|role|(?:workload-)?identity)\b/i.test(values))
    return {
      help:
        "Remove `credentials`. Milvus will then use the cloud identity of its pod or host. To give the pods " +
        'an IAM role, add `target k8s { identity aws "ROLE" }`.',
    };
  if (word === "root" && /^env [\w.-]+$/.test(values))
    return advise("root env MILVUS_ROOT_PASSWORD", [
      "A variable's name can only have letters, digits and underscores.",
    ]);
  if (word === "survive" && /^(?:node|machine)s?\b/.test(values))
    return advise(`survive ${values.replace(/^\w+/, "host")}`);

  const question = { ...surroundingsIn(undefined), word, written };
  const isTaint = word === "tolerate" && /=|NoSchedule|NoExecute|Equal/.test(values);
  const isLabel = word === "node-label" && /^\S+=\S+$/.test(values);
  const isReference = word === "root" && /^secret \S+ key \S+$|\$|^password env /.test(values);
  const isTopology = word === "spread" && /^nodes?$|hostname|\/zone/.test(values);
  const lacksPort = word === "service" && plainWord(values) === "nodeport";
  const isKnown = isTaint || isLabel || isReference || isTopology || lacksPort;
  const statement = isKnown ? corrections[word]?.(question) : undefined;
  return statement ? advise(statement, isTaint ? [everyEffect] : []) : undefined;
}

function advise(statement: string, notes: readonly string[] = []): Advice {
  const help = `Use \`${statement}\`.`;
  return { help: [help, ...notes].join(" "), advises: [statement] };
}
