/** The Advisor's form with nothing entered, as 0.10.0 stored it. */
export const FIRST_FORM = {
  nodes: 5,
  places: null,
  roundTripMs: 1,
  roundTripP99Ms: 2,
  persistMs: 1,
  persistP99Ms: 5.096,
  copiedPersist: { kind: 'lognormal', medianMs: 1, sigma: 0.7 },
  lossPercent: 0,
  stallsPerDay: 24,
  stallMs: 20,
  preVote: false,
  checkQuorum: false,
};
