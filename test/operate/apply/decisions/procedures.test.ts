/** When `apply` may upgrade or roll back, and what it takes for a copy that it may delete. */

import { expect, test } from "vitest";
import { refuseLocked } from "../../../../src/operate/apply/locks.ts";
import { findCopies as findVolumes } from "../../../../src/operate/apply/procedures/docker-copies.ts";
import { findCopies as findClaims } from "../../../../src/operate/apply/procedures/kubernetes.ts";
import {
  describeStorage,
  markPassedCopies,
  parseCopyState,
} from "../../../../src/operate/apply/procedures/state.ts";
import {
  chooseOldVersion,
  chooseRollback,
  refuseMoveBesideCopy,
  refuseSecondCopy,
  settledCodes,
  settlePlan,
} from "../../../../src/operate/jobs/planning/decisions.ts";

const unfinished = (job, from, isOver = true) => ({
  procedure: { job, isUnfinished: true },
  job,
  from,
  run: "1234abcd",
  isOver,
});
const cluster = (versions, lock = undefined) => ({
  lock,
  roles: versions.map((version) => ({ version, image: "my/milvus" })),
});

test.each([
  [cluster(["2.6.26"]), "2.6.26"],
  [cluster(["2.6.27", "2.6.9"]), "2.6.9"],
  [cluster(["2.6.27"], unfinished("upgrade", "2.6.26")), "2.6.26"],
  [cluster(["2.6.27"], unfinished("upgrade", "2.6.27")), "unfinished-upgrade"],
  [cluster(["3.0.6"]), "older-milvus"],
  [cluster([undefined]), "unknown-version"],
  [cluster([]), "not-installed"],
])("the old side of an upgrade to 2.6.27, case %#", (state, expected) => {
  const from = chooseOldVersion(state, "2.6.27");
  expect(from.code ?? from).toBe(expected);
});

test("only the same job goes on, and only when its last run is over", () => {
  const code = (lock) => refuseLocked("shop", lock, lock.job === "upgrade")?.code;
  expect(code(unfinished("upgrade", "2.6.26"))).toBeUndefined();
  expect(code(unfinished("upgrade", "2.6.26", false))).toBe("locked-cluster");
  expect(code(unfinished("move", undefined))).toBe("unfinished-procedure");
});

test("a rollback needs the program of its copy, and does not pass an unfinished upgrade", () => {
  const code = (versions, lock) =>
    chooseRollback(
      cluster([], lock),
      versions.map((version) => ({ version, state: "ready" })),
      "2.6.26",
    ).refusal?.code;
  expect(code(["2.5.27", "2.6.26"])).toBeUndefined();
  expect(code([], unfinished("upgrade", "2.6.26"))).toBeUndefined();
  expect(code([undefined])).toBe("missing-copy");
  expect(code(["2.5.27"])).toBe("edit-not-undone");
  expect(code(["2.6.26"], unfinished("upgrade", "2.6.27"))).toBe("edit-not-undone");
});

test.each([
  ["upgrade", "other-milvus-line", []],
  ["upgrade", "skipped-version", ["skipped-version"]],
  ["upgrade", "older-milvus", ["older-milvus"]],
  ["rollback", "older-milvus", []],
  ["move", "older-milvus", ["older-milvus"]],
  ["move", "skipped-version", ["skipped-version"]],
])("%s with the change %s", (procedure, code, refused) => {
  const plan = { difference: { changes: [{ code, rank: "data", causes: [] }] }, refusals: [] };
  const { refusals } = settlePlan(plan, [{ code: "missing-secret" }], settledCodes[procedure]);
  expect(refusals.map((refusal) => refusal.code)).toEqual(["missing-secret", ...refused]);
});

test("volumes of other projects, of Compose and of the user are no copies", () => {
  const moved = (project) => ({ "milvusc.moved": project, "milvusc.location": `${project}_etcd` });
  const volumes = [
    { Name: "shop-2.6.26" },
    { Name: "shop-test-2.6.26" },
    { Name: "shop-1.4.0" },
    { Name: "shop-2.6.25", Labels: { "com.docker.compose.project": "shop" } },
    { Name: "shop-milvusc-moved-1", Labels: moved("shop") },
    { Name: "shop-test-milvusc-moved-1", Labels: moved("shop-test") },
  ];
  expect(
    findVolumes(volumes, "shop").flatMap(({ objects }) => objects.map(describeStorage)),
  ).toEqual(["volume shop-2.6.26", "volume shop_etcd"]);
});

