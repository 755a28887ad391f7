/** Network policies allow connections to the HTTP proxies in variables such as `HTTPS_PROXY`, and to nothing else. */
import { expect, test } from "vitest";
import { clusterWith, manifests } from "../k8s/manifests.ts";
import { podsOf, waysOut } from "../k8s/policies.ts";

function ways(variables: Readonly<Record<string, string>>): readonly string[] {
  const list = Object.entries(variables).map(([name, value]) => `${name} "${value}"`);
  const objects = manifests(clusterWith("", `querynode { variables { ${list.join("; ")} } }`));
  return waysOut(
    objects,
    podsOf(objects).find(({ name }) => name === "querynode"),
  );
}

test("an IP address is allowed exactly, a host name only by its port", () => {
  expect(ways({ HTTPS_PROXY: "http://10.1.2.3:3128" })).toEqual(["10.1.2.3/32:3128"]);
  expect(ways({ https_proxy: "http://user:word@proxy.example.com:8080/" })).toEqual(["*:8080"]);
});

test.each([
  ["proxy.example.com", 80],
  ["http://proxy.example.com", 80],
  ["https://proxy.example.com", 443],
  ["socks5://proxy.example.com", 1080],
  ["proxy.example.com:3128", 3128],
])("%s listens on %i", (address, port) => {
  expect(ways({ HTTP_PROXY: address })).toEqual([`*:${port}`]);
});

test("the same proxy twice is one rule, and an invalid address is ignored", () => {
  const both = { HTTP_PROXY: "http://p:3128", HTTPS_PROXY: "http://p:3128" };
  expect(ways(both)).toEqual(["*:3128"]);
  expect(ways({ HTTPS_PROXY: "", NO_PROXY: "10.0.0.0/8", HTTP_PROXY: "http://" })).toEqual([]);
});
