/** The Compose project that `init` writes. Two folders with one project would share their containers and volumes. */
import type { Host } from "../base/host/host.ts";
import { contentHash } from "../base/text/hash.ts";

/** Words in the names of folders that many applications have, such as `milvus`, `deploy` or `vector-db`. */
const commonWords = new Set(
  `milvus milvusc vector vectors vectordb vectorstore db database store search rag data docker compose podman containers
  deploy deployment deployments infra infrastructure ops devops config services stack cluster standalone distributed
  app backend server src local dev development test staging prod production`.split(/\s+/),
);

const composeFiles = ["compose", "docker-compose"].flatMap((name) =>
  ["yaml", "yml", "override.yaml", "override.yml"].map((end) => `${name}.${end}`),
);

/**
 * `shop` in the folder shop, and `shop-milvus` in shop/milvus. Beside a Compose file, it is the name that Compose takes
 * from the folder, because the volumes of that file are named after it.
 */
export function projectName(host: Host): string {
  const { basename, dirname, join } = host.paths;
  const holdsCompose = (folder: string): boolean =>
    composeFiles.some((name) => host.kindOf(join(folder, name)) !== "nothing");
  const byCompose = asCompose(basename(host.cwd));
  if (byCompose !== "" && holdsCompose(host.cwd)) return byCompose;
  let folder = host.cwd;
  const names = [basename(folder)];
  while (
    basename(dirname(folder)) !== "" &&
    (isCommon(basename(folder)) || (names.length === 1 && holdsCompose(dirname(folder))))
  ) {
    folder = dirname(folder);
    names.unshift(basename(folder));
  }
  const readable = names.map(asCompose).filter((name) => name !== "");
  // Compose drops all other letters, which would give 商店 and 维基 the same name.
  const losesLetters = /(?![a-z0-9])[\p{L}\p{N}]/iu.test(names.join(""));
  if (readable.length > 0 && !losesLetters) return readable.join("-");
  const hash = contentHash(names.join("/").normalize()).slice(0, 6);
  return [...(readable.length > 0 ? readable : ["milvus"]), hash].join("-");
}

function isCommon(name: string): boolean {
  const words = name.toLowerCase().split(/[-_. \d]+/);
  return words.every((word) => word === "" || commonWords.has(word));
}

/** compose-spec/compose-go loader/loader.go, NormalizeProjectName. */
function asCompose(name: string): string {
  return name
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, "")
    .replace(/^[_-]+/, "");
}
