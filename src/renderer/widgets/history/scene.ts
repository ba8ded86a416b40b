import type { NodeId } from '../../../shared/basics/ids';
import type { LiveSamples } from '../../state/cluster/liveBuffers';
import { shownStretches, type Stretch } from '../../state/cluster/section';
import type { CommitMode, TermsMode } from '../../state/view/viewStore';
import { bandsOf, type Band } from './bands';
import { outagesOf, type Outage } from './outages';

/** A stretch of one cluster's history, with the bands and outages that overlap it. */
export interface Episode extends Stretch {
  readonly bands: readonly Band[];
  readonly outages: readonly Outage[];
}

export interface SceneOptions {
  readonly termsMode: TermsMode;
  readonly commitMode: CommitMode;
  /** Whether the labels of outages give their lengths. */
  readonly isTimed: boolean;
}

/** The content of the plot of terms and commits, independent of its size. */
export interface Scene extends SceneOptions {
  readonly nowMs: number;
  /** The episodes, oldest first. */
  readonly episodes: readonly Episode[];
  /** The nodes that have a lane, in ascending order. */
  readonly nodes: readonly NodeId[];
}

export function sceneOf(
  { sections, nowMs }: Pick<LiveSamples, 'sections' | 'nowMs'>,
  options: SceneOptions,
): Scene {
  const episodes = shownStretches(sections).map(episodeOf);
  const nodes = new Set([
    ...episodes.flatMap(({ bands }) => bands.map(({ node }) => node)),
    ...(sections.at(-1)?.cluster.nodes.map(({ id }) => id) ?? []),
  ]);
  return { ...options, nowMs, episodes, nodes: [...nodes].sort((a, b) => a - b) };
}

function episodeOf(stretch: Stretch): Episode {
  const { section } = stretch;
  const bands = bandsOf(
    [...section.nodes.values()].map(({ lane }) => lane.spans(section.fromMs, section.toMs)),
  );
  const isShown = ({ toMs }: Band | Outage): boolean => toMs > stretch.fromMs;
  return { ...stretch, bands: bands.filter(isShown), outages: outagesOf(section, bands).filter(isShown) };
}
