/** Rules about the machine and its engine. Most can tell before the first start. */
import { compareVersions } from "../../catalog/version.ts";
import { formatAmount } from "../../model/quantity.ts";
import { get } from "../../read/node.ts";
import { currentText } from "../../read/value.ts";
import { listed } from "../../text/lists.ts";
import { describe, logged, loggedByUnready, namesOf, stateOf } from "../evidence.ts";
import { defineSystemRule, findingOf, lineOf, message } from "../rule.ts";
import { isServing, isUnwell, milvusOf, type System } from "../system.ts";

function imageLine({ file }: System): ReturnType<typeof lineOf> {
  return file?.workloads.find(({ product }) => product === "milvus")?.image?.at;
}

function isBefore(version: string | undefined, least: string): boolean {
  const [plain] = /\d+\.\d+\.\d+/.exec(version ?? "") ?? [];
  return plain !== undefined && compareVersions(plain, least) < 0;
}

export const unsuitableProcessor = defineSystemRule({
  code: "unsuitable-processor",
  severity: "error",
  summary: "the processor lacks instructions that an image needs",
  symptoms: ["exit code 132, often with an empty log"],
  why: "Milvus needs SSE4.2 or AVX, and some of its builds need AVX2. A virtual machine may hide them.",
  help:
    "Give the virtual machine the processor type of its host, or use another machine. On ARM, remove `platform: " +
    "linux/amd64`. For MinIO on an old processor, use a tag that ends in -cpuv1.",
  source: "milvus-io/milvus#27552, milvus-io/milvus#29217",
  messages: {
    ended: message`${"who"} cannot run on this processor`,
    lacking: message`the processor lacks ${"instructions"}`,
  },
  check(system, report) {
    const { architecture, instructions } = system.machine ?? {};
    const has = instructions
      ? [`of SSE4.2, AVX and AVX2, the processor has ${listed(instructions) || "none"}`]
      : [];
    const found = loggedByUnready(system, "unsuitable-processor");
    const ended = system.members.filter((one) => one.exitCode === 132 && isUnwell(one));
    const all = [...ended, ...found.map(({ member }) => member)];
    if (all.length > 0) {
      const seen = [
        ...ended.slice(0, 1).map((one) => stateOf(one, system)),
        ...describe(found, system),
        ...has,
      ];
      report("ended", { at: lineOf(all[0], "image"), seen, params: { who: namesOf(all) } });
    } else if (
      architecture === "amd64" &&
      instructions?.includes("avx2") === false &&
      !isServing(system)
    ) {
      const isHopeless = instructions.length === 0;
      report("lacking", {
        at: imageLine(system),
        seen: has,
        severity: isHopeless ? "error" : "warning",
        params: { instructions: isHopeless ? "SSE4.2 and AVX" : "AVX2" },
      });
    }
  },
});

export const unsupportedPageSize = defineSystemRule({
  code: "unsupported-page-size",
  severity: "error",
  summary: "the kernel's memory pages are larger than Milvus' allocator allows",
  symptoms: ["Milvus ends at once on an arm64 machine"],
  why: "The allocator in Milvus' image is built for one size of pages, and ends on a kernel with larger ones.",
  help: "Boot a kernel with pages of 4 KiB. `getconf PAGESIZE` must print 4096.",
  source: "milvus-io/milvus#43516, milvus-io/milvus#30387",
  messages: {
    ended: message`${"who"} cannot run with the page size of this kernel`,
    large: message`the kernel has pages of ${"size"} KiB, with which many Milvus images do not start`,
  },
  check(system, report) {
    const found = logged(system, "unsupported-page-size");
    const { pageSize = 0 } = system.machine ?? {};
    if (found.length > 0) report("ended", findingOf(found, system));
    else if (pageSize > 4096 && !milvusOf(system).some(({ state }) => state === "running"))
      report("large", {
        at: imageLine(system),
        seen: [`the page size is ${pageSize} bytes`],
        severity: "warning",
        params: { size: pageSize / 1024 },
      });
  },
});

export const oldEngine = defineSystemRule({
  code: "old-engine",
  severity: "error",
  summary: "Docker or Compose is too old, or Compose is missing",
  symptoms: [
    "`docker: 'compose' is not a docker command`",
    "`Additional property content is not allowed`",
  ],
  why: "Docker before 20.10.10 forbids a system call with which current images start threads.",
  help: "Install a current Docker with its Compose plugin.",
  source: "zilliztech/milvus_cli#86; docs.docker.com/reference/compose-file/configs",
  messages: {
    threads: message`${"who"} may not start threads`,
    old: message`${"what"} is older than ${"least"}`,
    missing: message`Compose is not installed`,
  },
  check(system, report) {
    const { tool, version, composeVersion } = system.platform;
    const found = loggedByUnready(system, "old-engine");
    if (found.length > 0) report("threads", findingOf(found, system));
    if (found.length > 0 || system.file === undefined || isServing(system)) return;
    const old = { at: undefined, seen: [], severity: "warning" } as const;
    if (tool === "docker" && isBefore(version, "20.10.10") && !isBefore(version, "10.0.0"))
      report("old", { ...old, params: { what: `Docker ${version}`, least: "20.10.10" } });
    if (composeVersion === "none" && system.members.length === 0)
      report("missing", {
        ...old,
        seen: [`\`${tool} compose version\` fails`],
        why: "The file cannot be started without Compose.",
        help: `Install the Compose plugin${tool === "podman" ? " or podman-compose" : ""}.`,
      });
    const configs = [...(get(system.file.root, "configs")?.fields?.values() ?? [])];
    const inline = configs.map((one) => get(one, "content")).find(Boolean);
    // podman-compose has versions of its own, from 1.0.
    if (
      inline &&
      isBefore(composeVersion, "2.23.1") &&
      (tool === "docker" || !isBefore(composeVersion, "2.0.0"))
    )
      report("old", {
        at: inline.keyAt,
        seen: [],
        why: "Older releases of Compose reject a config that has its `content` in the file.",
        params: { what: `Compose ${composeVersion}`, least: "2.23.1" },
      });
  },
});

/** Half of what Milvus' manual asks for a standalone. Below it, even a trial runs out. */
const leastMemory = 4 * 2 ** 30;

export const smallMachine = defineSystemRule({
  code: "small-machine",
  severity: "warning",
  summary: "the engine has less memory than the cluster needs",
  symptoms: ["exit code 137, although the container is below its limit"],
  why: "Milvus plans with its limit, and the kernel ends it when the machine's memory runs out first.",
  help: "Give the machine more memory (in Docker Desktop: Settings, Resources), or lower the limit.",
  source: "milvus.io/docs/prerequisite-docker.md",
  messages: { small: message`the engine has ${"has"} of memory, and ${"who"} needs ${"needs"}` },
  check({ machine, file }, report) {
    const has = machine?.memory;
    if (!has || file?.mode === undefined) return;
    const above = file.workloads.find(
      ({ limits }) => Number(currentText(limits.memory)) > has * 1.1,
    );
    const needs = above ? Number(currentText(above.limits.memory)) : leastMemory;
    if (needs <= has * 1.1) return;
    report("small", {
      at: above?.limits.memory?.at,
      seen: [],
      params: { has: formatAmount(has), who: above?.name ?? "Milvus", needs: formatAmount(needs) },
    });
  },
});
