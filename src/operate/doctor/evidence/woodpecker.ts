/** Whether Woodpecker keeps its log in an object store whose members must not leave in turn. */
import { hasLogInObjects } from "../../../catalog/stores/woodpecker-log.ts";
import { settingIn } from "../../cluster/settings.ts";
import { type Member, milvusOf, type System, storeOf } from "../../cluster/system.ts";

/** Returns the members of the object store that holds the log. Empty if the log is elsewhere, or on a single server. */
export function unsafeLogMembersOf(system: System): readonly Member[] {
  const store = storeOf(system.running ?? system.file, "objects");
  if (store?.placement === "external" || !writesLogToObjects(system)) return [];

  const servers = system.members.filter(({ role }) => role === "objects");
  const stores = Map.groupBy(servers, ({ pod, service }) => (pod ? service : "containers"));
  return [...stores].flatMap(([name, members]) => {
    const owner = system.objects?.workloads.find((workload) => workload.name === name);
    const hasSeveral = owner
      ? owner.kind === "StatefulSet" && owner.wanted > 1
      : (store?.members ?? members.length) > 1;
    return hasSeveral ? members : [];
  });
}

/** Milvus' metrics name the queue in use, which may differ from that of the files. */
function writesLogToObjects(system: System): boolean {
  const view = system.running ?? system.file;
  const roles = milvusOf(system);
  const setting = (key: string): string | undefined =>
    roles.map((role) => settingIn(role, view, key)).find(Boolean);

  const written = storeOf(view, "queue");
  const queue =
    roles.map(({ channels }) => channels?.queue).find(Boolean) ??
    written?.product ??
    setting("mq.type");
  if (queue !== "woodpecker") return false;
  return written?.product === queue
    ? hasLogInObjects([written])
    : setting("woodpecker.storage.type") !== "local";
}
