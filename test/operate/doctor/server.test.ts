/** The engine's host: logouts, reboots, who can connect, and logs after a power cut. */
import { describe, expect, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { renderReport } from "../../../src/operate/doctor/report.ts";
import { clock } from "./milvus.ts";
import { docker, inspected, observeWith } from "./support.ts";

const rootDocker = { ServerVersion: "28.2.2", Name: "here", DockerRootDir: "/engine" };
const rootlessDocker = { ...rootDocker, SecurityOptions: ["name=rootless"] };
const oldDocker = { ...rootDocker, ServerVersion: "26.1.5" };
const podman = (Version = "5.4.2", rootless = true, hostname = "here") => ({
  version: { Version },
  store: { graphRoot: "/engine" },
  host: { hostname, security: { rootless } },
});

const unit = (state = "enabled", active = "active", wantedBy = "") =>
  `LoadState=loaded\nActiveState=${active}\nUnitFileState=${state}\nWantedBy=${wantedBy}\n`;
const disabled = unit("disabled");
const day = 86_400;
/** The containers started an hour ago, and the user logged in a minute ago. */
const login = (linger) => `Linger=${linger}\nTimestampMonotonic=${(day - 60) * 1e6}\n`;
const stopped = (more = {}) => ({
  State: { Status: "exited", ExitCode: 0, StartedAt: "2026-03-01T11:00:00Z", ...more },
});

const volumeAt = (Destination) => [{ Type: "volume", Name: Destination.slice(-4), Destination }];

async function diagnose({
  info = rootDocker,
  systemctl = unit(),
  loginctl = login("yes"),
  policy = "unless-stopped",
  address = "127.0.0.1",
  env = [],
  state = {},
  owner = 1000,
  bootedAt = clock - day,
  intercept = undefined,
}) {
  const HostConfig = { RestartPolicy: { Name: policy } };
  const PortBindings = { "19530/tcp": [{ HostIp: address, HostPort: "19530" }] };
  const engine = docker([
    inspected("etcd", "quay.io/coreos/etcd:v3.5.18", {
      HostConfig,
      command: ["etcd", "--data-dir=/etcd"],
      Mounts: volumeAt("/etcd"),
      ...state,
    }),
    inspected("standalone", "milvusdb/milvus:v2.6.27", {
      command: ["milvus", "run", "standalone"],
      env: ["ETCD_ENDPOINTS=etcd:2379", "COMMON_STORAGETYPE=local", ...env],
      Mounts: volumeAt("/var/lib/milvus"),
      HostConfig: { ...HostConfig, PortBindings },
      ...state,
    }),
  ]);
  const answer = ([program, ...words], input) => {
    if (program === "systemctl") return systemctl;
    if (program === "loginctl") return loginctl;
    if (program !== (info.host ? "podman" : "docker")) return { status: "missing" };
    return words[0] === "info" ? info : engine(["docker", ...words], input);
  };
  const machine = {
    account: { uid: 1000, username: "pia" },
    bootedAt,
    statusOf: (path) => (path === "/engine" ? { user: owner } : null),
  };

  const { seen } = await observeWith(answer, ["--project", "work"], { machine, intercept });
  const diagnosis = await analyse(seen);
  const findings = diagnosis.diagnostics.filter(({ code }) =>
    ["missing-linger", "missing-autostart"].includes(code),
  );
  return {
    ...diagnosis,
    seen,
    advice: findings.map(({ commands, help }) => commands[0] ?? help),
    outlives: diagnosis.checks.some(({ name }) => name === "reboot"),
    report: renderReport(diagnosis, { colour: false, ascii: false }),
  };
}

describe("a logout and a reboot", () => {
  const linger = "sudo loginctl enable-linger pia";
  const always = expect.stringContaining("`restart: always`");

  test.each([
    ["Docker", { systemctl: disabled }, ["sudo systemctl enable docker.service"]],
    [
      "rootless Docker",
      { info: rootlessDocker, systemctl: disabled, loginctl: login("no") },
      [linger, "systemctl --user enable docker.service"],
    ],
    [
      "rootless Podman",
      { info: podman(), systemctl: unit("disabled", "inactive"), loginctl: login("no") },
      [linger, "systemctl --user enable podman-restart.service", always],
    ],
    ["root's Podman 5.8.1", { info: podman("5.8.1", false), loginctl: login("no") }, [always]],
    ["Podman's socket", { info: { ...rootDocker, ServerVersion: "5.4.2" } }, [always]],
    ["no restart policy", { policy: "no" }, [expect.stringContaining("`restart: unless-stopped`")]],
  ])("%s gets its remedies", async (_, host, advice) => {
    expect(await diagnose(host)).toMatchObject({ advice, outlives: false });
  });

  test.each([
    ["Docker", {}],
    [
      "userns-remap",
      { info: { ...rootDocker, SecurityOptions: ["name=userns"] }, loginctl: login("no") },
    ],
    ["rootless Docker", { info: rootlessDocker }],
    ["Podman 5.4", { info: podman(), policy: "always" }],
    ["Podman 5.8.2", { info: podman("5.8.2") }],
  ])("a correct server with %s is confirmed", async (_, host) => {
    expect(await diagnose(host)).toMatchObject({ advice: [], outlives: true });
  });

  test.each([
    ["Docker Desktop", { info: { ...oldDocker, Name: "docker-desktop" } }],
    ["a remote engine", { info: { ...rootlessDocker, Name: "other" } }],
    ["a Podman machine", { info: podman("5.4.2", true, "localhost.localdomain") }],
    ["another user's engine", { info: podman(), owner: 1001 }],
    ["no systemctl", { info: podman(), systemctl: { status: "missing" } }],
    ["a systemd that does not run", { info: podman(), systemctl: { status: 1 } }],
    ["a Docker that systemd has not started", { systemctl: unit("disabled", "inactive") }],
    ["a Docker that another unit starts", { systemctl: unit("disabled", "active", "app.service") }],
  ])("nothing is guessed for %s", async (_, host) => {
    const diagnosis = await diagnose({ systemctl: disabled, loginctl: login("no"), ...host });
    expect(diagnosis).toMatchObject({ advice: [], outlives: false });
    expect(diagnosis.report).not.toContain("LAN");
  });

  const loggedOut = { info: podman(), loginctl: login("no"), state: stopped() };
  const rebooted = { info: podman(), bootedAt: clock - 100, state: stopped({ ExitCode: -1 }) };

  test.each([
    ["error", "has logged out", loggedOut],
    ["error", "has rebooted", rebooted],
    ["note", "someone stops it", { ...loggedOut, state: stopped({ StoppedByUser: true }) }],
    ["note", "someone stops it", { ...loggedOut, loginctl: "Linger=no\nTimestampMonotonic=1" }],
    ["note", "someone stops it", { systemctl: disabled, bootedAt: clock - 100, state: stopped() }],
  ])("a stopped cluster gets the %s %j", async (severity, cause, host) => {
    const { diagnostics } = await diagnose(host);
    const finding = diagnostics.find(({ code }) => code === "stopped-container");
    expect(finding).toMatchObject({ severity, why: expect.stringContaining(cause) });
  });

  test.each([
    ["/var/run/docker.sock", ["sudo systemctl enable --now docker.service"]],
    ["/run/user/1000/docker.sock", ["systemctl --user enable --now docker.service"]],
    ["/home/pia/.docker/desktop/docker.sock", []],
  ])("a Docker that does not answer at %s", async (socket, advice) => {
    const errors = `Cannot connect to the Docker daemon at unix://${socket}. Is the docker daemon running?`;
    const intercept = (answer, [program]) =>
      program === "docker" ? { status: 1, errors } : answer;
    const diagnosis = await diagnose({ systemctl: unit("disabled", "inactive"), intercept });
    expect(diagnosis).toMatchObject({ status: "unseen", advice });
  });
});

test.each([
  ["Docker 26", { info: oldDocker }, ["LAN"]],
  ["Docker 28", {}, []],
  ["rootless Docker 26", { info: { ...rootlessDocker, ServerVersion: "26.1.5" } }, []],
  ["an open port", { address: "" }, ["ufw"]],
  ["a login", { address: "", env: ["COMMON_SECURITY_AUTHORIZATIONENABLED=true"] }, []],
  ["an open port of Podman", { info: podman(), address: "" }, []],
])("who can connect, with %s", async (_, host, expected) => {
  const { report } = await diagnose(host);
  expect(report.match(/LAN|ufw/g) ?? []).toEqual(expected);
});

describe("a log with zero bytes", () => {
  const line = (time, text) => `2026-03-01T${time}.000000000Z [ERROR] ${text}`;
  const later = [line("11:00:01", "first after the cut"), line("11:59:00", "newest")];
  const readDamaged = async (lines, failure) => {
    const intercept = (answer, [, verb, , , count]) => {
      if (verb !== "logs") return answer;
      const tail = lines.slice(-count);
      return tail.includes("\0")
        ? (failure ?? tail.slice(0, tail.indexOf("\0")).join("\n"))
        : tail.join("\n");
    };
    const { seen } = await diagnose({ intercept });
    return {
      texts: seen.containers[1].log.map(({ text }) => text),
      unread: seen.notLookedAt.filter(
        ({ code, params }) => code === "log" && params.member === "standalone",
      ),
    };
  };
  const failure = { status: 1, errors: "Error grabbing logs: invalid character '\\x00'" };

  test.each([failure, undefined])("gives its later lines, if Docker fails with %j", async (end) => {
    expect(await readDamaged([line("10:00:00", "before"), "\0", ...later], end)).toEqual({
      texts: ["[ERROR] first after the cut", "[ERROR] newest"],
      unread: [],
    });
  });

  test("counts as unread, if no line can be had", async () => {
    expect((await readDamaged([line("10:00:00", "before"), "\0"], failure)).unread).toHaveLength(1);
  });
});
