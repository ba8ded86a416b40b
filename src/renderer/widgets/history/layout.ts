import type { Interval } from './labels';

/** A rectangle of the plot, px. */
export interface Panel extends Interval {
  readonly top: number;
  readonly bottom: number;
}

/** The plot's panels, and the baselines of the rows of text above, between and below them. */
export interface Layout {
  readonly terms: Panel;
  readonly commits: Panel;
  readonly rows: { readonly above: number; readonly between: number; readonly below: number };
}

const ROW_PX = 16;
const RIGHT_PX = 4;
const WIDEST_LANE_PX = 30;
/** Height that each lane gets while the commit panel can spare it. */
const LEGIBLE_LANE_PX = 14;
/** Share of the two panels' height that the terms take: usually, and at most. */
const TERMS_SHARE = { usual: 0.54, most: 0.72 };

/** @param lanes number of lanes, or null if the terms are drawn as lines */
export function layoutOf(width: number, height: number, left: number, lanes: number | null): Layout {
  const room = Math.max(20, height - 3 * ROW_PX);
  const usual = room * TERMS_SHARE.usual;
  const wanted =
    lanes === null ? usual : Math.min(lanes * WIDEST_LANE_PX, Math.max(usual, lanes * LEGIBLE_LANE_PX));
  const middle = ROW_PX + Math.round(Math.min(wanted, room * TERMS_SHARE.most));
  const bottom = 2 * ROW_PX + room;
  const right = Math.max(left + 1, width - RIGHT_PX);
  return {
    terms: { left, right, top: ROW_PX, bottom: middle },
    commits: { left, right, top: middle + ROW_PX, bottom },
    rows: { above: ROW_PX - 5, between: middle + ROW_PX - 5, below: bottom + ROW_PX - 3 },
  };
}
