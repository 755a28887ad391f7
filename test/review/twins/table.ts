/** The twins: two ways to write one thing. Each form rewrites the input of a scenario. */

import { parse, stringify } from "yaml";
import { imageOf } from "../../../src/catalog/images.ts";
import { inLongForm } from "./long-forms.ts";

export interface Input {
  /** A program, a YAML file or saved observations. */
  readonly text: string;
  /** The files beside it. */
  readonly files?: Record<string, string>;
  /** The value of `--target`. */
  readonly target?: string;
}

type Form = (input: Input) => Input;

export interface Twin {
  readonly name: string;
  /** Selects scenarios by their titles. Those in which both forms give the same input are left out too. */
  readonly scenarios: RegExp;
  readonly plain: Form;
  readonly twin: Form;
}

export const isProgram = (text) => /^cluster /m.test(text);

const unchanged = (input) => input;

/** `program` rewrites the text of a program for Compose, and `compose` edits a parsed Compose file. */
function form({ program = unchanged, compose = undefined }): Form {
  return (input) => {
    const { text, target = /target (\w+)/.exec(text)?.[1] ?? "compose" } = input;
    if (isProgram(text)) return target === "compose" ? { ...input, text: program(text) } : input;
    if (compose === undefined || !/^services:/m.test(text)) return input;

    const file = parse(text, { merge: true, uniqueKeys: false });
    const files = compose(file);
    return { ...input, text: stringify(file), files: { ...input.files, ...files } };
  };
}

function addSetting(program, setting) {
  const [first] = program.split(/(?<=>)\s+(?=cluster )/);
  return first.includes("target compose {")
    ? program.replace("target compose {", `$& ${setting}\n`)
    : program.replace("<", `< target compose { ${setting} }\n`);
}

const withSetting = (setting) => form({ program: (text) => addSetting(text, setting) });

// ---- MinIO and Silo

const [minioImage, siloImage] = [imageOf("minio", "2.6"), imageOf("silo", "all")];
const minioStatement = /(?<=storage (?:[^;\n{}]|\{[^}]*\})*)(minio(?:\(\d+\))?)(?: \{|(?![\w.]))/g;

function withImage(image): Form {
  return (input) => {
    const images = /(?:[\w.]+\/)+minio:(?:RELEASE[\w.-]+|latest)/g;
    if (!isProgram(input.text) || images.test(input.text))
      return { ...input, text: input.text.replace(images, image) };

    const hasStore =
      /(?:storage|external) (?:[^;\n{}]|\{[^}]*\})*\b(?:minio|s3|gcs|azure|local|seaweedfs|rustfs)\b/.test(
        input.text,
      );
    const text = (hasStore ? input.text : input.text.replace("<", "< storage minio;")).replace(
      minioStatement,
      (all, store) => `${store} { image "${image}"${all.endsWith("{") ? ";" : " }"}`,
    );
    return { ...input, text };
  };
}

