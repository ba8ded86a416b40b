import { z } from 'zod';
import { KIND_TRAITS } from './experimentKinds';
import { DEFAULT_MAX_TRIALS } from './precision';
import type { CommonSettings } from '../cluster/settings';
import { asSystemHasThem } from '../systems/measured';
import { contradictionsIn } from './contradictions';
import { FAILURE_TRIALS, withFailureDefaults } from './failureTrials';
import {
  crashModeSchema,
  DEFAULT_OBSERVE_MS,
  DEFAULT_OUTAGE_MS,
  DEFAULT_TRIALS,
  experimentFields,
} from './fields';

/** This file defines an experiment: a cluster, its disturbance and the number of trials (docs/measuring.md). */

/** The crash mode recorded for a trial: `drop` in fast mode, otherwise the experiment's `crash`. */
export const recordedCrashSchema = z.enum([...crashModeSchema.options, 'drop']);
export type RecordedCrash = z.infer<typeof recordedCrashSchema>;

export function crashOf({ crash, fast }: Pick<Experiment, 'crash' | 'fast'>): RecordedCrash {
  return fast === true ? 'drop' : crash;
}

export function crashInWords({ crash, fast }: Pick<Experiment, 'crash' | 'fast'>): string {
  return fast === true ? 'instant stop (fast mode)' : crash;
}

/**
 * An experiment's cluster, which lacks the ranges per node. `nodeTimeouts` never has a value: its type makes the compiler
 * refuse this cluster as `ClusterSettings`, which would drop the ranges, and the reverse.
 */
type ExperimentCluster = CommonSettings & {
  readonly nodeTimeouts?: 'in the conditions: convert with settingsOf or asExperimentFields';
};

/**
 * Validates the base of a sweep, and fills in the defaults for its kind. Those of a failure are left to the cells,
 * because they follow each cell's timeouts.
 */
export const baseExperimentSchema = experimentFields
  .superRefine((fields, context) => {
    for (const { path, message } of contradictionsIn(fields)) {
      context.addIssue({ code: 'custom', path: [...path], message });
    }
  })
  .transform((fields) => {
    const { kind, system, failure, engine } = fields;
    const { outage, observes } = KIND_TRAITS[kind];
    const common: CommonSettings =
      system === undefined ? fields.cluster : asSystemHasThem(system, fields.cluster);
    const cluster: ExperimentCluster = common;
    const trials = failure === undefined ? DEFAULT_TRIALS : FAILURE_TRIALS[engine];
    const observeMs = observes && failure === undefined ? DEFAULT_OBSERVE_MS : null;
    return {
      ...fields,
      cluster,
      name: fields.name ?? fields.kind,
      trials: fields.trials ?? (fields.precision === null ? trials : DEFAULT_MAX_TRIALS),
      outageMs: outage ? (fields.outageMs ?? DEFAULT_OUTAGE_MS) : null,
      observeMs: fields.observeMs ?? observeMs,
    };
  });

/** Validates an experiment and fills in the defaults for its kind and its failure. Parsing is idempotent. */
export const experimentSchema = baseExperimentSchema.transform((fields) => withFailureDefaults(fields));
export type Experiment = z.infer<typeof experimentSchema>;
