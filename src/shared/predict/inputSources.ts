import { inSeries } from '../basics/format';
import { hasLatencyLink } from '../delays/places';
import type { AdviceRequest } from './adviceRequest';
import { ENVIRONMENT_INPUTS, sourceOf, SOURCES, type EnvironmentInput, type Source } from './evidence';

/** This file says where the inputs behind a figure or a finding came from. */

export type Inputs = Pick<AdviceRequest, 'environment' | 'evidence'>;

/** An input, or a part of one that has a source of its own. */
interface Part {
  readonly label: string;
  readonly source: Source;
}

const LABELS: Readonly<Record<EnvironmentInput, string>> = {
  latency: 'latency',
  loss: 'loss',
  persist: 'disk',
  writeRate: 'write rate',
  stalls: 'stall length',
  stallRate: 'stall rate',
};

function partsOf(request: Inputs, inputs: readonly EnvironmentInput[]): Part[] {
  return inputs.flatMap((input) => {
    const parts = input === 'latency' ? latencyParts(request) : [];
    const source = parts[0]?.source ?? sourceOf(request.evidence, input);
    return parts.every((part) => part.source === source) ? { label: LABELS[input], source } : parts;
  });
}

function latencyParts({ environment, evidence }: Inputs): Part[] {
  const { betweenSites = [], spreadsBetweenSites, assumedPart } = evidence ?? {};
  const source = sourceOf(evidence, 'latency');
  const label = betweenSites.length > 1 ? 'latency between some sites' : 'latency between sites';
  const parts: Part[] = betweenSites.map((ofPairs) => ({ label, source: ofPairs }));
  if (hasLatencyLink(environment)) {
    parts.push({ label: environment.places ? 'latency within a site' : 'latency', source });
    if (assumedPart) parts.push({ label: `latency ${assumedPart}`, source: 'assumed' });
  } else if (spreadsBetweenSites) parts.push({ label: 'latency spread', source });
  return parts;
}

/** Whether no part of these inputs was measured or entered. */
export function areAssumed(request: Inputs, ...inputs: readonly EnvironmentInput[]): boolean {
  return partsOf(request, inputs).every(({ source }) => source === 'assumed');
}

/** Names those of the inputs, or of their parts, that have this source. */
export function inputsFrom(source: Source, request: Inputs, inputs: readonly EnvironmentInput[]): string[] {
  return partsOf(request, inputs).flatMap((part) => (part.source === source ? part.label : []));
}

/**
 * Summarizes the sources of the given inputs, such as "measured disk; assumed latency and loss". Says "all inputs" only
 * if that is true of the whole environment.
 */
export function basisOf(request: Inputs, inputs: readonly EnvironmentInput[]): string {
  const all = partsOf(request, ENVIRONMENT_INPUTS);
  return SOURCES.flatMap((source) => {
    if (all.every((part) => part.source === source)) return `all inputs ${source}`;
    const labels = inputsFrom(source, request, inputs);
    return labels.length === 0 ? [] : `${source} ${inSeries(labels)}`;
  }).join('; ');
}

export function nodesInWords({ environment, evidence }: Inputs): string {
  return `${environment.nodes} nodes${sourceOf(evidence, 'nodes') === 'assumed' ? ' (assumed)' : ''}`;
}
