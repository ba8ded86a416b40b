import { z } from 'zod';
import { LabError } from '../basics/errors';
import { asClause } from '../basics/format';
import { isRecord } from '../basics/isRecord';
import { FAILURE_NAMES, type FailureName } from '../cluster/failures';
import { withDelayLabels } from '../delays/distribution';
import { SETTING_IDS, SETTINGS, type SettingId } from '../settings/settings';
import { expandValues } from './values';

const sweepParameterIdSchema = z.enum(SETTING_IDS);
const valueSchema = z.union([z.string(), z.number(), z.boolean()]);

/** Replaces `all` among the values of a failure axis with every failure. A new sweep keeps the possible ones. */
export function withAllExpanded(parameter: SettingId, written: readonly string[]): string[] {
  return written.flatMap((value) => (parameter === 'failure' && value === 'all' ? FAILURE_NAMES : value));
}

/**
 * Returns a failure for the base of a sweep that has these axes, or undefined if they vary none. Each cell replaces it,
 * but it lets the base be a workload without a load of its own.
 */
export function failureOfBase(axes: readonly unknown[]): FailureName | undefined {
  const axis = axes.find((each) => isRecord(each) && each['parameter'] === 'failure');
  if (axis === undefined) return undefined;
  const values = sweepAxisSchema.safeParse(axis).data?.values ?? [];
  return FAILURE_NAMES.find((name) => values.includes(name)) ?? FAILURE_NAMES[0];
}

/** A sweep axis. Accepts values as a list or as text with range shorthand, and outputs a list in canonical form. */
export const sweepAxisSchema = z
  .strictObject({
    parameter: sweepParameterIdSchema,
    values: z.union([valueSchema, z.array(valueSchema).min(1)]),
  })
  .transform(({ parameter, values }, context): { parameter: typeof parameter; values: string[] } => {
    const { label, canonical, accepts } = SETTINGS[parameter];
    try {
      const written = [values].flat().flatMap((value) => expandValues(String(value), accepts));
      const plain = withAllExpanded(parameter, written).map((value) => canonical(value));
      const twice = plain.find((value, i) => plain.indexOf(value) !== i);
      if (twice === undefined) return { parameter, values: plain };
      context.addIssue({
        code: 'custom',
        path: ['values'],
        message: `${label} lists ${withDelayLabels(twice)} twice`,
      });
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      context.addIssue({ code: 'custom', path: ['values'], message: asClause(error.message) });
    }
    return z.NEVER;
  });
export type SweepAxis = z.infer<typeof sweepAxisSchema>;