test("a spare that may have the only data, and a clone of a spare, are no copies", () => {
  const spare = (name, state) => ({
    kind: "PersistentVolumeClaim",
    metadata: {
      name,
      labels: { "milvusc/spare": "spare" },
      annotations: { "milvusc/state": state },
    },
  });
  const record = (name) => ({
    kind: "ConfigMap",
    metadata: { name },
    data: { methods: "data-0 pvc" },
  });
  const all = [
    record("milvusc-upgrade-shop-2-6-26"),
    record("milvusc-upgrade-shop-test-2-6-25"),
    spare("data-0-spare", "kept"),
    spare("data-1-spare", "verified"),
    spare("my-clone", "kept"),
  ];
  expect(findClaims(all, "shop").flatMap(({ objects }) => objects.map(describeStorage))).toEqual([
    "PersistentVolumeClaim data-0-2-6-26",
    "PersistentVolumeClaim data-0-spare",
  ]);
});

test("an annotation does not change the time of a copy's state", () => {
  const managedFields = [
    { time: "2026-03-01T12:00:00Z", fieldsV1: { "f:data": { "f:state": {} } } },
    { time: "2026-03-02T12:00:00Z", fieldsV1: { "f:metadata": { "f:annotations": {} } } },
  ];
  const metadata = { name: "milvusc-upgrade-shop-2-6-26", managedFields };
  const [copy] = findClaims([{ kind: "ConfigMap", metadata, data: { state: "changed" } }], "shop");
  expect(copy.stateTime).toBe("2026-03-01T12:00:00Z");
});

test.each([
  // The stored state, and the choices with the old and the new Milvus installed: afterwards, and while unfinished.
  ["", "skip refuse cancel cancel"],
  ["copied", "skip refuse cancel restore"],
  ["changed", "restore restore restore restore"],
  ["restoring", "restore restore restore restore"],
  ["restored", "skip refuse restore restore"],
  ["something else", "refuse refuse refuse refuse"],
])("a rollback goes by the state `%s`", (word, expected) => {
  const copies = [{ version: "2.6.26", state: parseCopyState(word) }];
  const choices = [undefined, unfinished("upgrade", "2.6.26")].flatMap((lock) =>
    ["2.6.26", "2.6.27"].map(
      (installed) => chooseRollback(cluster([installed], lock), copies, "2.6.26").kind,
    ),
  );
  expect(choices.join(" ")).toBe(expected);
});

const month = (number) => `2026-0${number}-01T00:00:00Z`;

test.each([
  ["ready", 1, 1, "ready"],
  ["used", 1, 2, "ready"],
  ["used", 1, 4, "used"],
  ["ready", 4, 4, "used"],
])(
  "beside an older version's %s copy from month %i, changed in %i, one from month 3 is %s",
  (state, made, changed, expected) => {
    const older = { version: "2.6.25", state, time: month(made), stateTime: month(changed) };
    const copies = markPassedCopies([older, { version: "2.6.26", state: "ready", time: month(3) }]);
    expect(copies.map((copy) => copy.state)).toEqual([state, expected]);
  },
);

test("neither a move nor a second copy takes a way back away", () => {
  const copy = (state) => ({ version: "2.6.26", state, time: month(2) });
  const moved = (number) => ({ version: undefined, state: "ready", time: month(number) });
  expect(refuseMoveBesideCopy([copy("ready"), moved(1)], false).code).toBe("existing-copy");
  expect(refuseMoveBesideCopy([copy("ready"), moved(3)], false)).toBeUndefined();
  expect(refuseMoveBesideCopy([copy("used")], false)).toBeUndefined();
  expect(refuseMoveBesideCopy([copy("used")], true).remedy[0]).toMatchSnapshot();

  const second = (state, lock) =>
    refuseSecondCopy(cluster([], lock), [copy(state)], "2.6.26")?.code;
  expect([
    second("ready"),
    second("used"),
    second("ready", unfinished("upgrade", "2.6.26")),
  ]).toEqual(["existing-copy", undefined, undefined]);
});
