/** The traps of `conflicting-values` in which the client port and its Service disagree. */
import { type Found, isChanged, numberAt, setting, type Trap } from "./traps.ts";

export const serviceTraps: readonly Trap[] = [
  {
    in: ["chart"],
    at: /^extraConfigFiles\.user\.yaml$/,
    when: (found) => !/^(?:19530)?$/.test(setting(found, "proxy.port")),
    says: 'moves "proxy.port", but the chart\'s Service always leads to port 19530',
    help: "Remove the key, and write `service.port`.",
    why: "Clients cannot connect.",
  },
  {
    in: ["operator"],
    at: /^config\.proxy\.port$/,
    when: (found) => /^\d+$/.test(found.text) && Number(found.text) !== servicePort(found),
    says: (found) =>
      `is ${found.text}, but the operator's Service leads to port ${servicePort(found)}`,
    help: (found) =>
      `Remove the key, or write the same port as \`components.${clientRole(found)}.port\`.`,
    why: "Clients cannot connect.",
  },
  {
    in: ["chart"],
    at: /^service\.port$/,
    when: (found) => isChanged(found) && found.scope.isOn("attu", "enabled"),
    says: "is not 19530, which the chart's Attu always uses",
    help: "Keep the port, or type the address into Attu's login form.",
    why: "Attu cannot connect with the address that it suggests.",
    isHarmless: true,
  },
];

function clientRole({ scope }: Found): string {
  return scope.value("mode")?.text === "cluster" ? "proxy" : "standalone";
}

function servicePort(found: Found): number {
  return numberAt(found.scope, "components", clientRole(found), "port") || 19530;
}
