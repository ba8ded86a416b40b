import type { SystemId } from '../../../shared/systems';
import { fileHeading, HOST_BOUNDARIES, withCaptions } from './captions';
import { asTyped, unindented } from './pastedText';

/** This file leaves out the files that Consul, Nomad and Vault do not load: each other's, and all but `.hcl` and `.json`. */

const LOADED = /\.(?:hcl|json)$/;
/** Matches a copy such as `consul.hcl.bak`. */
const COPY = /\.(?:hcl|json)[^/\\]+$/;
const FOLDER = /\b(consul|nomad|vault)\.d[/\\][^/\\]+$/;
/** Matches the files that a unit loads, and the templates from which loaded files are made. */
const INDIRECT = /\.(?:env|j2|tm?pl|erb)$/;

/** Returns the names of the files that a server ignores beside the others. */
export function unloadedAmong(id: SystemId, names: readonly string[]): string[] {
  if (!['consul', 'nomad', 'vault'].includes(id) || !names.some((name) => LOADED.test(name))) return [];
  const hasOwnFolder = names.some((name) => FOLDER.exec(name)?.[1] === id);
  return names.filter((name) => {
    const owner = FOLDER.exec(name)?.[1];
    if (hasOwnFolder && owner !== undefined && owner !== id) return true;
    return (owner !== undefined || COPY.test(name)) && !LOADED.test(name) && !INDIRECT.test(name);
  });
}

export function withoutUnloaded(id: SystemId, pasted: string): { text: string; unloaded: readonly string[] } {
  const lines = withCaptions(unindented(asTyped(pasted))).split('\n');
  const labels = lines.map((line) => fileHeading(line.trimEnd())?.label);
  const unloaded = new Set(
    unloadedAmong(
      id,
      labels.flatMap((label) => label ?? []),
    ),
  );
  if (unloaded.size === 0) return { text: pasted, unloaded: [] };
  let isIgnored = false;
  const kept = lines.filter((line, at) => {
    const label = labels[at];
    if (label !== undefined) isIgnored = unloaded.has(label);
    else if (HOST_BOUNDARIES.some((boundary) => boundary(line.trimEnd()) !== null)) isIgnored = false;
    return !isIgnored;
  });
  return { text: kept.join('\n'), unloaded: [...unloaded] };
}
