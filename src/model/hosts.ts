/** Host names and addresses as processes dial them. */
import { isLoopback } from "./queries.ts";

/** Whether a process that dials this host reaches itself: a loopback address, its name, or the wildcard address. */
export function isOwnHost(host: string): boolean {
  if (/^(?:localhost|0\.0\.0\.0|\[(?:0*:)+0*\])$/i.test(host)) return true;
  // `127.example.com` is a name.
  return isLoopback(host) && !/[a-z]/i.test(host);
}
