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
