/** The users, roles and databases of a Milvus, with the answers that 2.6.11 gives to curl. */
import { endOfReply } from "../../../../src/operate/cluster/inside/rest.ts";

export class Accounts {
  users = new Map([["root", { password: "", roles: [] }]]);
  roles = new Map([
    ["admin", []],
    ["public", []],
  ]);
  databases = new Set(["default"]);
  /** The requests that have changed something. */
  writes = [];

  constructor(world, target) {
    const tool = target === "compose" ? world.docker : world.kubernetes;
    const run = tool.run.bind(tool);
    tool.run = (words, options) => {
      if (!words.includes("exec") || !options.input?.startsWith("url = "))
        return run(words, options);

      return options.input
        .split("next\n")
        .map((request) => `HTTP/1.1 200 OK\r\n\r\n${JSON.stringify(this.#answer(request))}`)
        .map((reply) => reply + endOfReply)
        .join("");
    };
  }

  state() {
    const { users, roles, databases } = this;
    return structuredClone({ users, roles, databases });
  }

  /** Returns what this login may do, as `PRIVILEGE on DATABASE`. Undefined if it is rejected. */
  rightsOf(name, password) {
    const user = this.users.get(name);
    if (user?.password !== password) return undefined;
    const grants = user.roles.flatMap((role) => this.roles.get(role));
    return grants.map(({ privilege, dbName }) => `${privilege} on ${dbName}`).sort();
  }

  #answer(request) {
    const header = JSON.parse(/^header = (.*Bearer.*)/m.exec(request)?.[1] ?? '""');
    const [, name, password] = /Bearer (\w+):(.*)/.exec(header) ?? [];
    const isRoot = name === "root" && password !== "Milvus";
    if (!isRoot && (!name || !this.rightsOf(name, password))) return { code: 1800 };

    const [, path] = /vectordb\/(.*)"/.exec(request) ?? [];
    const call = this.#calls[path];
    if (call === undefined) return { code: 0, data: [] };
    try {
      const data = call(JSON.parse(JSON.parse(/data-raw = (.*)/.exec(request)[1])));
      if (/list|describe/.test(path)) return { code: 0, data };
      this.writes.push(path);
      return { code: 0, data: {} };
    } catch (error) {
      return { code: 65535, message: error.message };
    }
  }

  #calls = {
    "users/list": () => [...this.users.keys()],
    "roles/list": () => [...this.roles.keys()],
    "databases/list": () => [...this.databases],
    "users/describe": ({ userName }) => this.users.get(userName)?.roles ?? [],
    "roles/describe": ({ roleName }) => [...this.roles.get(roleName)],
    "databases/create": ({ dbName }) => {
      if (this.databases.has(dbName)) throw new Error("database already exist");
      this.databases.add(dbName);
    },
    "users/create": ({ userName, password }) => {
      if (this.users.has(userName)) throw new Error("user already exists");
      this.users.set(userName, { password, roles: [] });
    },
    "users/drop": ({ userName }) => this.users.delete(userName),
    "roles/create": ({ roleName }) => {
      if (this.roles.has(roleName) || this.roles.size >= 10) throw new Error("can't create role");
      this.roles.set(roleName, []);
    },
    "roles/drop": ({ roleName }) => {
      if (this.roles.get(roleName).length > 0) throw new Error("the role has privileges");
      this.roles.delete(roleName);
      for (const user of this.users.values())
        user.roles = user.roles.filter((role) => role !== roleName);
    },
    "users/grant_role": ({ userName, roleName }) => {
      const user = this.users.get(userName);
      if (!this.roles.has(roleName)) throw new Error("not found the role");
      user.roles = [...new Set([...user.roles, roleName])];
    },
    "users/revoke_role": ({ userName, roleName }) => {
      const user = this.users.get(userName);
      user.roles = user.roles.filter((role) => role !== roleName);
    },
    "roles/grant_privilege_v2": ({ roleName, privilege, dbName, collectionName }) =>
      this.roles.get(roleName).push(grant(privilege, dbName, collectionName)),
    "roles/revoke_privilege_v2": ({ roleName, privilege, dbName, collectionName }) =>
      this.#revoke(roleName, grant(privilege, dbName, collectionName)),
    "roles/revoke_privilege": ({ roleName, privilege, dbName, objectName, objectType }) => {
      if (/Admin|ReadOnly|ReadWrite/.test(privilege))
        throw new Error("can not operate the built-in privilege group");
      this.#revoke(roleName, grant(privilege, dbName, objectName, objectType));
    },
  };

  #revoke(role, revoked) {
    const isOther = (one) => JSON.stringify(one) !== JSON.stringify(revoked);
    this.roles.set(role, this.roles.get(role).filter(isOther));
  }
}

export function grant(privilege, dbName, objectName = "*", objectType = "Global") {
  return { privilege, dbName, objectType, objectName, grantor: "root" };
}
