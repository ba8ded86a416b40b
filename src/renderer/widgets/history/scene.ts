import type { NodeId } from '../../../shared/basics/ids';
import type { LiveSamples } from '../../state/cluster/liveBuffers';
import { shownStretches, type Stretch } from '../../state/cluster/section';
import type { CommitMode, TermsMode } from '../../state/view/viewStore';
import type { Band } from '../../state/cluster/bands';
import type { Outage } from '../../state/cluster/outages';
import { outlineOf } from '../../state/cluster/outline';

/** A stretch of one cluster's history, with the bands and outages that overlap it. */
export interface Episode extends Stretch {
  /** The present on the episode's clock, which counts at full speed from the episode's end, ms. */
  readonly nowMs: number;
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
  /** The episodes, oldest first. */
  readonly episodes: readonly Episode[];
  /** The nodes that have a lane, in ascending order. */
  readonly nodes: readonly NodeId[];
}

export function sceneOf(
  { sections, nowMs }: Pick<LiveSamples, 'sections' | 'nowMs'>,
  options: SceneOptions,
): Scene {
  const episodes = shownStretches(sections).map((stretch) => episodeOf(stretch, nowMs));
  const nodes = new Set([
    ...episodes.flatMap(({ bands }) => bands.map(({ node }) => node)),
    ...(sections.at(-1)?.cluster.nodes.map(({ id }) => id) ?? []),
  ]);
  return { ...options, episodes, nodes: [...nodes].sort((a, b) => a - b) };
}

function episodeOf(stretch: Stretch, labMs: number): Episode {
  const { section } = stretch;
  const { bands, outages } = outlineOf(section);
  const isShown = ({ toMs }: Band | Outage): boolean => toMs > stretch.fromMs;
  const nowMs = labMs + (section.toMs - section.stretch.realMs(section.toMs));
  return {
    ...stretch,
    nowMs,
    bands: bands.filter(isShown),
    outages: outages.filter(isShown),
  };
}
