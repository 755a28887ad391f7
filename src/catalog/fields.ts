/**
 * The fields that Compose, Kubernetes and the Milvus operator accept, by path. `*` is any key or item. The names are
 * one text each, which costs nothing until a YAML file is checked.
 */
export interface Fields {
  readonly names: Readonly<Record<string, string>>;
  /** Fields that take one of a few words. */
  readonly words: Readonly<Record<string, string>>;
}

/** compose-spec/compose-go schema/compose-spec.json, as in Docker Compose 5. */
export const composeFields: Fields = {
  names: {
    "": "version name include services models networks volumes secrets configs",
    "services.*": `annotations attach blkio_config build cap_add cap_drop cgroup cgroup_parent command configs
      container_name cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset
      credential_spec depends_on deploy develop device_cgroup_rules devices dns dns_opt dns_search domainname entrypoint
      env_file environment expose extends external_links extra_hosts gpus group_add healthcheck hostname image init ipc
      isolation label_file labels links logging mac_address mem_limit mem_reservation mem_swappiness memswap_limit
      models network_mode networks oom_kill_disable oom_score_adj pid pids_limit platform ports post_start pre_start
      pre_stop privileged profiles provider pull_policy pull_refresh_after read_only restart runtime scale secrets
      security_opt shm_size stdin_open stop_grace_period stop_signal storage_opt sysctls tmpfs tty ulimits
      use_api_socket user userns_mode uts volumes volumes_from working_dir`,
    "services.*.healthcheck": "disable interval retries start_interval start_period test timeout",
    "services.*.depends_on.*": "condition required restart",
    "services.*.logging": "driver options",
    "services.*.ports.*": "app_protocol host_ip mode name protocol published target",
    "services.*.volumes.*": "bind consistency image read_only source target tmpfs type volume",
    "services.*.deploy":
      "endpoint_mode labels mode placement replicas resources restart_policy rollback_config update_config",
    "services.*.deploy.resources": "limits reservations",
    "services.*.deploy.resources.limits": "cpus memory pids",
    "services.*.deploy.resources.reservations": "cpus devices generic_resources memory",
    "networks.*":
      "attachable driver driver_opts enable_ipv4 enable_ipv6 external internal ipam labels name",
    "volumes.*": "driver driver_opts external labels name",
  },
  words: {
    "services.*.restart": "no always on-failure unless-stopped",
    "services.*.depends_on.*.condition":
      "service_started service_healthy service_completed_successfully",
  },
};

const probe = `exec failureThreshold grpc httpGet initialDelaySeconds periodSeconds successThreshold tcpSocket
  terminationGracePeriodSeconds timeoutSeconds`;
const sharedSecurity =
  "appArmorProfile runAsGroup runAsNonRoot runAsUser seLinuxOptions seccompProfile windowsOptions";
const resources = "claims limits requests";
const variable = "name value valueFrom";

/** The `spec` of a pod: kubernetes/api core/v1/types.go @1.35. */
export const podFields: Fields = {
  names: {
    "": `activeDeadlineSeconds affinity automountServiceAccountToken containers dnsConfig dnsPolicy enableServiceLinks
      ephemeralContainers hostAliases hostIPC hostNetwork hostPID hostUsers hostname hostnameOverride imagePullSecrets
      initContainers nodeName nodeSelector os overhead preemptionPolicy priority priorityClassName readinessGates
      resourceClaims resources restartPolicy runtimeClassName schedulerName schedulingGates securityContext
      serviceAccount serviceAccountName setHostnameAsFQDN shareProcessNamespace subdomain terminationGracePeriodSeconds
      tolerations topologySpreadConstraints volumes`,
    securityContext: `${sharedSecurity} fsGroup fsGroupChangePolicy seLinuxChangePolicy supplementalGroups
      supplementalGroupsPolicy sysctls`,
    "containers.*": `args command env envFrom image imagePullPolicy lifecycle livenessProbe name ports readinessProbe
      resizePolicy resources restartPolicy restartPolicyRules securityContext startupProbe stdin stdinOnce
      terminationMessagePath terminationMessagePolicy tty volumeDevices volumeMounts workingDir`,
    "containers.*.securityContext": `${sharedSecurity} allowPrivilegeEscalation capabilities privileged procMount
      readOnlyRootFilesystem`,
    "containers.*.env.*": variable,
    "containers.*.ports.*": "containerPort hostIP hostPort name protocol",
    "containers.*.resources": resources,
    "containers.*.volumeMounts.*":
      "mountPath mountPropagation name readOnly recursiveReadOnly subPath subPathExpr",
    "containers.*.livenessProbe": probe,
    "containers.*.readinessProbe": probe,
    "containers.*.startupProbe": probe,
    "volumes.*.persistentVolumeClaim": "claimName readOnly",
    "volumes.*.configMap": "defaultMode items name optional",
    "volumes.*.secret": "defaultMode items optional secretName",
  },
  words: { "containers.*.imagePullPolicy": "Always IfNotPresent Never" },
};

const serviceTypes = "ClusterIP NodePort LoadBalancer";
const controller = "minReadySeconds replicas revisionHistoryLimit selector template";

