/** Texts with references in the syntax of Compose. */
import { expect, test } from "vitest";
import type { Template } from "../../../src/ir/schema.ts";
import { layOut } from "../../../targets/compose/layout.ts";
import { isValidDefault, literal, renderText } from "../../../targets/compose/text.ts";
import { each, host, self } from "./components.ts";
import { distributed, standalone } from "./deployments.ts";

const many = layOut(distributed());
const one = layOut(standalone());
const reader = { name: "kafka-2", number: 2, component: "kafka" };
const render = (text: Template, layout = many) => renderText(text, reader, layout);

test("each $ is doubled", () => {
  expect(literal("$a $$ $b}{")).toBe("$$a $$$$ $$b}{");
  expect(render(["$", host("etcd"), "$"])).toBe("$$etcd$$");
});

test("names of members, of one and of all", () => {
  expect(render([host("minio"), ":9000"])).toBe("minio:9000");
  expect(render([each("etcd", ["http://", "SELF", ":2379"])])).toBe(
    "http://etcd-0:2379,http://etcd-1:2379,http://etcd-2:2379",
  );
  expect(render([each("etcd", ["SELF"])], one)).toBe("etcd");
  expect(render(["http://", { kind: "ellipsis", component: "minio" }, "/data"])).toBe(
    "http://minio-{0...3}/data",
  );
  expect(render([{ kind: "ellipsis", component: "minio" }], one)).toBe("minio");
  expect(render([self, "/", { kind: "self", what: "name", offset: 0 }])).toBe("kafka-2/kafka-2");
  expect(render([{ kind: "self", what: "number", offset: 1 }])).toBe("3");
});

test("values from the user", () => {
  expect(render([{ kind: "secret", secret: "milvus-minio", key: "accesskey" }])).toBe(
    "$" + "{MILVUS_MINIO_ACCESSKEY:?set it in .env}",
  );
  expect(render([{ kind: "environment", variable: "A" }])).toBe("$" + "{A:?set it in .env}");
  expect(render([{ kind: "environment", variable: "A", default: "$b" }])).toBe("$" + "{A:-$$b}");
  expect(["a", "a{", "}", "a\nb"].map(isValidDefault)).toEqual([true, false, false, false]);
});
