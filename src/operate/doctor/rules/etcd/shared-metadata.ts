import { listed } from "../../../../base/text/lists.ts";
import type { Container } from "../../observations.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { milvusOf } from "../../system.ts";

/** The session of a container that was replaced lasts until its lease ends. */
const leaseSeconds = 90;

export const sharedMetadata = defineSystemRule({
  code: "shared-metadata",
  severity: "error",
  effect: "none",
  summary: "two standalones use the same keys of one etcd",
  symptoms: ["requests hang or find no rows, after a second Milvus was started"],
  why: "Their roles join one cluster, although each has a queue and a disk of its own. Both write the same metadata.",
  help:
    "Stop the one that came second. Before it runs again, it needs its own `etcd.rootPath`, `minio.rootPath` and " +
    "`msgChannel.chanNamePrefix.cluster`.",
  source: "milvus-io/milvus internal/util/sessionutil/session_util.go",
  messages: { shared: message`${"who"} use the same metadata in etcd` },
  check(system, report) {
    const own = milvusOf(system).filter(
      ({ component, state }) => component === "standalone" && state === "running",
    );
    const sessions = system.members.find(({ etcd }) => etcd?.sessions)?.etcd?.sessions ?? [];
    const others = (system.outsiders ?? []).filter(({ image }) => /milvus/i.test(image));
    const holderOf = (address: string): Container | undefined =>
      [...own, ...system.neighbours, ...others].find(
        ({ state, networks }) =>
          state === "running" && networks.some((one) => one.address === address),
      );
    const isSettled = own.every(({ startedAt = 0 }) => system.at - startedAt > leaseSeconds);
    const users = sessions.flatMap(({ address, host }) => {
      const name = holderOf(address)?.name ?? (isSettled ? host || address : undefined);
      return name === undefined ? [] : { name, address };
    });
    const names = [...new Set(users.map(({ name }) => name))];
    if (own.length === 0 || names.length < 2) return;
    report("shared", {
      at: serviceSpanOf(own.at(-1)),
      seen: users.map(({ name, address }) => `etcd has sessions of ${name} at ${address}`),
      params: { who: listed(names) },
    });
  },
});