/** The `spec` of other objects, by kind: kubernetes/api apps/v1 and core/v1 @1.35. */
export const objectFields: Readonly<Record<string, Fields>> = {
  Deployment: {
    names: {
      "": `${controller} paused progressDeadlineSeconds strategy`,
      template: "metadata spec",
    },
    words: { "strategy.type": "Recreate RollingUpdate", "template.spec.restartPolicy": "Always" },
  },
  StatefulSet: {
    names: {
      "": `${controller} ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy serviceName updateStrategy
        volumeClaimTemplates`,
      template: "metadata spec",
    },
    words: { "template.spec.restartPolicy": "Always" },
  },
  Service: {
    names: {
      "": `allocateLoadBalancerNodePorts clusterIP clusterIPs externalIPs externalName externalTrafficPolicy
        healthCheckNodePort internalTrafficPolicy ipFamilies ipFamilyPolicy loadBalancerClass loadBalancerIP
        loadBalancerSourceRanges ports publishNotReadyAddresses selector sessionAffinity sessionAffinityConfig
        trafficDistribution type`,
      "ports.*": "appProtocol name nodePort port protocol targetPort",
    },
    words: { type: `${serviceTypes} ExternalName`, "ports.*.protocol": "TCP UDP SCTP" },
  },
  PersistentVolumeClaim: {
    names: {
      "": `accessModes dataSource dataSourceRef resources selector storageClassName volumeAttributesClassName volumeMode
        volumeName`,
    },
    words: { "accessModes.*": "ReadWriteOnce ReadOnlyMany ReadWriteMany ReadWriteOncePod" },
  },
};

const pods = `affinity commands dnsPolicy env hostNetwork image imagePullPolicy imagePullSecrets nodeSelector paused
  podAnnotations podLabels priorityClassName probes resources runWithSubProcess schedulerName securityContext
  serviceAccountName tolerations topologySpreadConstraints version volumeMounts volumes`;
const role = `${pods} initContainers replicas sidecars`;
const served = `${role} ingress port serviceAnnotations serviceLabels serviceRestfulPort serviceType`;
const innerQueue = "enabled persistentVolumeClaim pvcDeletion";

/** The `spec` of `milvus.io/v1beta1`: zilliztech/milvus-operator config/crd/bases/milvus.io_milvuses.yaml @1.3.8. */
export const resourceFields: Fields = {
  names: {
    "": "components config dependencies hookConfig mode",
    components: `${pods} activeConfigMap cdc dataCoord dataNode disableMetric dummyImage enableManualMode
      enableRollingUpdate imageUpdateMode indexCoord indexNode metricInterval metricLabels mixCoord proxy queryCoord
      queryNode rollingMode rootCoord runAsNonRoot standalone streamingMode streamingNode targetPortType toolImage
      updateConfigMapOnly updateToolImage`,
    "components.cdc|dataCoord|indexCoord|indexNode|mixCoord|queryCoord|rootCoord": role,
    "components.dataNode|queryNode|streamingNode": `${role} groups`,
    "components.proxy": `${served} groups`,
    "components.standalone": served,
    "components.proxy|standalone.ingress":
      "annotations hosts ingressClassName labels tlsSecretRefs",
    "components.resources": resources,
    "components.*.resources": resources,
    "components.env.*": variable,
    "components.*.env.*": variable,
    dependencies:
      "customMsgStream etcd kafka msgStreamType natsmq pulsar rocksmq storage tei woodpecker",
    "dependencies.etcd": "endpoints external inCluster",
    "dependencies.kafka": "brokerList external inCluster secretRef",
    "dependencies.pulsar": "endpoint external inCluster",
    "dependencies.storage": "endpoint external inCluster secretRef ssl type",
    "dependencies.natsmq|rocksmq": "persistence",
    "dependencies.woodpecker": "external persistence quorumBufferPools",
    "dependencies.natsmq|rocksmq|woodpecker.persistence": innerQueue,
    "dependencies.natsmq|rocksmq|woodpecker.persistence.persistentVolumeClaim":
      "annotations existingClaim labels spec",
    "dependencies.*.inCluster": "chartVersion deletionPolicy pvcDeletion values",
  },
  words: {
    mode: "cluster standalone",
    "components.imageUpdateMode": "rollingUpgrade rollingDowngrade all force",
    "components.proxy|standalone.serviceType": serviceTypes,
    "dependencies.msgStreamType": "pulsar kafka woodpecker rocksmq natsmq custom",
    "dependencies.storage.type": "MinIO S3 Azure",
    "dependencies.*.inCluster.deletionPolicy": "Delete Retain",
  },
};

/** Values of the Milvus chart that end up in such a field, or that its templates compare with a few words. */
export const valuesFields: Fields = {
  names: {
    "standalone|proxy|mixCoordinator|queryNode|dataNode|indexNode|streamingNode.resources":
      resources,
    "standalone|proxy|mixCoordinator|queryNode|dataNode|indexNode|streamingNode.extraEnv.*":
      variable,
  },
  words: {
    "service.type": serviceTypes,
    "image.all.pullPolicy": "Always IfNotPresent Never",
    "minio.mode": "standalone distributed",
    "standalone.messageQueue": "woodpecker rocksmq natsmq pulsar kafka",
  },
};
