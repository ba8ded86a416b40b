import { isRecord } from '../../../shared/basics/isRecord';
import type { Host } from './host';
import { sectionsOf } from './sections';

/** This file lists the services of a Compose file and the workloads of Kubernetes manifests. */

type Tree = Readonly<Record<string, unknown>>;

/** Limits a chain of `extends`, which may be circular. */
const MOST_BASES = 10;
const WORKLOAD = /^(?:Pod|StatefulSet|Deployment|DaemonSet)$/;
const REFERENCE = /^(?:configs|configMap|configMapRef|secret|secretRef)$/;
/** Keys below which a command is not the container's own. */
const SIDE_COMMAND = /^(?:healthcheck|lifecycle|initContainers)$|Probe$/;

export function composeServices(documents: readonly Tree[]): Host[] {
  const entriesOf = (key: string): [string, unknown][] =>
    documents
      .map((document) => document[key])
      .filter(isRecord)
      .flatMap((group) => Object.entries(group));
  const services = new Map(
    entriesOf('services').flatMap(([name, service]) => (isRecord(service) ? [[name, service] as const] : [])),
  );
  // RKE's cluster.yml has `services` too, but its nodes share them.
  if (services.size === 0 || documents.some((document) => 'nodes' in document)) return [];
  const chains = [...services].map(([name, service]) => {
    const trees = [service];
    for (
      let base = baseOf(service, services);
      base && trees.length <= MOST_BASES;
      base = baseOf(base, services)
    )
      trees.push(base);
    return { name, trees };
  });
  // An `x-` entry applies only where an alias has copied it.
  const rest = documents
    .flatMap((document) => Object.entries(document))
    .filter(([key]) => !/^(?:services$|configs$|x-)/.test(key));
  return hostsOf(chains, [...entriesOf('configs'), ...rest.map(([, tree]): [string, unknown] => ['', tree])]);
}

function baseOf({ extends: base }: Tree, services: ReadonlyMap<string, Tree>): Tree | undefined {
  const name = isRecord(base) && !('file' in base) ? base['service'] : base;
  return typeof name === 'string' ? services.get(name) : undefined;
}

/** Returns the documents, with the items of each list in its place. */
export function kubernetesObjects(documents: readonly Tree[]): Tree[] {
  return documents
    .flatMap((document): readonly unknown[] =>
      Array.isArray(document['items']) ? document['items'] : [document],
    )
    .filter(isRecord);
}

export function kubernetesWorkloads(documents: readonly Tree[]): Host[] {
  const objects = kubernetesObjects(documents);
  const nameOf = ({ metadata }: Tree): string =>
    isRecord(metadata) && typeof metadata['name'] === 'string' ? metadata['name'] : '';
  const isWorkload = ({ kind }: Tree): boolean => typeof kind === 'string' && WORKLOAD.test(kind);
  const workloads = objects.filter(isWorkload);
  if (workloads.length < 2) return [];
  return hostsOf(
    workloads.map((workload, at) => ({
      name: nameOf(workload) || `manifest ${at + 1}`,
      trees: [{ spec: workload['spec'] }],
    })),
    objects.filter((object) => !isWorkload(object)).map((object) => [nameOf(object), object]),
  );
}

/** @param others the file's other objects by name. Each applies to the workloads that name it, or to all if none does. */
function hostsOf(
  workloads: readonly { readonly name: string; readonly trees: readonly Tree[] }[],
  others: readonly (readonly [name: string, tree: unknown])[],
): Host[] {
  const objects = new Map<string, string[]>();
  for (const [name, tree] of others) {
    const own = sectionsOf(tree);
    objects.set(name, objects.get(name)?.concat(own) ?? [...own]);
  }
  const references = workloads.map(({ trees }) => [...new Set(valuesAt(REFERENCE, trees))]);
  const named = new Set(references.flat());
  const shared = [...objects].flatMap(([name, sections]) => (name !== '' && named.has(name) ? [] : sections));
  return workloads.map(({ name, trees }, at) => ({
    name,
    ...(valuesAt(/^(?:replicas|scale|template)$/, trees).length > 0 && { form: 'template' }),
    kinds: valuesAt(/^(?:image|build)$/, trees).map((image) =>
      image.replace(/^.*\/(?=.)/, '').replace(/[:@].*/, ''),
    ),
    command: valuesAt(/^(?:command|entrypoint|args|environment|env)$/, trees, true).join(' '),
    layers: [
      ...trees.map((tree) => sectionsOf(tree)),
      references[at]?.flatMap((reference) => objects.get(reference) ?? []) ?? [],
    ],
    shared,
  }));
}

/** Returns the texts below the keys that match, at any depth, and on request the keys between them. */
function valuesAt(keys: RegExp, tree: unknown, hasKeys = false, isBelow = false): string[] {
  if (Array.isArray(tree)) return tree.flatMap((item) => valuesAt(keys, item, hasKeys, isBelow));
  if (!isRecord(tree)) return isBelow ? [String(tree)] : [];
  return Object.entries(tree).flatMap(([key, value]) =>
    SIDE_COMMAND.test(key)
      ? []
      : [...(isBelow && hasKeys ? [key] : []), ...valuesAt(keys, value, hasKeys, isBelow || keys.test(key))],
  );
}
