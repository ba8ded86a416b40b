import { delayInWords } from '../../delays/delayWords';
import { placesInWords } from '../../delays/placesText';
import { experimentSchema, type Experiment } from '../../experiment/experiment';
import { DEFAULT_OUTAGE_MS } from '../../experiment/fields';
import { KIND_WORDS } from '../../experiment/experimentKinds';
import { percentTick, plural, rangeInWords } from '../../basics/format';
import { SYSTEMS } from '../../systems';
import { usualSettings } from '../../systems/measured';
import { nonDefaults } from '../../settings/describe';
import { isNone, NO_DELAY } from '../../delays/distribution';
import { isSameLoad, loadInFull } from '../../cluster/load';
import { usualHeartbeatMs } from '../../cluster/settings';
import { hasChargedWrites, statedWrite, withWrite } from '../../experiment/chargedWrites';

const DEFAULTS = experimentSchema.parse({});

type Titled = Pick<Experiment, 'name' | 'kind' | 'cluster' | 'system'> & Partial<Experiment>;

/** Returns a run's name or, if it is unnamed, a title made of its kind, system and non-default settings. */
export function titleOfRun(run: Titled): string {
  return run.name === run.kind ? titleParts(run).join(', ') : run.name;
}

export function titleParts(run: Titled): string[] {
  const measured = { ...DEFAULTS, ...run };
  const experiment = withWrite({ ...measured, flush: undefined }, statedWrite(measured) ?? NO_DELAY);
  const { kind, system, cluster, crash, outageMs } = experiment;
  return [
    KIND_WORDS[kind].title,
    ...(system === undefined ? [] : [SYSTEMS[system].name]),
    plural(cluster.nodes, 'node'),
    rangeInWords(cluster),
    ...nonDefaults(experiment),
    ...clusterDetails(experiment),
    ...(crash === 'pause' ? ['leader paused'] : []),
    ...(experiment.fast === true ? ['fast'] : []),
    ...(hasChargedWrites(measured) ? ['no flush'] : []),
    ...(outageMs === null || outageMs === DEFAULT_OUTAGE_MS ? [] : [`outage ${outageMs} ms`]),
  ];
}

function clusterDetails({ system, cluster }: Experiment): string[] {
  const { electionTimeoutMinMs, heartbeatMs, latency, places, loss, preVote, checkQuorum, durability } =
    cluster;
  const usual = system === undefined ? DEFAULTS.cluster : usualSettings(system);
  const usualHeartbeat = system === undefined ? usualHeartbeatMs(electionTimeoutMinMs) : usual.heartbeatMs;
  return [
    ...(heartbeatMs === usualHeartbeat ? [] : [`heartbeat ${Number(heartbeatMs.toFixed(2))} ms`]),
    ...(isNone(latency) ? [] : [`latency ${delayInWords(latency)}`]),
    ...(places ? [placesInWords(places)] : []),
    ...(loss > 0 ? [`loss ${percentTick(loss)}`] : []),
    ...(preVote ? ['PreVote'] : []),
    ...(checkQuorum ? ['CheckQuorum'] : []),
    ...(isSameLoad(cluster, usual) ? [] : [`load ${loadInFull(cluster)}`]),
    ...(durability === usual.durability ? [] : [`durability ${durability}`]),
  ];
}

/** Generated titles in `--json` output keep the older word "delay" for latency, as scripts may match it. */
export function runForJson<Run extends { readonly name: string; readonly experiment: Experiment }>(
  run: Run,
): Run {
  const isUnnamed = run.name !== run.experiment.name && run.name === titleOfRun(run.experiment);
  return isUnnamed ? { ...run, name: run.name.replace(', latency ', ', delay ') } : run;
}
