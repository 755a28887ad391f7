/** The manual's recipe that adopts the Milvus of `standalone_embed.sh`, which has etcd and its files inside. */
import { test } from "vitest";
import { milvusImage } from "../../src/catalog/images.ts";
import { openJourney } from "./cluster.ts";
import { embeddedPrograms } from "./programs.ts";

const cluster = openJourney("embedded");

test("the rows are there after the switch, and after the rollback", async () => {
  const etcd =
    "listen-client-urls: http://0.0.0.0:2379\nadvertise-client-urls: http://0.0.0.0:2379\n";
  cluster.write("embedEtcd.yaml", etcd);
  cluster.write("user.yaml", "# No settings.\n");

  // The options are those of the script.
  await cluster.shell(`mkdir -p -m 777 volumes/milvus
    docker run -d --name $name-old --security-opt seccomp:unconfined -p 127.0.0.1:${cluster.port}:19530 \\
      -e ETCD_USE_EMBED=true -e ETCD_DATA_DIR=/var/lib/milvus/etcd -e ETCD_CONFIG_PATH=/milvus/configs/embedEtcd.yaml \\
      -e COMMON_STORAGETYPE=local -e DEPLOY_MODE=STANDALONE -v "$PWD/volumes/milvus:/var/lib/milvus" \\
      -v "$PWD/embedEtcd.yaml:/milvus/configs/embedEtcd.yaml" -v "$PWD/user.yaml:/milvus/configs/user.yaml" \\
      ${milvusImage(cluster.version, false)} milvus run standalone`);
  await cluster.fill();

  cluster.write("cluster.mvs", embeddedPrograms(cluster.version).adopted);
  await cluster.shell("docker stop -t 60 $name-old");
  await cluster.apply();
  await cluster.expectRows();

  await cluster.shell("milvusc destroy --yes; docker start $name-old");
  await cluster.expectRows();
});
