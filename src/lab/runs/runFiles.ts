import { arch, cpus, platform, release, totalmem } from 'node:os';
import { z } from 'zod';
import { plainLine } from '../../shared/basics/plainLine';
import { storedExperimentSchema } from '../../shared/migrations/experiment';
import type { Origin } from '../../shared/results/runs/run';
import { plural } from '../../shared/basics/format';
import type { Experiment } from '../../shared/experiment/experiment';

/** Schema fields for the software versions and the machine on which a run or sweep was recorded. */
export const recordedOnShape = {
  versions: z.object({
    raftLab: z.string(),
    node: z.string(),
    /** Name and version of the external system measured. Undefined for built-in nodes. */
    system: z.string().transform(plainLine).optional(),
  }),
  host: z.object({
    platform: z.string(),
    release: z.string(),
    arch: z.string(),
    cpu: z.string(),
    cores: z.int(),
    memoryBytes: z.int(),
  }),
};
type RecordedOn = Pick<z.infer<z.ZodObject<typeof recordedOnShape>>, 'versions' | 'host'>;

/** Schema of experiment.json: a run's experiment, with all defaults filled in, and the machine that ran it. */
export const experimentFileSchema = z.object({
  format: z.literal(1),
  runId: z.string(),
  name: z.string().transform(plainLine),
  /** When the run was started or imported, in UTC, ISO 8601. */
  startedAt: z.iso.datetime(),
  seed: z.int(),
  experiment: storedExperimentSchema,
  /** Paths of the settings that an imported run's CSV did not record. Undefined unless the settings come from a CSV. */
  unknownSettings: z.array(z.string()).readonly().optional(),
  /** Set if the experiment comes from a CSV in which its measured delays were thinned. */
  thinned: z.literal(true).optional(),
  /** The sweep of which this run is a cell. */
  sweepId: z.string().optional(),
  ...recordedOnShape,
});
export type ExperimentFile = z.infer<typeof experimentFileSchema>;

/** @param system name and version of the external system measured, if any */
export function experimentFileOf(
  runId: string,
  startedAt: Date,
  experiment: Experiment,
  version: string,
  system?: string,
): ExperimentFile {
  return {
    format: 1,
    runId,
    name: experiment.name,
    startedAt: startedAt.toISOString(),
    seed: experiment.seed,
    experiment,
    ...recordedHere(version, system),
  };
}

/** Describes this machine and the versions of Raft Lab, Node.js and the external `system` measured, if any. */
export function recordedHere(version: string, system?: string): RecordedOn {
  const processors = cpus();
  return {
    versions: { raftLab: version, node: process.versions.node, ...(system !== undefined && { system }) },
    host: {
      platform: platform(),
      release: release(),
      arch: arch(),
      cpu: processors[0]?.model.trim() ?? 'unknown',
      cores: processors.length,
      memoryBytes: totalmem(),
    },
  };
}

export function originOf({ versions, host: { cpu, cores, platform, arch } }: RecordedOn): Origin {
  return {
    machine: plainLine(`${cpu}, ${plural(cores, 'core')}, ${platform} ${arch}`),
    system: versions.system,
    labVersion: plainLine(versions.raftLab),
  };
}
