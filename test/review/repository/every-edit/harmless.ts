/** The edits of fixtures/inputs/ for which `diff` may have no finding, each with its reason. */

const version = "the object stays the same in another version of the API, or is refused";
const refused = "the tool refuses the file, so nothing is applied";
const unread = "nothing reads this key";
const standard = "the default has the same value";
const application = "it concerns only the application";
const timing = "it only decides when the tool acts";
const otherSource = "the chart keeps its name and version, and `diff` names the file";

/** A pattern matches the whole title of an edit. */
export const harmless: Readonly<Record<string, readonly (readonly [RegExp, reason: string])[]>> = {
  ansible: [
    [/\w+ playbook.yaml 0.tasks.0.name/, "the name of a task is only printed"],
    [/add playbook.yaml .*values.(minio.)?novel/, unread],
  ],
  "application-set": [
    [/change set.yaml apiVersion/, version],
    [/add set.yaml spec.generators.0.list.elements.0.novel/, unread],
    [/add set.yaml .*valuesObject.(minio.)?novel/, unread],
    [/delete set.yaml spec.template.spec.destination.server/, refused],
    [/add set.yaml spec.generators.0.(list.)?novel/, refused],
  ],
  argo: [
    [/change application.yaml apiVersion/, version],
    [/\w+ application.yaml metadata.finalizers.0/, "without the finalizer, less is deleted"],
    [/\w+ application.yaml spec.project/, "it only limits what Argo CD may do"],
    [/delete application.yaml spec.destination.server/, refused],
    [/delete application.yaml spec.syncPolicy.automated.prune/, standard],
    [/\w+ application.yaml spec.syncPolicy.automated.selfHeal/, timing],
    [/\w+ application.yaml spec.syncPolicy.syncOptions.0/, "the namespace exists already"],
  ],
  "argo-folder": [
    [/\w+ \S+ apiVersion/, version],
    [
      /\w+ apps\/search.yaml metadata.namespace/,
      "without a finalizer, the objects stay for the next Application",
    ],
    [/\w+ apps\/search.yaml spec.project/, "it only limits what Argo CD may do"],
    [/delete apps\/search.yaml spec.destination.server/, refused],
  ],
  compose: [
    [
      /\w+ compose.yaml services.milvus.depends_on.\d/,
      "the order of the start replaces no container",
    ],
    [/add compose.yaml novel/, refused],
    [/delete compose.yaml name/, "the folder has the same name"],
  ],
  "compose-apart": [
    [/delete milvus\/compose.yaml networks.stores.name/, standard],
    [/add \w+\/compose.yaml (services.|networks.|networks.default.)?novel/, refused],
  ],
  flux: [
    [/change \S+ apiVersion/, version],
    [/\w+ \S+ spec.(interval|upgrade.remediation.retries)/, timing],
    [/delete cluster\/search.yaml spec.prune/, refused],
    [
      /\w+ search\/release.yaml metadata.labels.\w+/,
      "the labels of the HelmRelease do not reach Milvus",
    ],
    [/delete search\/release.yaml spec.releaseName/, standard],
  ],
  helmfile: [
    [/\w+ helmfile.yaml repositories.0.\w+/, otherSource],
    [/add helmfile.yaml environments.(default.|default.values.0.)?novel/, unread],
    [/\w+ helmfile.yaml releases.1.\w+/, "it is another release"],
  ],
  k3s: [[/\w+ chart.yaml apiVersion/, version]],
  kustomize: [
    [/\w+ (base\/milvus|stores\/prefix|stores\/kustomization).yaml apiVersion/, version],
    [/\w+ base\/web.yaml.*|\w+ base\/kustomization.yaml resources.1/, application],
    [/\w+ prod\/kustomization.yaml images.1.\w+/, application],
    [/\w+ stores\/(kustomization|prefix).yaml (kind|metadata.name)/, refused],
  ],
  manifests: [[/delete milvus.yaml Deployment:spec.replicas/, standard]],
  operator: [
    [/\w+ milvus.yaml apiVersion/, version],
    [/delete milvus.yaml spec.components.standalone.replicas/, standard],
  ],
  "own-chart": [
    [/\w+ Chart.yaml (apiVersion|name|version|novel)/, "no template reads it"],
    [/add values.yaml (vectors.)?novel/, unread],
    [/\w+ values.yaml web.\w+/, application],
  ],
  "parent-chart": [
    [
      /\w+ Chart.yaml (apiVersion|name|version|novel)/,
      "Milvus' objects are named after the release and its own chart",
    ],
    [/add values(-prod)?.yaml milvus.(minio|cluster|pulsarv3).novel/, unread],
    [/add values(-prod)?.yaml (search.|milvus.)?novel/, unread],
    [/\w+ values.yaml web.\w+/, application],
  ],
  values: [[/delete values.yaml etcd.persistence.size/, standard]],
};
