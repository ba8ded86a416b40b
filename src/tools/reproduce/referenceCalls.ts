import { LabError } from '../../shared/basics/errors';
import { FIGURE_16_LINES } from '../../shared/reference/figure16';
import type { LabApi } from '../../shared/contract/calls';
import { THESIS_WAN_SETTINGS } from '../../shared/reference/reference';
import { reproduceFigure16Line } from './runFigure16';
import { reproduceThesisWanSetting } from './thesisWan';

/** A signal that never aborts: simulating a single line of Figure 16 takes only about a second. */
const { signal } = new AbortController();

/** API handlers with which the app reproduces one line of Figure 16, or one setting of the thesis, per call. */
export const REFERENCES: Pick<LabApi, 'reproduceFigure16' | 'reproduceThesisWan'> = {
  async reproduceFigure16({ line, trials, seed }) {
    const wanted = FIGURE_16_LINES[line];
    if (wanted === undefined) throw new LabError('bad-argument', `Figure 16 has no line ${line + 1}.`);
    return reproduceFigure16Line(wanted, { trials, seed, signal });
  },
  async reproduceThesisWan({ setting, trials, seed }) {
    const wanted = THESIS_WAN_SETTINGS[setting];
    const comparison =
      wanted === undefined ? null : await reproduceThesisWanSetting(wanted, { trials, seed, signal });
    if (comparison === null) throw new LabError('bad-argument', `The thesis has no setting ${setting + 1}.`);
    return comparison;
  },
};
