/**
 * A real API server with the operator's own definition of its resource accepts the files strictly, without a warning,
 * and keeps each field. `MILVUSC_OPERATOR_CRD` is config/crd/bases/milvus.io_milvuses.yaml of
 * zilliztech/milvus-operator, or several of them, separated by colons.
 */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Resolved } from "../../src/ir/origins.ts";
import { operator } from "../../targets/operator/target.ts";
import { compileProgram, emitted, isSupported } from "../generator/compiled.ts";
import { resolved } from "../generator/deployment.ts";
import { runs } from "../generator/runs.ts";
import { compileFixture } from "../support/fixture.ts";
import { parse, type Tree } from "../targets/k8s/manifests.ts";
import {
  type ApiServer,
  addDefinitions,
  findApiServer,
  newest,
  type Release,
  withKnownKinds,
} from "./api-server.ts";
import { gpuPool, withLogFiles } from "./charts/programs.ts";
import { notKept } from "./kept.ts";
import { type Availability, withOracle } from "./support.ts";

const minutes = 60_000;
const fixtures = join(import.meta.dirname, "../../fixtures/valid");

/** Other ports than for manifests: all API servers may run at the same time. */
const release: Release = { ...newest, oracle: "operator", port: 36463 };

interface OperatorServer extends ApiServer {
  readonly definition: string;
}

function find(file: string, index: number): Availability<OperatorServer> {
  if (!existsSync(file))
    return { reason: "MILVUSC_OPERATOR_CRD names no file with the operator's definition" };
  const { oracle, reason } = findApiServer({ ...release, port: release.port + 10 * index });
  return reason === undefined
    ? { oracle: { ...oracle, definition: readFileSync(file, "utf8") } }
    : { reason };
}

function fixtureDeployments(): readonly (readonly [string, Resolved])[] {
  return readdirSync(fixtures).flatMap((fixture) =>
    compileFixture(join(fixtures, fixture))
      .resolved.filter((one) => isSupported(operator, one))
      .map((one) => [`${fixture}/${one.deployment.name}`, one] as const),
  );
}

/** The resource and the additional Services. */
function textOf(one: Resolved): string {
  return emitted(one, operator)
    .filter(({ path }) => path.endsWith(".yaml"))
    .map(({ text }) => withKnownKinds(text))
    .join("---\n");
}

type Count = { readonly meta: { cases?: number } };

for (const [index, file] of (process.env.MILVUSC_OPERATOR_CRD ?? "").split(":").entries())
  withOracle(release.oracle, () => find(file, index), checkWith);

function checkWith(server: OperatorServer): void {
  const { start, kubectl, stop, definition } = server;
  beforeAll(() => {
    start();
    addDefinitions(server);
    // Applied on the server's side: the definition is too long for the annotation that kubectl adds otherwise.
    const applied = kubectl(["apply", "--server-side", "-f", "-"], definition);
    expect(applied.stderr).toBe("");
    const isServed = () => kubectl(["get", "milvuses.milvus.io", "-A"]).status === 0;
    for (let attempt = 0; attempt < 120 && !isServed(); attempt += 1)
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
  }, 2 * minutes);
  afterAll(stop);
  const known = new Set<string>();

  function makeNamespace(name: string): void {
    if (!known.has(name)) kubectl(["create", "namespace", name]);
    known.add(name);
  }

  function ask(text: string) {
    return kubectl(
      ["apply", "--dry-run=server", "--validate=strict", "-o", "json", "-f", "-"],
      text,
    );
  }

  function check(all: readonly Resolved[]): void {
    const texts = all.map(textOf);
    const sent = texts.flatMap(parse);
    for (const { metadata } of sent) makeNamespace(metadata.namespace);
    const { status, stdout, stderr } = ask(texts.join("---\n"));
    expect(stderr).toBe("");
    expect(status).toBe(0);
    const answer = JSON.parse(stdout);
    const answered: readonly Tree[] = answer.kind === "List" ? answer.items : [answer];
    expect(answered.length).toBe(sent.length);
    for (const [index, one] of sent.entries())
      expect(notKept(one, answered[index], `${one.kind}/${one.metadata.name}`)).toEqual([]);
  }

  test("a GPU pool", () => check(compileProgram(gpuPool).resolved));

  test("resource groups", () =>
    check(
      compileProgram(`cluster rg distributed < milvus 2.6.27; monitor; roles { cpu 2; memory 8Gi }; querynode x2
        group hot { default; querynode x2..6 { spread zone; variables { A b } }; streamingnode x2 }
        target k8s {
          place querynode-hot { node-label "pool" "large"; tolerate "spot" }
          label pod querynode-hot "a/b" "c"; annotate pod querynode-hot "a/b" "c"
        } >`).resolved,
    ));

  test("log files", () =>
    check(Object.values(withLogFiles).flatMap((one) => compileProgram(one).resolved)));

  describe("the API server rejects", () => {
    const [one] = compileProgram("cluster odd standalone < milvus 2.6.27 >").resolved;
    const broken: readonly (readonly [string, string, Tree])[] = [
      ["a field nobody knows", 'unknown field "spec.mod"', { mod: "cluster" }],
      [
        "a role's field nobody knows",
        'unknown field "spec.components.standalone.replica"',
        { components: { standalone: { replica: 1 } } },
      ],
      ["a text for a number", "spec.components.rollingMode", { components: { rollingMode: "2" } }],
      ["an unknown queue", "msgStreamType", { dependencies: { msgStreamType: "sqs" } }],
    ];
    test.each(broken)("%s", (_name, said, spec) => {
      const [resource] = parse(textOf(one as Resolved));
      makeNamespace(resource.metadata.namespace);
      const { status, stderr } = ask(JSON.stringify({ ...resource, spec }));
      expect(status).not.toBe(0);
      expect(stderr).toContain(said);
    });
  });

  describe("the API server accepts", () => {
    test.each(fixtureDeployments())("%s", (_name, one) => check([one]), minutes);

    test(
      "random programs",
      async ({ task }: { task: Count }) => {
        const supported = resolved.filter((one) => isSupported(operator, one));
        const ten = fc.array(supported, { minLength: 10, maxLength: 10 });
        task.meta.cases = 0;
        await fc.assert(
          fc.property(ten, (all) => {
            check(all);
            task.meta.cases = (task.meta.cases ?? 0) + all.length;
          }),
          { ...runs(10), endOnFailure: true },
        );
      },
      30 * minutes,
    );
  });
}
