/** The traps of `conflicting-values` in which the client port and its Service disagree. */
import { type Found, isChanged, numberAt, setting, type Trap } from "./traps.ts";

export const serviceTraps: readonly Trap[] = [
  {
    in: ["chart"],
    at: /^extraConfigFiles\.user\.yaml$/,
    when: (found) => !/^(?:19530)?$/.test(setting(found, "proxy.port")),
    says: 'changes "proxy.port", but the chart\'s Service always forwards to port 19530',
    help: "Remove that key, and set `service.port` instead.",
    why: "Clients won't be able to connect.",
  },
  {
    in: ["operator"],
    at: /^config\.proxy\.port$/,
    when: (found) => /^\d+$/.test(found.text) && Number(found.text) !== servicePort(found),
    says: (found) =>
      `is ${found.text}, but the operator's Service forwards to port ${servicePort(found)}`,
    help: (found) =>
      `Remove the key, or set \`components.${clientRole(found)}.port\` to the same port.`,
    why: "Clients won't be able to connect.",
  },
  {
    in: ["chart"],
    at: /^service\.port$/,
    when: (found) => isChanged(found) && found.scope.isOn("attu", "enabled"),
    says: "isn't 19530, the port that the chart's Attu always connects to",
    help: "Keep port 19530, or type the address into Attu's login form.",
    why: "Attu won't be able to connect with its default address.",
    isHarmless: true,
  },
];

function clientRole({ scope }: Found): string {
  return scope.value("mode")?.text === "cluster" ? "proxy" : "standalone";
}

function servicePort(found: Found): number {
  return numberAt(found.scope, "components", clientRole(found), "port") || 19530;
}
