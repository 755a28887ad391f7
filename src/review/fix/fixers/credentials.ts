/** Gives Milvus the login of the MinIO beside it. MinIO stays as it is, because other clients may use its login. */

import { namesOf } from "../../../advice/yaml-rules/view-queries.ts";
import { productOf } from "../../../catalog/products.ts";
import { serverCredential } from "../../../view/cluster/object-servers.ts";
import { get, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { type Store, storeOf, type Workload } from "../../../view/view.ts";
import { noCaution, Unfixable } from "../editor.ts";
import { type Fixer, layersOf } from "../fixer.ts";
import { addVariables } from "./settings.ts";

const defaultLogin = "minioadmin";
const milvusVariables = {
  user: "MINIO_ACCESS_KEY_ID",
  password: "MINIO_SECRET_ACCESS_KEY",
} as const;
const sides = ["user", "password"] as const;

export const fixCredentialMismatch: Fixer = ({ view, roles, servers, finding }) => {
  const store = storeOf(view, "objects");
  const server = servers.find(
    ({ name, component }) => store?.workloads.includes(name) && component === finding.component,
  );
  if (store === undefined || server?.product !== "minio") return undefined;
  refuseOwnUser(store, server);

  const differing = sides.filter((side) => {
    const accepted = serverCredential(server, side)?.text ?? defaultLogin;
    return accepted !== (store.login?.[side]?.text ?? defaultLogin);
  });
  const variables = Object.fromEntries(
    differing.map((side) => [milvusVariables[side], writtenLogin(server, side)]),
  );

  const fields = roles.map((role) => {
    const own = Object.keys(variables).find((name) => get(role.node, "environment", name));
    const hasList = layersOf(view, role).some((layer) => get(layer, "environment")?.items);
    if (own && hasList)
      throw new Unfixable(
        `"${role.name}" already sets ${own} to a different value in a list`,
        noCaution,
      );
    return addVariables(view, role, variables);
  });
  return {
    title: `give ${namesOf(roles)} the credentials for "${server.name}"`,
    warning: `This gives Milvus access to every bucket in "${server.name}".`,
    fields,
  };
};

/** Such a user may have been made in MinIO's console, with fewer rights than root. */
function refuseOwnUser({ login }: Store, server: Workload): void {
  const user = currentText(login?.user) || defaultLogin;
  const isRoot = user === currentText(serverCredential(server, "user"));
  if (user !== defaultLogin && !isRoot)
    throw new Unfixable(
      `Milvus logs in with its own user, which may already exist in "${server.name}"`,
    );
}

/** Returns a part of MinIO's login as the file writes it, so that a variable stays a variable. */
function writtenLogin(server: Workload, side: (typeof sides)[number]): string {
  const names = productOf("minio")?.server?.login[side] ?? [];
  const name = names.find((candidate) => server.variables.get(candidate)?.value.text);
  if (name === undefined) return defaultLogin;
  if (server.variables.get(name)?.isShared)
    throw new Unfixable(`"${server.name}" reads its credentials from an \`env_file\``, noCaution);

  // If the variable is not set, MinIO uses its default, but Milvus would log in with an empty text.
  const written = textAt(server.node, "environment", name) ?? `$${name}`;
  const [, variable] = /^\$\{?(\w+)\}?$/.exec(written) ?? [];
  return variable === undefined ? written : `\${${variable}:-${defaultLogin}}`;
}
