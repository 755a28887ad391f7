import { listed } from "../../../../base/text/lists.ts";
import { proxyVariable } from "../../../cluster/docker/running-view.ts";
import { isStore, type Member, milvusOf, quoteName } from "../../../cluster/system.ts";
import { describe, loggedByUnready, namesOf, stateOf } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const inheritedProxy = defineSystemRule({
  code: "inherited-proxy",
  severity: "error",
  effect: "replaces",
  summary: "Milvus sends traffic for its data stores and its own roles through an HTTP proxy",
  symptoms: [
    "`proxyconnect tcp` or `context deadline exceeded`, although the data stores are healthy",
  ],
  why:
    "Docker copies the proxy settings in ~/.docker/config.json into every container. Podman copies them " +
    "from your shell.",
  help:
    'Add `HTTP_PROXY: ""`, `HTTPS_PROXY: ""`, `http_proxy: ""` and `https_proxy: ""` to each service\'s ' +
    "environment, or list the data stores and the container networks in `noProxy`. Then recreate the " +
    "containers.",
  source: "milvus-io/milvus#39950; docs.docker.com/engine/cli/proxy",
  messages: {
    proxied: message`connections from ${"who"} to the data stores go through an HTTP proxy${"origin"}`,
  },
  check(system, report) {
    const hosts = system.members.filter(isStore).map(({ service }) => service);
    const proxiesOf = ({ variables }: Member): readonly string[] => {
      const exceptions = (variables.NO_PROXY || variables.no_proxy || "").split(/[\s,]+/);
      const isExempt =
        exceptions.includes("*") ||
        (hosts.every((one) => exceptions.includes(one)) &&
          exceptions.some((one) => one.includes("/")));
      return isExempt
        ? []
        : Object.keys(variables).filter((name) => /^https?_proxy$/i.test(name) && variables[name]);
    };
    // A proxy that reaches the containers does no harm. So Milvus must be seen to fail.
    const failures = loggedByUnready(system, "unreachable-store");
    const isFailing = (one: Member): boolean =>
      one.condition === "failing" || failures.some(({ member }) => member === one);
    const all = milvusOf(system).filter((one) => proxiesOf(one).length > 0 && isFailing(one));
    const [first] = all;
    if (
      first === undefined ||
      system.members.some((one) => isStore(one) && one.condition !== "ready")
    )
      return;
    const written = [...(first.workload?.variables ?? [])].find(([name]) =>
      proxyVariable.test(name),
    )?.[1];
    report("proxied", {
      at: written?.at ?? serviceSpanOf(first, "environment"),
      seen: [
        `${quoteName(first)} has ${listed(proxiesOf(first))} set, and NO_PROXY doesn't exempt the cluster's addresses`,
        stateOf(first, system),
        ...describe(failures, system),
      ],
      commands: apply(system, "--force-recreate"),
      params: {
        who: namesOf(all),
        origin: written || !first.workload ? "" : " that isn't set in your Compose file",
      },
    });
  },
});
