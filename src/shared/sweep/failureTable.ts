import { inSeries } from '../basics/format';
import type { FailureName } from '../cluster/failures';
import { whyNotFailureIn } from '../experiment/failureTrials';
import { inSentence } from '../settings/setting';
import { SETTINGS, SWITCHES } from '../settings/settings';
import { withUnit } from '../settings/valueForms';
import type { SweepAxis } from './axis';
import { variedFailures } from './failureAxis';
import { cellAt, cellExperiments, gridSize, placesOf } from './grid';
import { axisLook } from './readings';
import type { Sweep } from './sweep';

/** This file arranges the cells of a sweep with named failures by failure and by design. */

/** One combination of the values of the axes other than the failure. */
export interface Design {
  /** The heading of its column: "neither", "PreVote". */
  readonly label: string;
  /** The design's name after "with": "neither option", "PreVote alone". Empty if the sweep varies nothing else. */
  readonly phrase: string;
  /** The index of the design's value on each of `FailureTable.axes`. */
  readonly places: readonly number[];
  /** The number of its cell for each failure of the table, or null if this design cannot have that failure. */
  readonly cells: readonly (number | null)[];
}

export interface FailureTable {
  readonly failures: readonly FailureName[];
  /** The axes other than the failure. */
  readonly axes: readonly SweepAxis[];
  readonly designs: readonly Design[];
}

/** Returns the table of a sweep in which every cell has a named failure, or null for any other sweep. */
export function failureTable(sweep: Sweep): FailureTable | null {
  const along = sweep.axes.findIndex(({ parameter }) => parameter === 'failure');
  const { failure } = sweep.base;
  const failures = along >= 0 ? variedFailures(sweep) : failure && [failure];
  if (!failures) return null;
  const axes = sweep.axes.filter((_, at) => at !== along);
  const experiments = cellExperiments(sweep);
  const designs = Array.from({ length: gridSize(axes) }, (_, nth): Design => {
    const places = placesOf(axes, nth);
    const cells = failures.map((name, row) => {
      const cell = cellAt(sweep.axes, along < 0 ? places : places.toSpliced(along, 0, row));
      const experiment = experiments[cell];
      return experiment && whyNotFailureIn(name, experiment) === null ? cell : null;
    });
    return { ...namesOf(axes, places), places, cells };
  });
  return { failures, axes, designs };
}

/** Formats one value of an axis: "CheckQuorum", "no PreVote", "latency 15 ms". */
export function valuePhrase(axis: SweepAxis, place: number): string {
  const { label, unit, values } = axisLook(axis);
  const value = values[place] ?? '';
  if (axis.parameter === 'nodes') return `${value} node${value === '1' ? '' : 's'}`;
  if (value === 'on') return inSentence(label);
  return value === 'off' ? `no ${inSentence(label)}` : `${inSentence(label)} ${withUnit(value, unit)}`;
}

function namesOf(axes: readonly SweepAxis[], places: readonly number[]): Pick<Design, 'label' | 'phrase'> {
  const values = axes.map((axis, at) => ({ axis, place: places[at] ?? 0 }));
  const options = values.filter(({ axis }) => SWITCHES.some((id) => id === axis.parameter));
  const hasBoth = options.length === SWITCHES.length;
  const others = values
    .filter((value) => !hasBoth || !options.includes(value))
    .map(({ axis, place }) => valuePhrase(axis, place));
  if (!hasBoth) return { label: others.join(', ') || 'outcome', phrase: inSeries(others) };
  const [first, second] = options
    .filter(({ axis, place }) => axis.values[place] === 'on')
    .map(({ axis }) => SETTINGS[axis.parameter].label);
  const [label, phrase] =
    first === undefined
      ? ['neither', 'neither option']
      : second === undefined
        ? [first, `${first} alone`]
        : ['both', 'both options'];
  return { label: [...others, label].join(', '), phrase: inSeries([...others, phrase]) };
}
