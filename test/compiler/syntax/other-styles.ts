/** Programs by people who know HCL, Swift or YAML but have not read the documentation. */

export interface OtherStyle {
  readonly name: string;
  readonly written: string;
  /** The correct form. */
  readonly meant: string;
}

/** `NAME`, the written text, `=>` and the correct form, with `----` between the programs. */
const table = `
lines without ;
cluster prod distributed <
  milvus 2.6.27
  proxy x2
  querynode x4 {
    cpu 4..8
    memory 16Gi..32Gi
  }
  storage pulsar(3), minio(4), etcd(3)
>
=>
cluster prod distributed <
  milvus 2.6.27; proxy x2; querynode x4 { cpu 4..8; memory 16Gi..32Gi }
  storage pulsar(3), minio(4), etcd(3)
>
----
brackets on lines of their own
cluster dev standalone
<
  milvus 2.6.27
  standalone
  {
    memory 8Gi
  }
>
=>
cluster dev standalone < milvus 2.6.27; standalone { memory 8Gi } >
----
= in HCL
cluster prod distributed <
  milvus = "2.6.27"
  environment = "test"
  querynode x4 {
    cpu = 4
    memory = "16Gi"
  }
>
=>
cluster prod distributed <
  milvus 2.6.27; environment test; querynode x4 { cpu 4; memory 16Gi }
>
----
a block of HCL
cluster "prod" "distributed" {
  milvus = "2.6.27"

  querynode {
    cpu    = 4
    memory = "16Gi"
  }
}
=>
cluster prod distributed < milvus 2.6.27; querynode { cpu 4; memory 16Gi } >
----
a list of HCL
cluster dev standalone {
  milvus = "2.6.27"
  storage = ["etcd", "minio", "rocksmq"]
}
=>
cluster dev standalone < milvus 2.6.27; storage etcd, minio, rocksmq >
----
a list of HCL on several lines
cluster dev standalone {
  milvus  = "2.6.27"
  storage = [
    "etcd",
    "minio",
    "rocksmq",
  ]
}
=>
cluster dev standalone < milvus 2.6.27; storage etcd, minio, rocksmq >
----
comments of HCL
# development
cluster dev standalone <
  milvus 2.6.27 # pinned
  # the console
  attu
>
=>
cluster dev standalone < milvus 2.6.27; attu >
----
replicas as a setting of HCL
cluster prod distributed <
  milvus = "2.6.27"
  querynode {
    replicas = 4
    memory   = "16Gi"
  }
>
=>
cluster prod distributed < milvus 2.6.27; querynode x4 { memory 16Gi } >
----
the mode as a setting of HCL
cluster "prod" {
  mode   = "distributed"
  milvus = "2.6.27"
}
=>
cluster prod distributed < milvus 2.6.27 >
----
a list as a block
cluster dev standalone <
  milvus 2.6.27
  storage {
    etcd
    minio
    rocksmq
  }
>
=>
cluster dev standalone < milvus 2.6.27; storage etcd, minio, rocksmq >
----
: in YAML
cluster prod distributed <
  milvus: 2.6.27
  environment: test
  proxy: x2
  expose client: 19530
>
=>
cluster prod distributed < milvus 2.6.27; environment test; proxy x2; expose client 19530 >
----
a list of YAML
cluster dev standalone <
  milvus 2.6.27
  storage:
    - etcd
    - minio
    - rocksmq
  attu
>
=>
cluster dev standalone < milvus 2.6.27; storage etcd, minio, rocksmq; attu >
----
a list of YAML in a block
cluster prod distributed <
  milvus 2.6.27
  attu
  network frontend {
    members:
    - proxy
    - attu
  }
  network backend { members all }
>
=>
cluster prod distributed <
  milvus 2.6.27; attu; network frontend { members proxy, attu }; network backend { members all }
>
----
a list of YAML on one line
cluster prod distributed <
  milvus: 2.6.27
  attu
  network frontend { members: [proxy, attu] }
  network backend { members: [all] }
>
=>
cluster prod distributed <
  milvus 2.6.27; attu; network frontend { members proxy, attu }; network backend { members all }
>
----
settings of YAML
cluster prod distributed <
  milvus: 2.6.27
  querynode:
    cpu: 4
    memory: 16Gi
  proxy: x2
>
=>
cluster prod distributed < milvus 2.6.27; querynode { cpu 4; memory 16Gi }; proxy x2 >
----
a cluster of YAML
cluster dev standalone:
  milvus: 2.6.27
  standalone:
    memory: 8Gi
  attu:
=>
cluster dev standalone < milvus 2.6.27; standalone { memory 8Gi }; attu >
----
a mapping of YAML on one line
cluster dev standalone <
  milvus: 2.6.27
  standalone: { cpu: 2, memory: 8Gi }
>
=>
cluster dev standalone < milvus 2.6.27; standalone { cpu 2; memory 8Gi } >
----
sections of YAML
cluster dev standalone <
  milvus: 2.6.27
  config:
    quotaAndLimits:
      dml:
        enabled: true
>
=>
cluster dev standalone < milvus 2.6.27; config { quotaAndLimits.dml.enabled true } >
----
quotes of YAML
cluster dev standalone <
  milvus '2.6.27'
  registry 'registry.example.com/mirror'
>
=>
cluster dev standalone < milvus 2.6.27; registry "registry.example.com/mirror" >
----
JSON
cluster dev standalone {
  "milvus": "2.6.27",
  "standalone": { "cpu": 2, "memory": "8Gi" },
  "attu": {}
}
=>
cluster dev standalone < milvus 2.6.27; standalone { cpu 2; memory 8Gi }; attu { } >
----
braces of Swift
cluster prod distributed {
  milvus 2.6.27
  proxy x2
  storage pulsar(3), minio(4), etcd(3)
}
=>
cluster prod distributed < milvus 2.6.27; proxy x2; storage pulsar(3), minio(4), etcd(3) >
----
calls of Swift
cluster prod distributed {
  milvus 2.6.27
  proxy(2)
  querynode(4) { memory 16Gi }
}
=>
cluster prod distributed < milvus 2.6.27; proxy x2; querynode x4 { memory 16Gi } >
----
a comma behind every line
cluster prod distributed <
  milvus 2.6.27,
  proxy x2,
  querynode x4 {
    cpu 4,
    memory 16Gi,
  },
>
=>
cluster prod distributed < milvus 2.6.27; proxy x2; querynode x4 { cpu 4; memory 16Gi } >
----
a list below its name
cluster dev standalone <
  milvus 2.6.27
  storage
    etcd,
    minio,
    rocksmq
>
=>
cluster dev standalone < milvus 2.6.27; storage etcd, minio, rocksmq >
----
a list without commas
cluster dev standalone <
  milvus 2.6.27
  storage etcd
          minio
          rocksmq
>
=>
cluster dev standalone < milvus 2.6.27; storage etcd, minio, rocksmq >
----
settings side by side
cluster prod distributed <
  milvus 2.6.27
  querynode x4 { cpu 4 memory 16Gi }
  proxy x2 { cpu 2, memory 4Gi }
>
=>
cluster prod distributed < milvus 2.6.27; querynode x4 { cpu 4; memory 16Gi }; proxy x2 { cpu 2; memory 4Gi } >
----
addresses as elsewhere
cluster dev standalone <
  milvus 2.6.27
  expose client localhost:19530
  target compose {
    data all ./volumes
  }
>
=>
cluster dev standalone <
  milvus 2.6.27; expose client 127.0.0.1:19530; target compose { data all "./volumes" }
>
----
no bracket at the end
cluster base <
  milvus 2.6.27

cluster dev standalone extends base <
  standalone {
    memory 8Gi
>
=>
cluster base < milvus 2.6.27 >
cluster dev standalone extends base < standalone { memory 8Gi } >
`;

export const otherStyles: readonly OtherStyle[] = table.split("\n----\n").map((part) => {
  const [written = "", meant = ""] = part.trimStart().split("\n=>\n");
  const end = written.indexOf("\n");
  return { name: written.slice(0, end), written: written.slice(end + 1), meant };
});
