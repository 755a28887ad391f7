/** The policies admit no more than the program names. */
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvusc } from "../../../support/command-line.ts";

const pods = (namespace: string, matchLabels: object): object => ({
  namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": namespace } },
  podSelector: { matchLabels },
});

describe.each(["k8s", "helm", "operator"])("%s", (target) => {
  async function admittedTo(port: number, statement: string): Promise<object[]> {
    const files = { "a.mvs": `cluster a standalone < milvus 2.6.27; ${statement} >` };
    const built = await milvusc(["build", "a.mvs", "--target", target, "--out", "out"], { files });

    return Object.entries(built.files)
      .flatMap(([name, text]) => (name.endsWith(".yaml") ? parseAllDocuments(text) : []))
      .map((document) => document.toJS())
      .flatMap((object) => (object?.kind === "NetworkPolicy" && object.spec.ingress) || [])
      .filter(({ ports }) => ports.some((entry) => entry.port === port))
      .flatMap(({ from }) => from);
  }

  test("only the clients with the `pod-label` reach Milvus", async () => {
    const statement = "target k8s { clients namespace web { pod-label app shop } }";
    expect(await admittedTo(19530, statement)).toEqual([pods("web", { app: "shop" })]);
  });

  test("only the Prometheus of one namespace reaches the management port", async () => {
    expect(await admittedTo(9091, "monitor")).toEqual([
      pods("monitoring", { "app.kubernetes.io/name": "prometheus" }),
    ]);
  });
});
