/** Processes receive values exactly as they were written. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Component, Template, TemplatePart } from "../../../src/ir/schema.ts";
import { partRenderer } from "../../../targets/k8s/names.ts";
import { layOut } from "../../../targets/shared/kubernetes/layout.ts";
import { literal, renderTexts } from "../../../targets/shared/kubernetes/text.ts";
import { runs } from "../../generator/runs.ts";
import { resolveText } from "./manifests.ts";

/** Expands `$(NAME)` as Kubernetes does, byte by byte (third_party/forked/golang/expansion). */
function expand(input: string, variables: Readonly<Record<string, string>>): string {
  const bytes = Buffer.from(input);
  let out = "";
  let start = 0;
  const parts: (string | Buffer)[] = [];
  for (let at = 0; at < bytes.length; at += 1) {
    if (bytes[at] !== 0x24 || at + 1 >= bytes.length) continue;
    parts.push(bytes.subarray(start, at));
    const next = bytes[at + 1] as number;
    const end = bytes.indexOf(0x29, at);
    if (next === 0x24) at += 1;
    if (next === 0x28 && end !== -1) {
      const name = bytes.subarray(at + 2, end).toString();
      parts.push(variables[name] ?? `$(${name})`);
      at = end;
    } else if (next === 0x28) {
      parts.push("$(");
      at += 1;
    } else if (next === 0x24) parts.push("$");
    else {
      // Like Kubernetes, this turns the byte after a single `$` into a character, which damages non-ASCII text.
      parts.push(`$${String.fromCharCode(next)}`);
      at += 1;
    }
    start = at + 1;
  }
  parts.push(bytes.subarray(start));
  out = Buffer.concat(
    parts.map((part) => (typeof part === "string" ? Buffer.from(part) : part)),
  ).toString();
  return out;
}

const one = resolveText(
  "cluster a distributed < milvus 2.6.27; storage kafka(3), minio(4), etcd(3) >",
);
const layout = layOut(one.deployment, "k8s");
const etcd = layout.componentByName.get("etcd") as Component;
const kafka = layout.componentByName.get("kafka") as Component;

function rendered(value: Template, component?: Component) {
  return renderTexts([{ name: "VALUE", value }], partRenderer(layout, component)).environment;
}

test("any literal text survives the expansion", async () => {
  const nasty = fc.array(
    fc.constantFrom("$", "$$", "(", ")", "$(HOME)", "é", "😀", "a", "{", "}"),
    {
      maxLength: 12,
    },
  );
  await fc.assert(
    fc.property(nasty, (pieces) => {
      const text = pieces.join("");
      expect(expand(literal(text), { HOME: "/root" })).toBe(text);
    }),
    runs(2000),
  );
});

test("text without references stays readable", () => {
  expect(literal("-Xmx1g $HOME ${x 5$")).toBe("-Xmx1g $HOME ${x 5$");
  expect(literal("$(HOME)")).toBe("$$(HOME)");
});

describe("a member refers to itself", () => {
  const self = (what: "host" | "name" | "number", offset = 0): TemplatePart => ({
    kind: "self",
    what,
    offset,
  });

  test("by the name of its pod and its headless Service", () => {
    expect(rendered(["http://", self("host"), ":2380"], etcd)).toEqual([
      { name: "POD_NAME", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } },
      { name: "VALUE", value: "http://$(POD_NAME).etcd-headless:2380" },
    ]);
  });
  test("by its number, which is part of the pod's name", () => {
    expect(rendered([self("number", 1)], kafka)).toEqual([
      {
        name: "POD_INDEX",
        valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } },
      },
      { name: "VALUE", value: "$(POD_INDEX)" },
    ]);
  });
  test("by its address if it has no name", () => {
    expect(rendered([self("host")])).toContainEqual({
      name: "POD_IP",
      valueFrom: { fieldRef: { fieldPath: "status.podIP" } },
    });
  });
});

test("members have the same numbers in names and in texts", () => {
  const voters = kafka.variables.find(({ name }) => name === "KAFKA_CONTROLLER_QUORUM_VOTERS");
  expect(rendered(voters?.value ?? "")).toEqual([
    {
      name: "VALUE",
      value:
        "1@kafka-1.kafka-headless:9093,2@kafka-2.kafka-headless:9093,3@kafka-3.kafka-headless:9093",
    },
  ]);
});

describe("secrets", () => {
  const secret: TemplatePart = { kind: "secret", secret: "s.1", key: "password" };
  test("alone are a reference", () => {
    const source = { secretKeyRef: { name: "s.1", key: "password" } };
    expect(rendered([secret])).toContainEqual({ name: "VALUE", valueFrom: source });
  });
  test("within other text are an earlier variable", () => {
    expect(rendered(["user:", secret, "@"])).toEqual([
      {
        name: "SECRET_S_1_PASSWORD",
        valueFrom: { secretKeyRef: { name: "s.1", key: "password" } },
      },
      { name: "VALUE", value: "user:$(SECRET_S_1_PASSWORD)@" },
    ]);
  });
});
