/** The networks of services and load balancers. */
import { describe, expect, test } from "vitest";
import type { Deployment } from "../../../src/ir/schema.ts";
import { attach } from "../../../targets/compose/attachment.ts";
import { attu } from "./components.ts";
import { distributed, standalone } from "./deployments.ts";
import { extended } from "./extended.ts";
import { compiled, type Tree, tree } from "./support.ts";

function placed(deployment: Deployment) {
  return attach(deployment);
}

describe("attach", () => {
  test("replicas with callers are on one network, and the load balancer on those of the callers", () => {
    const { networksOf, pinned, balancerNetworks, served } = placed(distributed());
    expect(networksOf.get("proxy")).toEqual(["backend"]);
    expect([...pinned]).toEqual(["proxy"]);
    expect([...balancerNetworks]).toEqual([
      ["frontend", []],
      ["backend", []],
    ]);
    expect(
      served.map(({ component, endpoint, outside }) => [
        component.name,
        endpoint.name,
        outside[0]?.port,
      ]),
    ).toEqual([["proxy", "client", 19530]]);
  });

  test("a standalone stays on all of its networks, with its ports", () => {
    const { networksOf, pinned, served } = placed(standalone());
    expect(networksOf.get("standalone")).toEqual(["frontend", "backend"]);
    expect([pinned.size, served.length]).toEqual([0, 0]);
  });

  test("components on other networks use the load balancer", () => {
    const { balancerNetworks, networksOf, opened, joined } = placed(extended());
    expect(networksOf.get("proxy")).toEqual(["backend"]);
    expect(networksOf.get("mixcoord")).toEqual(["backend"]);
    expect(networksOf.get("attu")).toEqual(["frontend"]);
    expect([...balancerNetworks].map(([name, all]) => [name, all.map((one) => one.name)])).toEqual([
      ["frontend", ["proxy"]],
      ["backend", []],
      ["apps", ["proxy"]],
    ]);
    expect([...opened]).toEqual([["backend", { component: "mixcoord", external: "s3" }]]);
    expect(joined).toMatchObject([
      { name: "apps", internal: false, members: ["proxy"], setting: { name: "apps" } },
    ]);
  });

  test("a console on another network needs a load balancer on the port", () => {
    const base = distributed();
    const deployment = distributed({
      components: [...base.components, attu()],
      connections: [
        ...base.connections,
        { from: "attu", to: "proxy", endpoint: "client", why: "x" },
      ],
      networks: [
        { name: "frontend", internal: false, members: ["proxy", "attu"] },
        base.networks[1] as Deployment["networks"][number],
      ],
      publications: [],
    });
    expect(placed(deployment).unattachable.map(({ name }) => name)).toEqual(["proxy"]);
    expect(placed(deployment).networksOf.get("proxy")).toEqual(["frontend", "backend"]);
  });

  test("the load balancer also publishes the port of a component on an internal network", () => {
    const base = distributed();
    const publication = { endpoint: "metrics" };
    const deployment = distributed({
      networks: base.networks.map((network) =>
        network.internal ? network : { ...network, members: ["rootcoord", "proxy"] },
      ),
      publications: [
        ...base.publications,
        { component: "rootcoord", port: 9191, address: "127.0.0.1", ...publication },
        { component: "proxy", port: 9291, ...publication },
      ],
    });
    const { services, configs } = tree(deployment);
    expect(services.rootcoord.ports).toBeUndefined();
    expect(services.balancer.ports).toEqual(["19530:19530", "127.0.0.1:9191:9091", "9291:9291"]);
    expect(Object.keys(services.balancer.depends_on)).toEqual(["proxy", "rootcoord"]);
    expect(configs.balancer.content).toMatch(
      /listen rootcoord-metrics\n {4}bind :9091\n[\s\S]*listen proxy-metrics\n {4}bind :9291\n[\s\S]*proxy:9091\n$/,
    );
  });

  test("the load balancer does not become unhealthy before new replicas had time to start", () => {
    // New replicas count as unhealthy after 90 s and 12 failed checks, one every 5 s. The load balancer must not be
    // unhealthy earlier: in these 150 s, it is checked 30 times.
    const { healthcheck } = tree(distributed()).services.balancer;
    expect(healthcheck).toMatchObject({ interval: "5s", retries: 30 });
  });

  test("ports on a network that is not internal need no load balancer", () => {
    const components = [...distributed().components, attu()];
    const deployment = distributed({
      components,
      networks: [{ name: "all", internal: false, members: components.map(({ name }) => name) }],
      publications: [{ component: "attu", endpoint: "web", port: 8000 }],
    });
    const { services } = tree(deployment);
    expect(services.attu.ports).toEqual(["8000:3000"]);
    expect(services.balancer).toBeUndefined();
  });

  test("published members behind a load balancer are found by their common name", () => {
    const base = distributed();
    const { services, configs } = tree(
      distributed({
        networks: base.networks.map((network) =>
          network.internal ? network : { ...network, members: ["minio", "proxy"] },
        ),
        publications: [{ component: "minio", endpoint: "api", port: 9000 }],
      }),
    );
    expect(services["minio-0"].networks).toEqual({
      frontend: { aliases: ["minio"] },
      backend: { aliases: ["minio"] },
    });
    expect(Object.keys(services.balancer.depends_on)).toEqual([
      "minio-0",
      "minio-1",
      "minio-2",
      "minio-3",
    ]); // prettier-ignore
    expect(configs.balancer.content).toContain(`    option httpchk
    http-check send meth GET uri /minio/health/live ver HTTP/1.1 hdr Host minio
    http-check expect status 200
    default-server check port 9000 `);
    expect(configs.balancer.content).toContain("server-template minio- 4 minio:9000");
  });
});