/** The charts have no `storage silo`. In a Compose file, the service and the program get Silo's name. */
function asSilo(input: Input): Input {
  const { text, target = "" } = withImage(siloImage)(input);
  const isInstalled = /target (?:helm|operator)/.test(`${text} target ${target}`);
  if (isInstalled || !(isProgram(text) || /^services:/m.test(text)))
    return withImage(minioImage)(input);

  const name = isProgram(text)
    ? /\bminio\b(?![./])|minio(?=\.(?:console|api)\b)/g
    : /(?<! {6})\bminio\b(?![./])|minio(?=:\s+\{? ?condition)/g;
  return { ...input, text: text.replace(name, "silo") };
}

// ---- Places of data

const standaloneParts = ["etcd", "minio", "standalone"];

export const boundVolume = (key, folder) =>
  `volume-options "${key}" { driver local; option "type" "none"; option "o" "bind"; option "device" "${folder}" }`;

/** Gives each part of a plain standalone a folder, unless the program places its data itself. */
function inFolders(program) {
  if (/\(\d|distributed|external|disk off|volume-options|embedded|seaweedfs/.test(program))
    return program;

  const placed = /\bdata \w+ ["ek]/.test(program)
    ? program
    : addSetting(program, 'data all "/mnt"');
  return placed.replace(/data all "(.*?)"/g, (_, folder) =>
    standaloneParts.map((part) => `data ${part} "${folder}/${part}"`).join("; "),
  );
}

function inBoundVolumes(program) {
  if (program.includes("(")) return program;
  const folders = /data (etcd|minio|standalone) "([./].*?)"/g;
  return inFolders(program).replace(folders, (_, part, folder) => boundVolume(part, folder));
}

function bindVolumes(file) {
  for (const [name, service] of Object.entries(file.services))
    for (const [index, mount] of Object.entries(service.volumes ?? [])) {
      const [, device, path] =
        /^([./$].*):(\/(?:etcd|\w*data|var\/lib\/milvus|bitnami.*))$/.exec(mount) ?? [];
      if (device === undefined) continue;

      const volume = { driver: "local", driver_opts: { type: "none", o: "bind", device } };
      file.volumes = { ...file.volumes, [`${name}-${index}`]: volume };
      service.volumes[index] = `${name}-${index}:${path}`;
    }
}

function inMemory(program) {
  const [, part] = /(etcd|minio|standalone) \{[^}]*disk off/.exec(program) ?? [];
  if (part === undefined) return program;

  const setting = `volume-options ${part} { option "type" "tmpfs"; option "device" "tmpfs" }`;
  return addSetting(program.replace(/disk off;?/, ""), setting);
}

function withEtcdVolumes(mounts) {
  return (file) => {
    if (!file.services.etcd) return;
    file.services.etcd.volumes = mounts;
    if (mounts.length > 0)
      file.volumes = {
        ...file.volumes,
        memory: { driver_opts: { type: "tmpfs", device: "tmpfs" } },
      };
  };
}

// ---- Projects of several files

/** Gives a Compose file other data folders, and returns a file that mounts the former ones again. */
function splitMounts({ services }) {
  const mounts = {};
  for (const [name, service] of Object.entries(services)) {
    if (service.volumes) mounts[name] = { volumes: service.volumes };
    service.volumes &&= service.volumes.map((mount) => mount.replace("/volumes/", "/unused/"));
  }
  return stringify({ services: mounts });
}

function include(file) {
  const text = stringify(file);
  for (const key of Object.keys(file)) if (key !== "name") delete file[key];
  file.include = ["milvus.yaml"];
  return { "milvus.yaml": text };
}

const oneFile = form({ compose: () => {} });
const projects = /^(?:check|import) file|^diff file/;

const withScript = (place) =>
  form({
    program: (text) =>
      addSetting(text.replace(/data-check-script \w+/, ""), `data-check-script ${place}`),
  });

const hasTarget = ({ text, target }) =>
  target !== undefined || !isProgram(text) || /\btarget /.test(text);

const lives = /^(?:build starter|life)/;

export const twins: readonly Twin[] = [
  {
    name: "Silo as an image",
    scenarios: /minio|^doctor|^life|^\w+ (?:file|starter)/i,
    plain: withImage(minioImage),
    twin: withImage(siloImage),
  },
  {
    name: "Silo as a product",
    scenarios: /minio|^life|^\w+ (?:file|starter)/i,
    plain: withImage(minioImage),
    twin: asSilo,
  },
  {
    name: "a volume that is bound to a folder",
    scenarios: /data |-data|(?<!redeclared-)volume\b(?!-)|^life|^\w+ file/,
    plain: form({ program: inFolders, compose: () => {} }),
    twin: form({ program: inBoundVolumes, compose: bindVolumes }),
  },
  {
    name: "a tmpfs volume",
    scenarios: /disk off|^\w+ file (?:careful|getting-started)/,
    plain: form({ compose: withEtcdVolumes([]) }),
    twin: form({ program: inMemory, compose: withEtcdVolumes(["memory:/etcd"]) }),
  },
  ...["extends", "file"].map((place) => ({
    name: `data-check-script ${place}`,
    scenarios: /^(?:build starter|life|build moved-)/,
    plain: withScript("inline"),
    twin: withScript(place),
  })),
  {
    name: "include",
    scenarios: projects,
    plain: oneFile,
    twin: form({ compose: include }),
  },
  {
    name: "an override file",
    scenarios: projects,
    plain: oneFile,
    twin: form({ compose: (file) => ({ "compose.override.yaml": splitMounts(file) }) }),
  },
  {
    name: "COMPOSE_FILE",
    scenarios: projects,
    plain: oneFile,
    twin: form({
      compose: (file) => ({
        "disks.yaml": splitMounts(file),
        ".env": "COMPOSE_FILE=compose.yaml:disks.yaml\n",
      }),
    }),
  },
  {
    name: "the program's only target",
    scenarios: /^(?:check example|diff edit)/,
    plain: (input) => (hasTarget(input) ? input : { ...input, target: "k8s" }),
    twin: (input) =>
      hasTarget(input)
        ? input
        : { text: input.text.replace(/cluster [^<]*</g, "$& target k8s {}\n") },
  },
  {
    name: "keys and an image in place of settings",
    scenarios: /^build starter|^check example (?:unloadable-replicas|unprotected-port)/,
    plain: unchanged,
    twin: (input) => ({ ...input, text: inLongForm(input.text) }),
  },
  {
    name: "the names and paths of an import",
    scenarios: lives,
    plain: unchanged,
    twin: withSetting(
      'service-name minio "objects"; container-name minio "s3"; data-path minio "/minio_data"',
    ),
  },
];
