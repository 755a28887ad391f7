/**
 * Builds a Python wheel that runs without Node, by compiling dist/program.js into a Bun executable.
 * Builds for the current platform, unless you name others: `npm run wheel -- linux-aarch64 darwin-aarch64`.
 */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const bunVersion = "1.5.0";

/** Maps Bun platforms to wheel tags. Each tag names the oldest OS that this Bun version supports. */
const tags = {
  "linux-x64": "manylinux_2_17_x86_64",
  "linux-aarch64": "manylinux_2_17_aarch64",
  "darwin-x64": "macosx_13_0_x86_64",
  "darwin-aarch64": "macosx_13_0_arm64",
  "windows-x64": "win_amd64",
};

const { version, description, license } = JSON.parse(readFileSync("package.json", "utf8"));
const here = `${process.platform}-${process.arch === "arm64" ? "aarch64" : process.arch}`;
const platforms = process.argv.length > 2 ? process.argv.slice(2) : [here];
for (const platform of platforms)
  if (!Object.hasOwn(tags, platform))
    throw new Error(`no platform ${platform}, only ${Object.keys(tags).join(", ")}`);

const folder = mkdtempSync(join(tmpdir(), "milvusc-wheel-"));
try {
  installBun();
  for (const platform of platforms) process.stdout.write(`${buildWheel(platform)}\n`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function installBun() {
  const packages = [here, ...platforms].map((platform) => `@oven/bun-${platform}@${bunVersion}`);
  // Without `--force`, npm refuses packages for other platforms.
  const options = ["--force", "--no-audit", "--no-fund", "--loglevel=error"];
  execFileSync("npm", ["install", "--prefix", folder, ...options, ...packages]);
}

function bunFor(platform) {
  return join(folder, `node_modules/@oven/bun-${platform}/bin/bun${suffixOf(platform)}`);
}

function suffixOf(platform) {
  return platform.startsWith("windows") ? ".exe" : "";
}

function buildWheel(platform) {
  const content = join(folder, platform);
  const [data, information] = ["data", "dist-info"].map((name) => `milvusc-${version}.${name}`);
  mkdirSync(join(content, data, "scripts"), { recursive: true });
  mkdirSync(join(content, information, "licenses"), { recursive: true });

  const program = `${data}/scripts/milvusc${suffixOf(platform)}`;
  compile(platform, join(content, program));
  const texts = Object.entries(describe(platform)).map(([name, text]) => {
    writeFileSync(join(content, information, name), text);
    return `${information}/${name}`;
  });
  const record = [program, ...texts].map((path) => recordOf(content, path));
  record.push(`${information}/RECORD,,\n`);
  writeFileSync(join(content, information, "RECORD"), record.join("\n"));

  const wheel = `dist/milvusc-${version}-py3-none-${tags[platform]}.whl`;
  const zip = ["-m", "zipfile", "--create", resolve(wheel)];
  execFileSync("python3", [...zip, data, information], { cwd: content });
  return wheel;
}

/** The files that describe the wheel to pip, and the licences. */
function describe(platform) {
  return {
    METADATA: `Metadata-Version: 2.4
Name: milvusc
Version: ${version}
Summary: ${description}
License-Expression: ${license}
License-File: LICENSE
License-File: THIRD-PARTY-NOTICES.txt
`,
    WHEEL: `Wheel-Version: 1.0
Generator: milvusc
Root-Is-Purelib: false
Tag: py3-none-${tags[platform]}
`,
    "licenses/LICENSE": readFileSync("LICENSE", "utf8"),
    "licenses/THIRD-PARTY-NOTICES.txt": `milvusc contains Bun ${bunVersion}.
Its licences, and those of its libraries: https://bun.com/docs/project/license

${"-".repeat(80)}

${readFileSync("dist/THIRD-PARTY-NOTICES.txt", "utf8")}`,
  };
}

function compile(platform, outfile) {
  const options = [
    "--compile",
    `--target=bun-${platform}`,
    `--compile-executable-path=${bunFor(platform)}`,
    "--bytecode",
    // Delay JIT compilation, since most runs are too short to benefit. With Bun's default, `check` takes 50 % longer.
    "--compile-jit-policy=20",
    // A .env or bunfig.toml in the current folder must not be able to change milvusc's behaviour or run code.
    "--no-compile-autoload-dotenv",
    "--no-compile-autoload-bunfig",
  ];
  execFileSync(bunFor(here), ["build", ...options, `--outfile=${outfile}`, "program.js"], {
    cwd: "dist",
  });
}

/** A line of RECORD, which installers use to check and remove files. */
function recordOf(content, path) {
  const bytes = readFileSync(join(content, path));
  const hash = createHash("sha256").update(bytes).digest("base64url");
  return `${path},sha256=${hash},${bytes.length}`;
}
