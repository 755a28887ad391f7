import { productOf } from "../../../catalog/products.ts";
import { exposedStore } from "../../../compiler/passes/ports/exposed-store.ts";
import { otherHosts } from "../../../compiler/passes/ports/published.ts";
import { isLoopback } from "../../../ir/queries.ts";
import { unprotectedPorts } from "../../../view/cluster/seaweedfs.ts";
import { currentText } from "../../../view/value.ts";
import { type Port, settingOf, storeOf, type Workload } from "../../../view/view.ts";
import { defineYamlCheck, type LintContext } from "../rule.ts";
import { idleStores, openingsOf, randomPortsOf } from "../view-queries.ts";

export const exposedStoreInYaml = defineYamlCheck(exposedStore, {
  via: "program",
  withoutLabels: true,
  help:
    "Put `127.0.0.1:` before the host port (or set `host_ip` in the long " +
    "syntax), or remove the entry from `ports`.",
  examples: {
    wrong: { etcd: "ports: [2379:2379]" },
    right: { etcd: "ports: [127.0.0.1:2379:2379]" },
  },
  check(context) {
    for (const workload of [...context.servers, ...context.view.neighbours])
      for (const port of workload.count > 0 ? workload.ports : []) {
        const server = unprotectedServerAt(context, workload, port);
        if (server === undefined || isLoopback(currentText(port.address))) continue;
        context.report("unprotected", {
          at: port.at,
          component: workload.component,
          params: { port: port.target, name: workload.name, server },
          help: "Don't publish this port. SeaweedFS only asks for credentials on its S3 port.",
        });
      }
    for (const role of context.roles) {
      const open = role.ports.find(
        ({ target, address }) =>
          !isLoopback(currentText(address)) && embeddedEtcdPorts(context, role).includes(target),
      );
      if (open)
        context.report("loginless", {
          at: open.at,
          openPort: open.target,
          component: role.component,
          params: { component: `the embedded etcd in "${role.name}"`, who: otherHosts },
          help: `Remove port ${open.target} from \`ports\`. Milvus doesn't need it to be published.`,
        });
    }
    const isMeant = (workload: Workload, port: Port) =>
      (productOf(workload.product ?? "")?.kind ?? "console") !== "console" &&
      unprotectedServerAt(context, workload, port) === undefined;
    for (const opening of openingsOf(context, isMeant))
      context.report("service", {
        ...opening,
        severity: "warning",
        help: `Set \`${opening.params.field}\` to ClusterIP, and connect with \`kubectl port-forward\`.`,
      });
    for (const opening of randomPortsOf(context, isMeant))
      context.report("service", { ...opening, severity: "warning" });
    for (const { name, component, ports } of idleStores(context)) {
      const open = ports.find(({ address }) => !isLoopback(currentText(address)));
      if (open)
        context.report("login", {
          at: open.at,
          openPort: open.target,
          component,
          params: { component: name, who: otherHosts },
          severity: "warning",
          why: "Anyone who can reach the port can try to guess passwords and exploit vulnerabilities.",
        });
    }
  },
});

/** The ports on which an embedded etcd lets in anybody from outside its container. By default, there are none. */
function embeddedEtcdPorts({ view, fileAt }: LintContext, role: Workload): readonly number[] {
  if (storeOf(view, "metadata")?.product !== "embedded-etcd") return [];
  const file = fileAt(role, currentText(settingOf(view, "etcd.config.path")));
  if (file === undefined) return [];
  // Milvus' own start script writes the file, with this port. Publishing it has no other purpose.
  if ("why" in file) return [2379];
  const textOf = (name: string) => currentText(file.find(({ key }) => key === name)?.value);
  const needsCertificate = textOf("client-transport-security.client-cert-auth") === "true";
  return [...textOf("listen-client-urls").matchAll(/(https?):\/\/([^,\s]*):(\d+)/g)]
    .filter(([, scheme]) => scheme === "http" || !needsCertificate)
    .filter(([, , host = ""]) => !/^(?:localhost$|127\.|\[::1\])/.test(host))
    .map(([, , , port]) => Number(port));
}

/** The server of SeaweedFS, such as its filer, that lets anybody in at this port. */
function unprotectedServerAt(
  { fileAt }: LintContext,
  workload: Workload,
  { target }: Port,
): string | undefined {
  if (workload.product !== "seaweedfs") return undefined;
  const found = unprotectedPorts(workload, fileAt).find(({ port }) => port === target);
  if (found === undefined) return undefined;
  const title = ["master", "filer"].includes(found.part) ? found.part : `${found.part} server`;
  return found.isGrpc ? "gRPC API" : title;
}
