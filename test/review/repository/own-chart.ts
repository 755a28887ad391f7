/** A chart with its own templates for Milvus, and the objects that install it. */

export const workload = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: milvus
spec:
  template:
    spec:
      nodeSelector: {kubernetes.io/hostname: node-a}
      containers:
        - name: milvus
          image: milvusdb/milvus:v2.6.26
          args: [milvus, run, standalone]
          env:
            - {name: ETCD_USE_EMBED, value: "true"}
            - {name: ETCD_DATA_DIR, value: /var/lib/milvus/etcd}
            - {name: COMMON_STORAGETYPE, value: local}
          volumeMounts: [{name: data, mountPath: /var/lib/milvus}]
      volumes:
        - name: data
`;

export const chart = {
  "chart/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
  "chart/values.yaml": "disk: {enabled: false, claim: vectors}\n",
  "chart/templates/db.yaml": `${workload}          {{- if .Values.disk.enabled }}
          persistentVolumeClaim:
            claimName: data-{{ .Values.disk.claim }}
          {{- else }}
          emptyDir: {}
          {{- end }}
`,
};

export const argo = (path: string, more = "") => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ${path}}
spec:
  destination: {namespace: search}
  source:
    path: ${path}
    ${more}
`;

export const flux = (path: string, more = "") => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: sync, namespace: flux-system}
spec:
  path: ./${path}
  ${more}
`;
