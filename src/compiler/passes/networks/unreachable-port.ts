import { publicationPath } from "../../../ir/origins.ts";
import { fixAt, writeWithin } from "../fixes.ts";
import { laterFirst, listed, networksOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const unreachablePort = defineRule({
  code: "unreachable-port",
  severity: "error",
  summary: "a component has a published port, but is only on internal networks",
  why: "Docker can't publish ports from an internal network.",
  help: "Add the component to a network that isn't internal, or don't publish the port.",
  source: "docs.docker.com/reference/compose-file/networks, internal",
  messages: {
    one: message`"${"component"}" has a published port, but its only network, "${"networks"}", is internal`,
    several: message`"${"component"}" has a published port, but all of its networks (${"networks"}) are internal`,
  },
  examples: {
    wrong: "network back internal { members all }",
    right: "network front { members standalone }; network back internal { members all }",
  },
  check({ deployment, written, report }) {
    const internal = new Set(
      deployment.networks.filter((network) => network.internal).map(({ name }) => name),
    );
    const attached = networksOf(deployment);
    const seen = new Set<string>();
    for (const publication of deployment.publications) {
      const { component } = publication;
      const own = attached.get(component) ?? [];
      if (own.length === 0 || own.some((name) => !internal.has(name)) || seen.has(component))
        continue;
      seen.add(component);
      const path = publicationPath(publication);
      const [network = ""] = own;
      const networkAt = ["networks", network] as const;
      const [at, earlier] = laterFirst(written, path, networkAt);
      const label = earlier === path ? "published here" : "internal";
      report(own.length === 1 ? "one" : "several", {
        at,
        component,
        // A port that is published by default has no `expose` to point at, so show only the network.
        see: written(path) === undefined ? [] : [{ at: earlier, message: label }],
        params: { component, networks: listed(own) },
        fixes: fixAt(written(networkAt), writeWithin("remove `internal`", " internal", "")),
      });
    }
  },
  yaml: { via: "yaml-rules" },
});
