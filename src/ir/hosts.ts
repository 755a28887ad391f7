/** Host names and addresses as processes dial them. */
import { isLoopback } from "./queries.ts";

/** Whether a process that dials this host reaches itself: a loopback address, its name, or the wildcard address. */
export function isOwnHost(host: string): boolean {
  if (/^(?:localhost|0\.0\.0\.0|\[(?:0*:)+0*\])$/i.test(host)) return true;
  // `127.example.com` is a name.
  return isLoopback(host) && !/[a-z]/i.test(host);
}

/** A health check of the own host with BusyBox's wget. That ignores `no_proxy`, so `-Y off` turns proxies off. */
export function wgetCheck(port: number, path: string): string[] {
  return ["wget", "-q", "-Y", "off", "-O", "/dev/null", `http://127.0.0.1:${port}${path}`];
}

/** Endings that make `a.b` a domain, and not the Service `a` in the namespace `b`. */
const domainEnding = /^(?:com|net|org|info|cloud|internal|local|lan|corp|home|example|invalid)$/;

/** The namespace, if a host name can be that of a Service: `minio`, `minio.tenant` or `minio.tenant.svc.…`. */
export function namespaceOfHost(host: string, ownNamespace: string): string | undefined {
  if (!/^[a-z0-9.-]+$/i.test(host)) return undefined;

  const labels = host.toLowerCase().split(".");
  const [, second, third] = labels;
  if (labels.indexOf("svc") >= 2) return labels[labels.indexOf("svc") - 1];
  if (second === undefined) return ownNamespace;
  return third === undefined && !domainEnding.test(second) ? second || undefined : undefined;
}
