/**
 * How hard the live cluster works this computer; undefined while it is calm. `hectic`: too much happens to
 * follow, so the nodes and the window save processor time. `halted`: the computer could not keep up even so, and the
 * nodes' timers stand still until the next change.
 */
export type Strain = 'hectic' | 'halted';

/** Interval between a node's reports, and between a window's frames, while the cluster is hectic, ms. */
export const HECTIC_INTERVAL_MS = 250;
