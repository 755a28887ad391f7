/** Finds the changes to authentication and TLS, after which clients must connect differently. */

import { isTrue } from "../../../catalog/keys/values.ts";
import type { IrPath } from "../../../ir/origins.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf, type View } from "../../../view/view.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { topic } from "../subject.ts";

export const changedLogin = defineChange({
  code: "changed-login",
  rank: "outage",
  summary: "authentication for clients is turned on or off",
  why: "Clients that don't log in will be rejected.",
  help:
    "First give your clients a user name and password. The password for `root` is the one that Milvus first " +
    "started with (`Milvus` by default). See `milvusc explain passwords`.",
  source: "measured: milvusc explain verification; milvus.io/docs/authenticate.md",
  example: {
    target: "k8s",
    before: "standalone < milvus 2.6.27 >",
    after:
      'standalone < milvus 2.6.27; authorization on; allow default-root-password "set later" >',
  },
  find: (comparison) =>
    findSwitchedSetting(comparison, "logins", "common.security.authorizationEnabled", [
      "authorization",
    ]).map((change) =>
      dropsAuthentication(comparison)
        ? { ...change, ...droppedAuthentication }
        : { ...change, opensAccess: false },
    ),
});

const droppedAuthentication = {
  opensAccess: true,
  why: "Without authentication, anyone who can connect to Milvus has full access to your data.",
  help: "Keep authentication on, unless only trusted clients can reach Milvus.",
};

function dropsAuthentication({ before, after }: Comparison): boolean {
  const [wasOn, isOn] = [before, after].map((view) =>
    isTrue(resolvedOf(settingOf(view, "common.security.authorizationEnabled"))),
  );
  return wasOn === true && !isOn;
}

const tlsKey = "common.security.tlsMode";

export const changedEncryption = defineChange({
  code: "changed-encryption",
  rank: "outage",
  summary: "clients must connect with TLS, or without it",
  why: "Clients that still use the old TLS settings won't be able to connect.",
  help: "Update your clients at the same time.",
  source: "milvus.io/docs/tls.md",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: 'standalone < milvus 2.6.27; tls server { certificate secret "milvus-tls" } >',
  },
  find: (comparison) =>
    findSwitchedSetting(comparison, "TLS for clients", tlsKey, ["tls"]).map((change) => ({
      ...change,
      opensAccess: tlsModeOf(comparison.after) < tlsModeOf(comparison.before),
    })),
});

/** 0 is no TLS, 1 has a certificate for the server, and 2 asks clients for one too. */
function tlsModeOf(view: View): number {
  return Number(resolvedOf(settingOf(view, tlsKey))) || 0;
}

function findSwitchedSetting(
  { before, after, isOtherInstallation }: Comparison,
  name: string,
  key: string,
  cause: IrPath,
): readonly FoundChange[] {
  const stateIn = (view: View) => {
    const value = settingOf(view, key);
    return (resolvedOf(value) ?? value?.text ?? "").toLowerCase().replace(/^(?:false|0)$/, "");
  };
  const [old, now] = [stateIn(before), stateIn(after)];
  if (isOtherInstallation || old === now) return [];
  const subject = name === "logins" ? "authentication" : name;
  const message =
    `${subject} will ` +
    `${now === "" ? "be turned off" : old === "" ? "be turned on" : "change to a different mode"}`;
  return [{ subjects: topic(name), message, causes: [cause], at: settingOf(after, key)?.at }];
}
