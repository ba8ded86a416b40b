import type { Action } from '../shared/cluster/action';
import type { LabApi } from '../shared/contract/calls';
import type { OpenScenarioState } from '../shared/scenario/progress';
import type { ClusterHost } from './cluster/clusterHost';
import type { LiveCluster } from './cluster/liveCluster';
import type { JobQueue } from './jobs/jobQueue';
import type { FileOffers } from './windows/fileOffers';
import type { Windows } from './windows/windows';

export interface ServiceParts<C extends LiveCluster> {
  readonly live: ClusterHost<C>;
  readonly jobs: JobQueue;
  readonly windows: Windows;
  readonly files: FileOffers;
}

export interface ToolService {
  /** API calls that the tool provides, shared by all windows. */
  readonly calls?: Partial<LabApi>;
  /** Creates the tool's API calls for one window. The returned `close` is called when that window disconnects. */
  readonly connect?: () => { readonly calls: Partial<LabApi>; close(): unknown };
  readonly scenario?: ScenarioPlayer;
  /** Called when the lab closes, after its jobs have ended. */
  readonly close?: () => Promise<void>;
}

/** Plays scenarios on a cluster that replaces the live one. */
export interface ScenarioPlayer {
  /** State of the open scenario, or null if none is open. */
  readonly state: OpenScenarioState | null;
  /** @throws LabError `busy` while a scenario is open */
  requireNone(wish: string): void;
  /** Called before the user acts on the scenario's cluster. @param action null for a client command */
  beforeAction(action: Action | null): Promise<void>;
}
