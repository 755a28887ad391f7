/** What the checks of one deployment share: its view, and how much of it could be read. */
import { lineName, lineNamed } from "../catalog/version.ts";
import type { Reader, Store, Unread, View, Workload } from "../read/view.ts";
import type { Environment } from "../rules/rule.ts";
import type { Viewed } from "../rules/yaml.ts";

export function contextOf(view: View, { spell }: Reader, environment: Environment): Viewed {
  const milvus = view.workloads.filter(({ product }) => product === "milvus");
  // Milvus' image starts nothing by itself, so such a service only adds to one in another file.
  const fragments = milvus
    .filter(({ command, image, isInstalled }) => !isInstalled && (command.length === 0 || !image))
    .map(
      ({ name, at, image }): Unread => ({
        why: `${name} has no ${image ? "command" : "image"}`,
        at,
        hides: "all",
      }),
    );
  const unread = [...view.unread, ...fragments.slice(0, 1)];
  const about = ({ name }: Workload) =>
    unread.filter((one) => (one.workload ?? name) === name && one.hides !== "clusters");
  const servers = view.workloads.filter(
    (one) => !one.isTask && one.count > 0 && about(one).every(({ hides }) => hides !== "all"),
  );
  const isRead = (store: Store) => store.unread.every(({ hides }) => hides === "clusters");
  return {
    view,
    spell,
    environment,
    version: lineNamed(lineName(view.milvus.text)) && view.milvus.text,
    unread,
    servers,
    roles: servers.filter(({ product }) => product === "milvus"),
    hasSettings: milvus.every((one) => about(one).length === 0),
    stores: fragments.length > 0 ? [] : view.stores.filter(isRead),
  };
}
