import { requireEnoughNodes } from '../../../lab/trial/requireQuorum';
import { plainNumber, shareIn } from '../../../shared/basics/quantity';
import { mostPerSecond } from '../../../shared/cluster/load';
import { machineSettingsOf } from '../../../shared/cluster/machineSettings';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { measuredSystemSchema } from '../../../shared/cluster/wantedCluster';
import { formatDistribution } from '../../../shared/delays/distribution';
import { asExperimentFields, statementOf, withJudged } from '../../../shared/experiment/liveSettings';
import { ASSUMED_CONDITIONS, resolveInputs, type AdviceInputs } from '../../../shared/predict/adviceInputs';
import { withSiteLinks, withSiteSources } from '../../../shared/predict/adviceLinks';
import { describeCluster, type ClusterDescription } from '../../../shared/predict/description';
import { TIMING_INPUTS, type Evidence } from '../../../shared/predict/evidence';
import type { SystemId } from '../../../shared/systems';
import type { SystemSetting } from '../../../shared/systems/system';
import { CELL_FLAGS, clusterOf, experimentOf } from '../../../terminal/flags/experiment';
import { withFileRates } from '../../../terminal/flags/fileRates';
import { reportUnpredictedFlags } from '../../../terminal/flags/unusedFlags';
import { delayInputOf, latencyOf, noteUnusedP99 } from './linkFlags';
import { systemCluster } from './predictedSystem';
import { SIMULATED_FLAGS, type QuestionFlags, type Texts } from './questionFlags';

/** This file resolves the defaults of `predict`, and of `advise` for the built-in nodes. */

interface StatedCluster {
  readonly cluster: ClusterDescription;
  /** The part of `cluster` that `predict --json` has under that key. */
  readonly settings: ClusterSettings;
  readonly evidence: Evidence;
  /** The setting of another system; undefined for the built-in nodes. */
  readonly setting: SystemSetting | undefined;
}

/** Returns the inputs that the flags state, each with the facts of its file. */
export function inputsOf(flags: QuestionFlags): AdviceInputs {
  const numberIn = (text: string | undefined): number | undefined => plainNumber(text ?? '') ?? undefined;
  return {
    latency: latencyOf(flags),
    links: flags.places?.files ?? [],
    hasNodeCount: flags.nodes !== undefined || (flags.places?.text ?? 'none') !== 'none',
    persist: delayInputOf(flags.persist),
    stall: delayInputOf(flags.stall),
    loss: shareIn(flags.loss ?? '') ?? undefined,
    stallsPerDay: numberIn(flags.stallsPerDay),
    writesPerSecond: numberIn(flags.writeRate),
    timing: TIMING_INPUTS.filter(
      (input) => flags[input === 'range' ? 'electionTimeout' : input] !== undefined,
    ),
  };
}

/** @throws LabError `bad-argument` if the flags conflict, or leave too few nodes to survive a crash */
export function statedCluster(typed: QuestionFlags, texts: Texts, id: SystemId | undefined): StatedCluster {
  noteUnusedP99(typed);
  const inputs = inputsOf(typed);
  const latency = inputs.latency?.delay ?? (id === undefined ? undefined : ASSUMED_CONDITIONS.latency);
  const ownRanges = id === undefined ? texts.get('nodeTimeout') : undefined;
  const flags = {
    ...typed,
    latency: typed.latency ?? (latency && { text: formatDistribution(latency), files: [] }),
    nodeTimeout: ownRanges && CELL_FLAGS.nodeTimeout.read(ownRanges, '--node-timeout'),
  };
  const modelled = id === undefined ? null : systemCluster(id, flags, texts);
  const environment = modelled?.settings ?? clusterOf(flags);
  const sources = resolveInputs({ ...inputs, loadPerSecond: mostPerSecond(environment) }, ASSUMED_CONDITIONS);
  // For the built-in nodes, --latency means what it does in a measurement: the delay within a site.
  const isWithinSite = id === undefined && typed.latency !== undefined;
  const linked = (isWithinSite ? withSiteSources : withSiteLinks)({
    environment,
    evidence: sources.evidence,
  });
  const { environment: settings, evidence } = linked;
  const isLatencyReported = typed.latency !== undefined && evidence.spreadsBetweenSites !== true;
  const cluster = describeFlags(
    { ...flags, latency: isLatencyReported ? typed.latency : undefined },
    settings,
    id,
  );
  requireEnoughNodes('leader-crash', cluster.nodes, cluster.nodes - cluster.down.length);
  return { cluster, settings, evidence, setting: modelled?.setting };
}

/** Validates the flags besides the cluster's settings as a simulated experiment, and describes the whole. */
function describeFlags(
  flags: QuestionFlags,
  settings: ClusterSettings,
  id: SystemId | undefined,
): ClusterDescription {
  const { places } = flags;
  const simulated = Object.fromEntries(Object.entries(flags).filter(([key]) => key in SIMULATED_FLAGS));
  const experiment = experimentOf({
    ...simulated,
    places,
    // This experiment lacks the load, which decides whether the write rate of a file applies.
    persist: flags.persist && { ...flags.persist, files: [] },
    engine: 'simulation',
    nodes: String(settings.nodes),
  });
  // The write rate matters to a downtime goal, and another system's own rules decide whether it does.
  const usesWriteRate = id !== undefined || flags.goalP99 !== undefined;
  reportUnpredictedFlags(usesWriteRate ? { ...flags, writeRate: undefined } : flags, {
    ...experiment,
    cluster: { ...experiment.cluster, checkQuorum: settings.checkQuorum },
  });
  const { persist, ...environment } = withJudged(experiment.environment, {});
  const loaded = { ...experiment, cluster: asExperimentFields(settings).cluster };
  const { stalls, writesPerSecond } = statementOf(withFileRates(loaded, flags.persist?.files ?? []));
  return describeCluster({
    ...environment,
    ...experiment.conditions,
    ...settings,
    system: measuredSystemSchema.safeParse(id).data,
    // A description has no name for a system that is only modelled.
    ...(id !== undefined && { persist: ASSUMED_CONDITIONS.persist }),
    ...(flags.persist !== undefined && { persist }),
    ...machineSettingsOf({ stalls, writesPerSecond }),
  });
}
