import { z } from 'zod';
import { cached } from '../../shared/basics/cache';
import type { Experiment } from '../../shared/experiment/experiment';
import { experimentFields, seedSchema } from '../../shared/experiment/fields';
import { storedExperimentSchema } from '../../shared/migrations/experiment';
import { titleOfRun } from '../../shared/results/runs/title';
import { experimentFileSchema, type ExperimentFile } from './runFiles';

/**
 * Returns a schema of experiment.json that validates equal settings once, and lets their runs share one copy. Most runs
 * differ from some other run only in seed or name, and validation takes longer than reading.
 */
export function sharingSettings(): z.ZodType<ExperimentFile> {
  const parsed = new Map<string, Experiment | undefined>();
  const own = z.looseObject({ seed: seedSchema, name: experimentFields.shape.name.unwrap() });
  const shared = own.transform(({ seed, name, ...settings }, context) => {
    const key = JSON.stringify(settings);
    if (!parsed.has(key)) parsed.set(key, storedExperimentSchema.safeParse(settings).data);
    const experiment = parsed.get(key);
    if (experiment !== undefined) return { ...experiment, seed, name };
    context.addIssue({ code: 'custom', message: 'invalid settings' });
    return z.NEVER;
  });
  return experimentFileSchema.extend({ experiment: z.union([shared, storedExperimentSchema]) });
}

/** The titles of unnamed runs, by the `cluster` object that runs of equal settings share. */
const titles = new WeakMap<object, string>();

export function sharedTitleOf(experiment: Experiment): string {
  if (experiment.name !== experiment.kind) return titleOfRun(experiment);
  return cached(titles, experiment.cluster, () => titleOfRun(experiment));
}