describe("`join` in a distributed cluster", () => {
  const roles = ["mixcoord", "proxy", "querynode", "datanode", "streamingnode"];
  const joining = (members: string, more = "") =>
    compiled(`cluster p distributed < milvus 2.6.27; ${more}
      target compose { join "infra" { members ${members} } } >`);
  const store = 'external s3 "shared-minio:9000" { bucket vectors; credentials secret "s3" }';
  const networksOf = ({ networks }: Tree) =>
    Array.isArray(networks) ? networks : Object.keys(networks);

  test("puts every role on the network if it names all", () => {
    const { file, said } = joining("all except etcd", store);
    expect(said).not.toContain("unsupported-by-compose");
    for (const role of roles) expect(networksOf(file.services[role])).toEqual(["backend", "infra"]);
    expect(networksOf(file.services.etcd)).toEqual(["backend"]);
    expect(file.networks.backend).toEqual({ internal: true });
  });

  test("keeps the balancer away from another project's `proxy`", () => {
    const { file } = joining(roles.join(", "));
    expect(file.services.proxy.networks).toEqual({
      backend: { aliases: ["proxy-replicas"] },
      infra: { aliases: ["p-proxy"] },
    });
    expect(file.configs.balancer.content).toContain(" proxy-replicas:19530\n");
  });

  test("is an error that names the roles if it names only some", () => {
    expect(joining("proxy, querynode").said).toMatch(
      /error.* querynode .*"infra"(?=.*mixcoord)(?=.*datanode)(?=.*streamingnode)/,
    );
  });

  test("lets the balancer answer if it names only the proxy", () => {
    const { file, said } = joining("proxy");
    expect(said).toBe("");
    expect(file.services.balancer.networks.infra).toEqual({ aliases: ["proxy", "p-proxy"] });
  });

  test.each([
    [store, "shared-minio"],
    ['config { trace.exporter otlp; trace.otlp.endpoint "collector:4317" }', "collector"],
  ])("warns if only the balancer is beside %s", (statement, host) => {
    expect(joining("proxy", statement).said).toContain(`[unsupported-by-compose] if "${host}"`);
    expect(joining("all except etcd", statement).said).not.toContain(`"${host}"`);
  });

  test("puts other components on the network themselves", () => {
    const more = "monitor; expose grafana 127.0.0.1:3000; storage pulsar(3)";
    const { file } = joining("prometheus, pulsar", more);
    const joined = Object.keys(file.services).filter((name) =>
      networksOf({ networks: file.services[name].networks ?? [] }).includes("infra"),
    );
    expect(joined).toContain("prometheus");
    expect(joined).not.toContain("balancer");
  });
});
