/** A standalone Milvus that knows only the password of root, with the answers that 2.6.11 gives to curl. */
import { endOfReply } from "../../../../src/operate/cluster/inside/rest.ts";

const passwordVariable = "COMMON_SECURITY_DEFAULTROOTPASSWORD";

export class Milvus {
  /** As in etcd. The first start sets it. */
  password: string | undefined;
  /** Whether `root:Milvus` has ever been a login. */
  wasPublic = false;
  /** Milvus before 2.4.7 ignores the variable with the password. */
  readsPassword = true;
  /** Undefined while it does not run. A pod keeps the values of its start. */
  variables;
  #revision;

  constructor(world, target) {
    this.world = world;
    this.isCompose = target === "compose";
    // The chart and the operator in memory give their pods no variables.
    if (!this.isCompose && target !== "k8s") return;

    const tool = this.isCompose ? world.docker : world.kubernetes;
    const run = tool.run.bind(tool);
    tool.run = (words, options) => {
      const answer = words.includes("exec") ? this.#exec(words, options.input) : undefined;
      const output = answer ?? run(words, options);
      this.look();
      return output;
    };
  }

  get needsLogin() {
    return this.variables?.COMMON_SECURITY_AUTHORIZATIONENABLED === "true";
  }

  /** The password that the user can read in `.env` or in the Secret `root`. */
  get stored() {
    return this.isCompose
      ? /^ROOT_PASSWORD=(.+)/m.exec(this.world.read("deploy", ".env") ?? "")?.[1]
      : this.#readSecret({ name: "root", key: "password" });
  }

  set stored(password) {
    const { host, kubernetes } = this.world;
    if (this.isCompose) {
      const others = (this.world.read("deploy", ".env") ?? "").replace(/^ROOT_PASSWORD=.*\n/m, "");
      host.writeFile("deploy/.env", password ? `${others}ROOT_PASSWORD=${password}\n` : others);
    } else if (password === undefined) kubernetes.remove("secret/root");
    else {
      const data = { password: Buffer.from(password).toString("base64") };
      kubernetes.put({ kind: "Secret", metadata: { name: "root" }, data });
    }
  }

  /** Notices a start or a stop. */
  look() {
    const [revision, variables] = this.isCompose ? this.#findContainer() : this.#findPod();
    if (revision !== this.#revision) this.variables = variables && Object.fromEntries(variables);
    this.#revision = revision;

    const configured = this.readsPassword ? this.variables?.[passwordVariable] : undefined;
    if (this.variables) this.password ??= configured ?? "Milvus";
    this.wasPublic ||= this.needsLogin && this.password === "Milvus";
  }

  #findContainer() {
    const { Id, State, Config } = this.world.docker.named("shop-standalone-1") ?? {};
    return State?.Status === "running" ? [Id, Config.Env.map((line) => line.split(/=(.*)/s))] : [];
  }

  #findPod() {
    const pod = this.world.kubernetes
      .all("pod")
      .find(({ metadata }) => /standalone/.test(metadata.name));
    if (pod === undefined) return [];

    const variables = (pod.spec.containers[0].env ?? []).map(({ name, value, valueFrom }) => [
      name,
      value ?? this.#readSecret(valueFrom.secretKeyRef ?? {}),
    ]);
    return [JSON.stringify([pod.metadata.uid, pod.spec]), variables];
  }

  #readSecret({ name, key }) {
    const encoded = this.world.kubernetes.objects.get(`secret/${name}`)?.data[key];
    return encoded && Buffer.from(encoded, "base64").toString();
  }

  #exec(words, input) {
    this.look();
    const value = this.variables?.[words.at(-1)];
    if (words.includes("printenv")) return value && `${value}\n`;
    if (!input?.startsWith("url = ")) return undefined;

    const replies = input.split("next\n").map((request) => JSON.stringify(this.#answer(request)));
    return replies.map((body) => `HTTP/1.1 200 OK\r\n\r\n${body}${endOfReply}`).join("");
  }

  #answer(request) {
    if (this.needsLogin && !request.includes(`Bearer root:${this.password}"`))
      return { code: 1800 };
    if (!request.includes("/users/update_password")) return { code: 0, data: [] };

    const { password, newPassword } = JSON.parse(JSON.parse(/data-raw = (.*)/.exec(request)[1]));
    if (password !== this.password) return { code: 1400 };
    this.password = newPassword;
    return { code: 0 };
  }
}
