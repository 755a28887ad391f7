import { listed } from "../../../../base/text/lists.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import { milvusOf } from "../../../cluster/system.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

/** The session of a container that was replaced lasts until its lease ends. */
const leaseSeconds = 90;

export const sharedMetadata = defineSystemRule({
  code: "shared-metadata",
  severity: "error",
  effect: "none",
  summary: "two standalone instances store their metadata under the same keys in one etcd",
  symptoms: ["requests hang or find no rows after a second Milvus instance was started"],
  why:
    "The instances merge into one cluster and write to the same metadata, although each has its own message " +
    "queue and disk.",
  help:
    "Stop the instance that was started second. Before you start it again, give it its own `etcd.rootPath`, " +
    "`minio.rootPath` and `msgChannel.chanNamePrefix.cluster`.",
  source: "milvus-io/milvus internal/util/sessionutil/session_util.go",
  messages: {
    shared: message`separate Milvus instances share the same metadata in etcd: ${"who"}`,
  },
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
      seen: users.map(({ name, address }) => `"${name}" (${address}) is registered in etcd`),
      params: { who: listed(names) },
    });
  },
});
