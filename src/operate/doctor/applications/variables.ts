/** Chooses what the observations keep of an application: only what tells how it reaches Milvus, and no password. */

import { type Dial, dialsIn, tlsSwitchIn } from "../../../advice/yaml-rules/applications/dials.ts";
import {
  isLoginVariable,
  loginIn,
  mayHaveOtherLogin,
} from "../../../advice/yaml-rules/applications/login.ts";
import { proxyVariable } from "../../../advice/yaml-rules/applications/proxy.ts";
import { hostMachine, type Variables } from "../../../advice/yaml-rules/applications/settings.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import type { ApplicationFacts } from "../../cluster/observations/applications.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { identityOf } from "../../cluster/system.ts";
import { sharesLoopback } from "../evidence/clients.ts";

/** Such as `MILVUS_URI` from a Secret, whose value the doctor does not read. */
const addressName = /MILVUS.*(?:UR[IL]|HOST|ADDR(?:ESS)?|ENDPOINT)$/i;

/** Whether it is a Milvus or a store. These log the same words as a client, and may share its `.env`. */
export function isServer(container: Container): boolean {
  const { role } = identityOf(container);
  return role !== "other" && role !== "task";
}

export function variablesOf({ variables, application }: Container): Variables {
  const hidden = application?.hiddenVariables.map((name) => [name, undefined] as const) ?? [];
  return new Map<string, string | undefined>([...Object.entries(variables), ...hidden]);
}

export function dialsOf(container: Container): readonly Dial[] {
  return dialsIn(variablesOf(container));
}

/** Whether this address leads the container to the ports of its host. */
export function reachesHost(container: Container, { host }: Dial): boolean {
  return host === hostMachine || (isOwnHost(host) && sharesLoopback(container));
}

export function namesMilvus(variables: Variables): boolean {
  const hasHiddenAddress = [...variables].some(
    ([name, value]) => value === undefined && addressName.test(name),
  );
  return hasHiddenAddress || dialsIn(variables).length > 0;
}

/** Returns the container without what is none of the doctor's business. `variables` are all that it has. */
export function asApplication(
  container: Container,
  variables: Variables,
  rootPassword: string | undefined,
  facts: Omit<ApplicationFacts, "hiddenVariables"> = {},
): Container {
  const needed = [
    ...dialsIn(variables).flatMap(({ variable, portVariable }) => [variable, portVariable]),
    tlsSwitchIn(variables)?.variable,
  ];
  const kept: Record<string, string> = {};
  const hiddenVariables: string[] = [];
  for (const [name, value] of variables) {
    const isProxy = proxyVariable.test(name);
    const isLogin = isLoginVariable(name) || mayHaveOtherLogin(new Map([[name, value]]));
    const isHiddenAddress = value === undefined && addressName.test(name);
    if (!needed.includes(name) && !isProxy && !isLogin && !isHiddenAddress) continue;

    const isShown = needed.includes(name) || isProxy || value === "" || value === "root";
    if (value === undefined || !isShown) hiddenVariables.push(name);
    else kept[name] = isProxy ? value.replace(/^(\w+:\/\/)?.*@/, "$1") : value;
  }

  const { user, password } = loginIn(variables) ?? {};
  const isComparable = user === "root" && password !== undefined && rootPassword !== undefined;
  return {
    ...container,
    inherited: undefined,
    labels: undefined,
    healthOutput: undefined,
    lastLines: undefined,
    command: [],
    mounts: [],
    variables: kept,
    application: {
      ...facts,
      hiddenVariables,
      contradictsRoot: (isComparable && password !== rootPassword) || undefined,
    },
  };
}

/** Returns the passwords with which it logs in, so that they are removed from the lines of its log. */
export function passwordsOf(variables: Variables): readonly string[] {
  const logins = [
    ...[...variables].flatMap(([name, value]) =>
      isLoginVariable(name) && !/USER(?:NAME)?$/i.test(name) ? value : [],
    ),
    ...dialsIn(variables).map(
      ({ variable = "" }) => /^(?:\w+:\/\/)?(.*)@/.exec(variables.get(variable) ?? "")?.[1],
    ),
  ];
  return logins.flatMap((login) => login?.slice(login.indexOf(":") + 1) || []);
}

/** Returns those of `hosts` that its variables or its log have. The others would only name other people's things. */
export function selectMentioned(hosts: readonly string[], { variables, log = [] }: Container) {
  const texts = [...Object.values(variables), ...log.map(({ text }) => text)];
  const words = texts.flatMap((text) => text.toLowerCase().split(/[^\w.-]+/));
  return [...new Set(hosts)].filter((host) => words.includes(host));
}
