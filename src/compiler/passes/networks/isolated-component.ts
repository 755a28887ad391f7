import { textOfSpan } from "../../../base/text/source.ts";
import { append } from "../fixes.ts";
import { networksOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const isolatedComponent = defineRule({
  code: "isolated-component",
  severity: "error",
  summary: "a component needs to communicate with others, but isn't on any network",
  why: "It can't reach the other components, and they can't reach it.",
  help: "Add it to the `members` of a network, or replace that list with `all` to include every component.",
  source: "`milvusc explain network`; docs.docker.com/reference/compose-file/networks",
  messages: { nowhere: message`"${"component"}" isn't on any network` },
  examples: {
    wrong: "network one { members standalone, etcd }",
    right: "network one { members all }",
  },
  check({ deployment, written, report }) {
    const attached = networksOf(deployment);
    const connected = new Set(deployment.connections.flatMap(({ from, to }) => [from, to]));
    const network = [...deployment.networks].sort((a, b) => b.members.length - a.members.length)[0];
    const path = ["networks", network?.name ?? "", "members"] as const;
    const words = written(path);
    const listsAll = words !== undefined && !/\sexcept\s/.test(textOfSpan(words));
    for (const { name, group } of deployment.components) {
      if (attached.has(name) || !connected.has(name)) continue;
      report("nowhere", {
        at: path,
        component: name,
        params: { component: group },
        fixes: listsAll ? [append(`add ${group} to network "${network?.name}"`, `, ${group}`)] : [],
      });
    }
  },
  yaml: { via: "yaml-rules" },
});
