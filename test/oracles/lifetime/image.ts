/** Idle images in place of Milvus and etcd, made of this machine's shell, file tools and Perl. Nothing is pulled. */
import { createHash } from "node:crypto";
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { commandOrThrow } from "../../support/command.ts";
import { oracleFolder, run } from "../support.ts";

const tools =
  `awk bash cat chmod chown cksum cmp cp cut date dd df diff du find grep head id ls mkdir mktemp mv paste
  perl rm sed seq sh sha256sum sleep sort split stat tail tar tee test timeout touch tr true wc xargs`.split(
    /\s+/,
  );

const shell = (text: string) => `#!/bin/sh\n${text}\n`;
const scripts = {
  // Answers the probes of Kubernetes on a port, and stops at once.
  "bin/idle": String.raw`#!/bin/perl
$SIG{TERM} = sub { exit }; $SIG{PIPE} = "IGNORE";
socket(S, 2, 1, 0); setsockopt(S, 1, 2, 1); bind(S, pack("S n x12", 2, $ARGV[0])); listen(S, 9);
while (accept(C, S)) { sysread(C, $_, 9999); syswrite(C, "HTTP/1.0 200 OK\r\n\r\nOK"); close C }
`,
  "bin/milvus": shell('echo "$VERSION" >>/var/lib/milvus/starts && exec idle 9091'),
  "bin/etcd": shell('[ "$1" = --version ] || exec idle 2379'),
  // The scripts of copies get the real bash. The data check and the doctor would need real stores.
  "bin/bash": shell(`case "$*" in
  *"milvus run standalone") exec milvus ;;
  *"data check: "* | *"waiting for "*/dev/tcp/* | */dev/tcp/*"waiting for "*) exit ;;
esac
[ $$ = 1 ] || [ -z "$MQ_TYPE" ] || exit 127
exec real-bash "$@"`),
  "bin/curl": shell(""),
  "bin/etcdctl": shell(""),
  // The real one would wait for all that this machine writes.
  "bin/sync": shell(""),
  "opt/bitnami/scripts/etcd/healthcheck.sh": shell(""),
};

/** Creates these images, unless an earlier run has. Each Milvus notes its version in its data when it starts. */
export async function createImages(images: readonly string[]): Promise<void> {
  const recipe = createHash("sha256")
    .update(JSON.stringify([tools, scripts]))
    .digest("hex");
  const labels = run("docker", [
    "image",
    "inspect",
    "--format={{.Config.Labels.recipe}}",
    ...images,
  ]);
  if (labels.stdout === `${recipe}\n`.repeat(images.length)) return;

  const root = mkdtempSync(join(oracleFolder(), "idle-"));
  chmodSync(root, 0o755);
  const paths = run("bash", ["-c", `type -P ${tools.join(" ")}`]).stdout.match(/\S+/g);
  for (const [index, name] of tools.entries())
    cpSync(paths[index], join(root, "bin", name.replace("bash", "real-bash")), {
      dereference: true,
    });
  for (const library of new Set(run("ldd", paths).stdout.match(/(?<=[ \t])\/\S+/g)))
    cpSync(library, join(root, library), { dereference: true });

  for (const [path, text] of Object.entries(scripts)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  }
  mkdirSync(join(root, "tmp"));
  chmodSync(join(root, "tmp"), 0o1777);

  await commandOrThrow(["tar", "-C", root, "--mtime=@0", "--sort=name", "-cf", `${root}.tar`, "."]);
  for (const image of images) {
    const changes = [
      `--change=ENV VERSION=${image.split(/:v?/).at(-1)}`,
      '--change=CMD ["etcd"]',
      `--change=LABEL recipe=${recipe}`,
    ];
    await commandOrThrow(["docker", "import", ...changes, `${root}.tar`, image], {
      timeoutSeconds: 300,
    });
  }
  for (const path of [root, `${root}.tar`]) rmSync(path, { recursive: true });
}
