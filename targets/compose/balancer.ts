/** HAProxy, a load balancer for published ports. It finds replicas through Docker's DNS and checks their health. */

import { invariant } from "../../src/base/diagnostics/diagnostic.ts";
import { nonEmpty } from "../../src/compiler/artifact.ts";
import { takeName } from "../../src/compiler/target.ts";
import { wgetCheck } from "../../src/ir/hosts.ts";
import type { Check, Component } from "../../src/ir/schema.ts";
import { serviceNames, serviceOf } from "../../src/ir/service-names.ts";
import { mayStartWithout, profilesOf } from "../../src/ir/service-profiles.ts";
import { hasQuickStart, restartOf } from "../../src/ir/target-settings.ts";
import { seldomCheck, startIntervalOf } from "../shared/quick-start.ts";
import { renderTemplate } from "../shared/template.ts";
import type { Served } from "./attachment.ts";
import { list, logging, privileges, profileList, waitFor, writtenLabels } from "./container.ts";
import type { Layout } from "./layout.ts";
import { ownName } from "./names.ts";
import { aliasesOn, networkList, publishedPort, replicasHost } from "./network.ts";
import { balancerCommand, definingVariable, type SharedText } from "./settings-files.ts";
import { fieldsOf, type Service } from "./shared.ts";
import haproxyTemplate from "./templates/haproxy.cfg.ejs?raw";
import { literal } from "./text.ts";

/** Path in the official image: docker-library/haproxy, 3.0/alpine/Dockerfile. */
const configurationFile = "/usr/local/etc/haproxy/haproxy.cfg";

/** Minimum number of HAProxy server slots, so that `--scale` works up to this count without a rebuild. */
const spareSlots = 10;

interface Frontend {
  readonly served: Served;
  /** Port on which the balancer listens. */
  readonly port: number;
}

interface Balancer {
  readonly name: string;
  readonly service: Service;
  readonly configuration: SharedText;
}

/** Seconds between two health checks. */
const usualInterval = 5;

export function balancer(layout: Layout): Balancer | undefined {
  const { deployment, attachments } = layout;
  const fronts = listen(attachments.served);
  const first = fronts[0]?.served.component;
  if (first === undefined) return undefined;
  const name = ownName("balancer", deployment);
  const healthPort = freePort(8404, new Set(fronts.map(({ port }) => port)));
  const interval = hasQuickStart(deployment) ? seldomCheck.intervalSeconds : usualInterval;
  const components = [...new Set(fronts.map(({ served }) => served.component))];
  const ports = fronts.flatMap(({ served: { outside, endpoint }, port }) =>
    outside.map((publication) => publishedPort(publication, port, endpoint.protocol)),
  );
  const file = {
    path: configurationFile,
    text: literal(configuration(fronts, healthPort, layout)),
  };

  // The balancer starts whenever one of its components does.
  const lists = components.map((component) => profilesOf(component.name, deployment));
  const profiles = lists.some((names) => names.length === 0) ? [] : [...new Set(lists.flat())];
  const waits = components.flatMap((component) => {
    const mayBeOff = mayStartWithout(profiles, profilesOf(component.name, deployment));
    const wait = waitFor("service_healthy", undefined, mayBeOff);
    return serviceNames(component, deployment).map((service) => [service, wait] as const);
  });

  const fields = fieldsOf({
    image: literal(deployment.balancerImage),
    profiles: profileList(profiles),
    restart: restartOf(deployment) ?? first.restart,
    // HAProxy needs no capabilities: in a container, even a non-root user may bind ports below 1024.
    ...privileges({ capabilities: [] }),
    command: balancerCommand(configurationFile),
    environment: new Map([definingVariable(file)]),
    configs: [{ source: name, target: configurationFile }],
    // A program cannot name the balancer, so it gets the labels of `all`.
    labels: nonEmpty(new Map(writtenLabels(deployment.components, deployment))),
    ports: nonEmpty(ports),
    networks: networkList([...attachments.balancerNetworks.keys()], (network) =>
      (attachments.balancerNetworks.get(network) ?? []).flatMap((one) => [
        serviceOf(one.name, deployment),
        ...aliasesOn(network, one, layout),
      ]),
    ),
    depends_on: new Map(waits),
    healthcheck: {
      // The image is based on Alpine, which has wget (docker-library/haproxy, 3.0/alpine/Dockerfile).
      test: list(["CMD", ...wgetCheck(healthPort, "/")]),
      interval: `${interval}s`,
      timeout: "5s",
      // The balancer must not become unhealthy while new replicas start, or `docker compose up --wait` would fail.
      retries: Math.ceil(Math.max(...components.map(secondsToStart)) / interval),
      start_period: "30s",
      start_interval: startIntervalOf(deployment),
    },
    logging: logging(first.logging),
  });
  return {
    name,
    service: { name, fields, before: balancerComment(components, layout) },
    configuration: file,
  };
}

/** How long a component may take to start before Docker marks it unhealthy. */
function secondsToStart({ health }: Component): number {
  return health.startSeconds + health.intervalSeconds * health.retries;
}

function balancerComment(components: readonly Component[], { attachments }: Layout): string {
  const names = components.map(({ name }) => name).join(", ");
  if (attachments.joined.some(({ setting }) => setting.isClientOnly))
    return (
      `Forwards client connections to ${names}, so that containers on shared networks can't ` +
      "reach Milvus's internal ports."
    );
  return `Load balancer: spreads connections to the published ports across all replicas of ${names}.`;
}

/** Picks the balancer's listening ports. Prefers each endpoint's own port, which other components expect. */
function listen(all: readonly Served[]): readonly Frontend[] {
  const taken = new Set<number>();
  return all.map((served) => {
    const { endpoint } = served;
    const outside = served.outside.find(({ port }) => port !== 0) ?? endpoint;
    const isExpected = all.some((other) => other.endpoint.port === outside.port);
    const wanted = isExpected ? [endpoint.port] : [endpoint.port, outside.port];
    const port = wanted.find((one) => !taken.has(one)) ?? freePort(20_000, taken);
    taken.add(port);
    return { served, port };
  });
}

function freePort(first: number, taken: ReadonlySet<number>): number {
  let port = first;
  while (taken.has(port)) port += 1;
  return port;
}

function configuration(fronts: readonly Frontend[], healthPort: number, layout: Layout): string {
  const names = new Set<string>();
  const view = fronts.map(({ served: { component, endpoint }, port }) => {
    const name = takeName(`${component.name}-${endpoint.name}`, names);
    return {
      name,
      port,
      host: replicasHost(component, layout),
      target: endpoint.port,
      slots:
        component.identity === "members" ? component.count : Math.max(component.count, spareSlots),
      check: checkOf(component.health.ready, endpoint.port),
    };
  });
  return renderTemplate(haproxyTemplate, { fronts: view, healthPort }, haproxyWord);
}

/** Converts a health check for HAProxy. Command checks become TCP checks. */
function checkOf(check: Check, port: number): { readonly port: number; readonly path: string } {
  if (check.kind === "http") return { port: check.port, path: check.path };
  return { port: check.kind === "tcp" ? check.port : port, path: "" };
}

/** Accepts only names, numbers and paths, which need no quotes in haproxy.cfg. */
function haproxyWord(text: string): string {
  invariant(/^[A-Za-z0-9._/?=&-]*$/.test(text), `${JSON.stringify(text)} needs quotes`);
  return text;
}
