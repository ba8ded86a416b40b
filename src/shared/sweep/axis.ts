import { z } from 'zod';
import { LabError } from '../basics/errors';
import { asClause } from '../basics/format';
import { withDelayLabels } from '../delays/distribution';
import { SETTING_IDS, SETTINGS } from '../settings/settings';
import { expandValues } from './values';

const sweepParameterIdSchema = z.enum(SETTING_IDS);
const valueSchema = z.union([z.string(), z.number(), z.boolean()]);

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
      const plain = written.map((value) => canonical(value));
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
