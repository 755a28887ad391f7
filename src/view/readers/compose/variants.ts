/**
 * Tells a Compose file that amends another, as docker-compose.prod.yml does with a second `-f`, from one that starts by
 * itself. Only the content decides: the Makefile or script that passes the files is not read.
 */
import { productOf } from "../../../catalog/products.ts";
import { entriesAt, get, type YamlNode } from "../../node.ts";
import { storeOf, type View, type Workload } from "../../view.ts";

/** Whether the files have a Milvus with all that it needs to start. */
export function startsAlone(view: View): boolean {
  const roles = view.workloads.filter(({ product }) => product === "milvus");
  const services = new Map(entriesAt(view.root, "services"));

  const metadata = storeOf(view, "metadata");
  const lacksEtcd =
    metadata?.placement === "external" &&
    metadata.unread.length === 0 &&
    metadata.addresses.every(({ at }) => at === undefined);
  const lacksService = roles
    .flatMap(({ waitsFor = [] }) => waitsFor)
    .some(({ workload }) => !hasImage(services.get(workload)));

  return roles.some(({ node }) => isWhole(node)) && !lacksEtcd && !lacksService;
}

/** Whether `file`, read by itself, changes the cluster of `base` if it is passed after it. */
export function amends(file: View, base: View): boolean {
  const services = entriesAt(file.root, "services");
  const isInBase = (name: string) => get(base.root, "services", name) !== undefined;
  const shared = services.filter(([name]) => serversOf(base).includes(name));

  // Another stack, with services of its own, may well have a MinIO of the same name.
  const isOtherStack =
    (services.some(([name]) => !isInBase(name)) ||
      (services.length > shared.length && replacesMilvus(file, base))) &&
    services.every(([, service]) => hasImage(service)) &&
    shared.every(([, service]) => isWhole(service));
  if (shared.length > 0) return !isOtherStack;

  const isFragment =
    services.length === 0 ||
    services.some(([name, service]) => isInBase(name) && !hasImage(service));
  return isFragment && (get(file.root, "name") !== undefined || declaresDisk(file, base));
}

/** Whether `file` runs another database under the name that Milvus has in `base`. */
function replacesMilvus(file: View, base: View): boolean {
  const isMilvus = ({ product }: Workload): boolean => product === "milvus";
  return (
    !file.workloads.some(isMilvus) &&
    base.workloads.filter(isMilvus).some(({ name }) => get(file.root, "services", name))
  );
}

/** Whether `file` needs no other, and has only the names of stores in common with the cluster of `base`. */
export function hasOwnStores(file: View, base: View): boolean {
  const shared = base.workloads.filter(({ name }) => get(file.root, "services", name));
  const isOwnStore = ({ name, product }: Workload): boolean => {
    const service = get(file.root, "services", name);
    return product !== "milvus" && (isWhole(service) || get(service, "command") !== undefined);
  };

  const hasAllImages = entriesAt(file.root, "services").every(([, service]) => hasImage(service));
  return hasAllImages && shared.length > 0 && shared.every(isOwnStore);
}

/** Milvus and its stores, also those of an unknown product. */
function serversOf({ workloads, stores }: View): readonly string[] {
  const servers = workloads.filter(
    ({ product }) => product !== undefined && productOf(product)?.kind !== "console",
  );
  const withDisks = stores.flatMap(({ disks }) => disks.map(({ workload }) => workload));
  return [...servers.map(({ name }) => name), ...withDisks];
}

/** Whether the file declares again a volume that holds data of the cluster. */
function declaresDisk(file: View, base: View): boolean {
  const keys = entriesAt(file.root, "volumes").map(([key]) => key);
  const mounts = serversOf(base).flatMap(
    (name) => get(base.root, "services", name, "volumes")?.items ?? [],
  );
  return mounts.some((mount) => {
    const source = get(mount, "source") ?? mount;
    return keys.includes(String(source.value).replace(/:.*/, ""));
  });
}

function hasImage(service: YamlNode | undefined): boolean {
  return ["image", "build", "extends"].some((key) => get(service, key) !== undefined);
}

const essentials = [["command", "entrypoint"], ["environment", "env_file"], ["volumes"]];

/** An amendment may name another image too, but it repeats little else. */
function isWhole(service: YamlNode | undefined): boolean {
  const written = essentials.filter((keys) => keys.some((key) => get(service, key) !== undefined));
  return hasImage(service) && written.length >= 2;
}
